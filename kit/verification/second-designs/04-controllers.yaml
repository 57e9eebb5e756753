# The files of the core steps, as a model wrote them that had seen no solution. The stubs' comments are left out.
# kit/workshop/gate/figures.test.ts checks that no demo shows harm with them.
workqueue.ts: |
  import { RateLimiter } from './rate-limiter.ts'

  export class Workqueue {
    readonly #queue: string[] = []
    readonly #dirty = new Set<string>()
    readonly #processing = new Set<string>()
    readonly #due = new Map<string, number>()
    readonly #rateLimiter = new RateLimiter()

    add(key: string): void {
      if (this.#dirty.has(key)) return
      this.#dirty.add(key)
      if (!this.#processing.has(key)) this.#queue.push(key)
    }

    addAfter(key: string, nowMs: number, delayMs: number): void {
      this.#due.set(key, Math.min(this.#due.get(key) ?? Infinity, nowMs + delayMs))
    }

    addRateLimited(key: string, nowMs: number): number {
      const delayMs = this.#rateLimiter.delayMs(key, nowMs)
      this.addAfter(key, nowMs, delayMs)
      return delayMs
    }

    forget(key: string): void {
      this.#rateLimiter.forget(key)
    }

    take(nowMs: number): string | undefined {
      const ripe = [...this.#due].filter(([, at]) => at <= nowMs).sort((a, b) => a[1] - b[1])
      for (const [key] of ripe) {
        this.#due.delete(key)
        this.add(key)
      }
      const key = this.#queue.shift()
      if (key === undefined) return undefined
      this.#dirty.delete(key)
      this.#processing.add(key)
      return key
    }

    done(key: string): void {
      this.#processing.delete(key)
      if (this.#dirty.has(key)) this.#queue.push(key)
    }

    nextDueMs(): number | undefined {
      return this.#due.size === 0 ? undefined : Math.min(...this.#due.values())
    }

    get length(): number {
      return this.#queue.length
    }
  }
rate-limiter.ts: |
  const FIRST_DELAY_MS = 5
  const LONGEST_DELAY_MS = 1_000_000
  const BUCKET_SIZE = 100
  const REFILL_PER_SECOND = 10

  export class TokenBucket {
    #tokens = BUCKET_SIZE
    #countedAtMs: number | undefined

    reserveMs(nowMs: number): number {
      const elapsedMs = nowMs - (this.#countedAtMs ?? nowMs)
      this.#tokens = Math.min(BUCKET_SIZE, this.#tokens + (elapsedMs * REFILL_PER_SECOND) / 1000) - 1
      this.#countedAtMs = nowMs
      return this.#tokens >= 0 ? 0 : (-this.#tokens * 1000) / REFILL_PER_SECOND
    }
  }

  export class RateLimiter {
    readonly #failures = new Map<string, number>()
    readonly #bucket = new TokenBucket()

    delayMs(key: string, nowMs: number): number {
      const before = this.#failures.get(key) ?? 0
      this.#failures.set(key, before + 1)
      const own = Math.min(FIRST_DELAY_MS * 2 ** before, LONGEST_DELAY_MS)
      return Math.max(own, this.#bucket.reserveMs(nowMs))
    }

    forget(key: string): void {
      this.#failures.delete(key)
    }
  }
claims.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import { controllerOf } from '#kit/api/objects.ts'
  import { matchesLabelSelector } from '#kit/api/selectors.ts'
  import type { LabelSelector, OwnerReference, Stored } from '#kit/api/objects.ts'
  import type { AnyObject, PatchAction, ResourceName } from '#kit/contracts/controllers.ts'

  export interface Claims<T> {
    readonly claimed: readonly Stored<T>[]
    readonly adopt: readonly Stored<T>[]
    readonly release: readonly Stored<T>[]
  }

  export function claim<T extends AnyObject>(
    owner: Stored<AnyObject>,
    selector: LabelSelector | undefined,
    candidates: readonly Stored<T>[],
  ): Claims<T> {
    const claimed: Stored<T>[] = []
    const adopt: Stored<T>[] = []
    const release: Stored<T>[] = []
    const ownerDying = !!owner.metadata.deletionTimestamp
    for (const c of candidates) {
      const boss = controllerOf(c)
      const fits = matchesLabelSelector(selector, c.metadata.labels)
      if (boss) {
        if (boss.uid !== owner.metadata.uid) continue
        if (fits) claimed.push(c)
        else if (!ownerDying) release.push(c)
      } else if (fits && !ownerDying && !c.metadata.deletionTimestamp) {
        adopt.push(c)
        claimed.push(c)
      }
    }
    return { claimed, adopt, release }
  }

  export function controllerReference(owner: Stored<AnyObject>): OwnerReference {
    const { name, uid } = owner.metadata
    const { apiVersion = '', kind = '' } = owner
    return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }
  }

  export function claimPatches<T extends AnyObject>(
    resource: ResourceName,
    owner: Stored<AnyObject>,
    claims: Pick<Claims<T>, 'adopt' | 'release'>,
  ): PatchAction[] {
    const patch = (object: Stored<T>, reference: unknown): PatchAction => ({
      do: 'patch',
      resource,
      namespace: object.metadata.namespace,
      name: object.metadata.name,
      type: 'application/strategic-merge-patch+json',
      patch: { metadata: { uid: object.metadata.uid, ownerReferences: [reference] } },
    })
    return [
      ...claims.adopt.map((object) => patch(object, controllerReference(owner))),
      ...claims.release.map((object) => patch(object, { $patch: 'delete', uid: owner.metadata.uid })),
    ]
  }
replicaset/slow-start.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'


  export function slowStartBatches(count: number): number[] {
    const sizes: number[] = []
    for (let left = count, size = 1; left > 0; left -= size, size *= 2) sizes.push(Math.min(size, left))
    return sizes
  }
replicaset/expectations.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'

  const TIMEOUT_MS = 5 * 60_000

  interface Expected {
    creations: number
    readonly deletions: Set<string>
    readonly sinceMs: number
  }

  export class Expectations {
    readonly #expected = new Map<string, Expected>()

    expect(key: string, asked: { creations: number; deletions: readonly string[] }, nowMs: number): void {
      this.#expected.set(key, { creations: asked.creations, deletions: new Set(asked.deletions), sinceMs: nowMs })
    }

    creationSeen(key: string): void {
      const e = this.#expected.get(key)
      if (e && e.creations > 0) e.creations--
    }

    deletionSeen(key: string, pod: string): void {
      this.#expected.get(key)?.deletions.delete(pod)
    }

    met(key: string, nowMs: number): boolean {
      const e = this.#expected.get(key)
      if (!e || nowMs - e.sinceMs >= TIMEOUT_MS) return true
      return e.creations === 0 && e.deletions.size === 0
    }

    forget(key: string): void {
      this.#expected.delete(key)
    }
  }
replicaset/reconcile.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Replicator, ReplicatorResource } from '#controllers/given/replicaset/replicator.ts'
  import type { LabelSelector, Pod, PodTemplateSpec, Stored } from '#kit/api/objects.ts'
  import type { Action, CreateAction, Decision, DeleteAction } from '#kit/contracts/controllers.ts'
  import { isActive } from '#controllers/given/pods.ts'
  import { nextAvailableMs, statusUpdate } from '#controllers/given/replicaset/status.ts'
  import { claim, claimPatches, controllerReference } from '../claims.ts'
  import { podsToDelete } from './ranking.ts'
  import { slowStartBatches } from './slow-start.ts'

  const MAX_AT_ONCE = 500

  export interface ReplicaSetWorld {
    readonly owner: Stored<Replicator>
    readonly resource: ReplicatorResource
    readonly pods: readonly Stored<Pod>[]
    readonly neighbours?: readonly Stored<Pod>[]
    readonly expectationsMet: boolean
    readonly nowMs: number
  }

  export function reconcileReplicaSet(world: ReplicaSetWorld): Decision {
    const { owner, resource, nowMs } = world
    const claims = claim(owner, podSelector(owner), world.pods)
    const mine = claims.claimed.filter(isActive)
    const actions: Action[] = claimPatches('pods', owner, claims)
    if (world.expectationsMet && !owner.metadata.deletionTimestamp) {
      const missing = (owner.spec?.replicas ?? 1) - mine.length
      if (missing > 0) actions.push(...createPods(owner, Math.min(missing, MAX_AT_ONCE)))
      if (missing < 0) actions.push(...deletePods(owner, podsToDelete(mine, Math.min(-missing, MAX_AT_ONCE), world.neighbours)))
    }
    const status = statusUpdate(owner, resource, mine, nowMs)
    if (status) actions.push(status)
    return { actions, requeueAfterMs: nextAvailableMs(owner, mine, nowMs) }
  }

  export function podSelector(owner: Replicator): LabelSelector | undefined {
    const selector = owner.spec?.selector
    if (owner.kind !== 'ReplicationController') return selector as LabelSelector | undefined
    const labels = (selector ?? owner.spec?.template?.metadata?.labels ?? {}) as Record<string, string>
    return Object.keys(labels).length === 0 ? undefined : { matchLabels: labels }
  }

  export function createPods(owner: Stored<Replicator>, count: number): Action[] {
    const creation: CreateAction = {
      do: 'create',
      resource: 'pods',
      object: podFrom(owner, owner.spec?.template),
      onSuccess: { about: owner, type: 'Normal', reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
      onFailure: { about: owner, type: 'Warning', reason: 'FailedCreate', message: 'Error creating: {error}' },
    }
    return slowStartBatches(count).map((size) => ({ do: 'together', writes: Array(size).fill(creation) }))
  }

  export function deletePods(owner: Stored<Replicator>, pods: readonly Stored<Pod>[]): Action[] {
    const writes = pods.map((pod): DeleteAction => {
      const { namespace, name } = pod.metadata
      return {
        do: 'delete',
        resource: 'pods',
        namespace,
        name,
        onSuccess: { about: owner, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted pod: ${name}` },
        onFailure: { about: owner, type: 'Warning', reason: 'FailedDelete', message: 'Error deleting: {error}' },
      }
    })
    return [{ do: 'together', writes }]
  }

  function podFrom(owner: Stored<Replicator>, template: PodTemplateSpec | undefined): Pod {
    const { labels, annotations, finalizers } = template?.metadata ?? {}
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        generateName: `${owner.metadata.name}-`,
        namespace: owner.metadata.namespace,
        labels,
        annotations,
        finalizers,
        ownerReferences: [controllerReference(owner)],
      },
      spec: template?.spec,
    }
  }
replicaset/ranking.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import { isReady, readySinceMs } from '#controllers/given/pods.ts'
  import type { Pod, Stored } from '#kit/api/objects.ts'

  export const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost'

  const PHASE_ORDER = ['Pending', 'Unknown', 'Running']

  export function podsToDelete(
    pods: readonly Stored<Pod>[],
    count: number,
    neighbours: readonly Stored<Pod>[] = pods,
  ): Stored<Pod>[] {
    return pods.toSorted((a, b) => firstDifference(rank(a, neighbours), rank(b, neighbours))).slice(0, count)
  }

  function rank(pod: Stored<Pod>, neighbours: readonly Stored<Pod>[]): number[] {
    const node = pod.spec?.nodeName
    return [
      node ? 1 : 0,
      PHASE_ORDER.indexOf(pod.status?.phase ?? 'Pending'),
      isReady(pod) ? 1 : 0,
      deletionCost(pod),
      -neighbours.filter((n) => n.spec?.nodeName === node).length,
      -(readySinceMs(pod) ?? 0),
      -mostRestarts(pod),
      -Date.parse(pod.metadata.creationTimestamp),
    ]
  }

  export function deletionCost(pod: Pod): number {
    const text = pod.metadata?.annotations?.[DELETION_COST] ?? '0'
    return /^-?\d+$/.test(text) ? Number(text) : 0
  }

  export function mostRestarts(pod: Pod): number {
    return Math.max(0, ...(pod.status?.containerStatuses ?? []).map((status) => status.restartCount))
  }

  export function firstDifference(one: readonly number[], other: readonly number[]): number {
    const place = one.findIndex((value, index) => value !== other[index])
    return place < 0 ? 0 : one[place]! - other[place]!
  }
nodes/heartbeat.ts: |
  import { toTime } from '#controllers/given/times.ts'
  import type { Lease, Node, NodeCondition } from '#kit/api/objects.ts'

  export interface Heartbeat {
    readonly seen: string
    readonly sinceMs: number
  }

  export function observeHeartbeat(
    before: Heartbeat | undefined,
    node: Node,
    lease: Lease | undefined,
    nowMs: number,
  ): Heartbeat {
    const seen = `${lease?.spec?.renewTime} ${nodeCondition(node, 'Ready')?.lastHeartbeatTime}`
    return before?.seen === seen ? before : { seen, sinceMs: nowMs }
  }

  const REPORTED_BY_KUBELET = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']

  export function conditionsWhenSilent(
    node: Node,
    heartbeat: Heartbeat,
    nowMs: number,
    graceMs: number,
  ): NodeCondition[] | undefined {
    if (nowMs - heartbeat.sinceMs <= graceMs) return undefined
    const lastTransitionTime = toTime(nowMs)
    const before = node.status?.conditions ?? []
    const changed = before.map((one) =>
      REPORTED_BY_KUBELET.includes(one.type) && one.status !== 'Unknown'
        ? { ...one, status: 'Unknown', reason: 'NodeStatusUnknown', message: 'Kubelet stopped posting node status.', lastTransitionTime }
        : one,
    )
    const added = REPORTED_BY_KUBELET.filter((type) => !nodeCondition(node, type)).map((type) => ({
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
      message: 'Kubelet never posted node status.',
      lastHeartbeatTime: node.metadata!.creationTimestamp!,
      lastTransitionTime,
    }))
    if (added.length === 0 && changed.every((one, i) => one === before[i])) return undefined
    return [...changed, ...added]
  }

  export function nodeCondition(node: Node, type: string): NodeCondition | undefined {
    return node.status?.conditions?.find((condition) => condition.type === type)
  }
nodes/taints.ts: |
  import { toTime } from '#controllers/given/times.ts'
  import type { Node, Taint } from '#kit/api/objects.ts'
  import { nodeCondition } from './heartbeat.ts'

  export const NOT_READY = 'node.kubernetes.io/not-ready'
  export const UNREACHABLE = 'node.kubernetes.io/unreachable'
  export const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable'

  const KEY_BY_CONDITION: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    Ready: { False: NOT_READY, Unknown: UNREACHABLE },
    MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
    DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
    PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
    NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  }

  export function conditionKeys(node: Node): string[] {
    const byCondition = Object.entries(KEY_BY_CONDITION).flatMap(
      ([type, byStatus]) => byStatus[nodeCondition(node, type)?.status ?? ''] ?? [],
    )
    return node.spec?.unschedulable ? [...byCondition, UNSCHEDULABLE] : byCondition
  }

  export function isOurs({ key, effect }: Taint): boolean {
    if (effect === 'NoExecute') return key === NOT_READY || key === UNREACHABLE
    if (effect !== 'NoSchedule') return false
    return key === UNSCHEDULABLE || Object.values(KEY_BY_CONDITION).some((keys) => Object.values(keys).includes(key))
  }

  export function wantedTaints(node: Node, noneReady: boolean, nowMs: number): Taint[] | undefined {
    const present = node.spec?.taints ?? []
    const has = (list: readonly Taint[], key: string, effect: string) => list.some((one) => one.key === key && one.effect === effect)
    const keys = conditionKeys(node)
    const ours: Taint[] = keys.map((key) => ({ key, effect: 'NoSchedule' }))
    for (const key of [NOT_READY, UNREACHABLE]) {
      if (keys.includes(key) && has(present, key, 'NoSchedule') && !noneReady) ours.push({ key, effect: 'NoExecute' })
    }
    const kept = present.filter((one) => !isOurs(one) || has(ours, one.key, one.effect))
    const added = ours.filter((one) => !has(present, one.key, one.effect)).map((one) => ({ ...one, timeAdded: toTime(nowMs) }))
    if (kept.length === present.length && added.length === 0) return undefined
    return [...kept, ...added]
  }
nodes/eviction.ts: |
  import type { Pod, Taint, Toleration } from '#kit/api/objects.ts'

  export function tolerates(toleration: Toleration, taint: Taint): boolean {
    if (toleration.effect && toleration.effect !== taint.effect) return false
    if (toleration.operator === 'Exists') return !toleration.key || toleration.key === taint.key
    return toleration.key === taint.key && (toleration.value ?? '') === (taint.value ?? '')
  }

  export function evictionTimeMs(pod: Pod, taints: readonly Taint[], seenMs: number): number | undefined {
    const ends: number[] = []
    for (const taint of taints.filter((one) => one.effect === 'NoExecute')) {
      const toleration = pod.spec?.tolerations?.find((one) => tolerates(one, taint))
      if (!toleration) return seenMs
      if (toleration.tolerationSeconds === undefined) continue
      const fromMs = taint.timeAdded ? Date.parse(taint.timeAdded) : seenMs
      ends.push(fromMs + Math.max(0, toleration.tolerationSeconds) * 1000)
    }
    return ends.length > 0 ? Math.min(...ends) : undefined
  }
