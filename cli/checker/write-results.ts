/** All that the checker writes into the folder of `--out` after a run. */
import { resolve } from 'node:path'
import { readChapters } from '#course/lessons/read-chapters.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { questionAboutMissing } from '../../checker/grade/change-questions.ts'
import { compareWithHistory } from '../../checker/grade/falling-grades.ts'
import { finalGrade } from '../../checker/grade/final-grade.ts'
import { type GradedRun, type History, includesAll, writeHistory } from '../../checker/grade/history.ts'
import { limitTo } from '../../checker/grade/merge.ts'
import { type gradeAll, type RunOptions, recallAll } from '../../checker/grade/run.ts'
import { type Delivery, groupByWork } from '../../checker/intake/deliveries.ts'
import type { ClassRow } from '../../checker/report/class-page.ts'
import { authorsOf, findCopies } from '../../checker/report/copies/find-copies.ts'
import { writeFeedback } from '../../checker/report/feedback.ts'
import { writeReports } from '../../checker/report/write-reports.ts'
import type { Decisions } from '../../checker/shared/decisions.ts'
import { programName } from './answering.ts'
import { describeAsFile } from './assignment-file.ts'
import { decisionsFile, type Flags } from './flags.ts'
import type { Task } from './task.ts'

type Grades = Awaited<ReturnType<typeof gradeAll>>

export interface Results {
  readonly run: RunOptions
  /** All submissions, and those of them that the command has chosen. */
  readonly all: readonly Delivery[]
  readonly chosen: readonly Delivery[]
  /** Of the students whom this run has graded. */
  readonly grades: Grades
  readonly remarks: readonly string[]
  readonly history: History
  readonly graded: Pick<GradedRun, 'kit' | 'hiddenTests' | 'uploads'>
}

/** Returns sentences that say what was written, and the decisions with the questions about grades that have changed. */
export async function writeResults(out: string, values: Flags, task: Task, results: Results) {
  const { incidents, labs, steps, setup, asked, roster } = task
  const { run, all, chosen, remarks, history, graded } = results
  const sentences: string[] = []
  const gradebook = values.gradebook && resolve(values.gradebook)
  const copies = incidents ? [] : await findCopies(root, labs, authorsOf(all, labs), run.bounds.signal)
  const others = all.filter(({ student }) => !results.grades.some(({ id }) => id === student.id))
  const reported = [...results.grades, ...(await recallAll(others, run)).map((grade) => limitTo(grade, labs))]
  const unjudged = others.map(({ student }) => student).filter(({ id }) => !reported.some((each) => each.id === id))
  const records = groupByWork(all).flatMap(([{ lessonRecords }]) => (lessonRecords ? [lessonRecords] : []))
  const lessons = { chapters: readChapters(root), records }

  const isFirstRun = !history.assignments.some((each) => includesAll(each.steps, steps))
  const replacesOthers = history.reported !== steps.join()
  const paths = task.decisions.submissions ?? values.submissions
  const sources = new Set(all.flatMap(({ uploads = [] }) => uploads.map(({ source }) => source)))
  // A stored result whose upload has another id by now is not a student of its own.
  const students = roster ?? run.store!.readAll().filter(({ path, question }) => !question && !sources.has(path))
  const compared = { ...graded, steps, setup, grades: reported, paths, students }
  const { decisions, missing } = compareWithHistory(history, compared, run.decisions!)
  const answering = {
    ...task.answering,
    withoutRow: missing.length > 0 ? [questionAboutMissing(missing, decisions)] : [],
  }
  const { column } = values
  const reports = {
    decisions,
    answering,
    gradebook,
    column,
    copies,
    lessons,
    roster,
    unjudged,
    remarks,
    missing,
    replacesOthers,
  }
  sentences.push(...writeReports(out, reported, run.isolation, reports))
  task.reuse?.remember()
  writeHistory(out, { ...history, reported: steps.join() })

  if (incidents) sentences.push(incidents.write(out, rowsOf(reported, decisions), roster))
  if (gradebook) {
    sentences.push(`To import, with ${describeSteps(incidents ? steps : asked)}: ${resolve(out, 'gradebook.csv')}`)
  }
  const grades = gradesOf(chosen, results.grades)
  if (values.oral) {
    const { writeOral } = await import('../../checker/oral/write-oral.ts')
    sentences.push(...(await writeOral(out, chosen, grades, run)))
  }
  if (values.feedback) sentences.push(...(await writeFeedback(out, grades, decisions)))
  if (isFirstRun && values.inFile.length === 0 && values.format === 'table') {
    sentences.push('', describeAsFile(values, decisionsFile(values), programName()))
  }
  return { sentences, decisions, answering }
}

export function gradesOf(chosen: readonly Delivery[], grades: Grades): Grades {
  const byId = new Map(grades.map((grade) => [grade.id, grade]))
  return chosen.map(({ student }) => byId.get(student.id)!)
}

export function rowsOf(grades: Grades, decisions: Decisions): ClassRow[] {
  return grades.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
}

function describeSteps(asked: readonly string[]): string {
  return `the points of ${asked.length > 0 ? asked.join(', ') : 'all labs'}`
}
