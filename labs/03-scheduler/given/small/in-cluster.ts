/**
 * Runs a small scheduler in a cluster, simulated or real. Step 3.13 does not ask it to tell users anything, so a loop
 * beside it does: it records the Events of `kubectl describe`, and gives a pod that fits nowhere the condition
 * `PodScheduled: False`.
 */

import type { Binding, Node, Pod, PodCondition, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { createEventRecorder, eventSubjectOf } from '#kit/client/event-recorder.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { withSafeView } from './safe-view.ts'
import { roomsOf, whyUnschedulable } from './why-pending.ts'

const SCHEDULER = 'default-scheduler'
/** A scheduler that polls may need this long for a pod that fits. */
const OVERDUE_MS = 10_000
const OVERDUE = 'A node has room for this pod, but the scheduler has not bound the pod to it.'

export function schedulerInCluster(run: (context: Context) => Promise<void>, context: Context): Promise<void> {
  void explainWaitingPods(context)
  return runComponent(run, { ...context, client: withSafeView(withNamedBindings(context.client)) })
}

/** Adds the pod's name to each Binding. The big API server demands it there as well as in the path. */
function withNamedBindings(client: ApiClient): ApiClient {
  return {
    ...client,
    create(resource, object, ref) {
      if (ref?.subresource !== 'binding') return client.create(resource, object, ref)
      const { metadata } = object as Binding
      return client.create(resource, { ...object, metadata: { name: ref.name, ...metadata } }, ref)
    },
  }
}

async function explainWaitingPods(context: Context): Promise<void> {
  const { client, clock, signal } = context
  const events = createEventRecorder({ ...context, component: SCHEDULER })
  const subjectOf = ({ metadata }: Pod) => eventSubjectOf({ apiVersion: 'v1', kind: 'Pod', metadata })
  /** By the uid of a waiting pod: why it fits nowhere, if so; since when that is true; and whether the user was told. */
  let verdicts = new Map<string, { readonly why: string | undefined; readonly sinceMs: number; isTold: boolean }>()

  function recordBinding(pod: Stored<Pod>, old: Pod): void {
    if (old.spec?.nodeName || !pod.spec?.nodeName) return
    const message = `Successfully assigned ${pod.metadata.namespace}/${pod.metadata.name} to ${pod.spec.nodeName}`
    events.record(subjectOf(pod), 'Normal', 'Scheduled', message)
  }

  async function explain(pod: Stored<Pod>): Promise<void> {
    const verdict = verdicts.get(pod.metadata.uid)!
    const { why, sinceMs, isTold } = verdict
    // The caches may disagree for a moment, so a verdict must last for a second pass.
    if (isTold || sinceMs === clock.now()) return
    // After a restart, the pod may have this message already.
    if (why && pod.status?.conditions?.some(({ message }) => message === why)) return
    if (why || isUnschedulable(pod)) await setCondition(pod, why)
    if (!why && clock.now() < sinceMs + OVERDUE_MS) return
    events.record(subjectOf(pod), 'Warning', why ? 'FailedScheduling' : 'NotScheduled', why ?? OVERDUE)
    verdict.isTold = true
  }

  /** Without a message, the condition is removed. */
  async function setCondition(pod: Stored<Pod>, message: string | undefined): Promise<void> {
    const others = pod.status?.conditions?.filter(({ type }) => type !== 'PodScheduled') ?? []
    const own: PodCondition[] = message
      ? [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }]
      : []
    const status = { ...pod.status, conditions: [...others, ...own] }
    await unlessMissing(client.update(resources.pods, { ...pod, status }, 'status'))
  }

  async function pass(): Promise<void> {
    const waiting = pods.list().filter(isWaiting)
    const rooms = waiting.length > 0 ? roomsOf(nodes.list(), pods.list()) : []
    const before = verdicts
    verdicts = new Map()
    for (const pod of waiting) {
      const why = whyUnschedulable(pod, rooms)
      const last = before.get(pod.metadata.uid)
      verdicts.set(pod.metadata.uid, last && last.why === why ? last : { why, sinceMs: clock.now(), isTold: false })
    }
    const bound = pods.list().filter((pod) => pod.spec?.nodeName && isUnschedulable(pod))
    await Promise.all([
      ...waiting.map((pod) => loop.attempt(`pod ${pod.metadata.name}`, () => explain(pod))),
      ...bound.map((pod) => loop.attempt(`pod ${pod.metadata.name}`, () => setCondition(pod, undefined))),
    ])
  }

  const loop = createControlLoop(context)
  const pods = startListWatch<Pod>({ ...context, resource: resources.pods, handlers: { updated: recordBinding } })
  const nodes = startListWatch<Node>({ ...context, resource: resources.nodes })
  for (const cache of [pods, nodes]) signal.addEventListener('abort', () => cache.stop())
  await Promise.all([pods.synced, nodes.synced])
  await loop.run(pass)
}

function isWaiting({ metadata, spec }: Pod): boolean {
  return !spec?.nodeName && !metadata?.deletionTimestamp && spec?.schedulerName === SCHEDULER
}

function isUnschedulable({ status }: Pod): boolean {
  return status?.conditions?.some(({ reason }) => reason === 'Unschedulable') ?? false
}
