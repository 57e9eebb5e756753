/**
 * A run that is over, as plain data: the journey of a pod, or a seed that has broken a rule. `page/replay.ts` plays it.
 */
import type { Problem } from './explanation.ts'
import type { Mark, Outage, Overview } from './overview.ts'

export interface Recording {
  /** Oldest first. */
  readonly marks: readonly Mark[]
  /** The cluster after each mark. Null if it is as after the mark before. */
  readonly overviews: readonly (Overview | null)[]
  readonly outages?: readonly Outage[]
  /** With a problem, the page begins at the end, and explains what the problem is about. */
  readonly problem?: Problem
}

export function withoutRepeats(overviews: readonly Overview[]): Recording['overviews'] {
  const texts = overviews.map((overview) => JSON.stringify(overview))
  return overviews.map((overview, at) => (texts[at] === texts[at - 1] ? null : overview))
}
