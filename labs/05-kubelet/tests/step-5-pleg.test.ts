/** Step 5.5: events from the difference between two lists. */
import { describe, expect } from 'vitest'
import type { PlegRecord, PlegState, PodLifecycleEvent } from '#kubelet/pleg.ts'
import * as plegModule from '#kubelet/pleg.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { createRandom } from '#testing/simulators/random.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { diffRelist, lifecycleEvents, podsToSync } = withNotedInputs(plegModule)

const PLEG = 'kubernetes pkg/kubelet/pleg/generic.go'
const STATES: readonly PlegState[] = ['running', 'exited', 'unknown', 'non-existent']
const record = (id: string, state: PlegRecord['state'], podUid = 'p1'): PlegRecord => deepFreeze({ podUid, id, state })

describe('One container', () => {
  labTest(
    'has an event for its new state',
    {
      scenario: 'A container has another state in the new list than in the old one.',
      rule: 'With as few events as possible, a listener that knew the old state learns the new one.',
      source: PLEG,
    },
    () => {
      const types = { running: 'ContainerStarted', exited: 'ContainerDied', unknown: 'ContainerChanged' }
      for (const after of ['running', 'exited', 'unknown'] as const) {
        for (const before of STATES.filter((state) => state !== after)) {
          expect(lifecycleEvents('p1', 'c1', before, after)).toEqual([{ podUid: 'p1', type: types[after], id: 'c1' }])
        }
      }
      expect(lifecycleEvents('p1', 'c1', 'exited', 'non-existent')).toEqual([
        { podUid: 'p1', type: 'ContainerRemoved', id: 'c1' },
      ])
    },
  )

  labTest(
    'is reported as dead before it is reported as removed, so a container that vanishes is restarted',
    {
      scenario: 'A container is missing in the new list. In the old list it was running, or just created.',
      rule: 'A container that has ended is restarted, and that takes a sync. The events are in the order in which they happened.',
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
      for (const state of STATES) {
        expect(lifecycleEvents('p1', 'c1', state, state)).toEqual([])
      }
    },
  )
})

describe('Two lists', () => {
  labTest(
    'give an event for each difference',
    {
      scenario: 'Container a keeps running, b has exited, c was removed, and d is new.',
      rule: 'A listener that knows the old list learns the new one. The events are in the order of the old list, and those of new containers follow.',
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
      noteRule(
        'The events of the old list come first, in its order. Those of new containers follow, in the order of the new list.',
      )
      noteScenario('Three containers were running. The new list has another order.')
      const old = [record('z', 'running'), record('y', 'running'), record('x', 'running')]
      const events = diffRelist(old, [
        record('b', 'running'),
        record('x', 'exited'),
        record('a', 'running'),
        record('y', 'exited'),
      ])
      noteInput('z, y and x were running. The new list has b running, x exited, a running and y exited.')
      expect(events.map(({ id, type }) => `${id} ${type}`)).toEqual([
        'z ContainerDied',
        'z ContainerRemoved',
        'y ContainerDied',
        'x ContainerDied',
        'b ContainerStarted',
        'a ContainerStarted',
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
        const show = (records: PlegRecord[]) => records.map(({ id, state }) => `${id} ${state}`).join(', ')
        noteInput(`from [${show(before)}] to [${show(after)}]`)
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
      scenario: 'Containers of several pods have started, died or changed, or were removed.',
      rule: 'One sync looks at all containers of the pod. So each pod comes once, in the order of the events.',
      source: 'kubernetes pkg/kubelet/kubelet.go, isSyncPodWorthy',
    },
    () => {
      const podsOf = (...events: [string, PodLifecycleEvent['type']][]) => {
        const pods = podsToSync(events.map(([podUid, type], position) => ({ podUid, type, id: `c${position}` })))
        noteInput(events.map((event) => event.join(' ')).join(', '))
        return pods
      }
      expect(podsOf(['p3', 'ContainerDied'], ['p1', 'ContainerStarted'], ['p3', 'ContainerDied'])).toEqual(['p3', 'p1'])
      noteRule('The kubelet itself removes containers, so a removal needs no sync. Every other event does.')
      expect(podsOf(['p1', 'ContainerRemoved'], ['p2', 'ContainerChanged'])).toEqual(['p2'])
      expect(podsOf(['p1', 'ContainerDied'], ['p1', 'ContainerRemoved'])).toEqual(['p1'])
      expect(podsOf(['p1', 'ContainerRemoved'], ['p1', 'ContainerStarted'])).toEqual(['p1'])
    },
  )
})
