import { describe, expect, it, vi } from 'vitest'
import { limitLoops } from '#loading/loop-limit.ts'
import { withWatchedLoops } from '#loading/watch-loops.ts'
import type { Lab, Step } from '../../catalog.ts'
import {
  blamedParts,
  faultOf,
  judgeStep,
  loopFailure,
  NOT_RUN,
  type StepOutcome,
  stuckMessage,
  type TestOutcome,
} from '../outcomes/outcome.ts'
import { findByTrials, type TrialPlace } from './trials.ts'

const FILE = 'labs/03-scheduler/src/box.ts'
const SOLUTION = `export class Box {
  #value = 0
  put(value) { this.#value = value }
  take() { return this.#value /* of the solution */ }
}`
const step: Step = { id: '3.1', title: 'Box', points: 1, star: false, files: ['box.ts'], tests: [], hints: [] }
const lab: Lab = {
  number: 3,
  name: '03-scheduler',
  title: 'Boxes',
  steps: [step],
  core: { steps: [step.id], built: '' },
}
const labParts = ['Box.put', 'Box.take'].map((symbol) => ({ step: '3.1', symbol, task: '', file: FILE, written: true }))
const CODE = { lab, edited: [FILE], prepare: withWatchedLoops }
const failed: TestOutcome = {
  title: 'takes what was put',
  state: 'failed',
  failure: { name: 'AssertionError', message: 'expected 2 to be 1' },
  called: ['Box.put', 'Box.take'],
  output: [],
}

/** The test passes whenever `take` is the solution's. */
const passesWithTake: TrialPlace['run'] = async ({ texts }) => ({
  tests: [texts.get(FILE)?.includes('of the solution') ? { ...failed, state: 'passed' } : failed],
})

async function examine(own: string, run = passesWithTake, test = failed) {
  const outcome = judgeStep({ lab, step, tests: [test] }, () => labParts)
  const read = (path: string) => (path === FILE ? own : SOLUTION)
  return { ...outcome, ...(await findByTrials(outcome, { ...CODE, labParts, tasks: labParts, read, run })) }
}

const box = (members: string, before = '') => `${before}\nexport class Box {\n#value = 0\n${members}\n}`

it.each([
  ['no state of its own', box('put(a) { this.#value = a }\ntake() { return this.#value + 1 }')],
  ['a constant', box('put(a) { this.#value = a }\ntake() { return this.#value + ONE }', 'const ONE = 1')],
  ['a field that only another part uses', box('#puts = 0\nput(a) { this.#puts++ }\ntake() { return 2 }')],
])('blames the part whose replacement helps, in a class with %s', async (_, own) => {
  expect(faultOf(await examine(own))).toBe('Box.take')
})

it.each([
  ['a field', box('#own = 0\nput(a) { this.#own = a + 1 }\ntake() { return this.#own }')],
  [
    'a helper',
    box('#own = 0\nput(a) { this.#own = a + 1 }\ntake() { return this.#get() }\n#get() { return this.#own }'),
  ],
  ['a variable', box('put(a) { all.set(this, a + 1) }\ntake() { return all.get(this) }', 'const all = new Map()')],
])('names both parts that share state of their own through %s', async (_, own) => {
  // The failing test passes with our `take`, but neither part passes all tests beside ours.
  const examined = await examine(own, async (trial) => (trial.titles ? passesWithTake(trial) : { tests: [failed] }))
  expect(blamedParts(examined)).toMatchObject(labParts.toReversed())
  expect(examined.blame).toMatchObject({ kind: 'guess', why: expect.stringMatching(/You store data in `(#own|all)`/) })
  expect(faultOf(examined)).toBe('Box.take')
})

it.each([
  ['state', box('#own = []\nput(a) { return "wrong" }\ntake() { return this.#own }')],
  ['a helper', box('put(a) { return this.#help() }\ntake() { return this.#help() }\n#help() {}')],
])('does not tell of more mistakes if another part may only fail through %s', async (_, own) => {
  const { blame } = await examine(own, async ({ texts }) => {
    const isOurs = /put\(value\).*of the solution/s.test(texts.get(FILE) ?? '')
    return { tests: [isOurs ? { ...failed, state: 'passed' } : failed] }
  })
  expect(blame).toMatchObject({ kind: 'certain', part: { symbol: 'Box.put' }, hasMoreFaults: false })
})

