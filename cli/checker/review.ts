/** Before anything is reported, a run's grades are compared with the instructor's inputs and with earlier runs. */

import { type MissingUpload, questionAboutMissing, questionAboutSetup } from '../../checker/grade/change-questions.ts'
import { findSetupChange } from '../../checker/grade/changed-setup.ts'
import { type Asked, askAbout, holdBack } from '../../checker/grade/disagreements.ts'
import { doubtExcuses, doubtPoints, doubtSteps, findUnusedDecisions } from '../../checker/grade/doubted-decisions.ts'
import { doubtDeadline, doubtLateAnswers, doubtWorksheet } from '../../checker/grade/doubted-times.ts'
import { compareWithHistory, findEarlier } from '../../checker/grade/falling-grades.ts'
import type { GradedRun, History } from '../../checker/grade/history.ts'
import { askAboutIdleRepositories } from '../../checker/grade/questions.ts'
import { findTestsLeftOut } from '../../checker/grade/try-hidden-tests.ts'
import type { Delivery } from '../../checker/intake/deliveries.ts'
import { compareCells } from '../../checker/report/changed-cells.ts'
import { readCells } from '../../checker/report/gradebook.ts'
import type { Decisions } from '../../checker/shared/decisions.ts'
import type { SubmissionGrade } from '../../checker/shared/results.ts'
import type { Flags } from './flags.ts'
import type { Task } from './task.ts'

export interface Reviewed extends Asked {
  readonly missing: readonly MissingUpload[]
}

/** Returns the decisions with the questions, and adds the run to the history. */
export function review(task: Task, run: GradedRun, history: History, decided: Decisions): Reviewed {
  const earlier = findEarlier(history.assignments, run)
  // A wrong file or option can explain everything else, so it is asked first.
  const change = findSetupChange(history, earlier, run)
  if (change && !decided.accept?.includes(change.token)) {
    const ids = run.grades.map(({ id }) => id)
    const question = questionAboutSetup(change, decided, run.isWhole)
    return { decisions: holdBack(decided, ids, question), withoutRow: [], missing: [] }
  }
  for (const { id, name } of run.students) history.people.set(id, name)
  const disagreements = [
    ...findUnusedDecisions(task.decisions, run, history),
    ...doubtSteps(task.decisions, run),
    ...doubtPoints(decided, run, earlier),
    ...doubtExcuses(decided, run),
    ...doubtDeadline(decided, run),
    ...doubtWorksheet(decided, run, earlier),
    ...doubtLateAnswers(decided, run, history, earlier),
    ...(task.hidden ? findTestsLeftOut(task.hidden, run) : []),
  ]
  const asked = askAbout(disagreements, decided)
  const { decisions, missing } = compareWithHistory(history, run, asked.decisions)
  const repositories = run.grades.filter((grade) => isRepository(grade, run))
  return {
    decisions: askAboutIdleRepositories(repositories, compareCells(history, run, decisions)),
    withoutRow: [...asked.withoutRow, ...(missing.length > 0 ? [questionAboutMissing(missing, decisions)] : [])],
    missing,
  }
}

/** A clone, or the archive of a repository, which comes from no platform and belongs to a student with an account. */
function isRepository({ id, entry, submitted }: SubmissionGrade, { inFolders, roster = [] }: GradedRun): boolean {
  if (inFolders.has(id)) return true
  return !entry && !submitted && roster.some((person) => person.id === id && person.login)
}

/** @param stored all results in the folder */
export function describeRun(
  values: Flags,
  { labs, steps, setup, roster, decisions }: Task,
  all: readonly Delivery[],
  stored: readonly SubmissionGrade[],
): Omit<GradedRun, 'kit' | 'hiddenTests' | 'uploads' | 'grades'> {
  const { gradebook, column, inFile } = values
  const sources = new Set(all.flatMap(({ uploads = [] }) => uploads.map(({ source }) => source)))
  const present = all.map(({ student }) => student)
  const inFolders = all.filter(({ uploads }) => uploads?.some(({ work, archive }) => work && !archive))
  const hasFile = inFile.includes('submissions')
  const hasTypedSteps = hasFile && !inFile.includes('step') && values.step.length + values.lab.length > 0
  return {
    steps,
    rows: labs.flatMap((lab) => lab.steps.map(({ id }) => id)),
    setup,
    isWhole: hasFile && !hasTypedSteps,
    hasTypedSteps,
    paths: decisions.submissions ?? values.submissions,
    roster,
    // A stored result whose upload has another id by now is not a student of its own.
    students: roster ?? stored.filter(({ path, question }) => !question && !sources.has(path)),
    cells: gradebook ? readCells(gradebook, present, column, roster) : [],
    inFolders: new Set(inFolders.map(({ student }) => student.id)),
  }
}
