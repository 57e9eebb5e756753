/**
 * Grades what one student has handed in: judges what is not known yet, and says what it is when there is nothing to
 * judge.
 */

import { basename } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '#course/catalog.ts'
import type { Delivery } from '../intake/deliveries.ts'
import { findCode } from '../intake/find-code.ts'
import { type IntakeLimits, NO_CODE, RejectedSubmission, takeIn } from '../intake/take-in.ts'
import { gradeLab } from '../judge/judge.ts'
import { type JudgingOptions, judgeSubmission, type Limit } from '../judge/judge-submission.ts'
import { type KitParts, readKitParts } from '../judge/pristine-tree.ts'
import { hashOf } from '../shared/hash-of.ts'
import type { KeptLab, LabGrade, SubmissionGrade } from '../shared/results.ts'
import type { Submission } from '../shared/submission.ts'
import { mergeLab, onlySteps, sum } from './merge.ts'

export interface GradingOptions extends Omit<JudgingOptions, 'parts'> {
  /** The repository with our tests and solutions. */
  readonly root: string
  /** Those to grade; a lab may name only some of its steps. */
  readonly labs: readonly Lab[]
  /** A hash of the kit: a new version grades anew. */
  readonly kit?: string
  /** Judges submissions elsewhere, for example in a cluster. */
  readonly judgeSubmission?: typeof judgeSubmission
  readonly intakeLimits?: IntakeLimits
  /** The folder with the instructor's own tests, whose steps are among those of `labs`. */
  readonly hidden?: string | undefined
  /** A hash of these tests for each of their rows. */
  readonly hiddenTests?: Readonly<Record<string, string>> | undefined
  /** Read anew for each submission unless given. */
  readonly parts?: KitParts
}

/** A signal that was sent to several processes has reached us by then. */
const SIGNAL_MS = 100

export async function gradeOne(checkout: string, options: GradingOptions): Promise<SubmissionGrade> {
  const name = basename(checkout)
  const student = { id: name, name }
  return gradeDelivery({ source: checkout, work: findCode(checkout, options.labs), student, replaced: [] }, options)
}

/**
 * @param known what need not be judged again
 * @param keep is called with what is known after each lab
 */
export async function gradeDelivery(
  delivery: Delivery,
  options: GradingOptions,
  limit: Limit = (task) => task(),
  known: readonly KeptLab[] = [],
  keep: (partial: SubmissionGrade) => void = () => {},
): Promise<SubmissionGrade> {
  const { root, labs } = options
  const { work, problem } = delivery
  const about = describeDelivery(delivery)
  const names = labs.map((lab) => lab.name)
  try {
    if (!work) throw new RejectedSubmission(problem ?? 'there is nothing to grade')
    const submission = takeIn(work, names, options.intakeLimits)
    const keys = new Map(labs.map((lab) => [lab.number, keyOf(lab, submission, options)]))
    const keyOfRow = (lab: number, row: string) => `${keys.get(lab)}${options.hiddenTests?.[row] ?? ''}`
    let grades: readonly KeptLab[] = onlySteps(known, (step, { lab }) => step.key === keyOfRow(lab, step.step))
    const graded = (): SubmissionGrade => ({ ...about, status: 'graded', ...sum(grades), labs: grades })
    const done = new Set(grades.flatMap((lab) => lab.steps).map(({ step }) => step))
    const rest = onlySteps(labs, ({ id }) => !done.has(id))
    if (rest.length > 0) {
      const parts = options.parts ?? readKitParts(root, options.hidden)
      const take = (judged: LabGrade) => {
        const code = hashOf(filesOf(submission, judged.name))
        // A step from a cluster has its seed already.
        const seed = judged.seed === undefined ? {} : { seed: judged.seed }
        const steps = judged.steps.map((step) => ({ ...seed, ...step, key: keyOfRow(judged.lab, step.step), code }))
        grades = mergeLab(grades, { ...judged, steps })
        keep(graded())
      }
      const judge = options.judgeSubmission ?? judgeSubmission
      await judge(submission, rest, { ...options, parts }, take, limit)
    }
    return graded()
  } catch (error) {
    // Ctrl-C also ends the processes that we have started, such as esbuild's, and their failure may be noticed first.
    if (!(error instanceof RejectedSubmission)) await sleep(SIGNAL_MS)
    options.bounds.signal?.throwIfAborted()
    const maxPoints = labs.flatMap((lab) => lab.steps).reduce((total, step) => total + step.points, 0)
    const nothing = { ...about, points: 0, maxPoints, labs: [] }
    const { message } = error as Error
    if (error instanceof RejectedSubmission) {
      if (message === NO_CODE && delivery.needsNoCode && known.every(hasNoPoints)) {
        return { ...nothing, status: 'graded', labs: labs.map(notJudged) }
      }
      // The instructor may give points for these steps all the same.
      return { ...nothing, status: 'rejected', reason: message, labs: labs.map(notJudged) }
    }
    return { ...nothing, status: 'error', reason: `grade again: ${message}` }
  }
}

/** The fields of a grade that do not depend on the tests. */
export function describeDelivery({
  student,
  source,
  judged,
  replaced,
  ambiguous,
  passedAtHome,
  changedSincePass,
  notHandedIn,
  doubts = [],
  remarks = [],
  addedFields,
}: Delivery): Omit<SubmissionGrade, 'status' | 'points' | 'maxPoints' | 'labs'> {
  const { claimed: _, ...who } = student
  return {
    ...who,
    path: source,
    ...(judged && { judged }),
    ...(replaced.length > 0 && { replaced }),
    ...(ambiguous && { ambiguous }),
    ...(passedAtHome && { passedAtHome }),
    ...(changedSincePass && { changedSincePass }),
    ...(notHandedIn && { notHandedIn }),
    ...(doubts.length > 0 && { doubts }),
    ...(remarks.length > 0 && { remarks }),
    ...addedFields,
  }
}

function hasNoPoints({ steps }: KeptLab): boolean {
  return steps.every(({ points }) => points === 0)
}

function notJudged(lab: Lab): KeptLab {
  const grade = gradeLab(lab, undefined)
  return { ...grade, steps: grade.steps.map((step) => ({ ...step, key: '' })) }
}

/** All walls are equal: a grade from a container counts in a pod. */
function keyOf(lab: Lab, submission: Submission, { kit = '', isolation }: GradingOptions): string {
  return hashOf([kit, isolation.name === 'process' ? isolation.name : 'sandbox', filesOf(submission, lab.name)])
}

function filesOf({ labs }: Submission, lab: string): [path: string, text: string][] {
  return [...(labs.get(lab) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1))
}
