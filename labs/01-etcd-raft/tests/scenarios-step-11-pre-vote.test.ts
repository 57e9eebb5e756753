import { describe, expect } from 'vitest'
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { TICK_MS } from '#simulators/raft/options.ts'
import type { RaftSimulator } from '#simulators/raft/simulator.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

const BOTH: RaftFeatures = { preVote: true, checkQuorum: true, leaseReads: false }
const LEASES: RaftFeatures = { ...BOTH, leaseReads: true }
/** The simulator's election timeout is ten ticks, and its clocks are up to a tenth slow. */
const ELECTION_MS = 11 * TICK_MS

/** Handing over is step 1.12, which may not be written yet; then nobody does. */
function handOver(cluster: RaftSimulator, from: MemberId, to: MemberId): void {
  try {
    cluster.transferLeadership(from, to)
  } catch (error) {
    if (!isNotImplemented(error)) throw error
  }
}

describe('in a cluster', () => {
  const settled = (members: number, seed: number, features = BOTH) => {
    const cluster = simulate({ members, seed, features })
    cluster.runUntil(() => cluster.leader() !== undefined, 5000)
    cluster.run(300)
    return cluster
  }

  labTest(
    'a member that was cut off returns, and the leader stays',
    {
      scenario:
        'One of five members is cut off for three seconds, many election timeouts, and returns. Commands arrive all the time.',
      rule: 'The leader and the term do not change.',
      source: "Ongaro's thesis §9.6",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(5, number)
        const leader = cluster.leader()!
        const { term } = cluster.status(leader)!
        const lost = cluster.random.pick(cluster.ids.filter((id) => id !== leader))
        cluster.partition(cluster.ids.filter((id) => id !== lost))
        for (let second = 0; second < 3; second++) {
          cluster.propose(leader, String(second))
          cluster.run(1000)
        }
        expect(cluster.status(lost)!.term, `term of ${lost} while it is cut off, seed ${number}`).toBe(term)
        cluster.heal()
        cluster.run(1000)
        const states = cluster.ids.map((id) => `${cluster.status(id)!.leader} ${cluster.status(id)!.term}`)
        expect(new Set(states), `leader and term that each knows, seed ${number}`).toEqual(
          new Set([`${leader} ${term}`]),
        )
        expect(cluster.applied(lost), `what ${lost} has applied, seed ${number}`).toEqual(['0', '1', '2'])
      }
    },
  )

  labTest(
    'a leader with only a minority steps down within an election timeout',
    {
      scenario: 'The leader and one follower are separated from the other three.',
      rule: 'A leader that cannot reach a majority steps down after an election timeout.',
      source: "Ongaro's thesis §6.2",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(5, number)
        const old = cluster.leader()!
        const others = cluster.ids.filter((id) => id !== old)
        cluster.partition([old, others[0]!], others.slice(1))
        const isOver = () => cluster.status(old)!.role !== 'leader'
        // Answers that were under way when the wire broke are lost; heartbeats go out every second tick.
        cluster.runUntil(isOver, ELECTION_MS + 3 * TICK_MS)
        const { role } = cluster.status(old)!
        expect(role, `role of ${old} after an election timeout alone with ${others[0]}, seed ${number}`).toBe(
          'follower',
        )
        cluster.run(2000)
        const leader = cluster.leader()
        expect(others.slice(1), `where the new leader is, seed ${number}`).toContain(leader)
      }
    },
  )

  labTest(
    'a leader that receives no answers steps down',
    {
      scenario:
        'All messages to the leader are lost. Its heartbeats still reach the followers, and so they elect no other leader.',
      rule: 'The leader gets no answers and steps down. Its heartbeats end, and the others elect a new leader.',
      source: "Ongaro's thesis §6.2",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const old = cluster.leader()!
        const others = cluster.ids.filter((id) => id !== old)
        for (const id of others) cluster.cut(id, old)
        cluster.run(2000)
        const leader = cluster.leader()
        expect(others, `where the leader is two seconds later, seed ${number}`).toContain(leader)
        cluster.propose(leader!, 'x')
        cluster.run(200)
        expect(cluster.applied(leader!), `what it has applied, seed ${number}`).toEqual(['x'])
      }
    },
  )

  labTest(
    'one broken connection does not replace the leader',
    {
      scenario:
        'The leader and one follower cannot reach each other. The third member reaches both. The follower would start one election after the other.',
      rule: 'A member that hears from the leader votes for nobody else. The leader and its term stay.',
      source: "Ongaro's thesis §4.2.3",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const leader = cluster.leader()!
        const { term } = cluster.status(leader)!
        const [deaf, between] = cluster.ids.filter((id) => id !== leader)
        cluster.partition([leader, between!], [between!, deaf!])
        cluster.run(5000)
        expect(cluster.status(leader), `seed ${number}`).toMatchObject({ role: 'leader', term })
        expect(cluster.status(between!), `seed ${number}`).toMatchObject({ leader, term })
      }
    },
  )

  labTest(
    'a member with a newer term can join again',
    {
      scenario: 'A member returns with term 50 on its disk. The others have a much older term and ignore its requests.',
      rule: 'It refuses the messages of the leader, and its answers contain term 50. The leader steps down, and all members continue in a newer term.',
      source: 'etcd-io/raft raft.go, Step, MsgApp of a lower term with checkQuorum',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const stuck = cluster.random.pick(cluster.ids.filter((id) => id !== cluster.leader()))
        cluster.crash(stuck)
        cluster.setDisk(stuck, { term: 50, votedFor: null, commitIndex: 0 }, [])
        cluster.restart(stuck)
        cluster.run(2000)
        const leader = cluster.leader()!
        expect(cluster.status(leader)!.term, `the term, seed ${number}`).toBeGreaterThan(50)
        cluster.propose(leader, 'together')
        cluster.run(300)
        expect(cluster.applied(stuck), `what ${stuck} has applied, seed ${number}`).toEqual(['together'])
      }
    },
  )

  labTest(
    'a cluster with a majority always elects a leader',
    {
      scenario:
        'For two seconds, members crash, messages get lost, and connections break in one or both directions. Then everything works again, but one member may stay down.',
      rule: 'Neither feature may prevent a connected majority from electing a leader.',
      source: 'Ongaro\'s thesis §9.6, "liveness"',
    },
    ({ seed }) => {
      for (const number of seeds(25)) {
        seed(number)
        const faults = { loss: 0.1, duplication: 0.1, maxDelayMs: 30, crash: 0.005 }
        const cluster = simulate({ members: number % 2 === 0 ? 3 : 5, seed: number, faults, features: BOTH })
        const { random, ids } = cluster
        for (let round = 0; round < 20; round++) {
          if (random.chance(0.3)) cluster.cut(random.pick(ids), random.pick(ids))
          if (random.chance(0.2)) cluster.partition([random.pick(ids), random.pick(ids)], [random.pick(ids), ...ids])
          if (random.chance(0.3)) cluster.heal()
          cluster.propose(random.pick(ids), String(round))
          cluster.run(random.below(200))
        }
        cluster.faults = { ...cluster.faults, loss: 0, crash: 0 }
        cluster.heal()
        cluster.run(500)
        for (const id of ids) cluster.restart(id)
        if (random.chance(0.5)) cluster.crash(random.pick(ids))
        cluster.run(1500)
        const leader = cluster.leader()
        expect(leader, `the leader, two seconds after all is well, seed ${number}`).not.toBe(undefined)
        cluster.propose(leader!, 'last')
        cluster.run(300)
        expect(cluster.applied(leader!).at(-1), `what is applied last, seed ${number}`).toBe('last')
      }
    },
  )
})

