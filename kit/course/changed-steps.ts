/**
 * Steps that ask for something else than they did in an earlier version, so that right code for that version can fail.
 * `changed` in a step's entry of `lab.yaml` is the one home of that fact.
 */

export interface StepChange {
  /** The first version that asks for it, such as "2.0.0". */
  readonly version: string
  /** One sentence on what the step now asks. */
  readonly asks: string
}

/** The changes that code for this version of the kit does not know. */
export function changesSince(changes: readonly StepChange[] | undefined, version: string): StepChange[] {
  return (changes ?? []).filter((change) => change.version.localeCompare(version, 'en', { numeric: true }) > 0)
}
