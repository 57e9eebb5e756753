/**
 * Nested calls between judge and submission: while one side waits for an answer, it serves calls of the other
 * side, such as callbacks. So only one side runs at any time, as in a single process.
 *
 * Promises are not copied. Each message also lists those that have settled since the last one.
 *
 * A simulation must know when the other side has nothing left to do, so it asks with `runPromises`. From then on, the
 * other side runs its promise callbacks only when it is asked to. That keeps their order the same in each run.
 */
import { isUnchanged } from './changes.ts'
import { decode, encode, type Lending, type Met, type Wire } from './inert.ts'
import { invoke, standInOf } from './members.ts'
import type { Pipe } from './pipe.ts'
import { Promises, type Settled } from './promises.ts'

interface Message {
  /** Settled promises of the sender. */
  readonly settled?: readonly Settled[]
}

/** `on` is the number of a function or an instance. For a function, the method is empty. */
interface Call extends Message {
  readonly id: number
  readonly on: number
  readonly method: string
  readonly args: readonly Wire[]
  /** The frozen objects in `args`, by their numbers. */
  readonly frozen?: readonly number[]
}

interface Answer extends Message {
  readonly to: number
  readonly value?: Wire
  readonly error?: Wire
  /** The new values of arguments that the called code has changed, by position. */
  readonly changed?: Readonly<Record<string, Wire>>
}

export type Settle = (argument: unknown, changed: unknown) => void

export interface PeerOptions {
  /** True if the other side may send a function in a property with this name. */
  readonly allows: (name: string) => boolean
  /** True for the instances that are sent with their fields, and without their methods. Default: none. */
  readonly isData?: (instance: object) => boolean
  /** Handles an argument that the other side has changed, unless the call has its own handler. */
  readonly settle: Settle
  /** The error for calls after the end of the pipe. */
  readonly ended: () => Error
  /** True: rejected promises of the other side are not reported here as unhandled. */
  readonly passesPromises?: boolean
  /** Called with true when the other side starts to run, and with false after its answer. */
  readonly running?: (is: boolean) => void
}

/** The number of the first value of each side, which is known without a message. It has the functions for the other side. */
export const FIRST = 0

/** A call that is answered when no promise callback is left. */
const RUN_PROMISES = 'run promises'

/** The limit for all early answers together, in characters. It is that of a single answer. */
const MAX_KEPT = 16 * 1024 * 1024

/** A line has no newline in it, and UTF-8 cannot encode lone surrogates. */
const NEEDS_JSON = /[\n\ud800-\udfff]/

export class Peer {
  readonly #pipe: Pipe
  readonly #options: PeerOptions
  readonly #lent: unknown[]
  readonly #numbers = new Map<unknown, number>()
  readonly #borrowed = new WeakMap<object, number>()
  readonly #lending: Lending
  /** Pending calls, with answers that arrived during an inner call. */
  readonly #open = new Map<number, Answer | undefined>()
  readonly #promises = new Promises()
  /** The length of the last message, and of the answers in `#open`. */
  #received = 0
  #kept = 0
  #calls = 0
  #depth = 0
  /** The value of `#calls` after the last `runPromises`. */
  #callsWhenIdle = 0
  /** The number of the other side's `runPromises` that waits for its answer. */
  #askedToRun: number | undefined
  #isInLockstep = false

