/** The shells around `reconcileNode` and `reconcileEviction`. */

import { type Heartbeat, nodeCondition } from '#controllers/nodes/heartbeat.ts'
import { type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import type { Timer } from '#kit/contracts/clock.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { note } from '../writes.ts'
import { reconcileEviction, reconcileNode } from './reconcile.ts'
import { DEFAULT_RATES, EvictionLimiter, type EvictionRates, evictionRate, zoneOf } from './zones.ts'

/** A node that joined so long ago needs no Event about it: this process has just been restarted. */
const NEWS_MS = 60_000

export interface NodeLifecycleOptions {
  readonly graceMs: number
  readonly periodMs: number
  readonly rates?: EvictionRates
}

export function startNodeLifecycleController(context: ControllerContext, options: NodeLifecycleOptions): Controller {
  const { informers, clock } = context
  const [nodes, leases, pods] = informers.all('nodes', 'leases', 'pods')
  const heartbeats = new Map<string, Heartbeat>()
  const { rates = DEFAULT_RATES } = options
  const limiter = new EvictionLimiter()

  /**
   * While a laptop sleeps, no heartbeats arrive. So after a sleep, the time without a heartbeat starts again at 0.
   * Upstream measures it with a clock that stands still during a sleep (Go's monotonic time).
   */
  let awakeMs = clock.now()
  const noticeSleep = () => {
    const nowMs = clock.now()
    if (nowMs - awakeMs > options.periodMs + options.graceMs / 2) heartbeats.clear()
    awakeMs = nowMs
  }

  const controller = createController(context, 'node-controller', [nodes, leases, pods], async (name) => {
    noticeSleep()
    const node = nodes.get(name)
    if (!node) {
      heartbeats.delete(name)
      return undefined
    }
    let waitMs = 0
    const { actions, heartbeat } = reconcileNode({
      node,
      lease: leases.get(`kube-node-lease/${name}`),
      pods: pods.byIndex('byNode', name),
      heartbeat: heartbeats.get(name),
      noneReady: !nodes.list().some((one) => nodeCondition(one, 'Ready')?.status === 'True'),
      mayEvict() {
        waitMs = limiter.take(zoneOf(node), evictionRate(node, nodes.list(), rates), clock.now())
        return waitMs === 0
      },
      nowMs: clock.now(),
      graceMs: options.graceMs,
    })
    heartbeats.set(name, heartbeat)
    return { actions, requeueAfterMs: waitMs > 0 && waitMs < Number.POSITIVE_INFINITY ? waitMs : undefined }
  })
  const enqueueAll = () => {
    for (const node of nodes.list()) controller.loop.enqueue(objectKey(node))
  }

  /** Silence makes no event, so each node is looked at in turn. */
  let timer: Timer | undefined
  const tick = () => {
    noticeSleep()
    enqueueAll()
    timer = clock.setTimer(options.periodMs, tick)
  }
  tick()

  const say = (node: Stored<Node>, reason: string, message: string) =>
    void controller.executor.perform([note(node, 'Normal', reason, message)])
  nodes.subscribe(({ type, object: node }) => {
    const { name, creationTimestamp } = node.metadata
    if (type === 'deleted') say(node, 'RemovingNode', `Node ${name} event: Removing Node ${name} from Controller`)
    if (type === 'added' && clock.now() - Date.parse(creationTimestamp) < NEWS_MS) {
      say(node, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`)
    }
    // Whether none is ready concerns all of them.
    enqueueAll()
  })
  // Only pods that are new on their node, as upstream. A kubelet that is back reports its pods as ready before its
  // node: if each report were answered at once, the two would overwrite each other as fast as they can.
  pods.subscribe(({ object: { spec }, ...delta }) => {
    if (!spec?.nodeName || ('previous' in delta && delta.previous.spec?.nodeName)) return
    const node = nodes.get(spec.nodeName)
    if (node && nodeCondition(node, 'Ready')?.status === 'Unknown') controller.loop.enqueue(spec.nodeName)
  })
  return {
    async stop() {
      timer?.cancel()
      await controller.stop()
    },
  }
}

export function startTaintEvictionController(context: ControllerContext): Controller {
  const [nodes, pods] = context.informers.all('nodes', 'pods')
  /** The timers by the pod's key. As upstream, they exist only in memory. */
  const timers = new Map<string, { uid: string; timerMs: number }>()

  const controller = createController(context, 'taint-eviction-controller', [nodes, pods], async (key) => {
    const pod = pods.get(key)
    const timer = timers.get(key)
    timers.delete(key)
    if (!pod) return undefined
    const { uid, deletionTimestamp } = pod.metadata
    const runningMs = timer?.uid === uid ? timer.timerMs : undefined
    const world = { pod, node: nodes.get(pod.spec?.nodeName ?? ''), timerMs: runningMs, nowMs: context.clock.now() }
    const { actions, timerMs, requeueAfterMs } = reconcileEviction(world)
    if (timerMs !== undefined) timers.set(key, { uid, timerMs })
    const isCancelled = runningMs !== undefined && timerMs === undefined && !deletionTimestamp
    return {
      actions: isCancelled
        ? [note(pod, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`)]
        : actions,
      requeueAfterMs,
    }
  })

  nodes.subscribe(({ object, ...delta }) => {
    const previous = 'previous' in delta ? delta.previous : undefined
    if (!hasNoExecute(object) && !(previous && hasNoExecute(previous))) return
    for (const pod of pods.byIndex('byNode', object.metadata.name)) controller.loop.enqueue(objectKey(pod))
  })
  pods.subscribe(({ object: pod }: { object: Stored<Pod> }) => {
    const node = nodes.get(pod.spec?.nodeName ?? '')
    if (node && hasNoExecute(node)) controller.loop.enqueue(objectKey(pod))
  })
  return controller
}

function hasNoExecute(node: Node): boolean {
  return (node.spec?.taints ?? []).some(({ effect }) => effect === 'NoExecute')
}
