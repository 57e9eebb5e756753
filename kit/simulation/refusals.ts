/**
 * The requests that the API server has refused at their last attempt. The journal has only the writes that succeeded.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Status } from '#kit/api/status-error.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'
import type { Answer } from './api-server.ts'
import type { EventLoop, SentRequest } from './event-loop.ts'

interface Attempt extends SentRequest {
  /** The `name` or `generateName` of the object in a POST, whose path has no name. */
  readonly name: string | undefined
}

export interface Refusal extends Attempt {
  readonly reason: string
  readonly message: string
  /** False if the refusal names no object, as for a kind that is not served. */
  readonly isAboutObject: boolean
  /** The time of the last attempt, since the start of the cluster. */
  readonly atMs: number
  /** How many attempts in a row were refused. */
  readonly count: number
}

/** Only so many of the newest are kept. */
const MAX_REFUSALS = 500

export class Refusals {
  readonly #loop: EventLoop
  /** The oldest comes first. */
  readonly #byRequest = new Map<string, Refusal>()

  constructor(loop: EventLoop) {
    this.#loop = loop
  }

  all(): Refusal[] {
    return [...this.#byRequest.values()]
  }

  note(attempt: Attempt, answer: Answer): void {
    const key = `${attempt.by} ${attempt.method} ${attempt.path} ${attempt.name}`
    const count = 1 + (this.#byRequest.get(key)?.count ?? 0)
    this.#byRequest.delete(key)
    if (answer.kind === 'watch' || answer.code < 400) return
    const { reason = '', message = '', details } = answer.object as Partial<Status>
    const isAboutObject = Boolean(details?.name)
    this.#byRequest.set(key, { ...attempt, reason, message, isAboutObject, count, atMs: this.#loop.elapsedMs })
    if (this.#byRequest.size > MAX_REFUSALS) this.#byRequest.delete(this.#byRequest.keys().next().value!)
  }
}

export function nameInBody({ method, body }: ApiCall): string | undefined {
  const metadata = method === 'POST' ? (body as ApiObject | undefined)?.metadata : undefined
  return metadata?.name ?? metadata?.generateName
}
