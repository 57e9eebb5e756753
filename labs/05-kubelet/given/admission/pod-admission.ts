/**
 * Admission: before a kubelet starts a pod for the first time, it checks that the pod fits on its node.
 *
 * Pods are judged in rounds, one round at a time, so that two pods cannot get the same room. A round looks at all pods
 * of the node that have not been admitted yet. So the result does not depend on which pod's worker asks first.
 *
 * Guarantees:
 *
 * - A pod is refused only by what the API server says after the pod has arrived. The scheduler may know of a pod that
 *   has ended, or of a new label, before the kubelet's watch does.
 * - A pod that has started before is never refused, and neither is a static or a system-critical one. No pod is
 *   preempted to make room for them.
 *
 * Source: kubernetes `pkg/kubelet/kubelet.go` (HandlePodAdditions, canAdmitPod); issue 106884.
 */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import { isCritical, isStatic } from '../sync/pod-containers.ts'
import { type PodEnd, rejectionOf } from '../sync/pod-end.ts'
import { findMisfit, type NodeFacts } from './predicates.ts'
import { RefusedPods } from './refused-pods.ts'

export interface AdmissionOptions {
  readonly client: ApiClient
  readonly nodeName: string
  /** What the machine has. It counts only where the Node object does not say it. */
  readonly allocatable: Amounts
  /** The kubelet's own copies of its pods. They save a request as long as all pods fit. */
  readonly cachedPods?: () => readonly Stored<Pod>[]
  /** For a kubelet that ignores some fields of pods: returns the pod without them. */
  readonly simplify?: (pod: Stored<Pod>) => Stored<Pod>
  readonly clock: Clock
  readonly log: Log
}

export type Verdict =
  | { readonly kind: 'admitted' }
  | { readonly kind: 'refused'; readonly end: PodEnd }
  | { readonly kind: 'undecided'; readonly askAfterMs: number }

/** By the uid of each pod that has not ended: why it does not fit, or undefined if it is admitted. */
type Decisions = ReadonlyMap<string, PodEnd | undefined>

const ADMITTED: Verdict = { kind: 'admitted' }
const RETRY_MS = 1_000

export class PodAdmission {
  readonly #options: AdmissionOptions
  readonly #refused: RefusedPods
  /** The uids of admitted pods. Their status says so only a moment later. */
  #admitted = new Set<string>()
  #lastRound: Promise<unknown> = Promise.resolve()
  #nextRound: Promise<Decisions> | undefined

  constructor(options: AdmissionOptions) {
    this.#options = options
    this.#refused = new RefusedPods(options)
  }

  /** Rejects if the API server does not answer. The caller fails a pod that is refused. */
  async judge(pod: Stored<Pod>, isKnownToRuntime: boolean): Promise<Verdict> {
    const { uid } = pod.metadata
    if (isKnownToRuntime) this.#admitted.add(uid)
    if (this.isAdmitted(pod)) return ADMITTED
    const decisions = await this.#joinNextRound()
    // The pod has just ended or was deleted, which the caller will soon see, too.
    if (!decisions.has(uid)) return { kind: 'undecided', askAfterMs: RETRY_MS }
    const end = decisions.get(uid)
    if (!end) return ADMITTED
    const askAfterMs = this.#refused.delayOrNote(pod)
    return askAfterMs > 0 ? { kind: 'undecided', askAfterMs } : { kind: 'refused', end }
  }

  isAdmitted(pod: Stored<Pod>): boolean {
    return this.#admitted.has(pod.metadata.uid) || hasStarted(pod) || isStatic(pod)
  }

  /** A round that is already running may have read the Node before the caller's pod was placed. */
  #joinNextRound(): Promise<Decisions> {
    if (this.#nextRound) return this.#nextRound
    const round = this.#lastRound.then(() => {
      this.#nextRound = undefined
      return this.#runRound()
    })
    this.#nextRound = round
    this.#lastRound = round.catch(() => {})
    return round
  }

  async #runRound(): Promise<Decisions> {
    const cached = this.#options.cachedPods?.()
    const node = await this.#readNode()
    let decisions = cached && this.#decide(cached, node)
    if (!decisions || [...decisions.values()].some((misfit) => misfit)) {
      const pods = await this.#listPods()
      decisions = this.#decide(pods, node)
      this.#refused.collect(pods)
    }
    this.#admitted = new Set([...decisions].flatMap(([uid, misfit]) => (misfit ? [] : [uid])))
    return decisions
  }

  /** A terminating pod keeps its room until its status says that it has ended. The scheduler counts it as long. */
  #decide(pods: readonly Stored<Pod>[], node: NodeFacts): Decisions {
    const present = pods.filter((pod) => !hasEnded(pod)).map((pod) => this.#options.simplify?.(pod) ?? pod)
    const admitted = present.filter((pod) => this.isAdmitted(pod))
    const waiting = present.filter((pod) => !this.isAdmitted(pod) && !pod.metadata.deletionTimestamp)
    const decisions = new Map<string, PodEnd | undefined>(admitted.map(({ metadata }) => [metadata.uid, undefined]))
    for (const pod of waiting.sort(byClaimToRoom)) {
      const misfit = isCritical(pod) ? undefined : (rejectionOf(pod) ?? findMisfit(pod, admitted, node))
      decisions.set(pod.metadata.uid, misfit)
      if (!misfit) admitted.push(pod)
    }
    return decisions
  }

  async #readNode(): Promise<NodeFacts> {
    const { client, nodeName: name, allocatable } = this.#options
    const object = await unlessMissing(client.get<Node>(resources.nodes, { name }))
    return { object, allocatable: { ...allocatable, ...object?.status?.allocatable } }
  }

  async #listPods(): Promise<Stored<Pod>[]> {
    const { client, nodeName } = this.#options
    const { items } = await client.list<Pod>(resources.pods, { fieldSelector: `spec.nodeName=${nodeName}` })
    // A learner's API server may not know field selectors yet.
    return items.filter(({ spec }) => spec?.nodeName === nodeName)
  }
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

/** Only a kubelet that has admitted the pod writes such a status. */
function hasStarted({ status }: Pod): boolean {
  return status?.startTime !== undefined || status?.phase === 'Running'
}

/** Pods that a scheduler has placed come first, and then the older ones. Times have only whole seconds. */
function byClaimToRoom(one: Stored<Pod>, other: Stored<Pod>): number {
  return (
    Number(wasScheduled(other)) - Number(wasScheduled(one)) ||
    one.metadata.creationTimestamp.localeCompare(other.metadata.creationTimestamp) ||
    Number(one.metadata.resourceVersion) - Number(other.metadata.resourceVersion)
  )
}

function wasScheduled({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'PodScheduled' && status === 'True') ?? false
}
