/**
 * The faults of a cluster.
 *
 * A fault has no fixed duration: it ends when there is a new leader and clients have got answers or, without a majority, when enough
 * requests have failed.
 */
import type { TrialCluster } from './trial-cluster.ts'

export interface Fault {
  readonly name: string
  /** Causes the fault, waits for its effect, and ends it. */
  run(cluster: TrialCluster): Promise<void>
}

/** The number of answers during a fault. */
const FELT = 40
const IN_VAIN = 12

/** How a member fails, and how that ends. */
interface Way {
  begin(cluster: TrialCluster, name: string): Promise<void> | void
  end?(cluster: TrialCluster, name: string): void
}

const killed: Way = { begin: (cluster, name) => cluster.kill(name), end: (cluster, name) => cluster.start(name) }
const paused: Way = { begin: (cluster, name) => cluster.pause(name), end: (cluster, name) => cluster.wake(name) }
/** Connections are healed after each fault. */
const isolated: Way = { begin: (cluster, name) => separate(cluster, [name]) }

type Victims = (cluster: TrialCluster) => Promise<readonly string[]>

const leader: Victims = async (cluster) => [await cluster.leader()]
const follower: Victims = async (cluster) => (await followers(cluster)).slice(0, 1)
const majorityWithLeader: Victims = async (cluster) =>
  [await cluster.leader(), ...(await followers(cluster))].slice(0, majority(cluster))

function failure(name: string, victims: Victims, { begin, end }: Way): Fault {
  return {
    name,
    async run(cluster) {
      const failed = await victims(cluster)
      for (const each of failed) await begin(cluster, each)
      if (failed.length < majority(cluster)) {
        await cluster.leader(failed)
        await cluster.answered(FELT)
      } else await cluster.tried(IN_VAIN)
      for (const each of failed) end?.(cluster, each)
    },
  }
}

export const faults: Record<string, Fault> = {
  killLeader: failure('the leader is killed', leader, killed),
  killFollower: failure('a follower is killed', follower, killed),
  killMajority: failure('a majority is killed, the leader among them', majorityWithLeader, killed),
  pauseLeader: failure('the leader is paused', leader, paused),
  pauseFollower: failure('a follower is paused', follower, paused),
  isolateLeader: failure('the leader is cut off from the others, not from clients', leader, isolated),
  isolateFollower: failure('a follower is cut off', follower, isolated),
  killAll: {
    name: 'all members are killed',
    async run(cluster) {
      await Promise.all(cluster.names.map((name) => cluster.kill(name)))
      for (const name of cluster.names) cluster.start(name)
    },
  },
  sleepyLeader: {
    name: 'the leader is paused and replaced, and continues without a connection to the others',
    async run(cluster) {
      const leader = await cluster.leader()
      cluster.pause(leader)
      separate(cluster, [leader])
      await cluster.leader([leader])
      await cluster.answered(FELT)
      cluster.wake(leader)
      await cluster.tried(FELT)
    },
  },
  minorityWithLeader: {
    name: 'the leader is cut off with a minority',
    async run(cluster) {
      const minority = cluster.names.length - majority(cluster)
      const group = [await cluster.leader(), ...(await followers(cluster))].slice(0, minority)
      separate(cluster, group)
      await cluster.leader(group)
      await cluster.answered(FELT)
      // Messages on their way are lost, too.
      for (const one of group) for (const other of cluster.names) cluster.network.tear(one, other)
    },
  },
  deafLeader: {
    name: 'the leader sends messages, but receives none',
    async run(cluster) {
      const leader = await cluster.leader()
      for (const other of others(cluster, leader)) cluster.network.cut(other, leader)
      await cluster.tried(IN_VAIN)
    },
  },
  muteLeader: {
    name: 'the leader receives messages, but its own are lost',
    async run(cluster) {
      const leader = await cluster.leader()
      for (const other of others(cluster, leader)) cluster.network.cut(leader, other)
      await cluster.leader([leader])
      await cluster.answered(FELT)
    },
  },
  brokenPair: {
    name: 'the leader and one follower cannot reach each other, all others can',
    async run(cluster) {
      const [follower] = await followers(cluster)
      separate(cluster, [await cluster.leader()], [follower!])
      await cluster.tried(FELT)
    },
  },
  slowNetwork: {
    name: 'every link has a delay of its own',
    async run(cluster) {
      for (const from of cluster.names) {
        for (const to of others(cluster, from)) cluster.network.delay(from, to, cluster.random.below(40))
      }
      await cluster.answered(FELT)
    },
  },
  flappingLinks: {
    name: 'connections are closed again and again',
    async run(cluster) {
      for (let times = 0; times < 10; times++) {
        const one = cluster.random.pick(cluster.names)
        const other = cluster.random.pick(cluster.names)
        cluster.network.tear(one, other)
        await cluster.tried(4)
      }
    },
  },
}

function majority({ names }: TrialCluster): number {
  return Math.floor(names.length / 2) + 1
}

function others({ names }: TrialCluster, name: string): string[] {
  return names.filter((other) => other !== name)
}

/** In random order. */
async function followers(cluster: TrialCluster): Promise<string[]> {
  const left = others(cluster, await cluster.leader())
  return left.map(() => left.splice(cluster.random.below(left.length), 1)[0]!)
}

/** Cuts all connections between the two groups. */
function separate(
  { names, network }: TrialCluster,
  group: readonly string[],
  rest = names.filter((name) => !group.includes(name)),
): void {
  for (const one of group) {
    for (const other of rest) {
      network.cut(one, other)
      network.cut(other, one)
    }
  }
}
