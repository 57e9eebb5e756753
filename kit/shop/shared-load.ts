/**
 * The load on the pods of a busy server. One sample of the traffic stands for many requests and reaches one pod. A real
 * Service spreads these requests evenly, so the load is counted for all pods together.
 */
import type { PretendContainer } from '#simulation/images/pretend-image.ts'
import { repeat } from './app.ts'

/** One pod answers so many requests per second without a queue. */
export const CAPACITY = 20
/** A pod counts as one that shares the load for this time after its last request. */
const SHARING_MS = 30_000

export class SharedLoad {
  #totalRequests = 0
  /** By the uid of the pod. */
  readonly #lastRequestMs = new Map<string, number>()

  add({ pod, clock }: PretendContainer, requests: number): void {
    this.#totalRequests += requests
    if (requests > 0) this.#lastRequestMs.set(pod.metadata.uid, clock.now())
  }

  /** After each window, reports how many requests per second one pod has received in it. */
  measure(container: PretendContainer, windowMs: number, report: (perSecond: number) => void): void {
    let requestsBefore = this.#totalRequests
    repeat(container, windowMs, () => {
      const perSecond = (this.#totalRequests - requestsBefore) / (windowMs / 1000)
      const sharing = [...this.#lastRequestMs.values()].filter((ms) => container.clock.now() - ms < SHARING_MS)
      requestsBefore = this.#totalRequests
      report(perSecond / Math.max(1, sharing.length))
    })
  }
}
