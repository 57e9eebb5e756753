/** Step 5.5: events from the difference between two lists. */
import { describe, expect } from 'vitest'
import type { PlegRecord, PlegState, PodLifecycleEvent } from '#kubelet/pleg.ts'
import * as plegModule from '#kubelet/pleg.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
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
      scenario:
        'The runtime is empty at first, and is listed again and again, in any order. a, b and c belong to the pod p1, and d to p2.',
      rule: 'Each container has the events of its own change. They are in the order of the old list, and those of new containers follow.',
      source: PLEG,
    },
    (context) =>
      checkSequences(context, {
        count: 30,
        length: 10,
        draw(random) {
          const ids = new Set(Array.from({ length: random.below(6) }, () => random.pick(['a', 'b', 'c', 'd'])))
          return deepFreeze(
            [...ids].map((id) => record(id, random.pick(['running', 'exited', 'unknown']), id === 'd' ? 'p2' : 'p1')),
          )
        },
        play(lists, tell) {
          const inWords = (events: PodLifecycleEvent[]) =>
            events.map(({ podUid, id, type }) => `${podUid}/${id} ${type}`)
          for (const [index, after] of lists.entries()) {
            const before = lists[index - 1] ?? []
            tell(`[${after.map(({ id, state }) => `${id} ${state}`).join(', ')}]`)
            const events = plegModule.diffRelist(before, after)
            const listed = [...before, ...after].map(({ id }) => id)
            const places = events.map(({ id }) => listed.indexOf(id))
            for (const id of ['a', 'b', 'c', 'd']) {
              const stateIn = (list: PlegRecord[]) => list.find((one) => one.id === id)?.state ?? 'non-existent'
              const own = plegModule.lifecycleEvents(id === 'd' ? 'p2' : 'p1', id, stateIn(before), stateIn(after))
              expectEqual(
                inWords(events.filter((event) => event.id === id)),
                inWords(own),
                `the events of ${id} for the last list`,
              )
            }
            expectEqual(
              events.map(({ id }) => id),
              places.sort((a, b) => a - b).map((place) => listed[place]),
              'the order of the events',
            )
          }
        },
      }),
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
