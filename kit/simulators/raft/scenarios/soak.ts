/**
 * All faults together: the seed decides size, faults, features and workload for a few seconds of virtual time. Then all faults end, and all
 * members must get the same state.
 *
 * The other scenarios test one known problem each. This one finds unknown ones: `npm run soak -- etcd` runs thousands of seeds.
 */
import type { MemberId, MembershipChange } from '#etcd/given/raft/messages.ts'
import { createRandom, type Random } from '../../random.ts'
import type { RaftScenario } from '../scenario.ts'
import type { RaftSimulator } from '../simulator.ts'
import type { RaftStage, StageOptions } from '../stage.ts'

const ROUNDS = 40
/** By this time after the last fault, all members must have all entries. */
const REST_MS = 10_000
const MAX_MEMBERS = 9

export const soakScenario: RaftScenario = {
  step: 'soak',
  name: 'etcd',
  title: 'a cluster keeps every promise, whatever happens to it, and comes to rest when it is left in peace',
  scenario:
    'Three to seven members with any features, slow disks and clocks; messages lost, late, doubled; partitions, one-way cuts, crashes, snapshots; members added and removed, leadership handed over.',
  rule: 'Raft’s safety properties hold after every event; once the faults end, everybody has the same state.',
  source: 'Raft figure 3, §5 to §8; Ongaro’s thesis §3.10, §4, §6.4',
  seeds: 200,
  stage: (seed) => drawPlan(seed).stage,
  replay: (seed) => `npm run soak -- etcd --from ${seed} --seeds 1`,
  play: (stage) => playUnderFaults(stage, drawPlan(stage.seed)),
}

/** What happens besides the faults that every run has. */
interface Troubles {
  readonly slowClocks?: boolean
  /** True: leaders are replaced again and again. */
  readonly restless?: boolean
  readonly transfers?: boolean
  readonly changesMembers?: boolean
}

/** Clients use the cluster while it has faults. Then all faults end, and all members must get the same state. */
export function playUnderFaults(stage: RaftStage, troubles: Troubles): void {
  const { slowClocks, restless, transfers, changesMembers } = troubles
  const clients = new Clients(stage)
  for (let round = 0; round < ROUNDS; round++) {
    clients.act(round)
    actAsFate(stage.cluster)
    if (restless) topple(stage.cluster, clients.nextCommand())
    if (slowClocks) disturbClocks(stage.cluster)
    if (transfers) transfer(stage.cluster)
    if (changesMembers) clients.changeMembers()
    stage.cluster.run(stage.cluster.random.below(restless ? 120 : 300))
  }
  comeToRest(stage, clients)
}

interface Plan extends Troubles {
  readonly stage: StageOptions
}

/** The kind of run for a seed. */
function drawPlan(seed: number): Plan {
  const random = createRandom(seed ^ 0x50a4)
  const rarely = (most: number) => (random.chance(0.5) ? random.next() * most : 0)
  const slowClocks = random.chance(0.3)
  const preVote = random.chance(0.5)
  const checkQuorum = random.chance(0.5)
  return {
    stage: {
      members: random.pick([3, 3, 5, 5, 7]),
      faults: {
        loss: rarely(0.2),
        duplication: rarely(0.2),
        maxDelayMs: random.pick([5, 20, 60]),
        straggling: rarely(0.05),
        crash: rarely(0.01),
        maxSyncMs: random.pick([0, 0, 5, 20]),
      },
      // Lease reads need correct clocks: see lab 1.11.
      features: { preVote, checkQuorum, leaseReads: checkQuorum && !slowClocks && random.chance(0.4) },
      // With short election timeouts, split votes are frequent.
      timing: random.chance(0.3) ? { heartbeatTicks: 1, electionTicks: 4 } : undefined,
      messageBytes: random.chance(0.5) ? 1 + random.below(20) : undefined,
      compaction: random.chance(0.7) ? { everyEntries: 3 + random.below(20), keepEntries: random.below(8) } : undefined,
    },
    slowClocks,
    restless: random.chance(0.4),
    transfers: random.chance(0.4),
    changesMembers: random.chance(0.5),
  }
}

/** The clients of the cluster, and its operator. */
class Clients {
  readonly #stage: RaftStage
  #asked = 0
  /** A running process that is no member yet. */
  #spare: MemberId | undefined

  constructor(stage: RaftStage) {
    this.#stage = stage
  }

  act(round: number): void {
    const { cluster } = this.#stage
    const { random } = cluster
    const commands = random.below(4)
    for (let number = 0; number < commands; number++) cluster.propose(random.pick(this.members()), this.nextCommand())
    if (random.chance(0.5)) cluster.read(random.pick(this.members()), `read ${round}`)
    // There may be a deposed leader among them.
    for (const id of this.members()) {
      if (cluster.status(id)?.role === 'leader') cluster.read(id, `read ${round} of leader ${id}`)
    }
  }

  nextCommand(): string {
    this.#asked += 1
    return `x${this.#asked}`
  }

  members(): readonly MemberId[] {
    const { voters, learners } = this.#stage.cluster.judge
    return [...voters, ...learners]
  }