  constructor(pipe: Pipe, first: object, options: PeerOptions) {
    this.#pipe = pipe
    this.#options = options
    this.#lent = [first]
    this.#lending = {
      lend: (value) => {
        const number = this.#lend(value)
        if (value instanceof Promise) this.#promises.lend(number, value)
        return number
      },
      lent: (number) => this.#lent[number],
      borrowed: (value) => this.#borrowed.get(value),
      borrowFunction: (number) => this.#borrow(number, (...args: unknown[]) => this.call(number, '', args)),
      borrowInstance: (number, methods, getters) =>
        this.#borrow(
          number,
          standInOf(methods, getters, (method, args) => this.call(number, method, args)),
        ),
      isData: options.isData ?? (() => false),
      borrowData: (number, fields) => this.#borrow(number, fields),
      borrowPromise: (number) => {
        const promise = this.#promises.borrow(number)
        // A promise that is only forwarded must not cause an unhandled rejection.
        if (options.passesPromises) promise.catch(() => {})
        return this.#borrow(number, promise)
      },
      allows: options.allows,
    }
  }

  call(on: number, method: string, args: readonly unknown[], settle = this.#options.settle): unknown {
    const sent: Met = []
    const id = ++this.#calls
    const wires = args.map((argument) => encode(argument, this.#lending, sent))
    const frozen = sent.flatMap((object, index) => (Object.isFrozen(object) ? [index] : []))
    this.#open.set(id, undefined)
    if (this.#depth++ === 0) this.#options.running?.(true)
    try {
      this.#send({ id, on, method, args: wires, ...(frozen.length > 0 && { frozen }) })
      const { value, error, changed } = this.#awaitAnswer(id)
      for (const [position, wire] of Object.entries(changed ?? {})) {
        settle(args[Number(position)], decode(wire, this.#lending))
      }
      if (error !== undefined) throw decode(error, this.#lending)
      return decode(value ?? null, this.#lending, [], sent)
    } finally {
      this.#open.delete(id)
      if (--this.#depth === 0) {
        this.#kept = 0
        this.#options.running?.(false)
      }
    }
  }

  /** Serves one call of the other side. Returns false at the end of the pipe. */
  serve(): boolean {
    const call = this.#receive()
    if (call) this.#answer(call as Call)
    return call !== undefined
  }

  /** True if a promise is pending on either side, so that messages must continue. */
  get hasPromises(): boolean {
    return this.#promises.areLent || this.#promises.areBorrowed
  }

  /** Lets the other side run until no promise callback is left there. Returns false if it had no reason to run. */
  runPromises(): boolean {
    if (this.#calls === this.#callsWhenIdle && !this.#promises.hasResults) return false
    this.call(FIRST, RUN_PROMISES, [])
    this.#callsWhenIdle = this.#calls
    return true
  }

  /** For the side that serves: whether to run its promise callbacks now, and then to call `reportIdle`. */
  get shouldRunPromises(): boolean {
    return this.#isInLockstep ? this.#askedToRun !== undefined : this.hasPromises
  }

  reportIdle(): void {
    const to = this.#askedToRun
    this.#askedToRun = undefined
    if (to !== undefined) this.#send({ to })
  }

  /** A shorter form for answers that are only a text. */
  #send(message: Call | Answer): void {
    const settled = this.#promises.report((value) => encode(value, this.#lending))
    const isText = 'to' in message && typeof message.value === 'string' && !message.changed && settled.length === 0
    if (isText && !NEEDS_JSON.test(message.value)) this.#pipe.send(`${message.to} ${message.value}`)
    else this.#pipe.send(JSON.stringify(settled.length > 0 ? { ...message, settled } : message))
  }

  #receive(): Call | Answer | undefined {
    const text = this.#pipe.receive()
    if (text === undefined) return undefined
    this.#received = text.length
    if (/^\d/.test(text)) {
      const space = text.indexOf(' ')
      return { to: Number(text.slice(0, space)), value: text.slice(space + 1) }
    }
    const message = JSON.parse(text) as Call | Answer
    if (message.settled) this.#promises.settle(message.settled, (wire) => decode(wire, this.#lending))
    return message
  }

  #awaitAnswer(id: number): Answer {
    for (;;) {
      const early = this.#open.get(id)
      if (early) return early
      const received = this.#receive()
      if (!received) {
        const error = this.#options.ended()
        this.#promises.abandon(error)
        throw error
      }
      if (!('to' in received)) this.#answer(received)
      else if (received.to === id) return received
      else this.#keep(received)
    }
  }

  /** Answers without a pending call are ignored, because a submission could send any number of them. */
  #keep(answer: Answer): void {
    if (!this.#open.has(answer.to) || this.#open.get(answer.to)) return
    this.#kept += this.#received
    if (this.#kept > MAX_KEPT) throw new RangeError(`answers that came too early have more than ${MAX_KEPT} characters`)
    this.#open.set(answer.to, answer)
  }

  #answer({ id, on, method, args: wires, frozen = [] }: Call): void {
    if (method === RUN_PROMISES) {
      this.#isInLockstep = true
      this.#askedToRun = id
      return
    }
    let answer: Omit<Answer, 'to'>
    try {
      answer = this.#perform(this.#lent[on], method, wires, frozen)
    } catch (error) {
      answer = { error: encode(error, this.#lending) }
    }
    this.#send({ to: id, ...answer })
  }

  #perform(target: unknown, method: string, wires: readonly Wire[], frozen: readonly number[]): Omit<Answer, 'to'> {
    const met: Met = []
    const borders = [0]
    const args = wires.map((wire) => {
      const argument = decode(wire, this.#lending, met)
      borders.push(met.length)
      return argument
    })
    for (const index of frozen) Object.freeze(met[index])
    const result = attempt(() => invoke(target, method, args))
    if (met.length === 0 && 'value' in result) return { value: encode(result.value, this.#lending) }
    const changed: Record<string, Wire> = {}
    const known = new Map<unknown, number>()
    for (const [position, wire] of wires.entries()) {
      if (isUnchanged(wire, args[position])) {
        for (let index = borders[position]!; index < borders[position + 1]!; index++) known.set(met[index], index)
      } else changed[position] = encode(args[position], this.#lending)
    }
    if ('error' in result) return { error: encode(result.error, this.#lending), changed }
    return { value: encode(result.value, this.#lending, [], known), changed }
  }

  #lend(value: object): number {
    const known = this.#numbers.get(value)
    if (known !== undefined) return known
    const number = this.#lent.push(value) - 1
    this.#numbers.set(value, number)
    return number
  }

  #borrow<T extends object>(number: number, standIn: T): T {
    this.#borrowed.set(standIn, number)
    return standIn
  }
}

function attempt(action: () => unknown): { readonly value: unknown } | { readonly error: unknown } {
  try {
    return { value: action() }
  } catch (error) {
    return { error }
  }
}
