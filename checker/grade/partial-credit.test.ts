/** Partial credit for real submissions of lab 3. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { writeFiles } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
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
const RIGHT = ['normalizeScores', 'leastAllocatedScore']

const place = mkdtempSync(join(tmpdir(), 'partial-credit-'))
const parts = readKitParts(root)
afterAll(() => rmSync(place, { recursive: true, force: true }))

/** Grades one step, in which these parts are the solution's, and whose files are then changed. */
async function grade(
  name: string,
  step: string,
  isWritten: (symbol: string) => boolean,
  change = (text: string) => text,
) {
  const labs = onlySteps(readCatalog(), ({ id }) => id === step)
  const files = labs[0]!.steps[0]!.files.map((path) => {
    const [solution, own] = [`solutions/${LAB}/${path}`, `labs/${LAB}/src/${path}`]
    const source = readFileSync(join(root, solution), 'utf8')
    const { text = '' } = generateStub(source, solution, own, (_step, symbol) => isWritten(symbol))
    return [own, change(text)] as const
  })
  writeFiles(join(place, name), files)
  const graded = await gradeOne(join(place, name), { root, labs, parts, isolation: processIsolation, bounds: BOUNDS })
  return { grade: graded, final: finalGrade(graded, { partial: 'all' }) }
}

it.each([
  ['are not written', 'begun', (text: string) => text],
  ['return 0', 'wrong', (text: string) => text.replace(/throw new NotImplemented\([\s\S]*?\.ts',?\s*\)/g, 'return 0')],
])('gives two right functions of five their share if the others %s', { timeout: 0 }, async (name, status, change) => {
  const row = await grade(name, '3.6', (symbol) => RIGHT.includes(symbol), change)
  expect(row.grade.labs[0]?.steps[0]?.status).toBe(status)
  expect(row.final).toMatchObject({ points: 4, maxPoints: 10, questions: [] })
  const report = studentText(row.grade, row.final)
  expect(report).toContain('2 of 5 groups of tests pass, 4 of 10 points')
  expect(report).toMatch(/✔ least allocated\n +✖ balanced allocation/)
})

it('does not count a test that the checker leaves out, and names the one that fails', { timeout: 0 }, async () => {
  const withoutNamespace = (text: string) =>
    text.replace('metadata: { namespace, name, uid }', 'metadata: { name, uid }')
  const row = await grade('one mistake', '3.7', () => true, withoutNamespace)
  const { passed, total, leftOut, failed = [], groups = [] } = row.grade.labs[0]!.steps[0]!
  expect(failed.length).toBeGreaterThan(0)
  expect({ total, leftOut }).toEqual({ total: passed + failed.length, leftOut: 1 })
  expect(groups.filter((group) => !group.passed).map(({ name }) => name)).toEqual(['what the scheduler writes'])
  expect(row.final.points).toBe(12.5)
  expect(classPage([row], { groups: 0, checkpoints: 0 })).toContain('1 student: what the scheduler writes: ')
})
