/**
 * A demo shows the idea of a step in a few lines, from a real run of the learner's code. It plays when the step passes.
 *
 * It is a file in `labs/NN/tests/demos`. `step-4.sh` has commands for a simulated cluster, in paragraphs: a comment about
 * the demo, perhaps some commands that prepare the cluster, and the commands to show. None may fail, unless
 * `gate/demos.test.ts` lists it. `step-4.ts` exports a `Demo` named `demo`, for what that cluster cannot show.
 */

/** Adds a line. With a time, the line belongs to a timeline. */
export type Tell = (text: string, atMs?: number) => void

export interface Demo {
  /** What happens, and what to look at, in a sentence or two. */
  readonly about: string
  /** Tells only what the learner's code has returned or done. It uses no real time and no luck. */
  play(tell: Tell): void | Promise<void>
}
