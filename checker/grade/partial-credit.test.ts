/**
 * Partial credit for real submissions of lab 3.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { readKitParts } from '../judge/pristine-tree.ts'
import { processIsolation } from '../judge/sandbox/isolate.ts'
import { classPage } from '../report/class-page.ts'
import { studentText } from '../report/student-page.ts'
import { finalGrade } from './final-grade.ts'
import { gradeOne } from './grade.ts'
import { onlySteps } from './merge.ts'

const LAB = '03-scheduler'
const BOUNDS = { timeoutMs: 120_000 * timeoutFactor, stuckAfterMs: 20_000 * timeoutFactor, outputBytes: 1_000_000 }
const QUEUE = ['backoffMs', ...['add', 'pop', 'retryLater', 'moveAll'].map((name) => `SchedulingQueue.${name}`)]

const place = mkdtempSync(join(tmpdir(), 'partial-credit-'))
const parts = readKitParts(root)
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** Grades steps whose files are the solution's, but for the parts that are stubs and a change. */
async function grade(name: string, ids: readonly string[], stubs: readonly string[], change = (text: string) => text) {
  const labs = onlySteps(readCatalog(), ({ id }) => ids.includes(id))
  const files = labs[0]!.steps
    .flatMap((step) => step.files)
    .map((path) => {
      const [solution, own] = [`solutions/${LAB}/${path}`, `labs/${LAB}/src/${path}`]
      const source = readFileSync(join(root, solution), 'utf8')
      const { text = '' } = generateStub(source, solution, own, (_step, symbol) => !stubs.includes(symbol))
      return [own, change(text)] as const
    })
  writeFiles(join(place, name), files)
  const options = { root, labs, parts, partial: ids, isolation: processIsolation, bounds: BOUNDS }
  const graded = await gradeOne(join(place, name), options)
  const { steps } = graded.labs[0]!
  const wrongParts = steps.flatMap((step) => step.parts ?? []).flatMap(({ name, passed }) => (passed ? [] : name))
  return { grade: graded, steps, wrongParts, final: finalGrade(graded, { partial: 'all' }) }
}

/** Puts a statement at the beginning of a function. */
const beginWith = (name: string, statement: string) => (text: string) =>
  text.replace(new RegExp(`export function ${name}\\(.*?\\{\\n`, 's'), `$&${statement}\n`)

describe('partial credit', { timeout: 0 }, () => {
  it('gives three right parts of five their share, if the others are not written', async () => {
    const row = await grade('half', ['3.1'], QUEUE.slice(3))
    expect(row.final).toMatchObject({ points: 6, maxPoints: 10, questions: [] })
    const report = studentText(row.grade, row.final)
    expect(report).toContain('3 of 5 parts pass, 6 of 10 points')
    expect(report).toMatch(/✔ SchedulingQueue.pop\n +○ SchedulingQueue.retryLater/)
  })

  it('lets a wrong function cost only its own share, although the others call it', async () => {
    const row = await grade('one line', ['3.1'], [], beginWith('backoffMs', 'return 1'))
    expect([row.wrongParts, row.final.points]).toEqual([['backoffMs'], 8])
    expect(classPage([row], { groups: 0 })).toContain(`1 student: ${row.steps[0]!.failed![0]!.slice(0, 10)}`)
  })

  it('gives nothing for a function that is missing', async () => {
    const renamed = (text: string) => text.replace('export function backoffMs', 'export function other')
    expect((await grade('missing', ['3.1'], QUEUE.slice(1), renamed)).final.points).toBe(0)
  })

  it('lets a function that ends its process cost neither the other parts, nor a step that calls it', {
    tags: 'not-sampled',
  }, async () => {
    const row = await grade('exit', ['3.3', '3.7'], [], beginWith('fitsResources', 'process.exit(0)'))
    expect(row.steps.map(({ status }) => status)).toEqual(['broken', 'passed'])
    expect([row.wrongParts, row.final.questions]).toEqual([['fitsResources'], []])
    expect(row.steps[0]!.report).not.toContain('Also wrong')
    const { total, passed, leftOut } = row.steps[1]!
    expect({ total, leftOut }, 'a test that only the second opinion runs counts, too').toEqual({
      total: passed,
      leftOut: undefined,
    })
  })
})
