# The steps that show harm, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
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
deployment/recreate.ts: |
  import { controllerOf } from '#kit/api/objects.ts'
  import { isFinished } from '#controllers/given/pods.ts'
  import { replicasOf } from './rollout.ts'
  import type { Pod, Stored } from '#kit/api/objects.ts'
  import type { Rollout, RolloutStep } from './rollout.ts'

  export function recreateStep(rollout: Rollout, pods: readonly Stored<Pod>[]): RolloutStep {
    const { deployment, newReplicaSet, oldReplicaSets } = rollout
    const wanting = oldReplicaSets.filter((set) => replicasOf(set) > 0)
    if (wanting.length > 0) return { scaleTo: Object.fromEntries(wanting.map((set) => [set.metadata.name, 0])) }
    const oldUids = new Set(oldReplicaSets.map((set) => set.metadata.uid))
    if (pods.some((pod) => oldUids.has(controllerOf(pod)?.uid ?? '') && !isFinished(pod))) return { scaleTo: {} }
    const size = replicasOf(deployment)
    if (!newReplicaSet) return { createWith: size, scaleTo: {} }
    return { scaleTo: replicasOf(newReplicaSet) === size ? {} : { [newReplicaSet.metadata.name]: size } }
  }
deployment/rollout.ts: |
  import { isDeepStrictEqual } from 'node:util'
  import type { Deployment, PodTemplateSpec, ReplicaSet, Stored } from '#kit/api/objects.ts'

  export const POD_TEMPLATE_HASH = 'pod-template-hash'

  export interface Rollout {
    readonly deployment: Stored<Deployment>
    readonly newReplicaSet?: Stored<ReplicaSet> | undefined
    readonly oldReplicaSets: readonly Stored<ReplicaSet>[]
  }

  export interface RolloutStep {
    readonly createWith?: number
    readonly scaleTo: Readonly<Record<string, number>>
  }

  export function findNewReplicaSet(
    deployment: Deployment,
    replicaSets: readonly Stored<ReplicaSet>[],
  ): Stored<ReplicaSet> | undefined {
    const wanted = withoutHash(deployment.spec?.template)
    return oldestFirst(replicaSets).find((set) => isDeepStrictEqual(withoutHash(set.spec?.template), wanted))
  }

  export function rolloutOf(deployment: Stored<Deployment>, replicaSets: readonly Stored<ReplicaSet>[]): Rollout {
    const newReplicaSet = findNewReplicaSet(deployment, replicaSets)
    const oldReplicaSets = oldestFirst(replicaSets).filter(({ metadata }) => metadata.uid !== newReplicaSet?.metadata.uid)
    return { deployment, newReplicaSet, oldReplicaSets }
  }

  export function allReplicaSets({ newReplicaSet, oldReplicaSets }: Rollout): readonly Stored<ReplicaSet>[] {
    return newReplicaSet ? [...oldReplicaSets, newReplicaSet] : oldReplicaSets
  }

  export function replicasOf(object: Deployment | ReplicaSet): number {
    return object.spec?.replicas ?? 1
  }

  export function totalReplicas(replicaSets: readonly Stored<ReplicaSet>[]): number {
    return replicaSets.reduce((sum, replicaSet) => sum + replicasOf(replicaSet), 0)
  }

  export function totalAvailable(replicaSets: readonly Stored<ReplicaSet>[]): number {
    return replicaSets.reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0)
  }

  export function oldestFirst(replicaSets: readonly Stored<ReplicaSet>[]): Stored<ReplicaSet>[] {
    const createdAt = ({ metadata }: Stored<ReplicaSet>) => `${metadata.creationTimestamp} ${metadata.name}`
    return [...replicaSets].sort((one, other) => (createdAt(one) < createdAt(other) ? -1 : 1))
  }

  export function withoutHash(template: PodTemplateSpec | undefined): PodTemplateSpec {
    const { [POD_TEMPLATE_HASH]: _hash, ...labels } = template?.metadata?.labels ?? {}
    const { creationTimestamp: _never, ...metadata } = template?.metadata ?? {}
    return { ...template, metadata: { ...metadata, labels } }
  }
