/**
 * The writing requests that a small API server is working on. The journal takes a write's author from the event in which
 * the write happens. But an API server may queue its writes, and then one happens in the event of another request.
 */
import type { EventLoop, Origin } from '../event-loop.ts'

interface OpenWrite {
  readonly isFor: (key: string) => boolean
  readonly origin: Origin | undefined
}

export class OpenWrites {
  readonly #loop: EventLoop
  /** The oldest first. */
  readonly #open = new Set<OpenWrite>()

  constructor(loop: EventLoop) {
    this.#loop = loop
  }

  async during<T>(isFor: OpenWrite['isFor'], verb: () => Promise<T>): Promise<T> {
    const write = { isFor, origin: this.#loop.origin }
    this.#open.add(write)
    try {
      return await verb()
    } finally {
      this.#open.delete(write)
    }
  }

  /** If the present event is not of a request for this key, it now counts as one of the oldest such request. */
  restoreOrigin(key: string): void {
    const origins = [...this.#open].filter(({ isFor }) => isFor(key)).map(({ origin }) => origin)
    if (origins.length > 0 && !origins.includes(this.#loop.origin)) this.#loop.origin = origins[0]
  }
}
