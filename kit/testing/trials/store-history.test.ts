import { expect, it } from 'vitest'
import { createRandom, type Random } from '#simulators/random.ts'
import { replayHistory, unexplained, wrongAnswers } from './store-history.ts'
import type { StoreAnswer, StoreOperation, StoreRequest, Version } from './store-operations.ts'
import type { WatchedEvent } from './watch-guarantees.ts'

const put = (
  key: string,
  value: string,
  modRevision: number,
  createRevision = modRevision,
  version = 1,
): WatchedEvent => ({
  type: 'PUT',
  key,
  modRevision,
  version: { value, createRevision, modRevision, version },
})
const deletion = (key: string, modRevision: number): WatchedEvent => ({
  type: 'DELETE',
  key,
  modRevision,
  version: null,
})
/** @param during when it was called and answered */
const asked = (
  request: StoreRequest,
  answer?: Partial<StoreAnswer>,
  during: [number, number] = [0, 1],
): StoreOperation => ({
  client: 'c1',
  member: 'b',
  request,
  calledAt: during[0],
  returnedAt: answer ? during[1] : Infinity,
  fromMs: during[0],
  toMs: during[1],
  ...(answer && { answer: { revision: 0, found: {}, ...answer } }),
})
const putX = (value: string, revision?: number) =>
  asked({ kind: 'put', key: 'x', value }, revision === undefined ? undefined : { revision })

it('has the previous value of each event', () => {
  const { history, problems } = replayHistory([
    put('x', '1', 2),
    put('x', '2', 3, 2, 2),
    deletion('x', 4),
    put('x', '3', 5),
  ])
  expect(problems).toEqual([])
  expect(history.map(({ previous }) => previous?.value)).toEqual([undefined, '1', '2', undefined])
})

it.each([
  [
    'a revision that is not there',
    [put('x', '1', 2), put('x', '2', 4, 2, 2)],
    /^after revision 2, the history continues with PUT x at revision 4$/,
  ],
  [
    'a version that does not count',
    [put('x', '1', 2), put('x', '2', 3, 2, 3)],
    /does not follow from the version before/,
  ],
  ['a creation that moves', [put('x', '1', 2), put('x', '2', 3, 3, 2)], /does not follow/],
  ['a deletion of nothing', [deletion('x', 2)], /deletes a key that did not exist/],
])('refuses %s', (_name, events, problem) => {
  expect(replayHistory(events).problems[0]).toMatch(problem)
})

it('finds acknowledged writes that are lost or different', () => {
  const { history } = replayHistory([put('x', '1', 2), put('x', '2', 3, 2, 2)])
  const written = [putX('1', 2), putX('2', 3)]
  expect(unexplained([...written, putX('never answered')], history)).toEqual([])
  expect(unexplained([...written, putX('9', 4)], history)).toEqual([
    expect.stringContaining(
      '"put x = 9" was acknowledged to c1 by member b as revision 4, and is lost: the history has nothing there',
    ),
  ])
  expect(unexplained([...written, putX('9', 3)], history)).toEqual([
    expect.stringMatching(
      /put x = 9.* the history has PUT x at revision 3 there\n.*: put x = 9\..* revision 3.*\n.*: put x = 2\..* revision 3/,
    ),
  ])
  const bothKeys = asked(
    { kind: 'swap', keys: ['x', 'y'], ifRevision: 2, value: '2' },
    { revision: 3, succeeded: true },
  )
  expect(unexplained([putX('1', 2), bothKeys], history), 'only one of its keys').toHaveLength(1)
})

it('finds events without a write', () => {
  const { history } = replayHistory([put('x', '1', 2), deletion('x', 3), put('x', '1', 4)])
  const deleted = asked({ kind: 'delete', key: 'x' }, { revision: 3, found: {} })
  expect(unexplained([putX('1', 2), deleted], history), 'written once').toEqual([
    'PUT x at revision 4: nobody asked for it',
  ])
  expect(unexplained([putX('1'), deleted], history), 'written once, without an answer').toHaveLength(1)
  expect(unexplained([putX('1', 2)], history)[0]).toBe('DELETE x at revision 3: nobody asked for it')
  const open = [putX('1'), asked({ kind: 'delete', key: 'x' })]
  expect(unexplained(open, history.slice(0, 2)), 'unanswered, but asked for').toEqual([])
  const late = asked({ kind: 'put', key: 'x', value: '1' }, undefined, [5, 6])
  const shown = asked({ kind: 'get', key: 'y' }, { revision: 2 }, [3, 4])
  expect(unexplained([late, shown], history.slice(0, 1)), 'asked for only later').toHaveLength(1)
})

