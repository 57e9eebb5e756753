import { describe, expect } from 'vitest'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

const FEATURES: RaftFeatures = { preVote: true, checkQuorum: true, leaseReads: false }

describe('transfers in a simulated cluster', () => {
  labTest(
    'if the transferee is down, the leader continues',
    {
      scenario: 'The leader of three transfers its leadership to a member that has just crashed.',
      rule: 'A failed transfer ends after an election timeout, and the leader stays.',
      source: "Ongaro's thesis §3.10",
    },
    ({ seed }) => {
      for (const number of seeds(10)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number, features: FEATURES })
        cluster.runUntil(() => cluster.leader() !== undefined, 5000)
        cluster.run(300)
        const leader = cluster.leader()!
        const { term } = cluster.status(leader)!
        const dead = cluster.ids.find((id) => id !== leader)!
        cluster.crash(dead)
        expect(cluster.transferLeadership(leader, dead), `it tries, seed ${number}`).toBe(true)
        cluster.run(60)
        expect(cluster.propose(leader, 'early'), `proposals, 60 ms later, seed ${number}`).toBe(false)
        cluster.run(70)
        expect(cluster.status(leader), `130 ms later, seed ${number}`).toMatchObject({ role: 'leader', term })
        expect(cluster.propose(leader, 'x'), `proposals, 130 ms later, seed ${number}`).toBe(true)
        cluster.run(100)
        expect(cluster.applied(leader), `what is applied, seed ${number}`).toEqual(['x'])
      }
    },
  )

  labTest(
    'many transfers lose nothing, also with other failures',
    {
      scenario:
        'Leadership moves again and again. Meanwhile every member receives commands, messages get lost or arrive twice, and members crash. Then everything works again.',
      rule: 'A transfer is an election, and Raft’s safety rules hold.',
      source: "Ongaro's thesis §3.10; Raft figure 3",
    },
    ({ seed }) => {
      let handedOver = 0
      const numbers = seeds(30)
      for (const number of numbers) {
        seed(number)
        const faults = { loss: 0.05, duplication: 0.1, maxDelayMs: 20, crash: 0.002 }
        const cluster = simulate({ members: number % 2 === 0 ? 3 : 5, seed: number, faults, features: FEATURES })
        const { random, ids } = cluster
        for (let round = 0; round < 40; round++) {
          const leader = cluster.leader()
          const to = random.pick(ids)
          if (leader !== undefined) cluster.transferLeadership(leader, to)
          cluster.propose(random.pick(ids), String(round))
          cluster.run(random.below(150))
          if (leader !== undefined && leader !== to && cluster.leader() === to) handedOver++
        }
        cluster.faults = { ...cluster.faults, loss: 0, crash: 0 }
        cluster.run(500)
        for (const id of ids) cluster.restart(id)
        cluster.run(1500)
        const leader = cluster.leader()!
        expect(cluster.propose(leader, 'last'), `proposals are taken again, seed ${number}`).toBe(true)
        cluster.run(300)
        for (const id of ids) expect(cluster.applied(id).at(-1), `applied last by ${id}, seed ${number}`).toBe('last')
      }
      expect(handedOver / numbers.length, 'transfers that took place in a run, on average').toBeGreaterThan(10)
    },
  )

  labTest(
    'without other failures, transfers lose no command',
    {
      scenario:
        'Leadership moves again and again in a network without failures. Every member receives commands and forwards each of them once.',
      rule: 'Every accepted command is committed, although the leaders change.',
      source: "Ongaro's thesis §3.10",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number, features: FEATURES })
        cluster.runUntil(() => cluster.leader() !== undefined, 5000)
        cluster.run(300)
        const taken: string[] = []
        for (let round = 0; round < 40; round++) {
          const leader = cluster.leader()
          if (leader !== undefined) cluster.transferLeadership(leader, cluster.random.pick(cluster.ids))
          for (const id of cluster.ids) if (cluster.propose(id, `${round}${id}`)) taken.push(`${round}${id}`)
          cluster.run(20 + cluster.random.below(30))
        }
        cluster.run(500)
        const applied = new Set(cluster.applied(cluster.leader()!))
        const lost = taken.filter((command) => !applied.has(command))
        expect(lost, `commands taken and lost, seed ${number}`).toEqual([])
        expect(taken.length, `commands taken, seed ${number}`).toBeGreaterThan(60)
      }
    },
  )
})
