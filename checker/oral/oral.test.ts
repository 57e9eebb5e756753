import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { finalGrade } from '../grade/final-grade.ts'
import { onlySteps } from '../grade/merge.ts'
import { problemOfMarks } from '../grade/oral-marks.ts'
import type { StepGrade, SubmissionGrade } from '../shared/results.ts'
import { findCaughtChange, type JudgeStep } from './caught-change.ts'
import { keyPage, sheetsPage } from './oral-pages.ts'
import { drawQuestions, QUESTIONS } from './questions.ts'

const LAB = '06-kube-proxy'
const catalog = readCatalog()
const stubs = new Map([[LAB, generateStubTree(repositoryRoot, LAB)]])
const OWN = `/** @lab 6.1 A tag that belongs to nothing */

export function usableEndpoints(all) {
  // </pre><script>
  return all.length > 0 ? all.filter((each) => each.ready) : []
}`

function find(judge: (changed: string) => StepGrade['status']) {
  const submission = { labs: new Map([[LAB, new Map([['endpoints.ts', OWN]])]]) }
  const judgeStep: JudgeStep = async ({ labs }) =>
    ({ status: judge(labs.get(LAB)!.get('endpoints.ts')!), report: 'the report' }) as StepGrade
  return findCaughtChange(
    submission,
    onlySteps(catalog, ({ id }) => id === '6.1'),
    stubs,
    judgeStep,
    createRandom(1),
  )
}

it('takes only a change that makes a test fail', async () => {
  const change = await find((changed) => (changed.includes('length > 1') ? 'wrong' : 'passed'))
  expect(change).toMatchObject({ symbol: 'usableEndpoints', replacement: '1', report: 'the report' })
  expect(OWN).toContain(change!.code.join(''))
  expect(await find(() => 'passed')).toBeUndefined()
  expect(await find(() => 'timeout')).toBeUndefined()
})

it('keeps answers off the sheet, and shows code as text', async () => {
  const questions = drawQuestions(2, ['6.1'], ['6.1'], createRandom(1))
  const exams = [{ id: '1', name: '<b>Ann', change: await find(() => 'wrong'), questions }]
  const sheet = sheetsPage(exams)
  const key = keyPage(exams, () => 'guide')
  for (const secret of ['the report', ...questions.map(({ answer }) => answer)]) {
    expect(key).toContain(secret)
    expect(sheet).not.toContain(secret)
  }
  expect(sheet + key).not.toMatch(/<script|<b>Ann/)
})

it('has two questions about each lab, with numbers that vary', () => {
  for (const { number, steps } of catalog) {
    const due = steps.map(({ id }) => id)
    const drawn = seeds(20).flatMap((seed) => drawQuestions(2, [], due, createRandom(seed)))
    expect(
      drawn.filter(({ step }) => !due.includes(step)),
      `lab ${number}`,
    ).toEqual([])
    expect(new Set(drawn.map(({ text }) => text)).size, `lab ${number}`).toBeGreaterThan(15)
    expect(JSON.stringify(drawn)).not.toMatch(/undefined|NaN| -\d/)
  }
})

it('computes the answers', () => {
  const answers = QUESTIONS.map(([step, make]) => `${step} ${make((_, max) => max)[1].split(/[:.] |, because/)[0]}`)
  expect(answers).toEqual([
    '1.1 The side with 5',
    '1.3 40',
    '1.3 35',
    '2.7 149',
    '2.8 {"a":9,"b":{"d":9,"f":9},"e":[9]}',
    '2.12 256',
    '3.1 1 + 2 + 4 + 8 + 10 + 10 + 10 + 10 = 55 s',
    '3.3 3',
    '3.6 100, 100, 100',
    '4.3 1, 2, 4, 8, 16, 29',
    '4.5 At most 27, and at least 12',
    '5.4 291 s',
    '5.7 20 s',
    '6.1 4',
    '6.2 1/2',
  ])
})

it('adds the mark, which late days do not reduce, and asks for one that is missing', () => {
  const steps = [{ step: '6.1', status: 'passed', points: 10, maxPoints: 10 }]
  const grade = { id: 'ann', status: 'graded', labs: [{ steps }] } as unknown as SubmissionGrade
  const decisions = { oral: 5, late: { percent_per_day: 50 }, students: { ann: { oral: 4, late_days: 1 } } }
  expect(finalGrade(grade, decisions)).toMatchObject({ points: 9, maxPoints: 15, questions: [] })
  expect(finalGrade(grade, { oral: 5 }).questions).toEqual([expect.stringContaining('has no mark')])
  expect(problemOfMarks(decisions)).toBeUndefined()
  expect(problemOfMarks({ ...decisions, oral: 3 })).toContain('from 0 to 3, not 4')
  expect(problemOfMarks({ students: decisions.students })).toContain('no maximum')
})