it('finds an answer that comes from the past, and one that was never right', () => {
  const { history } = replayHistory([put('x', '1', 2), put('x', '2', 3, 2, 2)])
  const found = { x: history[0]!.version }
  const get = (answer: StoreAnswer, during: [number, number]) => asked({ kind: 'get', key: 'x' }, answer, during)
  const written = asked({ kind: 'put', key: 'x', value: '2' }, { revision: 3, found }, [0, 1])
  expect(wrongAnswers([written, get({ revision: 2, found }, [0, 5])], history), 'at the same time').toEqual([])
  expect(wrongAnswers([written, get({ revision: 2, found }, [2, 5])], history)).toEqual([
    [
      '"get x" by c1 through member b was answered at revision 2. This is an answer from the past: revision 3 had been shown to c1 1.0 ms before the call',
      '  0.000 s  c1 asks member b: put x = 2. Answer after 1 ms: at revision 3; found x = 1 of revision 2',
      '  0.002 s  c1 asks member b: get x. Answer after 3 ms: at revision 2; found x = 1 of revision 2',
    ].join('\n'),
  ])
  expect(wrongAnswers([get({ revision: 3, found }, [2, 5])], history)[0]).toMatch(/The store was different at this/)
})

it('accepts the answers of a store to clients who ask at the same time, and finds each one that is changed', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = createRandom(seed)
    const { operations, events } = recordStore(random)
    const { history, problems } = replayHistory(events)
    const problemsOf = (some: readonly StoreOperation[]) => [
      ...unexplained(some, history),
      ...wrongAnswers(some, history),
    ]
    expect([...problems, ...problemsOf(operations)], `seed ${seed}`).toEqual([])
    const victim = random.pick(operations.filter(({ answer }) => answer))
    const { answer } = victim
    const changed = { ...victim, answer: { ...answer!, revision: answer!.revision + 100 } }
    const wrong = operations.map((one) => (one === victim ? changed : one))
    expect(problemsOf(wrong), `seed ${seed}, one revision changed`).not.toEqual([])
  }
})

/** Some answers get lost, and some of those operations, too. */
function recordStore(random: Random): { operations: StoreOperation[]; events: WatchedEvent[] } {
  const versions = new Map<string, Version>()
  const operations: StoreOperation[] = []
  const events: WatchedEvent[] = []
  let revision = 1
  const write = (key: string, value: string | undefined) => {
    const { createRevision = revision, version = 0 } = versions.get(key) ?? {}
    const next = value === undefined ? null : { value, createRevision, modRevision: revision, version: version + 1 }
    events.push({ type: next ? 'PUT' : 'DELETE', key, modRevision: revision, version: next })
    if (next) versions.set(key, next)
    else versions.delete(key)
  }
  for (let moment = 1; moment <= 60; moment++) {
    const request = drawRequest(random, `v${moment}`, versions)
    // Each takes effect at its moment; it is called some time before, and answered some time after.
    const during: [number, number] = [moment - random.below(30) / 10, moment + random.below(30) / 10]
    const isLost = random.chance(0.15)
    if (isLost && random.chance(0.5)) {
      if (request.kind !== 'get' && request.kind !== 'list') operations.push(asked(request, undefined, during))
      continue
    }
    const keys = request.kind === 'list' ? [...versions.keys()] : request.kind === 'swap' ? request.keys : [request.key]
    const found = Object.fromEntries(keys.map((key) => [key, versions.get(key) ?? null]))
    const succeeded = request.kind === 'swap' ? (found[keys[0]!]?.modRevision ?? 0) === request.ifRevision : undefined
    const deletes = request.kind === 'delete' && found[request.key] !== null
    if (request.kind === 'put' || succeeded || deletes) {
      revision++
      for (const key of keys) write(key, 'value' in request ? request.value : undefined)
    }
    const answer = { revision, found, ...(succeeded !== undefined && { succeeded }) }
    if (!isLost) operations.push(asked(request, answer, during))
    else if (request.kind !== 'get' && request.kind !== 'list') operations.push(asked(request, undefined, during))
  }
  return { operations, events }
}

function drawRequest(random: Random, value: string, versions: ReadonlyMap<string, Version>): StoreRequest {
  const [key, other] = random.chance(0.5) ? ['x', 'y'] : ['y', 'z']
  const kind = random.pick(['get', 'get', 'put', 'put', 'swap', 'delete', 'list'] as const)
  if (kind === 'list') return { kind }
  if (kind === 'put') return { kind, key: key!, value }
  if (kind !== 'swap') return { kind, key: key! }
  const ifRevision = random.chance(0.7) ? (versions.get(key!)?.modRevision ?? 0) : 1
  return { kind, keys: [key!, other!], ifRevision, value }
}
