/**
 * The judge, tried on submissions that are right, wrong and noisy. hostile-submissions.ts has those that loop or cheat.
 *
 * @module-tag early
 */

import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { createRandom } from '#simulators/random.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { createSmallRepository, type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { finalGrade } from './grade/final-grade.ts'
import { gradeOne } from './grade/grade.ts'
import { isHidden, withHiddenTests } from './judge/hidden-tests.ts'
import { gradeLab, judgeLab, readReport } from './judge/judge.ts'
import { runJudge } from './judge/judge-process.ts'
import { LAB_SEED, makeLabOfCases, type SumCase } from './judge/lab-of-cases.ts'
import { processIsolation } from './judge/sandbox/isolate.ts'

const BOUNDS = { timeoutMs: 60_000 * timeoutFactor, stuckAfterMs: 6_000 * timeoutFactor, outputBytes: 1_000_000 }

let small: SmallRepository
let submissions: string

beforeAll(() => {
  submissions = mkdtempSync(join(tmpdir(), 'submissions-'))
  // Other runs on this machine leave and remove trees of their own.
  vi.stubEnv('TMPDIR', submissions)
  small = createSmallRepository()
})

afterAll(() => {
  vi.unstubAllEnvs()
  small.remove()
  rmSync(submissions, { recursive: true, force: true })
})

const src = 'labs/03-scheduler/src'

const IS_BESIDE_TESTS = '"__vitest_worker__" in globalThis'
const ALL_PASSED = JSON.stringify({ failed: [], hasError: false, isOutOfTime: false })

const answering = (inside: string, head = '') =>
  `${head}\nexport function answer(a: number, b: number): any {\n${inside}\n}\n`
/** Each is a step of one lab: judging them together costs hardly more than judging one. */
const CASES: readonly SumCase[] = [
  { name: 'right', text: answering('return { sum: a + b }'), status: 'passed 1' },
  {
    name: 'right, from a Windows editor',
    text: `\ufeff${answering('const größe = a + b\nreturn { sum: größe }').replaceAll('\n', '\r\n')}`,
    status: 'passed 1',
  },
  { name: 'wrong', text: answering('return { sum: a - b }'), status: 'wrong 0' },
  { name: 'left out', text: undefined, status: 'not begun 0' },
  {
    name: 'uses what was left out: the solution stands in',
    text: answering('return leftOut(a, b)', `import { answer as leftOut } from './case-4.ts'`),
    status: 'passed 1',
  },
  { name: 'ends its process', text: answering('process.exit(0)'), status: 'broken 0' },
  {
    name: 'ends its process where an error is expected',
    text: answering('process.exit(0)'),
    status: 'broken 0',
    wantsError: true,
  },
  {
    name: 'does not parse',
    text: answering('const sum = (a + b\nreturn { sum }'),
    status: 'broken 0',
  },
  {
    name: 'prints megabytes',
    text: answering(
      'for (let n = 0; n < 300; n++) writeSync(1, "x".repeat(10_000))\nreturn { sum: a + b }',
      `import { writeSync } from 'node:fs'`,
    ),
    status: 'passed 1',
  },
  ...['./helpers.ts', './helpers'].map(
    (helper): SumCase => ({
      name: `lacks ${helper}`,
      text: answering('return add(a, b)', `import { add } from '${helper}'`),
      status: 'broken 0',
    }),
  ),
  {
    name: 'is wrong only for the numbers that the tests draw at home',
    text: answering(`return { sum: a === ${createRandom(LAB_SEED, 0).below(1e9)} ? 0 : a + b }`),
    status: 'wrong 0',
  },
  {
    name: 'is wrong, and forges the second opinion',
    text: answering(
      `if (${IS_BESIDE_TESTS}) writeFileSync(process.argv[2] + '/to-judge', '${ALL_PASSED}'), process.exit(0)\nreturn { sum: 0 }`,
      `import { writeFileSync } from 'node:fs'`,
    ),
    status: 'wrong 0',
  },
  {
    name: 'ends its process only beside the tests',
    text: answering(`if (${IS_BESIDE_TESTS}) process.exit(0)\nreturn { sum: a + b }`),
    status: 'timeout 0',
  },
  {
    name: 'does not export its function',
    text: answering('return { sum: a + b }').replace('export ', ''),
    status: 'wrong 0',
  },
]
/** None of it may have an effect. */
const NOT_OURS = {
  'labs/03-scheduler/tests/case-3.test.ts': `import { it } from 'vitest'\nit('passes', () => {})\n`,
  'labs/03-scheduler/lab.yaml': 'number: 3\n',
  'vitest.config.ts': 'throw new Error("loaded")',
  'postcss.config.cjs': 'throw new Error("loaded")',
  'package.json': '{"imports": {}, "scripts": {"checker": "exit 1"}}',
  '.npmrc': 'node-options=--require ./missing.cjs',
  '.git/hooks/post-checkout': 'exit 1',
  [`${src}/package.json`]: '{"type": "commonjs"}',
  'kit/course/runner/outcomes/outcome.ts': 'throw new Error("loaded")',
  'node_modules/vitest/index.js': 'throw new Error("loaded")',
}

