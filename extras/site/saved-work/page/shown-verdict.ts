/**
 * A verdict is about the code or the cluster that was judged. Every page shows its verdicts through this class, which
 * draws one again when that work changes, or changes back. A stale verdict has the class `stale`, and loses its colour.
 */
import { html } from '#pages/elements.ts'
import { onStorageChange } from './storage.ts'

type Content = readonly (Node | string)[]

export interface Verdict {
  readonly content: Content
  /** Whether the work is still the one that was judged. Without it, the content is a message that never gets stale. */
  readonly holds?: (() => boolean) | undefined
  /** What to show while it does not hold. */
  readonly whenStale?: Content
}

export class ShownVerdict {
  readonly #element: HTMLElement
  #verdict: Verdict = { content: [] }
  #isStale: boolean | undefined = false

  constructor(element: HTMLElement) {
    this.#element = element
    onStorageChange(() => this.refresh())
  }

  show(verdict: Verdict): void {
    this.#verdict = verdict
    this.#isStale = undefined
    this.refresh()
  }

  /** A change of the saved work calls this by itself. */
  refresh(): void {
    const { content, holds, whenStale = content } = this.#verdict
    const isStale = holds?.() === false
    this.#element.classList.toggle('stale', isStale)
    if (isStale === this.#isStale) return
    this.#isStale = isStale
    this.#element.replaceChildren(...(isStale ? whenStale : content))
  }
}

/** Returns a verdict that gets this sentence in front of it while it is stale. */
export function withStaleNote(content: Content, holds: () => boolean, note: string): Verdict {
  return { content, holds, whenStale: [html('p', { class: 'stale-note' }, note), ...content] }
}
