/** The part of the class page that shows in which lessons people get stuck: a table for each chapter that is begun. */

import { escapeMarkup } from '../../../checker/report/plain-text.ts'
import type { SubmissionGrade } from '../../../checker/shared/results.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { firstAnswerOf, type LessonRecord, type LessonRecords } from '../engine/record.ts'
import { hasNotWritten } from './lesson-history.ts'
import type { StepWithLessons } from './lesson-results.ts'

export interface ClassLessons {
  readonly chapters: readonly Chapter[]
  /** One for each student or group that has handed in a record. */
  readonly records: readonly LessonRecords[]
}

const COLUMNS = [
  'arrived',
  'passed',
  'only watched',
  'minutes',
  'runs',
  'hints',
  'lines',
  'checkpoint',
  'predicted right',
  'code ends here',
]
const LEGEND = `<b>Code ends here</b> counts the students whose code passes this lesson and no later one: the checker
has played it. The other columns come from the students' own records, in which a group counts once. Students can edit
these, and they give no points. <b>Minutes</b> and <b>runs</b> are medians of all who arrived; the lesson's estimate is
in brackets. <b>Hints</b>, <b>lines</b> and <b>checkpoint</b> are the shares who took that help. <b>Only watched</b>
counts those who answered or watched our lines, and wrote none. The marked lesson is the one that the most people began
to write and did not pass.`

/** Returns HTML, which is empty if nobody has begun a chapter. */
export function lessonsSection({ chapters, records }: ClassLessons, grades: readonly SubmissionGrade[]): string {
  const steps: StepWithLessons[] = grades.flatMap(({ labs }) => labs.flatMap((lab) => lab.steps))
  const tables = chapters.flatMap((chapter) => {
    const highest = steps.flatMap(({ step, lessons }) => (step === chapter.step && lessons ? [lessons.highest] : []))
    const visits = chapter.lessons.map(({ id }) => records.flatMap((record) => record[id] ?? []))
    return highest.length > 0 || visits.flat().length > 0 ? [chapterTable(chapter, visits, highest)] : []
  })
  if (tables.length === 0) return ''
  const about = `<p>Submissions with a record of lessons: ${records.length}.</p>`
  return `<section><h2>Lessons</h2>${about}\n${tables.join('\n')}\n<p><small>${LEGEND}</small></p></section>`
}

/**
 * @param visits for each lesson, the records of those who have arrived there
 * @param highest for each student whose code was judged, the highest lesson that it passes
 */
function chapterTable(chapter: Chapter, visits: readonly LessonRecord[][], highest: readonly number[]): string {
  const stuck = visits.map((records) => records.filter(isStuck).length)
  const mostStuck = Math.max(1, ...stuck)
  const rows = chapter.lessons.map((lesson, at) => {
    const endHere = highest.filter((number) => number === lesson.number).length
    const cells = [...recordCells(lesson, visits[at]!), endHere > 0 ? String(endHere) : '']
    const title = `<td>${lesson.number}. ${escapeMarkup(lesson.title)}</td>`
    const numbers = cells.map((cell) => `<td class="number">${cell}</td>`).join('')
    return `<tr${stuck[at] === mostStuck ? ' class="stuck"' : ''}>${title}${numbers}</tr>`
  })
  const head = `<tr><th>lesson</th>${COLUMNS.map((column) => `<th class="number">${column}</th>`).join('')}</tr>`
  const beginners = highest.filter((number) => number === 0).length
  return [
    `<h3>${escapeMarkup(chapter.title)} <small>step ${chapter.step}</small></h3>`,
    `<div class="wide"><table class="lessons">${head}\n${rows.join('\n')}</table></div>`,
    beginners > 0 ? `<p>Students whose code is begun, and passes no lesson: ${beginners}.</p>` : '',
  ].join('\n')
}

function isStuck(record: LessonRecord): boolean {
  return !record.passed && !record.tookCheckpoint && !hasNotWritten(record)
}

function recordCells({ minutes, question }: Lesson, records: readonly LessonRecord[]): string[] {
  if (records.length === 0) return ['0', '', '', '', '', '', '', '', '']
  const answers = records.flatMap((record) => firstAnswerOf(record, question) ?? [])
  return [
    String(records.length),
    String(records.filter(({ passed }) => passed).length),
    String(records.filter(hasNotWritten).length),
    `${Math.round(median(records.map(({ seconds }) => seconds)) / 60)} <small>(${minutes})</small>`,
    String(median(records.map(({ runs }) => runs))),
    share(records, ({ hints }) => hints > 0),
    share(records, ({ sawLines }) => sawLines),
    share(records, ({ tookCheckpoint }) => tookCheckpoint),
    share(answers, (answer) => answer === question.right),
  ]
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const middle = (sorted.length - 1) / 2
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2
}

function share<Item>(items: readonly Item[], counts: (item: Item) => boolean): string {
  return items.length === 0 ? '' : `${Math.round((100 * items.filter(counts).length) / items.length)} %`
}
