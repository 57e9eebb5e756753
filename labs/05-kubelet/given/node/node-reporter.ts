/**
 * Registers the node and sends its heartbeats: renews the Lease every ten seconds, and updates the Node's status after
 * a change, or every five minutes.
 *
 * While the node is paused, it sends nothing, like a machine that is off.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_node_status.go` (registerWithAPIServer, syncNodeStatus).
 */
import { isDeepStrictEqual } from 'node:util'
import type { Lease, Node, Stored } from '#kit/api/objects.ts'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, unlessMissing } from '#kit/api/status-error.ts'
import type { EventRecorder } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import { type Machine, type NotReadyReasons, newNode, nodeConditions, renewedLease } from '#kubelet/node-status.ts'
import { isStoredAs } from '../status/is-stored-as.ts'
import { withDeclaredFeatures } from './declared-features.ts'
import { type NodeNetwork, withSecondNetwork } from './dual-stack.ts'
import { withMaxPods, withResourcesOfOthers } from './node-resources.ts'
import { type NodePressure, withPressure } from './pressure-conditions.ts'

export const LEASE_PERIOD_MS = 10_000
const STATUS_PERIOD_MS = 300_000
/** A failed heartbeat is tried again, with growing delays. Without heartbeats for 50 s, the node counts as lost. */
const RETRY_FIRST_MS = 200
const RETRY_LAST_MS = 1_000
const CONFLICT_RETRIES = 5
const LEASE_NAMESPACE = 'kube-node-lease'

export interface NodeReporterOptions {
  readonly client: ApiClient
  readonly machine: Machine
  readonly secondNetwork?: NodeNetwork | undefined
  readonly maxPods?: number | undefined
  readonly clock: Clock
  readonly log: Log
  readonly recorder: EventRecorder
}

export function startNodeReporter(options: NodeReporterOptions) {
  const { client, machine, clock, log, recorder } = options
  const { name } = machine
  let node: Stored<Node> | undefined
  let lease: Stored<Lease> | undefined
  let reportedMs = Number.NEGATIVE_INFINITY
  let timer: Timer | undefined
  let notReady: NotReadyReasons = []
  let pressure: NodePressure = []
  let paused = false
  let stopped = false
  let beating = false
  let lastTrouble = ''
  let retryMs = RETRY_FIRST_MS

  async function report(): Promise<void> {
    const current = await unlessMissing(client.get<Node>(resources.nodes, { name }))
    const previous = current?.status?.conditions ?? []
    const calm = nodeConditions(previous, notReady, clock.now())
    const conditions = withPressure(calm, previous, pressure, clock.now())
    const described = withDeclaredFeatures(newNode(machine, conditions))
    const wanted = withMaxPods(withSecondNetwork(described, options.secondNetwork), options.maxPods)
    const wasReady = current?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    const status = {
      ...current?.status,
      ...wanted.status,
      ...withResourcesOfOthers(wanted.status ?? {}, current?.status),
    }
    if (!current) node = await client.create(resources.nodes, wanted)
    else if (wasOutdated(current, status)) {
      node = (await client.update(resources.nodes, { ...current, status }, 'status')) as Stored<Node>
    } else {
      node = current
      return
    }
    reportedMs = clock.now()
    const isReady = wanted.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    if (isReady && !wasReady) {
      const subject = { apiVersion: 'v1', kind: 'Node', name, uid: name }
      recorder.record(subject, 'Normal', 'NodeReady', `Node ${name} status is now: NodeReady`)
    }
  }

  /** If only the time of the heartbeat differs, the status is not written for five minutes. */
  function wasOutdated(current: Stored<Node>, status: Node['status']): boolean {
    if (clock.now() - reportedMs >= STATUS_PERIOD_MS) return true
    return !isStoredAs(withoutHeartbeat(status), withoutHeartbeat(current.status))
  }

  async function reportWithRetries(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await report()
      } catch (error) {
        if (!hasReason(error, 'Conflict', 'AlreadyExists') || attempt === CONFLICT_RETRIES) throw error
      }
    }
  }

  async function renew(): Promise<void> {
    const next = renewedLease(lease, node, name, clock.now())
    try {
      lease = lease
        ? ((await client.update(resources.leases, next)) as Stored<Lease>)
        : ((await client.create(resources.leases, next, { namespace: LEASE_NAMESPACE })) as Stored<Lease>)
    } catch (error) {
      lease = undefined
      if (!hasReason(error, 'AlreadyExists', 'Conflict')) throw error
      lease = await client.get<Lease>(resources.leases, { namespace: LEASE_NAMESPACE, name })
      lease = (await client.update(resources.leases, renewedLease(lease, node, name, clock.now()))) as Stored<Lease>
    }
  }

  async function beat(): Promise<void> {
    if (stopped || beating) return
    timer?.cancel()
    beating = true
    let nextMs = LEASE_PERIOD_MS
    try {
      if (!paused) {
        await reportWithRetries()
        await renew()
      }
      lastTrouble = ''
      retryMs = RETRY_FIRST_MS
    } catch (error) {
      // Log the same error only once, and not every second.
      const trouble = describeError(error)
      if (trouble !== lastTrouble) {
        log.warn(`heartbeat: ${trouble}; trying again`)
        logIfBug(log, 'heartbeat', error)
        retryMs = RETRY_FIRST_MS
      }
      lastTrouble = trouble
      nextMs = retryMs
      retryMs = Math.min(retryMs * 2, RETRY_LAST_MS)
    }
    beating = false
    if (!stopped) timer = clock.setTimer(nextMs, () => void beat())
  }

  recorder.record({ apiVersion: 'v1', kind: 'Node', name, uid: name }, 'Normal', 'Starting', 'Starting kubelet.')
  void beat()
  return {
    /** Why the node is not ready; empty when it is. Reported at once. */
    setNotReady(reasons: NotReadyReasons) {
      notReady = reasons
      void beat()
    },
    /** The node's scarce resources. A change is reported immediately. */
    setPressure(conditions: NodePressure) {
      const isNews = !isDeepStrictEqual(conditions, pressure)
      pressure = conditions
      if (isNews) void beat()
    },
    pause() {
      paused = true
    },
    resume() {
      paused = false
      void beat()
    },
    stop() {
      stopped = true
      timer?.cancel()
    },
  }
}

function withoutHeartbeat(status: Node['status']): unknown {
  const conditions = status?.conditions?.map(({ lastHeartbeatTime: _, ...rest }) => rest)
  // The API server stores "8388608Ki" as "8Gi".
  const canonical = (amounts: Record<string, string> = {}) =>
    Object.fromEntries(Object.entries(amounts).map(([name, amount]) => [name, canonicalQuantity(amount)]))
  const [capacity, allocatable] = [status?.capacity, status?.allocatable].map(canonical)
  return { ...status, conditions, capacity, allocatable }
}
