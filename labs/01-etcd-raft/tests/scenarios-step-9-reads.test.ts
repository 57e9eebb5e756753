import { describe, expect } from 'vitest'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

describe('reads in a cluster', () => {
  labTest(
    'a leader that was replaced, and does not know it, answers no read',
    {
      scenario:
        'The leader is cut off. The others elect a new one and commit a command. The old leader, which does not know this, receives a read.',
      rule: 'A read must see every write that was confirmed before the read began.',
      source: 'Raft §8, "read-only operations"',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number })
        cluster.runUntil(() => cluster.leader() !== undefined, 5000)
        cluster.run(200)
        const old = cluster.leader()!
        const rest = cluster.ids.filter((id) => id !== old)
        cluster.partition([old], rest)
        cluster.run(2000)
        expect(cluster.status(old)?.role, 'the old leader has heard nothing').toBe('leader')
        cluster.read(old, 'stale')
        cluster.run(500)
        expect(cluster.reads(old), `reads served by the deposed leader, seed ${number}`).toEqual([])
      }
    },
  )

  labTest(
    'every read sees all earlier writes, on every member',
    {
      scenario:
        'Leaders change, and messages get lost, arrive late or twice. Each read is compared with the entries that were committed when it began.',
      rule: 'Linearizability: a read that begins after a write was confirmed sees this write.',
      source: "Ongaro's thesis §6.4",
    },
    ({ seed }) => {
      let served = 0
      const numbers = seeds(30)
      for (const number of numbers) {
        seed(number)
        const faults = { loss: 0.05, duplication: 0.1, maxDelayMs: 30, crash: 0.002 }
        const cluster = simulate({ members: 3, seed: number, faults })
        const { random, ids } = cluster
        const committedWhenAsked = new Map<string, number>()
        const seen = new Set<string>()
        for (let round = 0; round < 60; round++) {
          cluster.propose(random.pick(ids), String(round))
          if (random.chance(0.1)) cluster.partition([random.pick(ids)], ids)
          if (random.chance(0.3)) cluster.heal()
          const context = `read ${round}`
          committedWhenAsked.set(context, cluster.judge.committed.length)
          cluster.read(random.pick(ids), context)
          cluster.run(random.below(120))
          for (const id of ids) {
            for (const read of cluster.reads(id)) {
              const key = `${id} ${read.context}`
              if (seen.has(key)) continue
              seen.add(key)
              served++
              const least = committedWhenAsked.get(read.context)!
              expect(read.index, `index of ${read.context} on ${id}, seed ${number}`).toBeGreaterThanOrEqual(least)
            }
          }
        }
      }
      expect(served / numbers.length, 'reads served in a run, on average').toBeGreaterThan(10)
    },
  )
})