it('blames no part if replacing another one helps, too', async () => {
  const examined = await examine(SOLUTION, async () => ({ tests: [{ ...failed, state: 'passed' }] }))
  expect(examined.blame).toMatchObject({ kind: 'guess', why: expect.stringContaining('Each passes the quick tests') })
})

it('only guesses from the calls if no replacement helps', async () => {
  const examined = await examine(SOLUTION, async () => ({ tests: [failed] }), { ...failed, called: ['Box.take'] })
  expect(examined.blame).toMatchObject({
    kind: 'guess',
    part: { symbol: 'Box.take' },
    why: expect.stringContaining('is a guess'),
  })
})

it('says where to begin after a timeout, and runs no trial', async () => {
  const run = vi.fn()
  const failure = { name: 'Error', message: 'Test timed out in 10000ms.' }
  const examined = await examine(SOLUTION, run, { ...failed, failure, called: ['Box.take'] })
  expect(examined.blame).toMatchObject({
    kind: 'guess',
    part: { symbol: 'Box.take' },
    why: expect.stringContaining('does not end'),
  })
  expect(run).not.toHaveBeenCalled()
})

it('says where to begin if the thread of the tests has crashed, or was given up', async () => {
  const crashed = { tests: [], problem: { name: 'Error', message: `box.test.ts ${NOT_RUN}` } }
  const outcome = judgeStep({ lab, step, ...crashed }, () => labParts)
  const place = { ...CODE, labParts, tasks: labParts, read: () => SOLUTION, run: async () => crashed }
  expect((await findByTrials(outcome, place)).blame.kind).toBe('guess')
})

