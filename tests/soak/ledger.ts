/**
 * The value that each object must have, according to the answers to its writer.
 *
 * A failed write may still have taken effect. So until the next one is acknowledged, both the old and the new value are right.
 */

/** The value of an object; undefined when there is no such object. */
export type Value = string | undefined

export class Ledger {
  acknowledged = 0
  failed = 0
  /** The longest time from one acknowledged write to the next, and the last fault before its end. */
  longestGap = { ms: 0, during: '' }
  /** The current fault, or the last one. */
  fault = 'no fault'
  #lastMs = performance.now()
  /** The values that each object may have. */
  readonly #values = new Map<string, readonly Value[]>()

  /** @returns whether the write was acknowledged. */
  async write(object: string, value: Value, ask: () => Promise<unknown>): Promise<boolean> {
    this.#values.set(object, [...(this.#values.get(object) ?? [undefined]), value])
    try {
      await ask()
    } catch {
      this.failed++
      return false
    }
    this.#values.set(object, [value])
    this.acknowledged++
    this.noteGap()
    this.#lastMs = performance.now()
    return true
  }

  noteGap(): void {
    const ms = performance.now() - this.#lastMs
    if (ms > this.longestGap.ms) this.longestGap = { ms, during: this.fault }
  }

  allows(object: string, value: Value): boolean {
    return this.#values.get(object)?.includes(value) ?? false
  }

  /** Objects without their acknowledged value. */
  lostWrites(found: ReadonlyMap<string, Value>): string[] {
    return [...this.#values].flatMap(([object, values]) => {
      const value = found.get(object)
      if (values.includes(value)) return []
      return `${object} ${describe(value)}, but the last acknowledged write says that it ${describe(values[0])}`
    })
  }
}

function describe(value: Value): string {
  return value === undefined ? 'does not exist' : `has the value ${value}`
}
