/**
 * Watches nodes and pods. Pods with a node go into the cache, and pending pods into the queue.
 *
 * Source: kube-scheduler `pkg/scheduler/eventhandlers.go`.
 */
import { type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { NodeCache } from '#scheduler/cache.ts'
import type { SchedulingQueue } from '#scheduler/queue.ts'
import type { Profile } from './configuration/profile.ts'
import type { EventRecorder } from './event-recorder.ts'
import { watchNamespaceSelectors } from './namespace-selectors.ts'
import type { Nominations } from './preemption/nominations.ts'
import type { QueueMoves } from './queue-moves.ts'
import type { Rejections } from './rejections.ts'
import {
  dependsOnOtherPods,
  nodeSchedulingProperties,
  podSchedulingProperties,
  responsibleForPod,
} from './relevance.ts'

export interface EventHandlerOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
  readonly queue: SchedulingQueue
  readonly cache: NodeCache
  readonly nominations: Nominations
  readonly rejections: Rejections
  readonly events: EventRecorder
  readonly moves: QueueMoves
  readonly profiles: readonly Profile[]
  /** Wakes the scheduling loop. */
  wake(): void
}

export function watchNodesAndPods(options: EventHandlerOptions) {
  const { client, clock, log } = options
  const api = { client, clock, log }
  const podHandlers = new PodHandlers(options)
  /** The pods with a `namespaceSelector` that has requirements, as the handlers have last seen them. */
  const resolved = new Map<string, Stored<Pod>>()
  const selectors = watchNamespaceSelectors(api, () => {
    for (const key of resolved.keys()) {
      const pod = pods.get(key)
      if (pod) update(pod, pod)
    }
  })

  function update(sent: Stored<Pod>, previous?: Stored<Pod>): void {
    selectors.whenKnown(sent, () => {
      const pod = selectors.resolve(sent)
      podHandlers.update(pod, resolved.get(objectKey(pod)) ?? previous)
      if (pod !== sent) resolved.set(objectKey(pod), pod)
    })
  }

  function deleted(pod: Stored<Pod>): void {
    selectors.whenKnown(pod, () => {
      podHandlers.delete(resolved.get(objectKey(pod)) ?? pod)
      resolved.delete(objectKey(pod))
    })
  }

  const nodes = startListWatch<Node>({ ...api, resource: resources.nodes, handlers: nodeHandlers(options) })
  const pods = startListWatch<Pod>({
    ...api,
    resource: resources.pods,
    fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
    handlers: { added: update, updated: update, deleted },
  })
  return { nodes, pods, selectors }
}

function nodeHandlers({ cache, moves }: EventHandlerOptions) {
  return {
    added(node: Stored<Node>) {
      cache.setNode(node)
      moves.movePodsHelpedBy({ kind: 'Node', after: node })
    },
    updated(node: Stored<Node>, previous: Stored<Node>) {
      cache.setNode(node)
      // Heartbeats help no pod.
      if (nodeSchedulingProperties(node) !== nodeSchedulingProperties(previous))
        moves.movePodsHelpedBy({ kind: 'Node', before: previous, after: node })
    },
    deleted(node: Stored<Node>) {
      cache.removeNode(node.metadata.name)
      moves.movePodsHelpedBy({ kind: 'Node', before: node })
    },
  }
}

class PodHandlers {
  readonly #options: EventHandlerOptions
  readonly #schedulerNames: readonly string[]
  /** Keys of pending pods that depend on other pods. Only for them does it matter that another pod was bound. */
  readonly #waitingForOtherPods = new Set<string>()

  constructor(options: EventHandlerOptions) {
    this.#options = options
    this.#schedulerNames = options.profiles.map(({ schedulerName }) => schedulerName)
  }

  update(pod: Stored<Pod>, previous?: Stored<Pod>): void {
    const { cache, moves } = this.#options
    if (!pod.spec?.nodeName) this.#addToQueue(pod, previous)
    else if (!previous?.spec?.nodeName) this.#addToCache(pod)
    else if (podSchedulingProperties(pod) !== podSchedulingProperties(previous)) {
      cache.setPod(pod)
      moves.movePodsHelpedBy({ kind: 'Pod', before: previous, after: pod })
    } else if (pod.status?.startTime !== previous.status?.startTime) {
      // Preemption must know how long each pod has run. This change helps no waiting pod, so none is woken.
      cache.setPod(pod)
    }
  }

  delete(pod: Stored<Pod>): void {
    const { cache, events, moves } = this.#options
    this.#forgetPending(pod)
    events.endSeries(pod)
    cache.removePod(pod)
    moves.movePodsHelpedBy({ kind: 'Pod', before: pod })
  }

  #addToQueue(pod: Stored<Pod>, previous?: Stored<Pod>): void {
    const { queue, cache, nominations, clock, wake } = this.#options
    if (cache.isAssumed(pod)) return
    nominations.report(pod, previous)
    if (responsibleForPod(pod, this.#schedulerNames)) queue.add(pod, clock.now())
    else queue.remove(objectKey(pod))
    if (dependsOnOtherPods(pod)) this.#waitingForOtherPods.add(objectKey(pod))
    wake()
  }

  #addToCache(pod: Stored<Pod>): void {
    const { cache, moves } = this.#options
    this.#forgetPending(pod)
    cache.setPod(pod)
    if (this.#waitingForOtherPods.size > 0) moves.movePodsHelpedBy({ kind: 'Pod', after: pod })
  }

  #forgetPending(pod: Stored<Pod>): void {
    const { queue, nominations, rejections } = this.#options
    queue.remove(objectKey(pod))
    this.#waitingForOtherPods.delete(objectKey(pod))
    nominations.set(pod, undefined)
    rejections.forget(pod)
  }
}