describe('lease reads in a cluster', () => {
  labTest(
    'with equal clocks, every read sees all earlier writes',
    {
      scenario:
        'Members use lease reads. They crash, and the network is bad. Each read is compared with the entries that were committed when it began.',
      rule: 'Linearizability: a read that begins after a write was confirmed sees this write.',
      source: "Ongaro's thesis §6.4.1",
    },
    ({ seed }) => {
      let served = 0
      const numbers = seeds(15)
      for (const number of numbers) {
        seed(number)
        const faults = { loss: 0.05, duplication: 0.1, maxDelayMs: 30, crash: 0.002 }
        const cluster = simulate({ members: 3, seed: number, faults, features: LEASES })
        const { random, ids } = cluster
        const committedWhenAsked = new Map<string, number>()
        for (let round = 0; round < 60; round++) {
          cluster.propose(random.pick(ids), String(round))
          if (random.chance(0.1)) cluster.partition([random.pick(ids)], ids)
          if (random.chance(0.1)) handOver(cluster, random.pick(ids), random.pick(ids))
          if (random.chance(0.3)) cluster.heal()
          for (const id of ids) {
            const context = `read ${round} ${id}`
            committedWhenAsked.set(context, cluster.judge.committed.length)
            cluster.read(id, context)
          }
          cluster.run(random.below(120))
          for (const { context, index } of ids.flatMap((id) => cluster.reads(id))) {
            served++
            const least = committedWhenAsked.get(context)!
            // `expect` is slow, and there are tens of thousands of reads.
            if (index >= least) continue
            expect(index, `index of ${context}, seed ${number}`).toBeGreaterThanOrEqual(least)
          }
        }
      }
      expect(served / numbers.length, 'reads served in a run, on average').toBeGreaterThan(20)
    },
  )
})
