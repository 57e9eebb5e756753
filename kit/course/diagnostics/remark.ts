/** A few sentences about the learner's code. They can have code in backticks. */
export interface Remark {
  readonly text: string
  /** The lines that it is about, the innermost first. Some of them may be given code. */
  readonly lines: readonly number[]
}

/** A remark about a line in one of the files of a step. */
export interface Diagnostic {
  readonly text: string
  /** From the root. */
  readonly file: string
  readonly line: number
  /** If it is about a value that may be undefined: what the line does with that value. */
  readonly undefinedValue?: 'used' | 'passed on'
}