it("tells of an endless loop in a trial, with its line in the learner's file", async () => {
  const own = 'export class Box {\ntake() {\n\n\n}\nput() { for (;;); }\n}'
  const examined = await examine(own, async ({ texts }) => {
    const place = /startLoop\((\{.*?\})/.exec(texts.get(FILE) ?? withWatchedLoops(FILE, own))?.[1]
    return {
      tests: [{ ...failed, state: 'passed' }],
      problem: place ? loopFailure(JSON.parse(place), failed.title) : undefined,
    }
  })
  expect(examined.endlessTrial?.code).toMatchObject({ file: FILE, line: 6 })
  expect(faultOf(examined)).toBe('Box.put')
  expect(examined.confirmed?.map(({ symbol }) => symbol)).toEqual(['Box.take'])
})

it("blames the learner's part, and no loop, if its result keeps a loop of ours from ending", async () => {
  const ours = box('put(a) { return a + 1 }\ntake() { let a = 0; while (a < 1) a = this.put(a); return a }')
  const own = box('put(a) { return a }\ntake() { for (const a of [0]) return this.put(a) }')
  const onEndless = vi.fn()
  const run: TrialPlace['run'] = async ({ texts }) => {
    let nowMs = 0
    const code = `${(texts.get(FILE) ?? own).replace('export ', '')}; return new Box().take()`
    try {
      const taken = new Function('globalThis', code)({ startLoop: limitLoops(onEndless, () => nowMs++) })
      return { tests: [{ ...failed, state: taken === 1 ? 'passed' : 'failed' }] }
    } catch {
      return { tests: [failed] }
    }
  }
  const outcome = judgeStep({ lab, step, tests: [failed] }, () => labParts)
  const read = (path: string) => (path === FILE ? own : ours)
  const findings = await findByTrials(outcome, { ...CODE, labParts, tasks: labParts, read, run })
  expect(findings).toMatchObject({
    blame: { kind: 'certain', part: { symbol: 'Box.put' } },
    confirmed: [{ symbol: 'Box.take' }],
  })
  expect(onEndless).not.toHaveBeenCalled()
})

it('tells of a trial that was given up, and not of mixed code that does not load', async () => {
  const endedBy = (message: string) =>
    examine(SOLUTION, async () => ({ tests: [], problem: { name: 'Error', message } }))
  expect((await endedBy(stuckMessage('a test', 30_000))).endlessTrial?.message).toContain('within 30 seconds')
  expect((await endedBy('Transform failed')).endlessTrial).toBeUndefined()
})

it('blames a chore that the learner has written anew', async () => {
  const [put, take] = labParts
  const outcome = judgeStep({ lab, step, tests: [failed] }, () => [put!])
  const read = (path: string) => (path === FILE ? box('put(a) { this.#value = a }\ntake() { return 2 }') : SOLUTION)
  const place = { ...CODE, labParts: [put!], tasks: [put!, { ...take!, isChore: true }], read, run: passesWithTake }
  expect(faultOf({ ...outcome, ...(await findByTrials(outcome, place)) })).toBe('Box.take')
})

it.each([
  { what: 'shows a much simpler test of the same part in the place of a long one', calls: 30, shown: failed },
  { what: 'keeps a test that is short enough, although a shorter one fails', calls: 9, shown: undefined },
])('$what', async ({ calls, shown }) => {
  const ofAnotherFault = { ...failed, title: 'is empty at first' }
  const long = { ...failed, title: 'any sequence', failure: { name: 'Error', message: 'put, take, '.repeat(calls) } }
  const outcome = { ...judgeStep({ lab, step, tests: [ofAnotherFault, failed, long] }, () => labParts), shown: long }
  const read = (path: string) => (path === FILE ? box('put(a) { this.#value = a }\ntake() { return 2 }') : SOLUTION)
  const run: TrialPlace['run'] = async ({ texts, titles }) => {
    const state = texts.get(FILE)?.includes('of the solution') ? 'passed' : 'failed'
    return { tests: [...(titles ? [ofAnotherFault] : []), { ...failed, state }, { ...long, state }] }
  }
  expect((await findByTrials(outcome, { ...CODE, labParts, tasks: labParts, read, run })).shown).toBe(shown ?? long)
})

describe('a report whose figure has chosen a later test', () => {
  const texts = { scenario: '', rule: '', source: '', waitsFor: 'Box.take' }
  const later: TestOutcome = { ...failed, title: 'loses nothing in a race', texts }
  const harm = { about: '', outcome: '', lanes: [], moments: [], tests: [later.title, failed.title] }
  const own = box('put(a) { return "own put" }\ntake() { return "own take" }')

  /** @param causes for each test, the learner's methods with which it fails */
  async function examineWith(causes: readonly (readonly [TestOutcome, string])[], figure = harm): Promise<StepOutcome> {
    const run: TrialPlace['run'] = async (trial) => {
      const code = trial.texts.get(FILE) ?? own
      const resultOf = (test: TestOutcome): TestOutcome => {
        const cause = causes.find(([{ title }, method]) => title === test.title && code.includes(`own ${method}`))
        return cause?.[0] ?? { ...test, state: 'passed' }
      }
      return { tests: [failed, later].map(resultOf) }
    }
    const outcome = { ...judgeStep({ lab, step, tests: [failed, later] }, () => labParts), shown: later, harm: figure }
    const read = (path: string) => (path === FILE ? own : SOLUTION)
    return { ...outcome, ...(await findByTrials(outcome, { ...CODE, labParts, tasks: labParts, read, run })) }
  }

  it('shows the basic test that the same part fails, without the figure of the later one', async () => {
    const figure = { ...harm, tests: [later.title] }
    const examined = await examineWith(
      [
        [failed, 'put'],
        [later, 'put'],
      ],
      figure,
    )
    expect(examined).toMatchObject({ shown: failed, harm: undefined })
  })

  it("has no figure that may come from another part's mistake", async () => {
    const examined = await examineWith([
      [failed, 'put'],
      [later, 'take'],
    ])
    expect(examined).toMatchObject({
      blame: { kind: 'certain', part: { symbol: 'Box.put' } },
      shown: failed,
      harm: undefined,
    })
  })

  it('keeps a figure that the blamed part explains, although another part is wrong, too', async () => {
    const figure = { ...harm, tests: [failed.title] }
    const examined = await examineWith(
      [
        [failed, 'put'],
        [later, 'take'],
      ],
      figure,
    )
    expect(examined).toMatchObject({ blame: { hasMoreFaults: true }, harm: figure })
  })

  it('does not blame a part whose trial has only run out of time', async () => {
    const late = { ...failed, failure: { name: 'Error', message: 'Test timed out in 10000ms.' } }
    const examined = await examineWith([
      [failed, 'take'],
      [later, 'take'],
      [late, 'put'],
    ])
    expect(faultOf(examined)).toBe('Box.take')
  })
})
