# The steps that show harm, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
queue.ts: |
  import { objectKey } from '#kit/api/objects.ts'
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { QueuedPod } from '#kit/contracts/scheduling.ts'

  const FIRST_BACKOFF_MS = 1_000
  const LAST_BACKOFF_MS = 10_000
  const LONGEST_UNSCHEDULABLE_MS = 5 * 60_000

  export function backoffMs(attempts: number): number {
    return Math.min(FIRST_BACKOFF_MS * 2 ** (attempts - 1), LAST_BACKOFF_MS)
  }

  export function goesBefore(a: QueuedPod, b: QueuedPod): boolean {
    const priority = (queued: QueuedPod) => queued.pod.spec?.priority ?? 0
    if (priority(a) !== priority(b)) return priority(a) > priority(b)
    return a.sinceMs < b.sinceMs
  }

  export class SchedulingQueue {
    readonly #active = new Map<string, QueuedPod>()
    readonly #backoff = new Map<string, QueuedPod>()
    readonly #unschedulable = new Map<string, QueuedPod>()
    #moves = 0

    add(pod: Pod, nowMs: number): void {
      const key = objectKey(pod)
      for (const place of [this.#active, this.#backoff, this.#unschedulable]) {
        const old = place.get(key)
        if (!old) continue
        place.set(key, { ...old, pod })
        if (place === this.#unschedulable && wishesOf(old.pod) !== wishesOf(pod)) this.#wake(key, nowMs)
        return
      }
      this.#active.set(key, { pod, attempts: 0, sinceMs: nowMs, movesSeen: 0 })
    }

    #wake(key: string, nowMs: number) {
      const q = this.#unschedulable.get(key)!
      this.#unschedulable.delete(key)
      if (pauseEndMs(q) <= nowMs) this.#active.set(key, q)
      else this.#backoff.set(key, q)
    }

    remove(key: string): void {
      this.#active.delete(key)
      this.#backoff.delete(key)
      this.#unschedulable.delete(key)
    }

    pop(nowMs: number): QueuedPod | undefined {
      for (const [key, q] of this.#backoff) {
        if (pauseEndMs(q) <= nowMs) {
          this.#backoff.delete(key)
          this.#active.set(key, q)
        }
      }
      for (const [key, q] of [...this.#unschedulable]) {
        if (nowMs - q.sinceMs >= LONGEST_UNSCHEDULABLE_MS) this.#wake(key, nowMs)
      }
      let best: QueuedPod | undefined
      for (const q of this.#active.values()) if (!best || goesBefore(q, best)) best = q
      if (!best) return undefined
      this.#active.delete(objectKey(best.pod))
      return { ...best, attempts: best.attempts + 1, movesSeen: this.#moves }
    }

    retryLater(failed: QueuedPod, nowMs: number, why: 'unschedulable' | 'error'): void {
      const q = { ...failed, sinceMs: nowMs }
      const key = objectKey(q.pod)
      if (why === 'error' || this.#moves > failed.movesSeen) this.#backoff.set(key, q)
      else this.#unschedulable.set(key, q)
    }

    moveAll(nowMs: number): void {
      this.#moves++
      for (const key of [...this.#unschedulable.keys()]) this.#wake(key, nowMs)
    }

    moveSome(isHelped: (pod: Pod) => boolean, nowMs: number): void {
      const others = [...this.#unschedulable].filter(([, { pod }]) => !isHelped(pod))
      for (const [key] of others) this.#unschedulable.delete(key)
      this.moveAll(nowMs)
      for (const [key, queued] of others) this.#unschedulable.set(key, queued)
    }

    nextDueMs(): number | undefined {
      const due = [
        ...[...this.#backoff.values()].map(pauseEndMs),
        ...[...this.#unschedulable.values()].map(({ sinceMs }) => sinceMs + LONGEST_UNSCHEDULABLE_MS),
      ]
      return due.length === 0 ? undefined : due.reduce((a, b) => Math.min(a, b))
    }

    sizes(): { active: number; backoff: number; unschedulable: number } {
      return { active: this.#active.size, backoff: this.#backoff.size, unschedulable: this.#unschedulable.size }
    }
  }

  function pauseEndMs({ sinceMs, attempts }: QueuedPod): number {
    return sinceMs + backoffMs(attempts)
  }

  function wishesOf({ spec, metadata }: Pod): string {
    // The order of fields can change with any write, so they are sorted.
    const sorted = (fields: object) => Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)))
    return JSON.stringify([spec, metadata?.labels], (_, value) => (value?.constructor === Object ? sorted(value) : value))
  }
pod-requests.ts: |
  import { addAmounts, maxAmounts, parseAmounts } from '#scheduler/given/resource-amounts.ts'
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Container, Pod } from '#kit/api/objects.ts'
  import type { ResourceAmounts } from '#kit/contracts/scheduling.ts'

  export const SCORING_DEFAULTS: ResourceAmounts = { cpu: 100, memory: 200 * 1024 * 1024 }

  export function podRequests(pod: Pod, defaults: ResourceAmounts = {}): ResourceAmounts {
    const need = (c: Container) => ({ ...defaults, ...parseAmounts(c.resources?.requests) })
    let sidecars: ResourceAmounts = {}
    let peak: ResourceAmounts = {}
    for (const c of pod.spec?.initContainers ?? []) {
      if (isSidecar(c)) sidecars = addAmounts(sidecars, need(c))
      else peak = maxAmounts(peak, addAmounts(sidecars, need(c)))
    }
    let apps = sidecars
    for (const c of pod.spec?.containers ?? []) apps = addAmounts(apps, need(c))
    return addAmounts(maxAmounts(apps, peak), parseAmounts(pod.spec?.overhead))
  }

  function isSidecar(container: Container): boolean {
    return (container as { restartPolicy?: string }).restartPolicy === 'Always'
  }
cache.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Node, Pod } from '#kit/api/objects.ts'
  import type { NodeInfo } from '#kit/contracts/scheduling.ts'
  import { createNodeInfo, podIdentity, withoutPod, withPod } from '#scheduler/given/node-info.ts'

  interface CachedPod {
    readonly pod: Pod
    readonly nodeName: string
    readonly assumed: boolean
  }

  export class NodeCache {
    readonly #nodes = new Map<string, NodeInfo>()
    readonly #pods = new Map<string, CachedPod>()

    setNode(node: Node): void {
      const name = node.metadata!.name!
      const pods = [...this.#pods.values()].filter((p) => p.nodeName === name).map((p) => p.pod)
      this.#nodes.set(name, createNodeInfo(node, pods))
    }

    removeNode(name: string): void {
      this.#nodes.delete(name)
    }

    assume(pod: Pod, nodeName: string): void {
      if (this.#pods.has(podIdentity(pod))) throw new Error('already there')
      this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: true })
      const info = this.#nodes.get(nodeName)
      if (info) this.#nodes.set(nodeName, withPod(info, pod))
    }

    forget(pod: Pod): void {
      if (this.isAssumed(pod)) this.removePod(pod)
    }

    isAssumed(pod: Pod): boolean {
      return this.#pods.get(podIdentity(pod))?.assumed ?? false
    }

    setPod(pod: Pod): void {
      this.removePod(pod)
      if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return
      const nodeName = pod.spec!.nodeName!
      this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: false })
      const info = this.#nodes.get(nodeName)
      if (info) this.#nodes.set(nodeName, withPod(info, pod))
    }

    removePod(pod: Pod): void {
      const known = this.#pods.get(podIdentity(pod))
      if (!known) return
      this.#pods.delete(podIdentity(pod))
      const info = this.#nodes.get(known.nodeName)
      if (info) this.#nodes.set(info.name, withoutPod(info, pod))
    }

    snapshot(): readonly NodeInfo[] {
      return [...this.#nodes.values()]
    }
  }
filters/resources.ts: |
  import { FITS, unschedulable } from '#scheduler/given/filters/filter-result.ts'
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { FilterPlugin, FilterResult, NodeInfo, ResourceAmounts } from '#kit/contracts/scheduling.ts'
  import { podRequests } from '../pod-requests.ts'

  export const nodeResourcesFilter: FilterPlugin = {
    name: 'NodeResourcesFit',
    forPod(pod: Pod) {
      const requests = podRequests(pod)
      return (node) => fitsResources(requests, node)
    },
  }

  export function fitsResources(requests: ResourceAmounts, node: NodeInfo): FilterResult {
    const reasons: string[] = []
    for (const [name, amount] of Object.entries(requests)) {
      const left = (node.allocatable[name] ?? 0) - (node.requested[name] ?? 0)
      if (amount > 0 && amount > left) reasons.push(`Insufficient ${name}`)
    }
    if (node.pods.length >= (node.allocatable.pods ?? 0)) reasons.push('Too many pods')
    return reasons.length ? unschedulable(...reasons) : FITS
  }
filters/ports.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { FilterPlugin, FilterResult, HostPort, NodeInfo } from '#kit/contracts/scheduling.ts'
  import { FITS, unschedulable } from '#scheduler/given/filters/filter-result.ts'
  import { hostPortsOf } from '#scheduler/given/node-info.ts'

  export const nodePortsFilter: FilterPlugin = {
    name: 'NodePorts',
    // Most pods want no port of the node. For them, there is nothing to ask.
    forPod: (pod) => (hostPortsOf(pod).length === 0 ? () => FITS : (node) => hasFreePorts(pod, node)),
  }

  export function hasFreePorts(pod: Pod, node: NodeInfo): FilterResult {
    for (const want of hostPortsOf(pod)) {
      if (node.usedPorts.some((used) => portsCollide(want, used)))
        return unschedulable("node(s) didn't have free ports for the requested pod ports")
    }
    return FITS
  }

  export function portsCollide(a: HostPort, b: HostPort): boolean {
    if (a.hostPort !== b.hostPort || a.protocol !== b.protocol) return false
    return a.hostIP === b.hostIP || a.hostIP === '0.0.0.0' || b.hostIP === '0.0.0.0'
  }
filters/node-name.ts: |
  import { FITS, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'

  export const nodeNameFilter: FilterPlugin = {
    name: 'NodeName',
    forPod: (pod) => (node) => hasRequestedName(pod, node),
  }

  export function hasRequestedName(pod: Pod, node: NodeInfo): FilterResult {
    const wanted = pod.spec?.nodeName
    if (!wanted || wanted === node.name) return FITS
    return unschedulableAndUnresolvable("node(s) didn't match the requested node name")
  }
scheduling-cycle.ts: |
  import { FILTERS, SCORES } from '#scheduler/given/registry.ts'
  import { fitErrorMessage } from './fit-error.ts'
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { NodeInfo, NodeRejection, SchedulingDecision, ScoreCard } from '#kit/contracts/scheduling.ts'

  export function schedulePod(pod: Pod, nodes: readonly NodeInfo[], tieBreak: number): SchedulingDecision {
    const { feasible, rejections } = findFeasibleNodes(pod, nodes)
    if (feasible.length === 0) return { scheduled: false, message: fitErrorMessage(pod, rejections), rejections }
    if (feasible.length === 1) return { scheduled: true, nodeName: feasible[0]!.name }
    const scores = scoreNodes(pod, feasible, nodes)
    return { scheduled: true, nodeName: pickNode(scores, tieBreak), scores }
  }

  export function findFeasibleNodes(
    pod: Pod,
    nodes: readonly NodeInfo[],
  ): { feasible: NodeInfo[]; rejections: NodeRejection[] } {
    const checks = FILTERS.map((f) => ({ plugin: f.name, check: f.forPod(pod, nodes) }))
    const feasible: NodeInfo[] = []
    const rejections: NodeRejection[] = []
    next: for (const node of nodes) {
      for (const { plugin, check } of checks) {
        const result = check(node)
        if (result.fits) continue
        rejections.push({ node: node.name, plugin, reasons: result.reasons, evictionMayHelp: result.evictionMayHelp })
        continue next
      }
      feasible.push(node)
    }
    return { feasible, rejections }
  }

  export function scoreNodes(pod: Pod, feasible: readonly NodeInfo[], all: readonly NodeInfo[]): ScoreCard {
    const byPlugin: Record<string, number[]> = {}
    const totals = feasible.map(() => 0)
    for (const { plugin, weight } of SCORES) {
      const scores = plugin.score(pod, feasible, all)
      if (!scores) continue
      byPlugin[plugin.name] = scores.map((s) => s * weight)
      scores.forEach((s, i) => (totals[i]! += s * weight))
    }
    return { nodes: feasible.map((n) => n.name), byPlugin, totals }
  }

  export function pickNode({ nodes, totals }: ScoreCard, tieBreak: number): string {
    const top = Math.max(...totals)
    const best = nodes.filter((_, i) => totals[i] === top)
    return best[Math.floor(tieBreak * best.length)]!
  }
fit-error.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { NodeRejection } from '#kit/contracts/scheduling.ts'

  export function fitErrorMessage(pod: Pod, rejections: readonly NodeRejection[]): string {
    if (rejections.length === 0) return 'no nodes available to schedule pods'
    const first = summarize(rejections.map((r) => r.reasons))
    if (pod.spec?.preemptionPolicy === 'Never') return `${first} preemption: not eligible due to preemptionPolicy=Never.`
    const second = rejections.map((r) => [
      r.evictionMayHelp ? 'No preemption victims found for incoming pod' : 'Preemption is not helpful for scheduling',
    ])
    return `${first} preemption: ${summarize(second)}`
  }

  export function summarize(reasonsByNode: readonly (readonly string[])[]): string {
    const counts = new Map<string, number>()
    for (const reason of reasonsByNode.flat()) counts.set(reason, (counts.get(reason) ?? 0) + 1)
    const parts = [...counts].map(([reason, n]) => `${n} ${reason}`).sort()
    return `0/${reasonsByNode.length} nodes are available: ${parts.join(', ')}.`
  }
announcements.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Binding, Event, Pod, PodCondition } from '#kit/api/objects.ts'

  export const SCHEDULER_NAME = 'default-scheduler'

  export function bindingOf(pod: Pod, nodeName: string): Binding {
    const { name, namespace, uid } = pod.metadata ?? {}
    return { apiVersion: 'v1', kind: 'Binding', metadata: { name, namespace, uid }, target: { kind: 'Node', name: nodeName } }
  }

  export function notScheduled(reason: 'Unschedulable' | 'SchedulerError', message: string): PodCondition {
    return { type: 'PodScheduled', status: 'False', reason, message }
  }

  export interface Announcement {
    readonly type: 'Normal' | 'Warning'
    readonly reason: 'Scheduled' | 'FailedScheduling' | 'Preempted'
    readonly action: 'Binding' | 'Scheduling' | 'Preempting'
    readonly note: string
  }

  export function scheduledAnnouncement(pod: Pod, nodeName: string): Announcement {
    const note = `Successfully assigned ${pod.metadata?.namespace}/${pod.metadata?.name} to ${nodeName}`
    return { type: 'Normal', reason: 'Scheduled', action: 'Binding', note }
  }

  export function failedAnnouncement(message: string): Announcement {
    return { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note: message }
  }

  export function eventOf(pod: Pod, said: Announcement, nowMs: number): Event {
    const { namespace = 'default', name = '', uid, resourceVersion } = pod.metadata ?? {}
    return {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { namespace, name: `${name}.${(nowMs * 1_000_000).toString(16)}` },
      eventTime: microTime(nowMs),
      reportingController: SCHEDULER_NAME,
      reportingInstance: SCHEDULER_NAME,
      regarding: { apiVersion: 'v1', kind: 'Pod', namespace, name, uid, resourceVersion },
      ...said,
    }
  }

  export function microTime(nowMs: number): string {
    return new Date(nowMs).toISOString().replace('Z', '000Z')
  }
filters/taints.ts: |
  import { FITS, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
  import { tolerates } from '../tolerations.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'

  export const taintTolerationFilter: FilterPlugin = {
    name: 'TaintToleration',
    forPod: (pod) => (node) => toleratesTaints(pod, node),
  }

  export function toleratesTaints(pod: Pod, node: NodeInfo): FilterResult {
    const bad = (node.node.spec?.taints ?? []).find((t) => t.effect !== 'PreferNoSchedule' && !tolerates(pod, t))
    return bad ? unschedulableAndUnresolvable(`node(s) had untolerated taint {${bad.key}: ${bad.value ?? ''}}`) : FITS
  }
tolerations.ts: |
  import type { Pod, Taint, Toleration } from '#kit/api/objects.ts'

  export function tolerationCovers(toleration: Toleration, taint: Taint): boolean {
    if (toleration.key && toleration.key !== taint.key) return false
    if (toleration.effect && toleration.effect !== taint.effect) return false
    return toleration.operator === 'Exists' || (toleration.value ?? '') === (taint.value ?? '')
  }

  export function tolerates(pod: Pod, taint: Taint): boolean {
    return (pod.spec?.tolerations ?? []).some((toleration) => tolerationCovers(toleration, taint))
  }
scores/least-allocated.ts: |
  import type { NodeInfo, ResourceAmounts, ScorePlugin } from '#kit/contracts/scheduling.ts'
  import { podRequests, SCORING_DEFAULTS } from '../pod-requests.ts'

  export const nodeResourcesScore: ScorePlugin = {
    name: 'NodeResourcesFit',
    score(pod, feasible) {
      const requests = podRequests(pod, SCORING_DEFAULTS)
      return feasible.map((node) => leastAllocatedScore(requests, node))
    },
  }

  export function leastAllocatedScore(requests: ResourceAmounts, node: NodeInfo): number {
    const percents = ['cpu', 'memory']
      .filter((r) => node.allocatable[r])
      .map((r) => {
        const total = node.allocatable[r]!
        const left = Math.max(0, total - (node.requestedForScoring[r] ?? 0) - (requests[r] ?? 0))
        return Math.floor((left / total) * 100)
      })
    if (percents.length === 0) return 0
    return Math.floor(percents.reduce((a, b) => a + b) / percents.length)
  }
scores/normalize.ts: |
  export const MAX_SCORE = 100

  export function normalizeScores(counts: readonly number[], lowestIsBest = false): number[] {
    const max = Math.max(...counts)
    return counts.map((c) => {
      const s = max === 0 ? 0 : Math.floor((c / max) * MAX_SCORE)
      return lowestIsBest ? MAX_SCORE - s : s
    })
  }
filters/topology-spread.ts: |
  import { matchesLabelSelector } from '#kit/api/selectors.ts'
  import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
  import type { Pod } from '#kit/api/objects.ts'
  import type { FilterPlugin, FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'
  import { FITS, unschedulable, unschedulableAndUnresolvable } from '#scheduler/given/filters/filter-result.ts'
  import { domainOf } from '../pod-affinity-terms.ts'
  import { countSelected, countsNode, hasAllDomains, spreadConstraints } from '../topology-spread.ts'

  export interface CountedConstraint {
    readonly constraint: TopologySpreadConstraint
    readonly podsByDomain: ReadonlyMap<string, number>
  }

  export const topologySpreadFilter: FilterPlugin = {
    name: 'PodTopologySpread',
    forPod(pod, nodes) {
      if (spreadConstraints(pod, 'DoNotSchedule').length === 0) return () => FITS
      const counted = countDomains(pod, nodes)
      return (node) => fitsSpread(pod, node, counted)
    },
  }

  export function countDomains(pod: Pod, nodes: readonly NodeInfo[]): CountedConstraint[] {
    const constraints = spreadConstraints(pod, 'DoNotSchedule')
    return constraints.map((constraint) => {
      const podsByDomain = new Map<string, number>()
      for (const node of nodes) {
        if (!hasAllDomains(node, constraints) || !countsNode(constraint, pod, node)) continue
        const d = domainOf(node, constraint.topologyKey)!
        podsByDomain.set(d, (podsByDomain.get(d) ?? 0) + countSelected(constraint, pod, node))
      }
      return { constraint, podsByDomain }
    })
  }

  export function fitsSpread(pod: Pod, node: NodeInfo, counted: readonly CountedConstraint[]): FilterResult {
    const reason = "node(s) didn't match pod topology spread constraints"
    for (const { constraint, podsByDomain } of counted) {
      const d = domainOf(node, constraint.topologyKey)
      if (d === undefined) return unschedulableAndUnresolvable(`${reason} (missing required label)`)
      const fewest = podsByDomain.size < (constraint.minDomains ?? 1) ? 0 : Math.min(...podsByDomain.values())
      const self = matchesLabelSelector(constraint.labelSelector, pod.metadata?.labels) ? 1 : 0
      if ((podsByDomain.get(d) ?? 0) + self - fewest > constraint.maxSkew) return unschedulable(reason)
    }
    return FITS
  }
preemption.ts: |
  import { createNodeInfo, withPod } from '#scheduler/given/node-info.ts'
  import { compareImportance, isBeingPreempted, priorityOf, protects, startedMs } from '#scheduler/given/preemption/importance.ts'
  import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
  import type { FilterResult, NodeInfo } from '#kit/contracts/scheduling.ts'

  export interface Candidate {
    readonly nodeName: string
    readonly victims: readonly Pod[]
    readonly violations: number
  }

  export function whyNotEligible(pod: Pod, nominated: NodeInfo | undefined): string | undefined {
    if (pod.spec?.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.'
    if (nominated?.pods.some((p) => priorityOf(p) < priorityOf(pod) && isBeingPreempted(p)))
      return 'not eligible due to a terminating pod on the nominated node.'
    return undefined
  }

  export function violatingPods(pods: readonly Pod[], budgets: readonly PodDisruptionBudget[]): Pod[] {
    const left = budgets.map((b) => b.status?.disruptionsAllowed ?? 0)
    return pods.filter((pod) => {
      let bad = false
      for (const [i, b] of budgets.entries()) if (protects(b, pod) && --left[i]! < 0) bad = true
      return bad
    })
  }

  export function selectVictims(
    pod: Pod,
    node: NodeInfo,
    budgets: readonly PodDisruptionBudget[],
    check: (node: NodeInfo) => FilterResult,
  ): Candidate | undefined {
    const lower = node.pods.filter((p) => priorityOf(p) < priorityOf(pod)).sort(compareImportance)
    let info = createNodeInfo(node.node, node.pods.filter((p) => !lower.includes(p)))
    if (lower.length === 0 || !check(info).fits) return undefined
    const guarded = violatingPods(lower, budgets)
    const victims: Pod[] = []
    for (const p of [...guarded, ...lower.filter((p) => !guarded.includes(p))]) {
      const next = withPod(info, p)
      if (check(next).fits) info = next
      else victims.push(p)
    }
    victims.sort(compareImportance)
    return { nodeName: node.name, victims, violations: victims.filter((p) => guarded.includes(p)).length }
  }

  export function pickCandidate(candidates: readonly Candidate[]): Candidate {
    const top = (c: Candidate) => [...c.victims].sort(compareImportance)[0]!
    const sum = (c: Candidate) => c.victims.reduce((s, p) => s + priorityOf(p) + 2 ** 31, 0)
    return [...candidates].sort(
      (a, b) =>
        a.violations - b.violations ||
        priorityOf(top(a)) - priorityOf(top(b)) ||
        sum(a) - sum(b) ||
        a.victims.length - b.victims.length ||
        startedMs(top(b)) - startedMs(top(a)) ||
        0,
    )[0]!
  }
