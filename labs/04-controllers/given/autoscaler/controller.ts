/**
 * The shell around `reconcileAutoscaler`. Load does not send events, so it looks at each autoscaler every 15 seconds. Given.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Proposal } from '#controllers/workloads/autoscaler.ts'
import type { ApiObject, HorizontalPodAutoscaler, Pod, Stored } from '#kit/api/objects.ts'
import { objectKey } from '#kit/api/objects.ts'
import { apiVersionOf, resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { ResourceName } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'
import { parseDuration } from '#kit/go-duration.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { isActive } from '../pods.ts'
import type { Load } from './measure.ts'
import type { ScaleEvent } from './policies.ts'
import { type AutoscalerWorld, reconcileAutoscaler } from './reconcile.ts'

/** Upstream: `--horizontal-pod-autoscaler-sync-period`. */
const PERIOD_MS = 15_000
/** The longest window that a behavior may have. */
const REMEMBERED_MS = 3_600_000

export function startAutoscalerController(context: ControllerContext): Controller {
  const { client, clock, informers } = context
  const autoscalers = informers.of('horizontalPodAutoscalers')
  const memory = new Map<string, { proposals: Proposal[]; events: ScaleEvent[] }>()
  /** By the key of an autoscaler: the uids of the pods that it selected at its last sync. */
  const selectedPods = new Map<string, ReadonlySet<string>>()

  const controller = createController(context, 'horizontal-pod-autoscaler', [autoscalers], async (key, executor) => {
    const autoscaler = autoscalers.get(key)
    if (!autoscaler || autoscaler.metadata.deletionTimestamp) {
      memory.delete(key)
      selectedPods.delete(key)
      return undefined
    }
    const nowMs = clock.now()
    const known = memory.get(key) ?? { proposals: [], events: [] }
    const target = await measureTarget(client, autoscaler)
    const uids = target.pods.map(({ metadata }) => metadata.uid)
    selectedPods.set(key, new Set(uids))
    const selectedBy = [...selectedPods].filter(([, pods]) => uids.some((uid) => pods.has(uid))).map(([other]) => other)
    const decision = reconcileAutoscaler({ autoscaler, ...known, ...target, selectedBy, nowMs })
    await executor.perform(decision.actions)
    const isRecent = ({ atMs }: { atMs: number }) => atMs > nowMs - REMEMBERED_MS
    memory.set(key, {
      proposals: [...known.proposals.filter(isRecent), ...(decision.proposals ?? [])],
      events: [...known.events.filter(isRecent), ...(decision.event ? [decision.event] : [])],
    })
    return { actions: [], requeueAfterMs: PERIOD_MS }
  })

  autoscalers.subscribe((delta) => {
    const isNew = delta.type !== 'updated' || !isDeepStrictEqual(delta.previous.spec, delta.object.spec)
    if (isNew) controller.loop.enqueueAfter(objectKey(delta.object), delta.type === 'deleted' ? 0 : 1_000)
  })
  return controller
}

async function measureTarget(
  client: ApiClient,
  { metadata: { namespace }, spec }: Stored<HorizontalPodAutoscaler>,
): Promise<Pick<AutoscalerWorld, 'scale' | 'pods' | 'usage' | 'windowStartsMs'>> {
  const { kind, name = '', apiVersion } = spec?.scaleTargetRef ?? {}
  const entry = Object.entries(resources).find(([, one]) => one.kind === kind && apiVersionOf(one) === apiVersion)
  if (!entry)
    return { scale: { problem: `no matches for kind "${kind}" in group "${apiVersion}"` }, pods: [], usage: new Map() }
  const [resource, row] = entry as [ResourceName, (typeof resources)[ResourceName]]
  try {
    const object = await client.get<ApiObject>(row, { namespace, name, subresource: 'scale' })
    const labelSelector = (object.status as { selector?: string } | undefined)?.selector
    const { items } = await client.list<Pod>(resources.pods, { namespace, labelSelector })
    const measured = await readUsage(client, namespace ?? '').catch((error) => ({
      usage: { problem: describeError(error) },
    }))
    return { scale: { resource, object }, pods: items.filter(isActive), ...measured }
  } catch (error) {
    return { scale: { problem: describeError(error) }, pods: [], usage: new Map() }
  }
}

interface PodMetrics {
  readonly metadata: { readonly name: string }
  /** The end of the measurement, and its duration, such as "15s". */
  readonly timestamp: string
  readonly window?: string
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[]
}

async function readUsage(client: ApiClient, namespace: string): Promise<Pick<Load, 'usage' | 'windowStartsMs'>> {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`
  const { items } = (await client.raw('GET', path).catch(withoutMetricsServer)) as { items: readonly PodMetrics[] }
  const usage = new Map(
    items.flatMap(({ metadata, containers }) =>
      containers.flatMap(({ name, usage }) =>
        Object.entries(usage).map(([resource, amount]) => [`${metadata.name}/${name}/${resource}`, amount] as const),
      ),
    ),
  )
  return { usage, windowStartsMs: new Map(items.map((item) => [item.metadata.name, windowStartMs(item)])) }
}

function windowStartMs({ timestamp, window = '0s' }: PodMetrics): number {
  const duration = parseDuration(window)
  return Date.parse(timestamp) - ('ms' in duration ? duration.ms : 0)
}

/** A cluster that has no metrics server knows no such path. */
function withoutMetricsServer(error: unknown): never {
  if (!(error instanceof StatusError) || error.code !== 404) throw error
  throw new Error('the server could not find the requested resource (get pods.metrics.k8s.io)')
}
