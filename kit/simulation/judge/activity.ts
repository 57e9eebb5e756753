/**
 * What the learner's code does in a scene, as far as its seams can tell: when it calls them, what it writes, and what it
 * was last told. If something does not happen, this says what has happened instead.
 */
import { noteStandstill } from '#loading/loop-limit.ts'

/** The stack of a call that the learner's code has made. It is taken only while a lesson watches, or after the abort. */
export type Caller = string | undefined

export interface Writes {
  readonly count: number
  readonly lastCaller: Caller
}

export interface News {
  readonly atMs: number
  /** "a DELETED event of the pod web" */
  readonly text: string
}

interface Observer {
  readonly nowMs: number
  caller(): Caller
  report(message: string, caller: Caller): void
}

/** Code that makes so many calls while the time stands still never waits. */
const MAX_CALLS_AT_ONCE = 20_000
export const NEVER_WAITS =
  `Your code has made ${MAX_CALLS_AT_ONCE} calls while no time has passed. Is there a loop that never waits? ` +
  'Time passes only while your code waits for an answer, an event, or a timer of the clock that it is handed.'
/** Code that goes on for so many calls after that limit ignores the answers, as with a `sleep` without `await`. */
const MAX_LATER_CALLS = 1_000
const MANY_WRITES = 200
/** The functions of all seams that change something in the world. */
const WRITE = /\.(create|update|patch|delete|compareAndPut|propose|restore|\w+(Sandbox|Container))$/

export class Activity {
  /** When the learner's function was last called. */
  startedMs: number | undefined
  /** Whether that function is async, as the loop of a component is. The function that starts a server is not. */
  isLoop = false
  returnedMs: number | undefined
  lastCallMs = 0
  /** Since the scene began its present wait, by the function that was called: "client.update". */
  readonly writes = new Map<string, Writes>()
  /** The last news of each subject, such as pods. */
  readonly news = new Map<string, News>()
  readonly #observer: Observer
  #callsAtOnce = 0

  constructor(observer: Observer) {
    this.#observer = observer
  }

  get writesWithoutEnd(): boolean {
    return [...this.writes.values()].some(({ count }) => count >= MANY_WRITES)
  }

  /** Calls the learner's function with seams that count their calls. */
  start<Seams extends unknown[], Result>(component: (...seams: Seams) => Result, seams: Seams): Result {
    this.startedMs = this.#observer.nowMs
    this.lastCallMs = this.startedMs
    this.returnedMs = undefined
    this.#callsAtOnce = 0
    const result = component(...(seams.map((seam) => this.#counted(seam, '')) as Seams))
    this.isLoop = result instanceof Promise
    return result
  }

  hear(subject: string, text: string): void {
    this.news.set(subject, { atMs: this.#observer.nowMs, text })
  }

  /** A copy of a plain object whose functions count their calls. */
  #counted(seam: unknown, path: string): unknown {
    if (typeof seam === 'function') {
      const isWrite = WRITE.test(path)
      return (...args: unknown[]) => {
        if (this.lastCallMs !== this.#observer.nowMs) this.#callsAtOnce = 0
        this.lastCallMs = this.#observer.nowMs
        if (isWrite) this.#countWrite(path.slice(1))
        if (++this.#callsAtOnce <= MAX_CALLS_AT_ONCE) return seam(...args)
        this.#observer.report(NEVER_WAITS, this.#observer.caller())
        if (this.#callsAtOnce > MAX_CALLS_AT_ONCE + MAX_LATER_CALLS) noteStandstill()
        // An error ends most loops. One that catches it has to wait for the answer to its next call.
        if (this.#callsAtOnce % 2 === 1) throw new Error('The scene is over.')
        return new Promise(() => {})
      }
    }
    if (typeof seam !== 'object' || seam === null || Object.getPrototypeOf(seam) !== Object.prototype) return seam
    const members = Object.entries(seam).map(([name, member]) => [name, this.#counted(member, `${path}.${name}`)])
    return Object.fromEntries(members)
  }

  #countWrite(name: string): void {
    this.writes.set(name, { count: (this.writes.get(name)?.count ?? 0) + 1, lastCaller: this.#observer.caller() })
  }
}
