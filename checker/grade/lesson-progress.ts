/** How far a student has come in a chapter, for all reports: what the code passes, and whose code it is. */
import type { LessonProgress, StepGrade, SubmissionGrade } from '../shared/results.ts'
import type { ChapterHistory } from '../shared/submission.ts'

export interface Progress extends Omit<ChapterHistory, 'checkpoints'> {
  readonly step: StepGrade
  /** Undefined if the file is not begun, or if the time limit came first. */
  readonly passes: LessonProgress | undefined
  /** The position of the last checkpoint that the code is, or is built on. 0 if there is none. */
  readonly checkpoint: number
}

type Grade = Pick<SubmissionGrade, 'labs' | 'lessonHistory'>

/** For each chapter that the student has begun. */
export function progressOf(grade: Grade): Progress[] {
  return grade.labs.flatMap((lab) => lab.steps).flatMap((step) => progressIn(grade, step) ?? [])
}

export function progressIn({ lessonHistory }: Grade, step: StepGrade): Progress | undefined {
  const history = lessonHistory?.[step.step]
  if (!step.lessons && !history) return undefined
  const { checkpoints = [], ...counts } = history ?? {}
  // A later checkpoint is not in the file any more.
  const checkpoint = checkpoints.findLast((number) => number <= (step.lessons?.highest ?? 0)) ?? 0
  return { ...counts, step, passes: step.lessons, checkpoint }
}

/**
 * True for a step that lacks its points only because its chapter is not finished. It is false if the record has passed
 * lessons and the code passes none: then the wrong files may have been handed in.
 */
export function isInChapter(grade: Grade, step: StepGrade): boolean {
  const progress = progressIn(grade, step)
  if (!progress || step.status === 'passed') return false
  return (progress.passes?.highest ?? 0) > 0 || progress.written === 0
}

/** "passes lesson 9 of 14, built on our checkpoint 5; 4 lessons written, 1 only watched" */
export function describeProgress(progress: Progress): string {
  return [describeCode(progress), describeWork(progress)].filter(Boolean).join('; ')
}

export function describeCode({ step, passes, checkpoint, written }: Progress): string {
  if (!passes) return step.status === 'not begun' ? 'no code yet' : 'the lessons were not judged'
  if (passes.highest === 0) return 'passes no lesson yet'
  const place = `passes lesson ${passes.highest} of ${passes.count}`
  if (checkpoint === passes.highest) return `${place} with our checkpoint`
  if (checkpoint > 0) return `${place}, built on our checkpoint ${checkpoint}`
  return written === 0 ? `${place}, perhaps with a checkpoint` : place
}

/** It is empty without a record. */
export function describeWork({ written, watched = 0 }: Progress): string {
  const lessons = (count: number) => `${count} ${count === 1 ? 'lesson' : 'lessons'}`
  if (written === undefined) return ''
  if (written === 0) return watched > 0 ? `only watches: ${lessons(watched)}` : 'no lesson written yet'
  return `${lessons(written)} written${watched > 0 ? `, ${watched} only watched` : ''}`
}
