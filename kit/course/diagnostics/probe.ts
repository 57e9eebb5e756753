/**
 * Watches a learner's code from inside while a lesson plays. `instrument.ts` has put the calls into that code. Each
 * method hands back what it was given, or something that behaves the same.
 */
import type { Judge } from '#simulation/judge/judge.ts'
import { formatValues } from './format-values.ts'
import { CHANGE_A_COPY } from './frozen-data.ts'

/** An `await` whose promise has not settled. */
export interface Wait {
  readonly line: number
  readonly sinceMs: number
}

/** A loop counts as endless after this many rounds in which no simulated time has passed. */
const MAX_ROUNDS_AT_ONCE = 200_000
/** Formatting takes time, and a loop can print millions of lines. */
const MAX_PRINTS = 300
const CHANGES_CACHED =
  'This line changes an object of a cache, which is only lent to you. The cache then shows something that the API ' +
  `server has never said. ${CHANGE_A_COPY}`
const CHANGES_OLD =
  'This line changes `old`, which is only lent to the edit. Afterwards, `change` cannot tell what was stored ' +
  `before. ${CHANGE_A_COPY}`

export class Probe {
  /** The text of the file. */
  readonly lines: readonly string[]
  /** The waits of the present scene, with the oldest one first. */
  pendingWaits = new Set<Wait>()
  /** The notes for lines that have changed a lent object, in any scene. */
  readonly changingLines = new Map<number, string>()
  /** The line of a loop that was stopped. */
  endlessLine: number | undefined
  readonly #cached = new WeakSet<object>()
  #edited: WeakSet<object> | undefined
  /** What the file has printed while it was loaded. */
  readonly #earlyPrints: string[] = []
  #judge: Judge | undefined
  #prints = 0

  constructor(text: string) {
    this.lines = text.split('\n')
  }

  /** Resets the probe for a new scene, and sends its reports to the judge of that scene. */
  follow(judge: Judge): void {
    this.#judge = judge
    this.pendingWaits = new Set()
    this.endlessLine = undefined
    this.#prints = 0
    for (const text of this.#earlyPrints) judge.timeline.add(0, text, 'print')
  }

  /** Stands in for `console.log`. */
  print(values: readonly unknown[]): void {
    if (++this.#prints > MAX_PRINTS) return
    const text = this.#prints < MAX_PRINTS ? formatValues(values) : 'Your code prints more, which is left out.'
    if (this.#judge) this.#judge.timeline.add(this.#nowMs, text, 'print')
    else this.#earlyPrints.push(text)
  }

  /** Wraps the operand of an `await`, and lists it in `pendingWaits` until it has settled. */
  waits(line: number, value: unknown): unknown {
    if (!(value instanceof Promise)) return value
    const wait = { line, sinceMs: this.#nowMs }
    const waits = this.pendingWaits.add(wait)
    // With a second listener on the same promise, stacks would lose the async functions that wait for it.
    return value.then(
      (result) => {
        waits.delete(wait)
        return result
      },
      (error) => {
        waits.delete(wait)
        throw error
      },
    )
  }

  /** Wraps the iterable of a `for await`, so that the wait for each item is listed, too. */
  iterates(line: number, items: Partial<AsyncIterable<unknown>> | undefined): unknown {
    const iterator = items?.[Symbol.asyncIterator]?.()
    if (!iterator) return items
    const watched = { next: () => this.waits(line, iterator.next()), return: iterator.return?.bind(iterator) }
    return { [Symbol.asyncIterator]: () => watched }
  }

  /** Returns a function that a loop calls in each round. The function throws if the loop is endless. */
  loops(line: number): () => void {
    let atMs = this.#nowMs
    let rounds = 0
    return () => {
      if (atMs !== this.#nowMs) rounds = 0
      atMs = this.#nowMs
      if (++rounds > MAX_ROUNDS_AT_ONCE) this.endlessLine ??= line
      // From then on, every loop throws, also one that has caught the error of another.
      if (this.endlessLine === undefined) return
      const message =
        `The loop in line ${this.endlessLine} does not end, and no time passes. Is there a loop that never waits? ` +
        'Its condition must become false, or each round must `await` something that takes time.'
      this.#judge?.report(message)
      throw new Error(message)
    }
  }

  /**
   * Remembers the objects that a cache returns, so that `changes` can recognize them.
   *
   * @param cache a function that returns the cached objects, or a promise of such a function
   */
  watchCache(line: number, cache: unknown): unknown {
    if (cache instanceof Promise) return cache.then((read) => this.watchCache(line, read))
    if (typeof cache !== 'function') return cache
    // A proxy keeps whatever else the function has.
    return new Proxy(cache, {
      apply: (read, self, inputs) => {
        const objects = Reflect.apply(read, self, inputs)
        if (Array.isArray(objects)) for (const object of objects) addDeeply(this.#cached, object)
        return objects
      },
    })
  }

  /** Calls an edit, and notes the lines in it that change `old`. */
  watchEdit(old: unknown, callEdit: () => unknown): unknown {
    this.#edited = addDeeply(new WeakSet(), old)
    try {
      return callEdit()
    } finally {
      this.#edited = undefined
    }
  }

  /** The code calls this before it changes an object. The line gets a note if the object is only lent. */
  changes<Value>(line: number, object: Value): Value {
    if (this.#cached.has(object as object)) this.changingLines.set(line, CHANGES_CACHED)
    if (this.#edited?.has(object as object)) this.changingLines.set(line, CHANGES_OLD)
    return object
  }

  get #nowMs(): number {
    return this.#judge?.nowMs ?? 0
  }
}

function addDeeply(objects: WeakSet<object>, value: unknown): WeakSet<object> {
  if (typeof value !== 'object' || value === null || objects.has(value)) return objects
  objects.add(value)
  for (const part of Object.values(value)) addDeeply(objects, part)
  return objects
}
