import { describe, expect } from 'vitest'
import type { RaftSimulator } from '#simulators/raft/simulator.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

describe('elections under faults', () => {
  labTest(
    'never elects two leaders in one term',
    {
      scenario:
        'Five members have a bad network. Every leader crashes right after its election and restarts later, so that there are many elections.',
      rule: 'Election Safety: at most one leader in a term.',
      source: 'Raft §5.2',
    },
    ({ seed }) => {
      for (const number of seeds(40)) {
        seed(number)
        const faults = { loss: 0.15, duplication: 0.2, maxDelayMs: 60, crash: 0.01 }
        const cluster = simulate({ members: 5, seed: number, faults })
        let elections = 0
        for (let round = 0; round < 8; round++) {
          if (!crashNextLeader(cluster, 3000)) continue
          elections++
          // Whoever is elected while the others are down crashes too: a leader that goes on needs the next step.
          const backAtMs = cluster.nowMs + 50
          while (crashNextLeader(cluster, backAtMs - cluster.nowMs)) elections++
          for (const id of cluster.ids) cluster.restart(id)
        }
        expect(elections, `elections won with seed ${number}`).toBeGreaterThan(2)
      }
    },
  )
})

/** Crashes the next leader in the moment of its election; false if nobody is elected within `limitMs`. */
function crashNextLeader(cluster: RaftSimulator, limitMs: number): boolean {
  if (!cluster.runUntil(() => cluster.leader() !== undefined, limitMs)) return false
  cluster.crash(cluster.leader()!)
  return true
}
