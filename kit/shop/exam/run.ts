/** What a run of the examination is given, and what it returns. Both are plain data, so they can pass between threads. */
import type { PlayedStep } from '#simulation/faults/story.ts'

export interface RunPlan {
  readonly seed: number
  /** The numbers of the steps to play. Default: all. */
  readonly only?: readonly number[] | undefined
  /** All steps come so much later, and so meet the components' timers at other moments. Default: 0. */
  readonly delayMs?: number | undefined
}

export interface ExamRun {
  /** The numbers of the steps that were played. */
  readonly steps: readonly number[]
  readonly story: readonly PlayedStep[]
  readonly violation: Failure | undefined
}

export interface Failure {
  /** The statement of the broken rule. */
  readonly rule: string
  readonly message: string
  /** Who wrote what: a line for each write, with its time. */
  readonly timeline: readonly string[]
  /** What the components' code has thrown, and where. */
  readonly errors: readonly string[]
}
