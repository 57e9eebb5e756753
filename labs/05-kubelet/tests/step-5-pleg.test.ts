/** Step 5.5: events from the difference between two lists. */
import { describe, expect } from 'vitest'
import { diffRelist, lifecycleEvents, type PlegRecord, type PlegState, podsToSync } from '#kubelet/pleg.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom } from '#testing/simulators/random.ts'

const PLEG = 'kubernetes pkg/kubelet/pleg/generic.go'
const record = (id: string, state: PlegRecord['state'], podUid = 'p1'): PlegRecord => deepFreeze({ podUid, id, state })

describe('One container', () => {
  labTest(
    'has an event for its new state',
    {
      scenario: 'A container is created, starts, exits, and is removed.',
      rule: 'running gives ContainerStarted, exited ContainerDied, unknown ContainerChanged, and non-existent ContainerRemoved.',
      source: PLEG,
    },
    () => {
      const types = (before: PlegState, after: PlegState) =>
        lifecycleEvents('p1', 'c1', before, after).map(({ type }) => type)
      expect(types('non-existent', 'unknown')).toEqual(['ContainerChanged'])
      expect(types('unknown', 'running')).toEqual(['ContainerStarted'])
      expect(types('running', 'exited')).toEqual(['ContainerDied'])
      expect(types('exited', 'non-existent')).toEqual(['ContainerRemoved'])
    },
  )

  labTest(
    'that disappears before it was seen as exited has died first',
    {
      scenario:
        'Between two lists, a container exited and was removed. In the old list it was running, or just created.',
      rule: 'Report ContainerDied before ContainerRemoved, unless the old state was exited. Otherwise nobody restarts the container.',
      source: PLEG,
    },
    () => {
      expect(lifecycleEvents('p1', 'c1', 'running', 'non-existent')).toEqual([
        { podUid: 'p1', type: 'ContainerDied', id: 'c1' },
        { podUid: 'p1', type: 'ContainerRemoved', id: 'c1' },
      ])
      expect(lifecycleEvents('p1', 'c1', 'unknown', 'non-existent').map(({ type }) => type)).toEqual([
        'ContainerDied',
        'ContainerRemoved',
      ])
    },
  )

  labTest(
    'without a change has no event',
    {
      scenario: 'A container has the same state in both lists.',
      rule: 'Without a change there is no event, and so nothing to do.',
      source: PLEG,
    },
    () => {
      for (const state of ['running', 'exited', 'unknown', 'non-existent'] as const) {
        expect(lifecycleEvents('p1', 'c1', state, state)).toEqual([])
      }
    },
  )
})

describe('Two lists', () => {
  labTest(
    'give events for all containers in either of them',
    {
      scenario: 'Container a keeps running, b has exited, c was removed, and d is new.',
      rule: 'A container that is missing in one list is non-existent there. First come the containers of the old list, then the new ones.',
      source: PLEG,
    },
    () => {
      const before = [record('a', 'running'), record('b', 'running'), record('c', 'exited')]
      const after = [record('d', 'running', 'p2'), record('b', 'exited'), record('a', 'running')]
      expect(diffRelist(before, after)).toEqual([
        { podUid: 'p1', type: 'ContainerDied', id: 'b' },
        { podUid: 'p1', type: 'ContainerRemoved', id: 'c' },
        { podUid: 'p2', type: 'ContainerStarted', id: 'd' },
      ])
    },
  )

  labTest(
    'give events that lead from the old list to the new one',
    {
      scenario: 'There are two random lists. The test takes the old one, and applies the events to it.',
      rule: 'The result is the new list.',
      source: PLEG,
    },
    (context) => {
      const random = createRandom(55)
      context.seed(random.seed)
      const states = ['running', 'exited', 'unknown'] as const
      const list = () =>
        ['a', 'b', 'c', 'd', 'e'].filter(() => random.chance(0.6)).map((id) => record(id, random.pick(states)))
      for (let run = 0; run < 300; run++) {
        const [before, after] = deepFreeze([list(), list()])
        const known = new Map<string, string>(before.map(({ id, state }) => [id, state]))
        for (const { type, id } of diffRelist(before, after)) {
          if (type === 'ContainerRemoved') known.delete(id)
          else
            known.set(id, { ContainerStarted: 'running', ContainerDied: 'exited', ContainerChanged: 'unknown' }[type])
        }
        expect(Object.fromEntries([...known].sort())).toEqual(
          Object.fromEntries(after.map(({ id, state }) => [id, state]).sort()),
        )
      }
    },
  )
})

describe('The pods to sync', () => {
  labTest(
    'are those with events, each one once, but not for a removal alone',
    {
      scenario: 'Two containers of p1 died, one of p2 was removed, one of p3 started.',
      rule: 'One sync looks at all containers of the pod. The kubelet itself removes containers, so a removal needs no sync.',
      source: 'kubernetes pkg/kubelet/kubelet.go, isSyncPodWorthy',
    },
    () => {
      expect(
        podsToSync(
          deepFreeze([
            { podUid: 'p1', type: 'ContainerDied', id: 'a' },
            { podUid: 'p1', type: 'ContainerDied', id: 'b' },
            { podUid: 'p2', type: 'ContainerRemoved', id: 'c' },
            { podUid: 'p3', type: 'ContainerStarted', id: 'd' },
          ]),
        ),
      ).toEqual(['p1', 'p3'])
    },
  )
})
