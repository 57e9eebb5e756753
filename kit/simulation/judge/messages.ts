/**
 * The messages at the seams of a component, as data: each one is sent, and then delivered or lost.
 *
 * They are recorded outside the learner's code. So a lesson can show what is on its way, whatever design the component
 * has.
 */

export interface Message {
  /** Counts up. */
  readonly id: number
  /** `YOU`, "API server", "etcd-2" */
  readonly from: string
  readonly to: string
  /** A few words: "web is on node-1". */
  readonly text: string
  readonly sentMs: number
  readonly fate: 'on its way' | 'delivered' | 'lost'
  /** When it was delivered or lost. */
  readonly endMs?: number
}

/** Only the first of these calls counts. */
export interface SentMessage {
  deliver(): void
  lose(): void
}

/** The learner's component, as a sender or a receiver. */
export const YOU = 'you'
export const SERVER = 'API server'
/** A message that takes longer than this is late. */
export const LATE_MS = 900
/** For this time, a picture still shows a message that was lost. */
const LOST_SHOWN_MS = 1_000

export class Messages {
  readonly #now: () => number
  readonly #onEnd: (message: Message) => void
  readonly #onTheirWay = new Map<number, Message>()
  #lost: Message[] = []
  #count = 0

  constructor(now: () => number, onEnd: (message: Message) => void) {
    this.#now = now
    this.#onEnd = onEnd
  }

  send(from: string, to: string, text: string): SentMessage {
    const message: Message = { id: ++this.#count, from, to, text, sentMs: this.#now(), fate: 'on its way' }
    this.#onTheirWay.set(message.id, message)
    const end = (fate: Message['fate']) => {
      if (!this.#onTheirWay.delete(message.id)) return
      const ended = { ...message, fate, endMs: this.#now() }
      if (fate === 'lost') this.#lost = [...this.#recentlyLost(), ended]
      this.#onEnd(ended)
    }
    return { deliver: () => end('delivered'), lose: () => end('lost') }
  }

  /** The messages that are on their way, and those that have just been lost. The oldest comes first. */
  current(lostShownMs?: number): Message[] {
    return [...this.#onTheirWay.values(), ...this.#recentlyLost(lostShownMs)].sort((a, b) => a.id - b.id)
  }

  #recentlyLost(withinMs = LOST_SHOWN_MS): Message[] {
    return this.#lost.filter(({ endMs }) => this.#now() - endMs! <= withinMs)
  }
}