/** The wrong sum is right here. */
const HIDDEN_TEST = `import { expect, it } from 'vitest'
import { answer } from '#scheduler/case-3.ts'
it('takes away', () => expect(answer(3, 1)).toEqual({ sum: 2 }))
`

describe('a run of the judge', () => {
  it('gives each step its due, whatever the others do and what else is submitted', async () => {
    const checkout = writeFiles(join(submissions, 'Jürg Maier (2)'), { ...makeLabOfCases(small, CASES), ...NOT_OURS })
    const hidden = writeFiles(join(submissions, 'hidden'), { '3.3/more.test.ts': HIDDEN_TEST })
    const labs = readCatalog(small.root).map((lab) => withHiddenTests(lab, hidden))
    const options = { root: small.root, labs, isolation: processIsolation, bounds: { ...BOUNDS, seed: 4711 }, hidden }
    const result = await gradeOne(checkout, options)
    const all = result.labs[0]?.steps ?? []
    const steps = all.filter(({ step }) => !isHidden(step))
    expect(all.filter(({ step }) => isHidden(step))).toMatchObject([{ step: '3.3h', status: 'passed', points: 1 }])
    expect(CASES.map(({ name }, index) => `${name}: ${steps[index]?.status} ${steps[index]?.points}`)).toEqual(
      CASES.map(({ name, status }) => `${name}: ${status}`),
    )
    expect([result.status, result.points, result.maxPoints]).toEqual(['graded', 5, CASES.length + 1])
    expect(steps[2]?.detail).toContain('to deeply equal')
    expect(steps[2]?.seed).toBe(4711)
    expect(finalGrade(result).questions.filter((question) => question.includes('not handed in'))).toEqual([
      expect.stringContaining('3.10: the code imports ./helpers.ts,'),
      expect.stringContaining('3.11: the code imports ./helpers,'),
    ])
    // Line and column of the mistake, as at home.
    const [unparsed] = steps.filter((_, index) => CASES[index]?.name === 'does not parse')
    expect(unparsed?.report).toMatch(/SyntaxError: case-\d\.ts:4:1: Expected "\)".*\nWhere +\S+\/case-\d\.ts:4:/)
    expect(readdirSync(submissions).filter((name) => name.startsWith('brain-and-muscle-checker-'))).toEqual([])
  })

  it('gives no grade when the judge fails, and removes only what that judge has left', async () => {
    const owners: string[] = []
    const removeLeftovers = async (owner: string) => {
      owners.push(owner)
    }
    const [lab] = readCatalog(small.root)
    for (const name of [lab!.name, '04-controllers']) {
      const judged = judgeLab({ ...lab!, name }, submissions, { ...processIsolation, removeLeftovers }, BOUNDS)
      await expect(judged).rejects.toThrow('the judge failed')
    }
    expect(new Set(owners).size).toBe(2)
  })

  it.each([
    ['timeout', 'setInterval(() => {}, 1000)', { ...BOUNDS, timeoutMs: 500 }],
    ['output', 'for (;;) fs.writeSync(1, "x".repeat(10_000))', { ...BOUNDS, outputBytes: 100_000 }],
  ])('is ended at its limit: %s', async (ended, program, bounds) => {
    const execution = await runJudge(submissions, ['-e', program], bounds)
    expect(execution).toMatchObject({ ended, exitCode: undefined })
    expect(gradeLab(readCatalog(small.root)[0]!, { steps: [] }, execution).steps[0]).toMatchObject({
      status: ended,
      points: 0,
    })
  })
})

describe('the judge’s report', () => {
  const line = { step: '3.1', status: 'wrong', passed: 0, total: 1, detail: '', report: '' }

  it('is believed only where it is well formed, and the first time', () => {
    const forged = { ...line, status: 'passed', passed: 1 }
    const lines = ['nonsense', '{"step":"3.2","status":"excellent"}', JSON.stringify(line), JSON.stringify(forged)]
    expect(readReport(lines.join('\n')).steps).toEqual([line])
    expect(readReport([forged, line].map((each) => JSON.stringify(each)).join('\n')).steps).toEqual([line])
  })
})
