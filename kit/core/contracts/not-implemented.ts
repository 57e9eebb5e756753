/**
 * What every stub throws: a part that the learner has not written yet.
 *
 * Generated stubs throw it, and the lab runner shows it as "not begun", which is not the same as "wrong". It is only seen
 * in the tests of its own step: everywhere else, the solution stands in (`kit/loading/stand-ins.ts`).
 */
export class NotImplemented extends Error {
  override readonly name = 'NotImplemented'
  /** The step of the lab, such as "3.2". */
  readonly step: string
  /** The function or method to write, such as `fitsResources` or `Raft.step`. */
  readonly symbol: string
  /** What the step asks for, in a few words. */
  readonly task: string
  /** Where to write it, from the repository's root: `labs/03-scheduler/src/filters/resources.ts`. */
  readonly file: string

  constructor(step: string, symbol: string, task: string, file: string) {
    super(`not implemented yet: ${file}, \`${symbol}\` (step ${step}: ${task})`)
    this.step = step
    this.symbol = symbol
    this.task = task
    this.file = file
  }
}

declare global {
  /** The step whose tests run in this process, such as "3.2". */
  var judgedStep: string | undefined
  /** While a learner's own test file runs: the steps whose files it imports. */
  var importedSteps: readonly string[] | undefined
}

/** Whether this step's own parts count now, also the missing ones. Elsewhere, the solution stands in for what is missing. */
export function isJudged(step: string): boolean {
  return globalThis.judgedStep === step || (globalThis.importedSteps?.includes(step) ?? false)
}

/** True also for a NotImplemented that crossed a process or worker boundary and lost its class. */
export function isNotImplemented(error: unknown): error is NotImplemented {
  return error instanceof Error && error.name === 'NotImplemented'
}
