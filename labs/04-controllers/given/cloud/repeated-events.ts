/**
 * Keeps a lasting problem of one Service from being recorded at every resync. Given.
 *
 * The recorder accepts only 25 Events in a row for an object. Repeats would use them up, and the Event that reports the
 * end of the problem would be dropped.
 */

/** Events expire, so a problem that lasts is recorded again after this time. */
const REMIND_MS = 900_000

export class RepeatedEvents {
  /** By message: when the Events of the previous sync were recorded. */
  #previous: ReadonlyMap<string, number> = new Map()
  #current: { readonly type: string; readonly message: string; readonly recordedMs: number }[] = []

  /** Whether to record this Event of the current sync. */
  isNews(type: 'Normal' | 'Warning', message: string, nowMs: number): boolean {
    const lastMs = this.#previous.get(message)
    const isRepeat = lastMs !== undefined && nowMs - lastMs < REMIND_MS
    this.#current.push({ type, message, recordedMs: isRepeat ? lastMs : nowMs })
    return !isRepeat
  }

  /** After a success, only the warnings can come again without a new reason. */
  endSync(outcome: 'succeeded' | 'failed'): void {
    const lasting = this.#current.filter(({ type }) => outcome === 'failed' || type === 'Warning')
    this.#previous = new Map(lasting.map(({ message, recordedMs }) => [message, recordedMs]))
    this.#current = []
  }
}
