/** Each mistake of a watch is found. */
import { expect, it } from 'vitest'
import { replayHistory } from './store-history.ts'
import { brokenGuarantees, type WatchedEvent, type WatchRecording, type WatchResponse } from './watch-guarantees.ts'

const put = (
  key: string,
  value: string,
  modRevision: number,
  createRevision: number,
  version: number,
): WatchedEvent => ({
  type: 'PUT',
  key,
  modRevision,
  version: { value, createRevision, modRevision, version },
})

/** Revision 4 has two events. */
const { history, problems } = replayHistory([
  put('x', '1', 2, 2, 1),
  put('y', '2', 3, 3, 1),
  put('x', '3', 4, 2, 2),
  put('y', '3', 4, 3, 2),
  { type: 'DELETE', key: 'x', modRevision: 5, version: null },
  put('x', '4', 6, 6, 1),
])
const at = (revision: number) => history.filter(({ modRevision }) => modRevision === revision)

const events = (...some: readonly WatchedEvent[]): WatchResponse => ({
  kind: 'events',
  revision: Math.max(...some.map(({ modRevision }) => modRevision)),
  events: some,
})
const progress = (revision: number): WatchResponse => ({ kind: 'progress', revision, events: [] })
const session = (startRevision: number, ...responses: WatchResponse[]) => ({ startRevision, responses })
const recording = (...sessions: WatchRecording['sessions']): WatchRecording => ({
  name: 'w',
  filters: [],
  prevKv: true,
  sessions,
})

const right = recording(
  session(2, events(...at(2), ...at(3)), progress(3), events(...at(4))),
  session(5, events(...at(5)), events(...at(6)), progress(6)),
)

it('the example is right', () => {
  expect(problems).toEqual([])
  expect(brokenGuarantees(right, history)).toEqual([])
})

it('watches with filters, one key or no previous values are compared with their options', () => {
  const bare = (some: readonly WatchedEvent[]) => some.map(({ previous, ...event }) => event)
  const puts = history.filter(({ type }) => type === 'PUT')
  const ofX = history.filter(({ key }) => key === 'x')
  const sent = (some: readonly WatchedEvent[]) => [session(2, ...some.map((event) => events(event)))]
  const twoTogether = [
    session(2, events(...bare(at(2))), events(...bare(at(3))), events(...bare(at(4))), events(...bare(at(6)))),
  ]
  expect(puts).toHaveLength(5)
  expect(brokenGuarantees({ ...right, filters: ['NODELETE'], prevKv: false, sessions: twoTogether }, history)).toEqual(
    [],
  )
  expect(brokenGuarantees({ ...right, key: 'x', sessions: sent(ofX) }, history)).toEqual([])
  expect(brokenGuarantees({ ...right, key: 'x', filters: ['NOPUT'], sessions: sent(at(5)) }, history)).toEqual([])
})

const wrongPrevious = { ...at(6)[0]!, previous: at(2)[0]!.version }
const otherValue = put('y', 'other', 3, 3, 1)

it.each<[string, WatchRecording, RegExp]>([
  [
    'a revision is skipped',
    recording(session(2, events(...at(2)), events(...at(4)))),
    /: PUT x at revision 4 .* was sent, but due was PUT y at revision 3 /,
  ],
  [
    'a revision is skipped on reconnection',
    recording(session(2, events(...at(2), ...at(3))), session(4, events(...at(5)))),
    /from revision 4 on: DELETE x at revision 5 .* was sent, but due was PUT x at revision 4 /,
  ],
  [
    'an event comes again after reconnection',
    recording(session(2, events(...at(2), ...at(3))), session(4, events(...at(3)), events(...at(4)))),
    /from revision 4 on: PUT y at revision 3 .* was sent, but due was PUT x at revision 4 /,
  ],
  [
    'an event comes twice',
    recording(session(2, events(...at(2)), events(...at(2)))),
    /PUT x at revision 2 .* was sent, but due was PUT y at revision 3 /,
  ],
  [
    'events change places',
    recording(session(2, events(...at(3), ...at(2)))),
    /PUT y at revision 3 .* was sent, but due was PUT x at revision 2 /,
  ],
  [
    'a revision comes in two responses',
    recording(session(2, events(...at(2), ...at(3), at(4)[0]!), events(at(4)[1]!))),
    /PUT y at revision 4 was left out of the last response of revision 4$/,
  ],
  [
    'a notification comes too early',
    recording(session(2, events(...at(2)), progress(4), events(...at(3)), events(...at(4)), events(...at(5)))),
    /PUT y at revision 3 was left out of a progress notification of revision 4$/,
  ],
  [
    'a response is older than its events',
    recording(session(2, { ...events(...at(2), ...at(3)), revision: 2 })),
    /PUT y at revision 3 came in a response of revision 2$/,
  ],
  [
    'a previous value is of another time',
    recording(session(6, events(wrongPrevious))),
    /before: 1, version 1.* was sent, but due was PUT x at revision 6 .*before: nothing\)$/,
  ],
  [
    'a previous value is missing',
    recording(session(5, events({ ...at(5)[0]!, previous: null }))),
    /before: nothing\) was sent, but due was DELETE x at revision 5 .*before: 3, version 2/,
  ],
  [
    'a previous value that nobody asked for',
    { ...recording(session(5, events(...at(5)))), prevKv: false },
    /before: 3, version 2.*\) was sent, but due was .*before: nothing\)$/,
  ],
  [
    'a filter is forgotten',
    { ...recording(session(5, events(...at(5)))), filters: ['NODELETE'] },
    /DELETE x at revision 5 .* was sent, but due was PUT x at revision 6 /,
  ],
  [
    'an event of another key',
    { ...recording(session(5, events(...at(5)), events(...at(6)), events(...at(3)))), key: 'x' },
    /PUT y at revision 3 .* was sent, but due was nothing$/,
  ],
  [
    'an event that never happened',
    recording(session(2, events(...at(2), otherValue))),
    /PUT y at revision 3 \(other, .* was sent, but due was PUT y at revision 3 \(2, /,
  ],
])('finds it when %s', (_what, wrong, problem) => {
  const found = brokenGuarantees(wrong, history)
  expect(found).toHaveLength(1)
  expect(found[0]).toMatch(problem)
})
