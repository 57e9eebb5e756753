/**
 * A ReplicaSet replaces a refused pod at once, and the new pod is usually refused, too. In Kubernetes, this goes on at
 * full speed, and failed pods are collected only when there are 12,500. That is too much for a laptop. So this kubelet
 * slows such a loop down, and deletes the older pods that it has refused. Kubernetes does neither.
 *
 * Only the pods of ReplicaSets and ReplicationControllers are deleted. A Job counts its failed pods, and DaemonSets and
 * StatefulSets delete theirs themselves.
 */
import { controllerOf, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import { wasRejected } from '../sync/pod-end.ts'

/** So many refused pods of each controller stay on the node, and so many are refused without a delay. */
export const KEPT_REFUSALS = 5
export const REFUSAL_INTERVAL_MS = 10_000
/** After this time without a refusal, a controller's pods are refused at once again. */
const FORGET_AFTER_MS = 60_000
const COLLECTED_KINDS = ['ReplicaSet', 'ReplicationController']

interface Surroundings {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
}

export class RefusedPods {
  readonly #surroundings: Surroundings
  /** By the uid of the controller. */
  readonly #refusals = new Map<string, { readonly count: number; readonly lastMs: number }>()
  #isCollecting = false

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings
  }

  /** Returns how long the refusal of this pod must wait. If that is 0, the refusal is counted. */
  delayOrNote(pod: Pod): number {
    const controller = controllerOf(pod)?.uid
    if (controller === undefined) return 0
    const nowMs = this.#surroundings.clock.now()
    for (const [uid, { lastMs }] of this.#refusals) {
      if (nowMs - lastMs > FORGET_AFTER_MS) this.#refusals.delete(uid)
    }
    const { count = 0, lastMs = nowMs } = this.#refusals.get(controller) ?? {}
    const delayMs = count < KEPT_REFUSALS ? 0 : Math.max(0, lastMs + REFUSAL_INTERVAL_MS - nowMs)
    if (delayMs === 0) this.#refusals.set(controller, { count: count + 1, lastMs: nowMs })
    return delayMs
  }

  /** Deletes the surplus in the background. What is left after an error is deleted by a later call. */
  collect(podsOfNode: readonly Stored<Pod>[]): void {
    if (this.#isCollecting) return
    this.#isCollecting = true
    void this.#deleteAll(surplusOf(podsOfNode))
      .catch((error: unknown) => this.#surroundings.log.warn(`deleting refused pods: ${describeError(error)}`))
      .finally(() => {
        this.#isCollecting = false
      })
  }

  async #deleteAll(pods: readonly Stored<Pod>[]): Promise<void> {
    for (const { metadata } of pods) {
      const { namespace, name, uid } = metadata
      const options = { gracePeriodSeconds: 0, preconditions: { uid } }
      await unlessMissing(this.#surroundings.client.delete(resources.pods, { namespace, name }, options))
    }
  }
}

function surplusOf(pods: readonly Stored<Pod>[]): Stored<Pod>[] {
  const latestFirst = pods
    .filter((pod) => wasRejected(pod) && !pod.metadata.deletionTimestamp)
    .sort((one, other) => Number(other.metadata.resourceVersion) - Number(one.metadata.resourceVersion))
  const counts = new Map<string, number>()
  return latestFirst.filter((pod) => {
    const controller = controllerOf(pod)
    if (!controller || !COLLECTED_KINDS.includes(controller.kind)) return false
    const count = (counts.get(controller.uid) ?? 0) + 1
    counts.set(controller.uid, count)
    return count > KEPT_REFUSALS
  })
}
