/**
 * From the downloads of a workshop to the class page and the CSV. These tests use a fake judge, and
 * `judge-lessons.test.ts` uses the real one.
 */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { type GradingOptions, gradeDelivery } from '../../../checker/grade/grade.ts'
import { onlySteps } from '../../../checker/grade/merge.ts'
import { receive } from '../../../checker/intake/deliveries.ts'
import { readTable } from '../../../checker/intake/spreadsheet.ts'
import { zipOf } from '../../../checker/intake/zip-of.ts'
import { gradeLab } from '../../../checker/judge/judge.ts'
import type { KitParts } from '../../../checker/judge/pristine-tree.ts'
import { processIsolation } from '../../../checker/judge/sandbox/isolate.ts'
import { writeReports } from '../../../checker/report/write-reports.ts'
import { codeOf } from '../engine/lesson-code.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { type LessonRecord, lessonRecordOf, RECORD_FILE, recordText } from '../engine/record.ts'
import { createTutorial } from './tutorial.ts'

const chapter = readChapters(root).find(({ id }) => id === 'scheduler')!
const { lessons } = chapter
const code = readChapterCode(root, chapter)
const labs = onlySteps(readCatalog(root), ({ id }) => id === chapter.step)
const OWN_CODE = 'export const own = true'
const LATER = lessons.findLast(({ kind, isLast }) => kind === 'write' && !isLast)!
const beforeLater = lessons.findLast(({ kind, number }) => kind === 'write' && number < LATER.number)!.number

type Entries = Readonly<Record<string, Partial<LessonRecord>>>
const first = (count: number, fields: Partial<LessonRecord>): Entries =>
  Object.fromEntries(lessons.slice(0, count).map(({ id }) => [id, fields]))
const passed = (count: number) => first(count, { passed: true, runs: 2 })
const watched = first(3, { watched: true, firstAnswer: 1 })

/** `highest` is what the judge finds. Without it, the file is not begun. */
const PEOPLE: Readonly<Record<string, { text?: string; highest?: number; record?: Entries }>> = {
  writer: { text: OWN_CODE, highest: 3, record: { ...passed(3), 'shop-open': { passed: true } } },
  'same-lines': { text: code.checkpoints[1]!, highest: 1, record: passed(1) },
  helped: { text: OWN_CODE, highest: 3, record: { ...passed(3), [lessons[1]!.id]: { tookCheckpoint: true } } },
  'went-back': { text: OWN_CODE, highest: 2, record: { ...passed(2), [LATER.id]: { tookCheckpoint: true } } },
  looker: { text: `// Mine\n${codeOf(code, LATER).before}`, highest: beforeLater },
  'older-looker': { text: OWN_CODE, highest: 4, record: { [lessons[4]!.id]: { seconds: 5 } } },
  watcher: { record: watched },
  'stub-watcher': { text: '// The stub', record: watched },
  'wrong-files': { text: '// The stub', record: passed(3) },
}

const place = mkdtempSync(join(tmpdir(), 'workshop-'))
const read = (name: string) => readFileSync(join(place, 'out', name), 'utf8')
let sentences: string[]

beforeAll(async () => {
  for (const folder of ['in', 'scratch', 'out']) mkdirSync(join(place, folder))
  for (const [name, { text, record = {} }] of Object.entries(PEOPLE)) {
    const records = Object.fromEntries(Object.entries(record).map(([id, fields]) => [id, lessonRecordOf(fields)]))
    const files = text === undefined ? [] : [{ path: chapter.file, content: text }]
    const zip = zipOf([...files, { path: RECORD_FILE, content: recordText(records, name) }])
    writeFileSync(join(place, 'in', `my-labs-${name}.zip`), zip)
  }
  const tutorial = createTutorial(root)
  const search = { labs, scratch: join(place, 'scratch'), recordFile: tutorial.recordFile }
  const received = await receive([join(place, 'in')], search)
  const deliveries = tutorial.readRecords(received, labs)
  const grades = await Promise.all(deliveries.map((each) => gradeDelivery(each, judging(each.student.id))))
  const addSections = await tutorial.prepareSections({ labs, deliveries, authors: [] })
  sentences = writeReports(join(place, 'out'), grades, processIsolation, { decisions: { tutorial }, addSections })
})
afterAll(() => rmSync(place, { recursive: true, force: true }))

function judging(name: string): GradingOptions {
  const { highest } = PEOPLE[name]!
  const lab = gradeLab(labs[0]!)
  const progress = highest && { highest, name: lessons[highest - 1]!.name, count: lessons.length }
  const steps = lab.steps.map((step) => (progress ? { ...step, status: 'wrong' as const, lessons: progress } : step))
  const bounds = { timeoutMs: 0, stuckAfterMs: 0, outputBytes: 0 }
  const judgeSubmission: GradingOptions['judgeSubmission'] = async (_work, _labs, _options, take) =>
    take({ ...lab, steps })
  return { root, labs, isolation: processIsolation, bounds, parts: {} as KitParts, judgeSubmission }
}

const lesson = (number: number) => `passes lesson ${number} of ${lessons.length}`

it.each([
  ['writer', lesson(3), '3 lessons written'],
  ['same-lines', lesson(1), '1 lesson written'],
  ['helped', `${lesson(3)}, built on our checkpoint 2`, '2 lessons written'],
  ['went-back', lesson(2), '2 lessons written'],
  ['looker', `${lesson(beforeLater)} with our checkpoint`, ''],
  ['older-looker', `${lesson(4)}, perhaps with a checkpoint`, 'no lesson written yet'],
  ['watcher', 'no code yet', 'only watches: 3 lessons'],
  ['stub-watcher', 'no code yet', 'only watches: 3 lessons'],
])('tells of %s: %s; %s', (name, aboutCode, aboutWork) => {
  expect(read('class.html')).toMatch(
    new RegExp(`>${name}</a></td><td>3.13 [^<]*</td><td>${aboutCode}</td><td>${aboutWork}<`),
  )
  expect(read(`${name}.txt`)).toContain(`0 of 30 points; ${[aboutCode, aboutWork].filter(Boolean).join('; ')}\n`)
})

it('has the same in the CSV', () => {
  const { columns, rows } = readTable(join(place, 'out', 'grades.csv'))
  const about = ['lesson', 'lesson name', 'checkpoint', 'written', 'only watched'].map((title) => `3.13 ${title}`)
  expect(columns.slice(-6)).toEqual([...about, 'question'])
  const cellsOf = (id: string) => rows.find((row) => row[0] === id)!
  expect(cellsOf('helped').slice(-6)).toEqual(['3', lessons[2]!.name, '2', '2', '0', ''])
  expect(cellsOf('watcher').slice(2, 4)).toEqual(['graded', '0'])
  expect(cellsOf('watcher').slice(-6)).toEqual(['', '', '', '0', '3', ''])
})

it('makes a problem only of the one whose record has passed lessons, and whose file has none', () => {
  expect(sentences).toEqual(['In doubt until you answer the questions in class.html: wrong-files'])
  const page = read('class.html')
  expect(page).toContain('<h2>Who needs a look</h2><p></p>')
  expect(page).not.toMatch(/did not pass<|class="bad"/)
})
