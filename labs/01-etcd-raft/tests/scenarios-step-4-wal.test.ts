import { describe, expect } from 'vitest'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

describe('a cluster on crashing disks', () => {
  labTest(
    'keeps Raft’s rules when members crash all the time',
    {
      scenario:
        'Three members crash often, between any two steps of handleReady, and restart with the data on their disks.',
      rule: 'Term, vote and entries are on disk before another member learns about them, so no crash can undo them.',
      source: 'Raft figure 2, "Persistent state"',
    },
    ({ seed }) => {
      for (const number of seeds(25)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number, faults: { crash: 0.02, loss: 0.02 } })
        for (let round = 0; round < 40; round++) {
          for (const id of cluster.ids) cluster.propose(id, `${round}${id}`)
          cluster.run(100)
        }
        expect(cluster.judge.committed.length, `entries decided with seed ${number}`).toBeGreaterThan(3)
      }
    },
  )
})
