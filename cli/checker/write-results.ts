/** All that the checker writes into the folder of `--out` after a run. */

import { resolve } from 'node:path'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { finalGrade } from '../../checker/grade/final-grade.ts'
import { type History, writeHistory } from '../../checker/grade/history.ts'
import type { gradeAll, RunOptions } from '../../checker/grade/run.ts'
import type { Delivery } from '../../checker/intake/deliveries.ts'
import type { ClassRow } from '../../checker/report/class-page.ts'
import { authorsOf, findCopies } from '../../checker/report/copies/find-copies.ts'
import { writeFeedback } from '../../checker/report/feedback.ts'
import { writeReports } from '../../checker/report/write-reports.ts'
import type { Decisions } from '../../checker/shared/decisions.ts'
import { programName } from './answering.ts'
import { describeAsFile } from './assignment-file.ts'
import { decisionsFile, type Flags } from './flags.ts'
import type { Reviewed } from './review.ts'
import type { Task } from './task.ts'

type Grades = Awaited<ReturnType<typeof gradeAll>>

export interface Results {
  readonly run: RunOptions
  /** All submissions, and those of them that the command has chosen. */
  readonly all: readonly Delivery[]
  readonly chosen: readonly Delivery[]
  /** Of the students whom this run has graded, and of the others whose stored results still hold. */
  readonly grades: Grades
  readonly remarks: readonly string[]
  readonly history: History
  /** True if the history did not have these steps before. */
  readonly isFirstRun: boolean
  readonly reviewed: Reviewed
}

/** Returns sentences that say what was written. */
export async function writeResults(out: string, values: Flags, task: Task, results: Results): Promise<string[]> {
  const { handIns, tutorial, labs, steps, asked, roster } = task
  const { run, all, chosen, remarks, history, isFirstRun, grades: reported } = results
  const { decisions, withoutRow, missing } = results.reviewed
  const sentences: string[] = []
  const gradebook = values.gradebook && resolve(values.gradebook)
  const { signal } = run.bounds
  const authors = handIns ? [] : authorsOf(all, labs)
  const copies = await findCopies(root, labs, authors, { offeredCode: tutorial?.offeredCode, signal })
  const addSections = await tutorial?.prepareSections({ labs, deliveries: all, authors }, signal)
  const unjudged = all.map(({ student }) => student).filter(({ id }) => !reported.some((each) => each.id === id))

  const replacesOthers = history.reported !== steps.join()
  const answering = { ...task.answering, withoutRow }
  const { column } = values
  const reports = {
    decisions,
    answering,
    gradebook,
    column,
    copies,
    addSections,
    roster,
    unjudged,
    remarks,
    missing,
    replacesOthers,
    isWhole: values.inFile.includes('submissions'),
    inputs: [values.roster, values.gradebook].flatMap((path) => (path ? resolve(path) : [])),
  }
  sentences.push(...writeReports(out, reported, run.isolation, reports))
  task.reuse?.remember()
  writeHistory(out, { ...history, reported: steps.join() })

  if (handIns) sentences.push(handIns.write(out, rowsOf(reported, decisions), roster))
  if (gradebook) {
    sentences.push(`To import, with ${describeSteps(handIns ? steps : asked)}: ${resolve(out, 'gradebook.csv')}`)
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
  return sentences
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