  /** Proposes a membership change to the leader. Removed members are stopped some time later. */
  changeMembers(): void {
    const { cluster } = this.#stage
    const { random } = cluster
    for (const id of this.#left()) if (random.chance(0.3)) cluster.retire(id)
    const leader = cluster.leader()
    if (leader === undefined || !random.chance(0.3)) return
    const change = this.#drawChange(random)
    if (!change) return
    const taken = cluster.proposeChange(leader, change)
    if (taken && change.member === this.#spare) this.#spare = undefined
  }

  #drawChange(random: Random): MembershipChange | undefined {
    const { voters, learners } = this.#stage.cluster.judge
    const choice = random.below(3)
    if (choice === 0 && voters.length > 2) return { kind: 'Remove', member: random.pick([...voters, ...learners]) }
    if (choice === 1 && learners.length > 0) return { kind: 'AddVoter', member: random.pick(learners) }
    if (this.#spare === undefined && this.#stage.ids.length >= MAX_MEMBERS) return undefined
    this.#spare ??= this.#stage.cluster.join()
    return { kind: random.chance(0.7) ? 'AddLearner' : 'AddVoter', member: this.#spare }
  }

  /** Removed members that still run. */
  #left(): MemberId[] {
    const { cluster } = this.#stage
    const members = this.members()
    const removed = cluster.judge.committed.flatMap(({ change }) => (change?.kind === 'Remove' ? [change.member] : []))
    return removed.filter((id) => !members.includes(id) && !cluster.isRetired(id))
  }

  retireAllWhoLeft(): void {
    for (const id of this.#left()) this.#stage.cluster.retire(id)
  }
}

function actAsFate(cluster: RaftSimulator): void {
  const { random, ids } = cluster
  if (random.chance(0.15)) {
    const cut = 1 + random.below(ids.length - 1)
    // Sometimes, one member is connected to both sides.
    const bridge = random.chance(0.3) ? 1 : 0
    cluster.partition(ids.slice(0, cut), ids.slice(Math.max(0, cut - bridge)))
  }
  if (random.chance(0.15)) cluster.cut(random.pick(ids), random.pick(ids))
  if (random.chance(0.3)) cluster.heal()
  if (random.chance(0.1)) cluster.crash(random.pick(ids))
  if (random.chance(0.3)) for (const id of ids) cluster.restart(id)
}

/** New leaders crash soon, often with entries that few others have, and other members restart: figure 8 of the paper. */
function topple(cluster: RaftSimulator, command: string): void {
  const { random, ids } = cluster
  const leader = cluster.leader()
  if (leader === undefined) return
  cluster.propose(leader, command)
  if (random.chance(0.4)) for (const id of ids) if (random.chance(0.5)) cluster.cut(leader, id)
  cluster.run(random.below(25))
  if (random.chance(0.7)) cluster.crash(leader)
  cluster.restart(random.pick(ids))
  // A member that has just voted crashes, and restarts before the votes are counted.
  for (let times = random.below(4); times > 0; times--) {
    cluster.run(random.below(80))
    const id = random.pick(ids)
    cluster.crash(id)
    cluster.restart(id)
  }
}

function disturbClocks(cluster: RaftSimulator): void {
  const { random, ids } = cluster
  if (random.chance(0.1)) cluster.setClockSpeed(random.pick(ids), random.pick([0.4, 0.8, 1, 1.25, 2.5]))
}

function transfer(cluster: RaftSimulator): void {
  const { random, ids } = cluster
  const leader = cluster.leader()
  if (leader !== undefined && random.chance(0.15)) cluster.transferLeadership(leader, random.pick(ids))
}

/** All faults end. Then all members must get all entries, and answer reads. */
function comeToRest(stage: RaftStage, clients: Clients): void {
  const { cluster } = stage
  for (const id of stage.ids) cluster.setClockSpeed(id, 1)
  stage.calm()
  const untilMs = cluster.nowMs + REST_MS
  let round = 0
  while (!isAtRest(stage, clients, round)) {
    clients.retireAllWhoLeft()
    const behind = clients.members().map((id) => `${id} at ${cluster.appliedIndex(id)}`)
    const waited = `${REST_MS} ms of virtual time after the last fault`
    stage.check(
      cluster.nowMs < untilMs,
      `the cluster is not at rest ${waited}: ${behind.join(', ')}; leader ${cluster.leader()}`,
    )
    const leader = cluster.leader()
    if (leader !== undefined) cluster.propose(leader, clients.nextCommand())
    round += 1
    for (const id of clients.members()) cluster.read(id, `last read ${round} of ${id}`)
    cluster.run(500)
  }
}

/** True if all members have applied all entries and answered the reads of the last round. */
function isAtRest({ cluster }: RaftStage, clients: Clients, round: number): boolean {
  const decided = cluster.judge.committed.length
  return clients.members().every((id) => {
    const served = cluster.reads(id).some(({ context }) => context === `last read ${round} of ${id}`)
    return served && cluster.appliedIndex(id) === decided
  })
}
