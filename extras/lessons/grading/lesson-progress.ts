/** How far a student has come in a chapter, for all reports: what the code passes, and whose code it is. */
import type { Progress, Share } from '../../../checker/shared/progress.ts'
import type { ChapterHistory, GradeWithLessons, LessonProgress, StepWithLessons } from './lesson-results.ts'

export interface ChapterProgress extends Omit<ChapterHistory, 'checkpoints'> {
  readonly step: StepWithLessons
  /** Undefined if the file is not begun, or if the time limit came first. */
  readonly passes: LessonProgress | undefined
  /** The position of the last checkpoint that the code is, or is built on. 0 if there is none. */
  readonly checkpoint: number
}

const RULE = 'Partial credit: each lesson is an equal share of its chapter, up to the highest one that the code passes'

/** The partial credit of a step that has not passed, and so never gives all its shares. */
export function shareOf({ lessons }: StepWithLessons): Share | undefined {
  if (!lessons) return undefined
  return { passed: Math.min(lessons.highest, lessons.count - 1), total: lessons.count, unit: 'lessons', rule: RULE }
}

/** The summary reads like "passes lesson 9 of 14, built on our checkpoint 5; 4 lessons written, 1 only watched". */
export function progressOf(grade: GradeWithLessons, step: StepWithLessons): Progress | undefined {
  const progress = chapterProgress(grade, step)
  if (!progress) return undefined
  return {
    summary: [describeCode(progress), describeWork(progress)].filter(Boolean).join('; '),
    isUnderWay: isInChapter(progress),
    cells: cellsOf(progress),
  }
}

/** Undefined if the step is not that of a chapter which the student has begun. */
export function chapterProgress(
  { lessonHistory }: GradeWithLessons,
  step: StepWithLessons,
): ChapterProgress | undefined {
  const history = lessonHistory?.[step.step]
  if (!step.lessons && !history) return undefined
  const { checkpoints = [], ...counts } = history ?? {}
  // A later checkpoint is not in the file any more.
  const checkpoint = checkpoints.findLast((number) => number <= (step.lessons?.highest ?? 0)) ?? 0
  return { ...counts, step, passes: step.lessons, checkpoint }
}

export function describeCode({ step, passes, checkpoint, written }: ChapterProgress): string {
  if (!passes) return step.status === 'not begun' ? 'no code yet' : 'the lessons were not judged'
  if (passes.highest === 0) return 'passes no lesson yet'
  const place = `passes lesson ${passes.highest} of ${passes.count}`
  if (checkpoint === passes.highest) return `${place} with our checkpoint`
  if (checkpoint > 0) return `${place}, built on our checkpoint ${checkpoint}`
  return written === 0 ? `${place}, perhaps with a checkpoint` : place
}

/** It is empty without a record. */
export function describeWork({ written, watched = 0 }: ChapterProgress): string {
  const lessons = (count: number) => `${count} ${count === 1 ? 'lesson' : 'lessons'}`
  if (written === undefined) return ''
  if (written === 0) return watched > 0 ? `only watches: ${lessons(watched)}` : 'no lesson written yet'
  return `${lessons(written)} written${watched > 0 ? `, ${watched} only watched` : ''}`
}

/**
 * True for a step that lacks its points only because its chapter is not finished. It is false if the record has passed
 * lessons and the code passes none: then the wrong files may have been handed in.
 */
function isInChapter({ step, passes, written }: ChapterProgress): boolean {
  return step.status !== 'passed' && ((passes?.highest ?? 0) > 0 || written === 0)
}

function cellsOf({ step: { step }, passes, checkpoint, written, watched }: ChapterProgress): [string, string][] {
  return [
    [`${step} lesson`, String(passes?.highest ?? '')],
    [`${step} lesson name`, passes?.name ?? ''],
    [`${step} checkpoint`, String(checkpoint || '')],
    [`${step} written`, String(written ?? '')],
    [`${step} only watched`, String(watched ?? '')],
  ]
}
