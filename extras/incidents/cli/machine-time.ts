/**
 * A simulated cluster begins on 1 January 2026, but kubectl computes ages by the machine's clock. So times are
 * translated at the border: the cluster's present is shown as the machine's present.
 */

/** Smaller differences are not followed, so that an object has the same times in two answers. */
const TOLERANCE_MS = 2_000
/** `creationTimestamp`, `renewTime`, `startedAt`, `time`, `timeAdded`. Labels and annotations have dots or slashes. */
const TIME_FIELD = /^(time|timeAdded|timestamp|[a-z][a-zA-Z]*(Timestamp|Time|At))$/
const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(\.\d+)?Z$/

export class MachineTime {
  readonly #clusterNow: () => number
  #offsetMs = 0

  constructor(clusterNow: () => number) {
    this.#clusterNow = clusterNow
  }

  /** A copy of an object or of a single time. */
  fromCluster<T>(value: T): T {
    const offsetMs = Date.now() - this.#clusterNow()
    if (Math.abs(offsetMs - this.#offsetMs) > TOLERANCE_MS) this.#offsetMs = 1000 * Math.floor(offsetMs / 1000)
    return shifted(value, this.#offsetMs, true)
  }

  toCluster<T>(value: T): T {
    return shifted(value, -this.#offsetMs, true)
  }
}

function shifted<T>(value: T, ms: number, isTimeField: boolean): T {
  if (typeof value === 'string') {
    const [, seconds, fraction = ''] = (isTimeField && TIME.exec(value)) || []
    const timeMs = Date.parse(`${seconds}Z`) + ms
    // Go's zero time is in the year 1, and means "never".
    return timeMs > 0 ? (new Date(timeMs).toISOString().replace('.000', fraction) as T) : value
  }
  if (Array.isArray(value)) return value.map((item) => shifted(item, ms, false)) as T
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [key, shifted(field, ms, TIME_FIELD.test(key))]),
  ) as T
}
