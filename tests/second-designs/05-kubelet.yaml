# The steps that show harm, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
restart-policy.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Container, Pod } from '#kit/api/objects.ts'
  import { criAnnotations } from '#kit/contracts/cri.ts'
  import { latestContainer, type RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'

  export function shouldRestart(pod: Pod, containerName: string, status: RuntimePodStatus): boolean {
    if (pod.metadata?.deletionTimestamp) return false
    const last = latestContainer(status, containerName)
    if (!last || last.state === 'CONTAINER_CREATED' || last.state === 'CONTAINER_UNKNOWN') return true
    if (last.state === 'CONTAINER_RUNNING') return false
    const policy = pod.spec?.restartPolicy ?? 'Always'
    return policy === 'Always' || (policy === 'OnFailure' && last.exitCode !== 0)
  }

  export function containerHash(container: Container): string {
    let hash = 0x811c9dc5
    for (const byte of Buffer.from(JSON.stringify([container.name, container.image]))) {
      hash = Math.imul(hash ^ byte, 0x01000193) >>> 0
    }
    return hash.toString(16)
  }

  export function definitionChanged(container: Container, annotations: Readonly<Record<string, string>>): boolean {
    const made = annotations[criAnnotations.containerHash]
    return made !== undefined && made !== containerHash(container)
  }
pod-actions.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { Pod } from '#kit/api/objects.ts'
  import { latestContainer, type RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
  import { definitionChanged, shouldRestart } from './restart-policy.ts'

  export interface ContainerToKill {
    readonly id: string
    readonly name: string
    readonly message: string
  }

  export interface PodActions {
    readonly killPod: boolean
    readonly createSandbox: boolean
    readonly attempt: number
    readonly sandboxId: string | undefined
    readonly containersToKill: readonly ContainerToKill[]
    readonly containersToStart: readonly string[]
  }

  export interface FailedProbes {
    readonly liveness: readonly string[]
    readonly startup: readonly string[]
  }

  export const noFailedProbes: FailedProbes = { liveness: [], startup: [] }

  export function sandboxToCreate(status: RuntimePodStatus): { create: boolean; attempt: number; sandboxId?: string } {
    const [newest] = status.sandboxes
    if (!newest) return { create: true, attempt: 0 }
    const ready = status.sandboxes.filter((s) => s.state === 'SANDBOX_READY')
    const create = newest.state !== 'SANDBOX_READY' || ready.length > 1
    return { create, attempt: newest.metadata.attempt + (create ? 1 : 0), sandboxId: newest.id }
  }

  export type InitProgress =
    | { readonly kind: 'done' }
    | { readonly kind: 'start'; readonly name: string }
    | { readonly kind: 'wait' }
    | { readonly kind: 'failed' }

  export function initProgress(pod: Pod, status: RuntimePodStatus): InitProgress {
    const inits = pod.spec?.initContainers ?? []
    const here = { ...status, containers: status.containers.filter((c) => c.podSandboxId === status.sandboxes[0]?.id) }
    if (inits.length === 0 || pod.spec!.containers.some((c) => latestContainer(here, c.name))) return { kind: 'done' }
    const i = inits.findLastIndex((c) => latestContainer(here, c.name))
    if (i < 0) return { kind: 'start', name: inits[0]!.name }
    const name = inits[i]!.name
    const last = latestContainer(here, name)!
    if (last.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
    if (last.state !== 'CONTAINER_EXITED') return { kind: 'start', name }
    if (succeeded(here, name)) return inits[i + 1] ? { kind: 'start', name: inits[i + 1]!.name } : { kind: 'done' }
    return pod.spec?.restartPolicy === 'Never' ? { kind: 'failed' } : { kind: 'start', name }
  }

  function succeeded(status: RuntimePodStatus, name: string): boolean {
    const last = latestContainer(status, name)
    return last?.state === 'CONTAINER_EXITED' && last.exitCode === 0
  }

  export function computePodActions(
    pod: Pod,
    status: RuntimePodStatus,
    failedProbes: FailedProbes = noFailedProbes,
  ): PodActions {
    const { create, attempt, sandboxId } = sandboxToCreate(status)
    const policy = pod.spec?.restartPolicy ?? 'Always'
    const apps = pod.spec?.containers ?? []
    const idle: PodActions = { killPod: false, createSandbox: false, attempt, sandboxId, containersToKill: [], containersToStart: [] }
    if (create) {
      let todo = apps.filter((c) => !(policy === 'OnFailure' && succeeded(status, c.name)))
      if (policy === 'Never' && status.containers.length > 0) todo = []
      if (todo.length === 0) return { ...idle, killPod: true }
      const firstInit = pod.spec?.initContainers?.[0]
      return { ...idle, killPod: true, createSandbox: true, containersToStart: firstInit ? [firstInit.name] : todo.map((c) => c.name) }
    }
    const init = initProgress(pod, status)
    if (init.kind === 'start') return { ...idle, containersToStart: [init.name] }
    if (init.kind === 'wait') return idle
    if (init.kind === 'failed') return { ...idle, killPod: true }

    const toKill: ContainerToKill[] = []
    const toStart: string[] = []
    let staying = 0
    for (const c of apps) {
      const last = latestContainer(status, c.name)
      if (shouldRestart(pod, c.name, status)) toStart.push(c.name)
      if (last?.state !== 'CONTAINER_RUNNING') continue
      const probe = (['liveness', 'startup'] as const).find((k) => failedProbes[k].includes(last.id))
      const changed = definitionChanged(c, last.annotations)
      if (!changed && !probe) {
        staying++
        continue
      }
      const again = changed || policy !== 'Never'
      const why = changed ? 'definition changed' : `failed ${probe} probe`
      toKill.push({ id: last.id, name: c.name, message: `Container ${c.name} ${why}${again ? ', will be restarted' : ''}` })
      if (again) toStart.push(c.name)
    }
    return { ...idle, killPod: staying === 0 && toStart.length === 0, containersToKill: toKill, containersToStart: toStart }
  }
backoff.ts: |
  export const FIRST_BACKOFF_MS = 10_000
  export const MAX_BACKOFF_MS = 300_000
  export const FORGIVEN_AFTER_MS = 2 * MAX_BACKOFF_MS

  interface Entry {
    pauseMs: number
    updatedMs: number
  }

  export class Backoff {
    readonly #entries = new Map<string, Entry>()

    pauseMs(key: string): number {
      return this.#entries.get(key)?.pauseMs ?? 0
    }

    remainingMs(key: string, sinceMs: number, nowMs: number): number {
      const entry = this.#entries.get(key)
      if (!entry || isForgiven(entry, sinceMs)) return 0
      return Math.max(0, sinceMs + entry.pauseMs - nowMs)
    }

    next(key: string, sinceMs: number, nowMs: number): void {
      const entry = this.#entries.get(key)
      const pauseMs = !entry || isForgiven(entry, sinceMs) ? FIRST_BACKOFF_MS : Math.min(2 * entry.pauseMs, MAX_BACKOFF_MS)
      this.#entries.set(key, { pauseMs, updatedMs: nowMs })
    }

    forget(prefix: string): void {
      for (const key of [...this.#entries.keys()]) if (key.startsWith(prefix)) this.#entries.delete(key)
    }
  }

  export type StartDecision =
    | { readonly start: true }
    | {
        readonly start: false
        readonly reason: 'CrashLoopBackOff'
        readonly message: string
        readonly retryAfterMs: number
      }

  export interface ContainerIdentity {
    readonly podName: string
    readonly podNamespace: string
    readonly podUid: string
    readonly containerName: string
    readonly containerHash: string
  }

  export function decideStart(
    backoff: Backoff,
    { podName, podNamespace, podUid, containerName, containerHash }: ContainerIdentity,
    lastFinishedMs: number | undefined,
    nowMs: number,
  ): StartDecision {
    if (lastFinishedMs === undefined) return { start: true }
    const key = `${podUid}/${containerName}/${containerHash}`
    const left = backoff.remainingMs(key, lastFinishedMs, nowMs)
    if (left > 0) {
      const message = `back-off ${formatDuration(backoff.pauseMs(key))} restarting failed container=${containerName} pod=${podName}_${podNamespace}(${podUid})`
      return { start: false, reason: 'CrashLoopBackOff', message, retryAfterMs: left }
    }
    backoff.next(key, lastFinishedMs, nowMs)
    return { start: true }
  }

  export function formatDuration(ms: number): string {
    const seconds = Math.round(ms / 1000)
    return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`
  }

  function isForgiven(entry: Entry, sinceMs: number): boolean {
    return sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS
  }
pleg.ts: |
  import type { Container, ContainerState, PodSandbox } from '#kit/contracts/cri.ts'

  export type PlegState = 'running' | 'exited' | 'unknown' | 'non-existent'

  export interface PlegRecord {
    readonly podUid: string
    readonly id: string
    readonly state: Exclude<PlegState, 'non-existent'>
  }

  export interface PodLifecycleEvent {
    readonly podUid: string
    readonly type: 'ContainerStarted' | 'ContainerDied' | 'ContainerRemoved' | 'ContainerChanged'
    readonly id: string
  }

  const plegStates: Record<ContainerState, PlegRecord['state']> = {
    CONTAINER_CREATED: 'unknown',
    CONTAINER_RUNNING: 'running',
    CONTAINER_EXITED: 'exited',
    CONTAINER_UNKNOWN: 'unknown',
  }

  export function plegRecords(
    containers: readonly (Container & { podUid: string })[],
    sandboxes: readonly PodSandbox[],
  ): PlegRecord[] {
    return [
      ...containers.map(({ podUid, id, state }) => ({ podUid, id, state: plegStates[state] })),
      ...sandboxes.map(({ metadata, id, state }) => ({
        podUid: metadata.uid,
        id,
        state: state === 'SANDBOX_READY' ? ('running' as const) : ('exited' as const),
      })),
    ]
  }

  export function lifecycleEvents(podUid: string, id: string, before: PlegState, after: PlegState): PodLifecycleEvent[] {
    if (before === after) return []
    const make = (...types: PodLifecycleEvent['type'][]) => types.map((type) => ({ podUid, id, type }))
    if (after === 'running') return make('ContainerStarted')
    if (after === 'exited') return make('ContainerDied')
    if (after === 'unknown') return make('ContainerChanged')
    return before === 'exited' ? make('ContainerRemoved') : make('ContainerDied', 'ContainerRemoved')
  }

  export function diffRelist(before: readonly PlegRecord[], after: readonly PlegRecord[]): PodLifecycleEvent[] {
    const stateIn = (list: readonly PlegRecord[], id: string): PlegState => list.find((r) => r.id === id)?.state ?? 'non-existent'
    const all = [...before, ...after.filter((r) => stateIn(before, r.id) === 'non-existent')]
    return all.flatMap(({ podUid, id }) => lifecycleEvents(podUid, id, stateIn(before, id), stateIn(after, id)))
  }

  export function podsToSync(events: readonly PodLifecycleEvent[]): string[] {
    return [...new Set(events.filter((e) => e.type !== 'ContainerRemoved').map((e) => e.podUid))]
  }
probes.ts: |
  import type { Probe } from '#kit/api/objects.ts'

  export type ProbeKind = 'startup' | 'liveness' | 'readiness'
  export type ProbeResult = 'success' | 'failure' | 'unknown'

  export interface ProbeState {
    readonly result: ProbeResult
    readonly lastAnswer: Exclude<ProbeResult, 'unknown'> | undefined
    readonly inARow: number
  }

  export function initialProbeState(kind: ProbeKind): ProbeState {
    return { result: kind === 'liveness' ? 'success' : kind === 'readiness' ? 'failure' : 'unknown', lastAnswer: undefined, inARow: 0 }
  }

  export function observeAnswer(
    state: ProbeState,
    answer: Exclude<ProbeResult, 'unknown'>,
    { successThreshold = 1, failureThreshold = 3 }: Probe,
  ): ProbeState {
    const inARow = state.lastAnswer === answer ? state.inARow + 1 : 1
    const needed = answer === 'success' ? successThreshold : failureThreshold
    return { result: inARow >= needed ? answer : state.result, lastAnswer: answer, inARow }
  }

  export function isProbeDue(
    kind: ProbeKind,
    { initialDelaySeconds = 0 }: Probe,
    container: { readonly startedAtMs: number; readonly hasStarted: boolean },
    nowMs: number,
  ): boolean {
    if (nowMs < container.startedAtMs + initialDelaySeconds * 1000) return false
    return kind === 'startup' ? !container.hasStarted : container.hasStarted
  }

  export function isHttpSuccess(statusCode: number): boolean {
    return statusCode >= 200 && statusCode < 400
  }
