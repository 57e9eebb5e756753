/**
 * What the scheduler knows about the nodes: what the API server's events have said, and the scheduler's own decisions that
 * the API server has not confirmed yet.
 *
 * Events about nodes, events about pods and the answers to bindings arrive independently, in any order. After each call:
 * - Each pod counts once, on its node, if the cache has that node. It does not matter which of the two came first.
 * - What an event says about a pod wins against what the scheduler has assumed.
 * - Earlier snapshots are unchanged.
 *
 * This class does not add up resources itself: `createNodeInfo`, `withPod` and `withoutPod`
 * (`#scheduler/given/node-info.ts`) return new NodeInfos with the right sums.
 *
 * Source: kube-scheduler `pkg/scheduler/backend/cache/cache.go`; `interface.go` beside it draws the life of a pod.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { createNodeInfo, podIdentity, withoutPod, withPod } from '#scheduler/given/node-info.ts'

interface CachedPod {
  readonly pod: Pod
  readonly nodeName: string
  /** True until the API server has confirmed it. */
  readonly assumed: boolean
}

export class NodeCache {
  readonly #nodes = new Map<string, NodeInfo>()
  /** By `podIdentity`. Also contains pods whose node is not known (yet). */
  readonly #pods = new Map<string, CachedPod>()

  /**
   * An event brings a node: a new one, one that has changed, or one that is back after `removeNode`.
   *
   * @lab 3.2 Add and update nodes
   */
  setNode(node: Node): void {
    const name = node.metadata?.name ?? ''
    const known = this.#nodes.get(name)
    this.#nodes.set(name, createNodeInfo(node, known?.pods ?? this.#podsOn(name)))
  }

  /** The node was deleted. The deletion of each of its pods has its own event. */
  removeNode(name: string): void {
    this.#nodes.delete(name)
  }

  /**
   * The scheduler has chosen this node for the pod: the pod counts there from now on, although the API server does not know
   * yet. Throws an Error if the pod is in the cache already, because scheduling a pod twice is a bug of the caller.
   *
   * @lab 3.2 Assume that a pod will be bound
   */
  assume(pod: Pod, nodeName: string): void {
    if (this.#pods.has(podIdentity(pod))) throw new Error(`pod ${pod.metadata?.name} is on a node already`)
    this.#put({ pod, nodeName, assumed: true })
  }

  /**
   * The request to bind this pod has failed, so its room is free again. But the failure may be only a lost answer, and
   * an event may have shown the pod on its node in the meantime. The pod may also be gone already.
   *
   * @lab 3.2 Forget a pod whose binding failed
   */
  forget(pod: Pod): void {
    if (this.isAssumed(pod)) this.removePod(pod)
  }

  /** True while the pod counts on a node without confirmation by the API server. */
  isAssumed(pod: Pod): boolean {
    return this.#pods.get(podIdentity(pod))?.assumed ?? false
  }

  /**
   * An event says that the pod is on `pod.spec.nodeName`. The pod may be unknown, or assumed here or on
   * another node, or confirmed before with other requests.
   *
   * A pod needs its room until it has finished (`status.phase` is `Succeeded` or `Failed`) or is gone. A pod whose
   * deletion has only begun still runs.
   *
   * @lab 3.2 Take in what the API server reports about a pod
   */
  setPod(pod: Pod): void {
    this.removePod(pod)
    // After the removal, the pod can be treated as a new one, whatever the cache knew about it before.
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return
    this.#put({ pod, nodeName: pod.spec?.nodeName ?? '', assumed: false })
  }

  /**
   * The pod is gone, and its room is free again. `pod` may be any version of it: with other requests, or without a
   * `spec.nodeName`. The cache may never have heard of it.
   *
   * @lab 3.2 Free the resources of a deleted pod
   */
  removePod(pod: Pod): void {
    const known = this.#pods.get(podIdentity(pod))
    if (!known) return
    this.#pods.delete(podIdentity(pod))
    // Only the cache knows where an assumed pod counts.
    const node = this.#nodes.get(known.nodeName)
    if (node) this.#nodes.set(known.nodeName, withoutPod(node, pod))
  }

  /** All known nodes. Later changes of the cache do not show in it. */
  snapshot(): readonly NodeInfo[] {
    return [...this.#nodes.values()]
  }

  /** @solution-only */
  #put(cached: CachedPod): void {
    this.#pods.set(podIdentity(cached.pod), cached)
    const node = this.#nodes.get(cached.nodeName)
    if (node) this.#nodes.set(cached.nodeName, withPod(node, cached.pod))
  }

  /** @solution-only */
  #podsOn(nodeName: string): Pod[] {
    return [...this.#pods.values()].filter((cached) => cached.nodeName === nodeName).map(({ pod }) => pod)
  }
}
