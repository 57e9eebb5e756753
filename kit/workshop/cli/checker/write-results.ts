/** All that the checker writes into the folder of `--out` after a run. */
import { resolve } from 'node:path'
import { readChapters } from '#course/lessons/read-chapters.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { finalGrade } from '../../../../checker/grade/final-grade.ts'
import { limitTo } from '../../../../checker/grade/merge.ts'
import { type gradeAll, type RunOptions, recallAll } from '../../../../checker/grade/run.ts'
import { type Delivery, groupByWork } from '../../../../checker/intake/deliveries.ts'
import type { ClassRow } from '../../../../checker/report/class-page.ts'
import { authorsOf, findCopies } from '../../../../checker/report/copies/find-copies.ts'
import { writeFeedback } from '../../../../checker/report/feedback.ts'
import { writeReports } from '../../../../checker/report/write-reports.ts'
import type { Decisions } from '../../../../checker/shared/decisions.ts'
import type { Flags } from './flags.ts'
import type { Task } from './task.ts'

type Grades = Awaited<ReturnType<typeof gradeAll>>

export interface Results {
  readonly run: RunOptions
  /** All submissions, and those of them that this run has graded. */
  readonly all: readonly Delivery[]
  readonly chosen: readonly Delivery[]
  readonly grades: Grades
  readonly remarks: readonly string[]
}

/** Returns sentences that say what was written. */
export async function writeResults(out: string, values: Flags, task: Task, results: Results): Promise<string[]> {
  const { incidents, labs, asked, roster, decisions, answering } = task
  const { run, all, chosen, grades, remarks } = results
  const sentences: string[] = []
  const gradebook = values.gradebook && resolve(values.gradebook)
  const copies = incidents ? [] : findCopies(root, labs, authorsOf(all, labs))
  const others = all.filter((delivery) => !chosen.includes(delivery))
  const reported = [...grades, ...(await recallAll(others, run)).map((grade) => limitTo(grade, labs))]
  const unjudged = others.map(({ student }) => student).filter(({ id }) => !reported.some((each) => each.id === id))
  const records = groupByWork(all).flatMap(([{ lessonRecords }]) => (lessonRecords ? [lessonRecords] : []))
  const lessons = { chapters: readChapters(root), records }
  const reports = { decisions, answering, gradebook, column: values.column, copies, lessons, roster, unjudged, remarks }
  task.reuse?.remember()
  sentences.push(...writeReports(out, reported, run.isolation, reports))
  if (incidents) sentences.push(incidents.write(out, rowsOf(reported, decisions), roster))
  const graded = incidents ? incidents.lab.steps.map(({ id }) => id) : asked
  if (gradebook) sentences.push(`To import, with ${describeSteps(graded)}: ${resolve(out, 'gradebook.csv')}`)
  if (values.oral) {
    const { writeOral } = await import('../../../../checker/oral/write-oral.ts')
    sentences.push(...(await writeOral(out, chosen, grades, run)))
  }
  if (values.feedback) sentences.push(...(await writeFeedback(out, grades, decisions)))
  return sentences
}

export function rowsOf(grades: Grades, decisions: Decisions): ClassRow[] {
  return grades.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
}

function describeSteps(asked: readonly string[]): string {
  return `the points of ${asked.length > 0 ? asked.join(', ') : 'all labs'}`
}
