/**
 * What a watch is made of, on its way between judge and submission: an async iterable, and the signal that ends it.
 * Both cross as calls.
 */
import { membersOf } from './members.ts'

const ITERATOR_METHODS = ['next', 'return', 'throw']

/** An object with other methods crosses as an instance. */
export function isAsyncIterable(value: object): value is AsyncIterable<unknown> {
  return Symbol.asyncIterator in value && [...membersOf(value)[0]].every((name) => ITERATOR_METHODS.includes(name))
}

/** All that the other side can do with an async iterable. */
export class Items {
  readonly #iterator: AsyncIterator<unknown>

  constructor(iterable: AsyncIterable<unknown>) {
    this.#iterator = iterable[Symbol.asyncIterator]()
  }

  async next(): Promise<IteratorResult<unknown>> {
    return this.#iterator.next()
  }

  async return(): Promise<IteratorResult<unknown>> {
    await this.#iterator.return?.()
    return { done: true, value: undefined }
  }
}

/** @param standIn for the `Items` of the other side */
export function itemsOf(standIn: unknown): AsyncIterableIterator<unknown> {
  const items = standIn as Items
  const iterator = { next: () => items.next(), return: () => items.return(), [Symbol.asyncIterator]: () => iterator }
  return iterator
}

type OnAbort = (abort: () => void) => void

export function onAbortOf(signal: AbortSignal): OnAbort {
  return (abort) => {
    if (signal.aborted) abort()
    else signal.addEventListener('abort', () => abort(), { once: true })
  }
}

/** A real signal, which aborts with that of the other side. */
export function followSignal(onAbort: unknown): AbortSignal {
  const controller = new AbortController()
  ;(onAbort as OnAbort)(() => controller.abort())
  return controller.signal
}
