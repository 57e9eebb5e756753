/**
 * Makes a failing run short: leaves out steps for as long as the same rule breaks. First halves, then quarters, and at
 * last single steps. Source: Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (delta
 * debugging).
 */

interface Outcome {
  /** The numbers of the steps that were played. */
  readonly steps: readonly number[]
  /** Two runs have broken the same rule if `rule` is the same value. */
  readonly violation: { readonly rule: unknown } | undefined
}

/** @param play plays the same seed with these steps only */
export async function shrink<T extends Outcome>(
  failed: T,
  play: (steps: number[]) => Promise<T>,
  maxRuns = 100,
): Promise<T> {
  let shortest = failed
  let runs = 0
  for (let size = Math.ceil(failed.steps.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // From the end: the first steps create the objects that the later ones need.
    for (let end = shortest.steps.length; end > 0 && runs < maxRuns; end -= size) {
      if (end > shortest.steps.length) continue
      runs++
      const run = await play(shortest.steps.filter((_, index) => index < end - size || index >= end))
      if (run.violation?.rule === failed.violation?.rule) shortest = run
    }
  }
  return shortest
}
