/** The points from the tests, changed by the instructor's decisions, which are applied each time a report is written. */
import { counted } from '#kit/counted.ts'
import type { Decisions, HiddenTestVisibility, Question } from '../shared/decisions.ts'
import type { Progress, Share } from '../shared/progress.ts'
import type { LabGrade, StepGrade, SubmissionGrade } from '../shared/results.ts'
import { latenessOf } from './late-days.ts'
import { oralOf } from './oral-marks.ts'
import { earnsShare, shareOf } from './partial-credit.ts'
import {
  questionAboutMaximum,
  questionsAbout,
  questionsAboutOldPoints,
  stepsInDoubt,
  undecidedSteps,
} from './questions.ts'
import { isListed, round, weightOf } from './weights.ts'

export interface FinalStep {
  readonly step: string
  readonly points: number
  /** 0 for a bonus or an excused step. */
  readonly maxPoints: number
  /** Set if the points are partial credit. */
  readonly share?: Share
  /** Set if the instructor has decided the points: whether they are all that the step can give. */
  readonly decided?: 'full' | 'less'
  /** Set if the student has begun the step in a tutorial. */
  readonly progress?: Progress
}

/** A row whose points the instructor has to decide. The hidden row of a step in doubt is in doubt, too. */
export interface StepInDoubt {
  readonly step: string
  /** With the step's weight. */
  readonly fullPoints: number
  /** The points if the result stands, which may be partial credit. */
  readonly points: number
  readonly hasPassed: boolean
  readonly seed: number | undefined
}

export interface FinalGrade {
  /** The sum of the steps, the late deduction, extra points and the oral exam, each as the reports show it. */
  readonly points: number
  readonly maxPoints: number
  readonly steps: readonly FinalStep[]
  /** True if there is a grade: for a judged submission, or from the instructor. */
  readonly counts: boolean
  /** True if there are no points to show: judging has failed, or a rejected submission has got none from the instructor. */
  readonly isMissing: boolean
  /** True if the student is excused from all steps, and so has no grade. */
  readonly isExcused: boolean
  /** While there are any, the points are in doubt. */
  readonly questions: readonly string[]
  /** The same questions, with their answers. */
  readonly asked: readonly Question[]
  readonly inDoubt: readonly StepInDoubt[]
  /** The name of the upload, for the answers. */
  readonly upload?: string | undefined
  readonly lateDays: number
  readonly hidden: HiddenTestVisibility
  /** The steps for which the instructor gives partial credit. */
  readonly partial?: NonNullable<Decisions['partial']>
  /** Why the points differ from those of the tests. The student reads these. */
  readonly notes: readonly string[]
  /** What the instructor has noted for themselves. It must reach no student. */
  readonly privateNote?: string
}