deployment/template-hash.ts: |
  import type { PodTemplateSpec } from '#kit/api/objects.ts'

  const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
  const FNV_OFFSET = 0x811c9dc5
  const FNV_PRIME = 0x01000193

  export function podTemplateHash(template: PodTemplateSpec, collisionCount = 0): string {
    let hash = FNV_OFFSET
    for (const byte of new TextEncoder().encode(`${canonicalJson(template)}#${collisionCount}`)) hash = Math.imul(hash ^ byte, FNV_PRIME) >>> 0
    let name = ''
    do {
      name += ALPHABET[hash % ALPHABET.length]
      hash = Math.floor(hash / ALPHABET.length)
    } while (hash > 0)
    return name
  }

  export function canonicalJson(value: unknown): string {
    if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`
    if (value === null || typeof value !== 'object') return JSON.stringify(value) ?? 'null'
    const fields = Object.entries(value).filter(([, field]) => field !== undefined)
    fields.sort(([one], [other]) => (one < other ? -1 : 1))
    return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${canonicalJson(field)}`).join(',')}}`
  }
deployment/fenceposts.ts: |
  import type { Deployment } from '#kit/api/objects.ts'
  import { replicasOf } from './rollout.ts'

  export interface Fenceposts {
    readonly maxSurge: number
    readonly maxUnavailable: number
  }

  export function resolveFenceposts(
    maxSurge: number | string,
    maxUnavailable: number | string,
    replicas: number,
  ): Fenceposts {
    const surge = Math.ceil(pods(maxSurge, replicas))
    const unavailable = Math.floor(pods(maxUnavailable, replicas))
    return { maxSurge: surge, maxUnavailable: surge === 0 && unavailable === 0 ? 1 : unavailable }
  }

  function pods(limit: number | string, replicas: number): number {
    return typeof limit === 'number' ? limit : (parseInt(limit) * replicas) / 100
  }

  export function maxSurge(deployment: Deployment): number {
    return fencepostsOf(deployment).maxSurge
  }

  export function maxUnavailable(deployment: Deployment): number {
    return Math.min(fencepostsOf(deployment).maxUnavailable, replicasOf(deployment))
  }

  function fencepostsOf(deployment: Deployment): Fenceposts {
    const { type = 'RollingUpdate', rollingUpdate } = deployment.spec?.strategy ?? {}
    if (type !== 'RollingUpdate') return { maxSurge: 0, maxUnavailable: 0 }
    const { maxSurge = '25%', maxUnavailable = '25%' } = rollingUpdate ?? {}
    return resolveFenceposts(maxSurge, maxUnavailable, replicasOf(deployment))
  }
deployment/proportions.ts: |
  import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
  import { maxSurge } from './fenceposts.ts'
  import { DESIRED_REPLICAS, MAX_REPLICAS } from './revisions.ts'
  import { allReplicaSets, type Rollout, type RolloutStep, oldestFirst, replicasOf, totalReplicas } from './rollout.ts'

  export function isScaled(rollout: Rollout): boolean {
    const wanted = String(replicasOf(rollout.deployment))
    return allReplicaSets(rollout).some(
      (replicaSet) =>
        replicasOf(replicaSet) > 0 && (replicaSet.metadata.annotations?.[DESIRED_REPLICAS] ?? wanted) !== wanted,
    )
  }

  export function scalingStep(rollout: Rollout): RolloutStep {
    const { deployment, newReplicaSet, oldReplicaSets } = rollout
    const wanted = replicasOf(deployment)
    const active = allReplicaSets(rollout).filter((replicaSet) => replicasOf(replicaSet) > 0)
    if (active.length <= 1) {
      const only = active[0] ?? newReplicaSet ?? oldReplicaSets.at(-1)
      return { scaleTo: only ? { [only.metadata.name]: wanted } : {} }
    }
    const saturated =
      newReplicaSet && replicasOf(newReplicaSet) === wanted && newReplicaSet.status?.availableReplicas === wanted
    if (saturated) return { scaleTo: Object.fromEntries(oldReplicaSets.map(({ metadata }) => [metadata.name, 0])) }
    const recreates = deployment.spec?.strategy?.type === 'Recreate'
    return { scaleTo: recreates ? {} : proportionalSizes(deployment, active) }
  }

  export function proportionalSizes(
    deployment: Deployment,
    active: readonly Stored<ReplicaSet>[],
  ): Record<string, number> {
    const total = replicasOf(deployment) === 0 ? 0 : replicasOf(deployment) + maxSurge(deployment)
    let left = total - totalReplicas(active)
    const growing = left > 0
    const byAge = growing ? oldestFirst(active).reverse() : oldestFirst(active)
    const order = byAge.sort((a, b) => replicasOf(b) - replicasOf(a))
    const sizes: Record<string, number> = {}
    for (const rs of order) {
      const before = Number(rs.metadata.annotations?.[MAX_REPLICAS])
      const share = Math.round((replicasOf(rs) * total) / before) - replicasOf(rs)
      const change = growing ? Math.min(share, left) : Math.max(share, left)
      sizes[rs.metadata.name] = replicasOf(rs) + change
      left -= change
    }
    sizes[order[0]!.metadata.name]! += left
    return sizes
  }
deployment/rolling-update.ts: |
  import { maxSurge, maxUnavailable } from './fenceposts.ts'
  import { allReplicaSets, type Rollout, type RolloutStep, replicasOf, totalReplicas } from './rollout.ts'

  export function rollingUpdateStep(rollout: Rollout): RolloutStep {
    const { newReplicaSet } = rollout
    const size = newReplicaSetSize(rollout)
    if (!newReplicaSet) return { createWith: size, scaleTo: {} }
    if (size !== replicasOf(newReplicaSet)) return { scaleTo: { [newReplicaSet.metadata.name]: size } }
    return { scaleTo: oldReplicaSetSizes(rollout) }
  }

  export function newReplicaSetSize(rollout: Rollout): number {
    const wanted = replicasOf(rollout.deployment)
    const now = rollout.newReplicaSet ? replicasOf(rollout.newReplicaSet) : 0
    const room = wanted + maxSurge(rollout.deployment) - totalReplicas(allReplicaSets(rollout))
    return Math.min(wanted, now + Math.max(0, room))
  }

  export function oldReplicaSetSizes(rollout: Rollout): Record<string, number> {
    const { deployment, newReplicaSet, oldReplicaSets } = rollout
    const up = (rs: (typeof oldReplicaSets)[number]) => rs.status?.availableReplicas ?? 0
    const newDown = newReplicaSet ? replicasOf(newReplicaSet) - up(newReplicaSet) : 0
    let budget = totalReplicas(allReplicaSets(rollout)) - (replicasOf(deployment) - maxUnavailable(deployment)) - newDown
    const sizes: Record<string, number> = {}
    for (const floorOf of [up, () => 0]) {
      for (const rs of oldReplicaSets) {
        const size = sizes[rs.metadata.name] ?? replicasOf(rs)
        const cut = Math.min(budget, size - floorOf(rs))
        if (cut <= 0) continue
        sizes[rs.metadata.name] = size - cut
        budget -= cut
      }
    }
    return sizes
  }
endpoints/pack.ts: |
  import { isDeepStrictEqual } from 'node:util'
  import type { Endpoint, EndpointPort, EndpointSlice, Stored } from '#kit/api/objects.ts'

  export const MOST_PER_SLICE = 100

  export interface PortGroup {
    readonly ports: readonly EndpointPort[]
    readonly endpoints: readonly Endpoint[]
  }

  export interface SlicePlan {
    readonly create: readonly PortGroup[]
    readonly update: readonly { readonly slice: Stored<EndpointSlice>; readonly content: PortGroup }[]
    readonly delete: readonly Stored<EndpointSlice>[]
  }

  export function packSlices(groups: readonly PortGroup[], existing: readonly Stored<EndpointSlice>[]): SlicePlan {
    const create: PortGroup[] = []
    const update: { slice: Stored<EndpointSlice>; content: PortGroup }[] = []
    const kept = new Set<Stored<EndpointSlice>>()
    for (const { ports, endpoints } of groups) {
      const open = new Map(endpoints.map((one) => [one.targetRef?.uid, one]))
      const bins: { slice?: Stored<EndpointSlice>; endpoints: Endpoint[] }[] = []
      for (const slice of existing.filter((one) => isDeepStrictEqual(one.ports ?? [], ports))) {
        const staying: Endpoint[] = []
        for (const old of slice.endpoints ?? []) {
          const wanted = open.get(old.targetRef?.uid)
          if (wanted) staying.push(wanted)
          open.delete(old.targetRef?.uid)
        }
        bins.push({ slice, endpoints: staying })
      }
      for (const endpoint of open.values()) {
        const withRoom = bins.filter((bin) => bin.endpoints.length < MOST_PER_SLICE)
        const fullest = withRoom.sort((a, b) => b.endpoints.length - a.endpoints.length)[0]
        if (fullest) fullest.endpoints.push(endpoint)
        else bins.push({ endpoints: [endpoint] })
      }
      const needed = endpoints.length > 0 ? bins.filter((bin) => bin.endpoints.length > 0) : [bins.find((bin) => !bin.slice?.endpoints?.length) ?? bins[0] ?? { endpoints: [] }]
      for (const bin of needed) {
        const content = { ports, endpoints: bin.endpoints }
        if (!bin.slice) create.push(content)
        else {
          kept.add(bin.slice)
          if (!isDeepStrictEqual(bin.slice.endpoints ?? [], bin.endpoints)) update.push({ slice: bin.slice, content })
        }
      }
    }
    return { create, update, delete: existing.filter((slice) => !kept.has(slice)) }
  }

  export function recycle(plan: SlicePlan): SlicePlan {
    const count = Math.min(plan.create.length, plan.delete.length)
    const reused = plan.delete.slice(0, count).map((slice, index) => ({ slice, content: plan.create[index]! }))
    return { create: plan.create.slice(count), update: [...plan.update, ...reused], delete: plan.delete.slice(count) }
  }
endpoints/pod-endpoint.ts: |
  import { isReady } from '#controllers/given/pods.ts'
  import { isFinished } from '#controllers/given/pods.ts'
  import type { Endpoint, EndpointPort, Pod, Service, ServicePort, Stored } from '#kit/api/objects.ts'
  import { matchesLabels } from '#kit/api/selectors.ts'

  export function selectedPods(service: Service, pods: readonly Stored<Pod>[]): readonly Stored<Pod>[] {
    const { selector } = service.spec ?? {}
    if (!selector || Object.keys(selector).length === 0) return []
    return pods.filter((pod) => matchesLabels(selector, pod.metadata.labels) && pod.status?.podIP && !isFinished(pod))
  }

  export function targetPort(port: ServicePort, pod: Pod): number | undefined {
    const target = port.targetPort ?? port.port
    if (typeof target === 'number') return target
    const all = (pod.spec?.containers ?? []).flatMap((container) => container.ports ?? [])
    return all.find((one) => one.name === target && (one.protocol ?? 'TCP') === (port.protocol ?? 'TCP'))?.containerPort
  }

  export function endpointPorts(service: Service, pod: Pod): EndpointPort[] {
    return (service.spec?.ports ?? []).flatMap((port) => {
      const number = targetPort(port, pod)
      if (number === undefined) return []
      const { name = '', protocol = 'TCP', appProtocol } = port
      return [{ name, protocol, port: number, ...(appProtocol && { appProtocol }) }]
    })
  }

  export function podEndpoint(service: Service, pod: Stored<Pod>): Endpoint {
    const { namespace, name, uid, deletionTimestamp } = pod.metadata
    const serving = isReady(pod)
    const terminating = deletionTimestamp !== undefined
    const ready = service.spec?.publishNotReadyAddresses === true || (serving && !terminating)
    return {
      addresses: [pod.status!.podIP!],
      nodeName: pod.spec?.nodeName,
      targetRef: { kind: 'Pod', namespace, name, uid },
      conditions: { ready, serving, terminating },
    }
  }
garbage/collect.ts: |
  import type { OwnerReference, Stored } from '#kit/api/objects.ts'
  import type { Action, AnyObject, Decision, PatchAction, ResourceName } from '#kit/contracts/controllers.ts'

  export const FOREGROUND = 'foregroundDeletion'
  export const ORPHAN = 'orphan'

  export interface GarbageItem {
    readonly resource: ResourceName
    readonly metadata: Stored<AnyObject>['metadata']
  }

  export interface GarbageWorld {
    readonly item: GarbageItem
    readonly owners: readonly { readonly reference: OwnerReference; readonly state: 'present' | 'absent' | 'waiting' }[]
    readonly dependents: readonly GarbageItem[]
  }

  export function reconcileGarbage(world: GarbageWorld): Decision {
    const { deletionTimestamp, finalizers = [] } = world.item.metadata
    if (deletionTimestamp === undefined) return { actions: collect(world) }
    if (finalizers.includes(ORPHAN)) return { actions: orphanDependents(world) }
    if (finalizers.includes(FOREGROUND)) return { actions: awaitDependents(world) }
    return { actions: [] }
  }

  export function collect({ item, owners, dependents }: GarbageWorld): Action[] {
    const lost = owners.filter(({ state }) => state !== 'present')
    if (lost.length === 0) return []
    if (lost.length < owners.length) return [forgetOwners(item, lost.map(({ reference }) => reference.uid))]
    const foreground = lost.some(({ state }) => state === 'waiting') && dependents.length > 0
    return [deletion(item, foreground ? 'Foreground' : 'Background')]
  }

  export function awaitDependents({ item, dependents }: GarbageWorld): Action[] {
    const blocked = dependents.some(({ metadata }) =>
      metadata.ownerReferences?.some((one) => one.uid === item.metadata.uid && one.blockOwnerDeletion === true),
    )
    return blocked ? [] : [removeFinalizer(item, FOREGROUND)]
  }

  export function orphanDependents({ item, dependents }: GarbageWorld): Action[] {
    return [...dependents.map((one) => forgetOwners(one, [item.metadata.uid])), removeFinalizer(item, ORPHAN)]
  }

  export function deletion({ resource, metadata }: GarbageItem, propagationPolicy: 'Foreground' | 'Background'): Action {
    const { namespace, name, uid } = metadata
    return { do: 'delete', resource, namespace, name, options: { propagationPolicy, preconditions: { uid } } }
  }

  export function forgetOwners({ resource, metadata }: GarbageItem, owners: readonly string[]): PatchAction {
    const ownerReferences = owners.map((uid) => ({ $patch: 'delete', uid }))
    return {
      do: 'patch',
      resource,
      namespace: metadata.namespace,
      name: metadata.name,
      type: 'application/strategic-merge-patch+json',
      patch: { metadata: { uid: metadata.uid, ownerReferences } },
    }
  }

  export function removeFinalizer({ resource, metadata }: GarbageItem, finalizer: string): PatchAction {
    const left = (metadata.finalizers ?? []).filter((one) => one !== finalizer)
    return {
      do: 'patch',
      resource,
      namespace: metadata.namespace,
      name: metadata.name,
      type: 'application/merge-patch+json',
      patch: { metadata: { resourceVersion: metadata.resourceVersion, finalizers: left.length > 0 ? left : null } },
    }
  }
namespaces/reconcile.ts: |
  import { isDeepStrictEqual } from 'node:util'
  import { remainingStatus } from '#controllers/given/namespaces/status.ts'
  import { deletion } from '../garbage/collect.ts'
  import type { Namespace, Stored } from '#kit/api/objects.ts'
  import type { Decision } from '#kit/contracts/controllers.ts'
  import type { GarbageItem } from '../garbage/collect.ts'

  const FINALIZER = 'kubernetes'
  const LOOK_AGAIN_MS = 1_000

  export interface NamespaceWorld {
    readonly namespace: Stored<Namespace>
    readonly contents: readonly GarbageItem[]
    readonly nowMs: number
  }

  export function reconcileNamespace({ namespace, contents, nowMs }: NamespaceWorld): Decision {
    const finalizers = namespace.spec?.finalizers ?? []
    if (namespace.metadata.deletionTimestamp === undefined || !finalizers.includes(FINALIZER)) return { actions: [] }
    if (contents.length === 0) {
      const object = { ...namespace, spec: { ...namespace.spec, finalizers: finalizers.filter((one) => one !== FINALIZER) } }
      return { actions: [{ do: 'update', resource: 'namespaces', subresource: 'finalize', object }] }
    }
    const actions = contents.filter((one) => one.metadata.deletionTimestamp === undefined).map((one) => deletion(one, 'Background'))
    const status = remainingStatus(namespace, contents, nowMs)
    if (!isDeepStrictEqual(status, namespace.status)) {
      const object = { ...namespace, status }
      actions.push({ do: 'update', resource: 'namespaces', subresource: 'status', object })
    }
    return { actions, requeueAfterMs: LOOK_AGAIN_MS }
  }
workloads/cron-job.ts: |
  import { localTime, nextDay, nextHour } from '#kit/cron/local-time.ts'
  import type { CronJob, Job, Stored } from '#kit/api/objects.ts'
  import type { CronFields } from '#kit/cron/schedule.ts'

  const MINUTE_MS = 60_000
  const HOUR_MS = 60 * MINUTE_MS
  const LONGEST_MS = 8 * 366 * 24 * HOUR_MS

  export function nextTime(fields: CronFields, afterMs: number): number | undefined {
    const zone = fields.timeZone
    let ms = (Math.floor(afterMs / MINUTE_MS) + 1) * MINUTE_MS
    while (ms <= afterMs + LONGEST_MS) {
      const clock = localTime(ms, zone)
      const byMonth = fields.daysOfMonth.has(clock.dayOfMonth)
      const byWeek = fields.daysOfWeek.has(clock.dayOfWeek)
      const dayFits = fields.anyDayOfMonth || fields.anyDayOfWeek ? byMonth && byWeek : byMonth || byWeek
      if (!fields.months.has(clock.month) || !dayFits) ms = nextDay(ms, zone)
      else if (!fields.hours.has(clock.hour)) ms = nextHour(ms, zone)
      else if (!fields.minutes.has(clock.minute)) ms += MINUTE_MS
      else return ms
    }
    return undefined
  }

  export function latestDue(
    fields: CronFields,
    sinceMs: number,
    nowMs: number,
    deadlineSeconds?: number,
  ): number | undefined {
    const floorMs = deadlineSeconds === undefined ? sinceMs : Math.max(sinceMs, nowMs - deadlineSeconds * 1000 - 1)
    for (let spanMs = HOUR_MS; ; spanMs *= 24) {
      const fromMs = Math.max(floorMs, nowMs - spanMs)
      let last: number | undefined
      for (let ms = nextTime(fields, fromMs); ms !== undefined && ms <= nowMs; ms = nextTime(fields, ms)) last = ms
      if (last !== undefined || fromMs === floorMs) return last
    }
  }

  export interface CronStep {
    readonly create?: string
    readonly replace: readonly Stored<Job>[]
    readonly isForbidden?: true
  }

  export function cronStep(
    cronJob: Stored<CronJob>,
    activeJobs: readonly Stored<Job>[],
    dueMs: number | undefined,
  ): CronStep {
    if (dueMs === undefined || cronJob.spec?.suspend) return { replace: [] }
    const create = `${cronJob.metadata.name}-${dueMs / MINUTE_MS}`
    const earlier = activeJobs.filter((job) => job.metadata.name !== create)
    const policy = cronJob.spec?.concurrencyPolicy
    if (policy === 'Forbid' && earlier.length > 0) return { replace: [], isForbidden: true }
    return { create, replace: policy === 'Replace' ? earlier : [] }
  }
workloads/autoscaler.ts: |
  const TOLERANCE = 0.1

  export interface PodUsage {
    readonly request: number
    readonly usage?: number
  }

  export function proposedReplicas(
    current: number,
    pods: readonly PodUsage[],
    targetPercent: number,
  ): number | undefined {
    const measured = pods.filter((pod) => pod.usage !== undefined)
    if (measured.length === 0) return undefined
    // A ratio is kept as a fraction, so that exactly 10 % and whole results are not spoilt by rounding.
    const ratioOf = (list: readonly PodUsage[], unknownPercent: number) => ({
      used: list.reduce((sum, pod) => sum + (pod.usage === undefined ? pod.request * unknownPercent : pod.usage * 100), 0),
      wanted: list.reduce((sum, pod) => sum + pod.request * targetPercent, 0),
    })
    const isClose = ({ used, wanted }: { used: number; wanted: number }) => Math.abs(used - wanted) / wanted <= TOLERANCE
    const first = ratioOf(measured, 0)
    if (isClose(first)) return current
    const shrinks = first.used < first.wanted
    const second = ratioOf(pods, shrinks ? Math.max(100, targetPercent) : 0)
    if (isClose(second) || shrinks !== second.used < second.wanted) return current
    return Math.ceil((second.used * current) / second.wanted)
  }

  export interface Proposal {
    readonly atMs: number
    readonly replicas: number
  }

  export function stabilized(
    current: number,
    history: readonly Proposal[],
    proposed: number,
    nowMs: number,
    windowMs: number,
  ): number {
    if (proposed >= current) return proposed
    const recent = history.filter(({ atMs }) => nowMs - atMs <= windowMs).map(({ replicas }) => replicas)
    return Math.min(current, Math.max(proposed, ...recent))
  }

  export interface ScaleLimits {
    readonly min: number
    readonly max: number
    readonly down: number
    readonly up: number
  }

  export function withinLimits(wanted: number, { min, max, down, up }: ScaleLimits): number {
    const slowed = Math.min(up, Math.max(down, wanted))
    return Math.min(max, Math.max(min, slowed))
  }
