/** The results of a step, a lab and a submission, as the judge gives them and the result files keep them. */
import type { StepStatus } from '#course/runner/outcomes/outcome.ts'
import type { AmbiguousFile, Doubt, NotedPasses, Student } from './submission.ts'

export type IsolationName = 'process' | 'namespace' | 'docker' | 'pod'

export interface JudgedStep {
  readonly step: string
  readonly status: GradeStatus
  readonly passed: number
  /** Without the tests that were left out. */
  readonly total: number
  /** The number of tests that `npm run lab` runs, and the checker cannot. */
  readonly leftOut?: number
  /** The titles of the tests that have found a mistake. */
  readonly failed?: readonly string[]
  /** The first failure, for humans. */
  readonly detail: string
  /** The output of `npm run lab` for a step that does not pass. */
  readonly report: string
  /** For the report, if the step passes only with our code for the other steps. */
  readonly otherFault?: string
  /** Why the judge leaves the points to the instructor. */
  readonly doubt?: string
}

export type GradeStatus = StepStatus | 'timeout' | 'output' | 'memory' | 'error'

export interface JudgedPart {
  readonly name: string
  /** The part is right. */
  readonly passed: boolean
  readonly isUnwritten?: boolean
  /** Why the part may be right although it has not passed. */
  readonly doubt?: PartDoubt
}

export type PartDoubt = 'not mixed' | 'not loaded' | 'timeout' | 'own state'

export interface StepGrade extends JudgedStep {
  readonly title: string
  readonly star: boolean
  readonly points: number
  readonly maxPoints: number
  /** They are judged for partial credit and for the class page, if the step has not passed. Empty if the time did not suffice to judge them. */
  readonly parts?: readonly JudgedPart[]
}

export interface LabGrade {
  readonly lab: number
  readonly name: string
  readonly title: string
  readonly steps: readonly StepGrade[]
  /** Processor time that the run has used: it tells code that does not finish from a machine that is busy. */
  readonly processorMs: number
  /**
   * False when the tests ran beside the submission's code, which could have tampered with them: the points are
   * provisional.
   */
  readonly judgedApart: boolean
  /** The sandbox of the code. Undefined if no code ran. */
  readonly sandbox?: IsolationName
  /** Lines that reach for more than the lab needs, for the instructor to look at. */
  readonly reaches?: readonly string[]
  /** `RUN_SEED=… npm run lab 3.1` gives random tests the same numbers again. */
  readonly seed?: number
}

export interface KeptStep extends StepGrade {
  /** A hash of everything that the result depends on: with the same hash, the step need not be judged again. */
  readonly key: string
  /** A hash of the submission's files in the lab. Results of releases up to d796a670 have none. */
  readonly code?: string
  /** Of the run that judged this step. The lab has only the seed of its latest run. Older results have none. */
  readonly seed?: number
  /** The higher points that an earlier run has given, for code that is or may be the same. */
  readonly earlier?: { readonly points: number; readonly isSameCode: boolean; readonly isPartial?: true }
  /** Up to version 0.8, partial credit counted these groups of tests. */
  readonly groups?: readonly JudgedPart[]
  /** It did not finish when it was judged alone either, so this is its result. */
  readonly triedAlone?: true
}

export interface KeptLab extends LabGrade {
  readonly steps: readonly KeptStep[]
}

export interface SubmissionGrade extends Omit<Student, 'claimed'>, NotedPasses {
  readonly path: string
  /** `rejected`: the submission is at fault. `error`: the grader is, and an earlier grade stays. */
  readonly status: 'graded' | 'rejected' | 'error'
  /** Why it was not graded. */
  readonly reason?: string
  readonly points: number
  readonly maxPoints: number
  readonly labs: readonly KeptLab[]
  /** After an error: the steps of the assignment that have no result. They still count in its maximum. Not stored. */
  readonly unjudged?: readonly Pick<KeptStep, 'step' | 'maxPoints'>[]
  /** The names of the uploads whose files were judged. */
  readonly judged?: readonly string[]
  /** Earlier submissions of the same student, which do not count. */
  readonly replaced?: readonly string[]
  readonly ambiguous?: readonly AmbiguousFile[]
  readonly doubts?: readonly Doubt[]
  readonly remarks?: readonly string[]
}