export function finalGrade(grade: SubmissionGrade, decisions: Decisions = {}): FinalGrade {
  const { extra = 0, note, to_student, ...own } = decisions.students?.[grade.id] ?? {}
  // Decisions about other steps belong to another assignment.
  const isGraded = (id: string) => grade.labs.some((lab) => lab.steps.some(({ step }) => step === id))
  const excused = own.excused?.filter(isGraded) ?? []
  const decided = Object.fromEntries(Object.entries(own.points ?? {}).filter(([step]) => isGraded(step)))
  const notes: string[] = to_student ? [to_student] : []
  const steps = grade.labs
    .flatMap((lab) => lab.steps)
    .map((step): FinalStep => {
      const progress = decisions.tutorial?.progressOf(grade, step)
      if (isListed(step.step, excused))
        return { step: step.step, points: 0, maxPoints: 0, ...(progress && { progress }) }
      const weight = weightOf(step.step, decisions)
      const fullPoints = round(step.maxPoints * weight)
      const given = decided[step.step]
      const share = given === undefined && earnsShare(step, decisions) ? shareOf(step, decisions) : undefined
      const earned = share ? toTenths((step.maxPoints * share.passed) / share.total) : step.points
      return {
        step: step.step,
        points: round(given ?? earned * weight),
        maxPoints: isListed(step.step, decisions.bonus) ? 0 : fullPoints,
        ...(share && { share }),
        ...(progress && { progress }),
        ...(given !== undefined && { decided: given >= fullPoints ? 'full' : 'less' }),
      }
    })
  notes.push(...new Set(steps.flatMap(({ share }) => share?.rule ?? [])))
  for (const [step, points] of Object.entries(decided))
    notes.push(`step ${step}: ${counted(points, 'point')}, decided by the instructor`)
  if (excused.length > 0) notes.push(`excused: ${excused.join(', ')}`)
  if (extra !== 0) notes.push(counted(extra, 'extra point'))

  const { days: lateDays, kept } = latenessOf(grade, decisions)
  const ofSteps = totalOf(steps)
  const deducted = kept < 1 ? round(ofSteps.points - toTenths(ofSteps.points * kept)) : 0
  const deduction = `${round(100 - kept * 100)} % less, which is ${counted(deducted, 'point')}`
  if (lateDays > 0) notes.push(`${counted(lateDays, 'day')} late: ${deduction}`)
  const unjudged = (grade.unjudged ?? []).filter(({ step }) => !isListed(step, own.excused))
  const isExcused = excused.length > 0 && unjudged.length === 0 && steps.every(({ step }) => isListed(step, excused))
  const oral = oralOf(grade.id, isExcused ? {} : decisions)
  notes.push(...oral.notes)
  const unjudgedMaximum = unjudged
    .filter(({ step }) => !isListed(step, decisions.bonus))
    .reduce((total, { step, maxPoints }) => total + round(maxPoints * weightOf(step, decisions)), 0)
  const maxPoints = round(ofSteps.maxPoints + unjudgedMaximum + oral.maxPoints)
  const lacksMaximum = maxPoints <= 0 && steps.length > 0 && !isExcused
  const counts = wasJudged(grade) || extra !== 0 || oral.points > 0 || Object.keys(decided).length > 0
  const all = [
    ...questionsAbout(grade, decisions, counts),
    ...questionsAboutOldPoints(grade, decisions, steps),
    ...oral.questions,
    ...(lacksMaximum ? [questionAboutMaximum(grade)] : []),
  ]
  const cause = all.find(({ hidesOthers }) => hidesOthers)
  const asked = cause ? [cause] : all
  const doubted = stepsInDoubt(grade, decisions).map(({ step }) => step)
  const rowsInDoubt = undecidedSteps(grade, decisions).filter(({ step }) => isListed(step, doubted))
  return {
    points: round(ofSteps.points - deducted + extra + oral.points),
    maxPoints,
    steps,
    counts,
    isMissing: grade.status === 'error' || (grade.status === 'rejected' && !counts),
    isExcused,
    questions: asked.map(({ text }) => text),
    asked,
    inDoubt: rowsInDoubt.map(({ step, status, maxPoints, seed }) => ({
      step,
      fullPoints: round(maxPoints * weightOf(step, decisions)),
      points: steps.find((each) => each.step === step)!.points,
      hasPassed: status === 'passed',
      seed,
    })),
    upload: own.upload,
    lateDays,
    hidden: decisions.hidden ?? 'count',
    ...(decisions.partial && { partial: decisions.partial }),
    notes,
    ...(note && { privateNote: note }),
  }
}

/** "7.5 of 10", with a question mark for points that are in doubt. */
export function describeTotal({ points, maxPoints, questions, isMissing }: FinalGrade): string {
  if (isMissing) return `no grade (maximum ${maxPoints})`
  return `${questions.length > 0 ? '?' : points} of ${maxPoints}`
}

/** The steps of a rejected submission are there, but have never been judged. */
function wasJudged({ status, labs }: SubmissionGrade): boolean {
  return labs.length > 0 && (status !== 'rejected' || labs.some((lab) => lab.steps.some(({ key }) => key !== '')))
}

/** The steps of a lab with the points that they give in the end. */
export function finalSteps({ steps }: LabGrade, final: FinalGrade): (StepGrade & FinalStep)[] {
  return steps.map((step) => ({ ...step, ...final.steps.find((each) => each.step === step.step) }))
}

export function totalOf(steps: readonly FinalStep[]): { points: number; maxPoints: number } {
  return {
    points: round(steps.reduce((sum, step) => sum + step.points, 0)),
    maxPoints: round(steps.reduce((sum, step) => sum + step.maxPoints, 0)),
  }
}

export function toTenths(value: number): number {
  return Math.round(value * 10) / 10
}
