/**
 * Promises of this side that the other side knows, and those of the other side. A promise is not copied: messages have
 * its number, and later its result.
 */
import type { Wire } from './inert.ts'

export interface Settled {
  readonly promise: number
  readonly value?: Wire
  readonly error?: Wire
}

type Outcome = { readonly promise: number } & ({ readonly value: unknown } | { readonly error: unknown })

/** The limit of pending promises, far above the number in correct code. */
const MAX_BORROWED = 100_000

export class Promises {
  readonly #lent = new Set<number>()
  readonly #borrowed = new Map<number, (outcome: Outcome) => void>()
  #outcomes: Outcome[] = []

  /** True if there are pending promises, or results to send. */
  get areLent(): boolean {
    return this.#lent.size > 0 || this.#outcomes.length > 0
  }

  get hasResults(): boolean {
    return this.#outcomes.length > 0
  }

  get areBorrowed(): boolean {
    return this.#borrowed.size > 0
  }

  lend(promise: number, value: Promise<unknown>): void {
    if (this.#lent.has(promise)) return
    this.#lent.add(promise)
    const end = (outcome: Outcome) => {
      this.#lent.delete(promise)
      this.#outcomes.push(outcome)
    }
    value.then(
      (result) => end({ promise, value: result }),
      (error: unknown) => end({ promise, error }),
    )
  }

  borrow(promise: number): Promise<unknown> {
    if (this.#borrowed.size === MAX_BORROWED) throw new RangeError(`more than ${MAX_BORROWED} promises are open`)
    return new Promise((resolve, reject) => {
      this.#borrowed.set(promise, (outcome) => {
        if ('error' in outcome) reject(outcome.error)
        else resolve(outcome.value)
      })
    })
  }

  /** The other side has ended. */
  abandon(error: Error): void {
    for (const [promise, end] of this.#borrowed) end({ promise, error })
    this.#borrowed.clear()
    this.#lent.clear()
    this.#outcomes = []
  }

  /** The results since the last call. */
  report(encode: (value: unknown) => Wire): Settled[] {
    const outcomes = this.#outcomes
    this.#outcomes = []
    return outcomes.map((outcome) =>
      'error' in outcome
        ? { promise: outcome.promise, error: encode(outcome.error) }
        : { promise: outcome.promise, value: encode(outcome.value) },
    )
  }

  /** Settles the borrowed promises whose results the other side has sent. */
  settle(settled: readonly Settled[], decode: (wire: Wire) => unknown): void {
    for (const { promise, value, error } of settled) {
      const end = this.#borrowed.get(promise)
      this.#borrowed.delete(promise)
      end?.(error === undefined ? { promise, value: decode(value ?? null) } : { promise, error: decode(error) })
    }
  }
}
