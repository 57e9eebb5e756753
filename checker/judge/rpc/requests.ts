/** Requests from a test file to the judge's main thread, which starts the sandboxes. */

export const REQUESTS = 'brain-and-muscle.sandboxes'

/** Indexes in the shared memory between a test file and the judge's main thread. */
export const CALL = {
  /** 1: the submission's code is running. */
  running: 0,
  /** Incremented by every call. */
  number: 1,
  /** 1: the sandbox has ended during a call, and the test file has noticed it. */
  unanswered: 2,
} as const

export interface SandboxRequest {
  /** The folder with the two pipes. */
  readonly folder: string
  /** The path of the test file. */
  readonly file: string
  /** Shared memory, with the indexes of `CALL`. */
  readonly flags: Int32Array
}
