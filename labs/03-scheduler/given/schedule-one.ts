/**
 * Schedules one pod: the *scheduling cycle* picks a node, and the *binding cycle* tells the API server. The comments name the
 * *extension points* at which plugins act; `configuration/profile.ts` lists them.
 *
 * Scheduling cycles run one at a time. Bindings may run side by side, because `assume` has already reserved the resources. So a slow API
 * server slows down bindings, but not decisions.
 *
 * Source: kube-scheduler `pkg/scheduler/schedule_one.go`.
 */
import { objectKey, type Pod } from '#kit/api/objects.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import type { NodeInfo, QueuedPod, SchedulingDecision } from '#kit/contracts/scheduling.ts'
import { isTracing } from '#kit/tracing/trace.ts'
import type { Span } from '#kit/tracing/tracer.ts'
import { failedAnnouncement, notScheduled, scheduledAnnouncement } from '#scheduler/announcements.ts'
import { summarize } from '#scheduler/fit-error.ts'
import { findFeasibleNodes } from '#scheduler/scheduling-cycle.ts'
import { bindPod, patchStatus } from './api-writes.ts'
import type { Profile } from './configuration/profile.ts'
import { type Workloads, withDefaultSpread } from './default-spread.ts'
import type { EventHandlerOptions } from './event-handlers.ts'
import { claimProblem } from './filters/volume-binding.ts'
import type { NamespaceSelectors } from './namespace-selectors.ts'
import type { PartialSearch } from './partial-search.ts'
import type { Preemptor } from './preemption/preemptor.ts'
import { withPlugins } from './registry.ts'
import { schedulerNameOf } from './relevance.ts'
import { refusalOfResourceClaims } from './resource-claims.ts'
import type { Volumes } from './volumes.ts'

export interface PodSchedulerOptions extends EventHandlerOptions {
  readonly pods: Pick<ListWatch<Pod>, 'get'>
  readonly selectors: NamespaceSelectors
  readonly volumes: Volumes
  readonly workloads: Workloads
  readonly preemptor: Preemptor
  readonly search: PartialSearch
  readonly random: () => number
}

export class PodScheduler {
  readonly #options: PodSchedulerOptions
  readonly #stopping = new AbortController()

  constructor(options: PodSchedulerOptions) {
    this.#options = options
  }

  scheduleOne(queued: QueuedPod, span: Span): void {
    span.about(queued.pod.metadata?.uid ?? '')
    const profile = this.#options.profiles.find(({ schedulerName }) => schedulerName === schedulerNameOf(queued.pod))!
    let decision: SchedulingDecision
    try {
      decision = withPlugins(profile, () => this.#schedulingCycle(queued.pod, profile))
      if (isTracing) span.set({ decision: JSON.stringify(decision) })
    } catch (error) {
      this.#handleSchedulingFailure(queued, 'SchedulerError', error)
      return
    }
    if (decision.scheduled) void this.#bindingCycle(queued, decision.nodeName, profile)
    else this.#handleSchedulingFailure(queued, 'Unschedulable', new Error(decision.message))
  }

  /** Running bindings are given up. */
  stop(): void {
    this.#stopping.abort()
  }

  #schedulingCycle(queued: Pod, profile: Profile): SchedulingDecision {
    const { volumes, nominations, cache, rejections, preemptor } = this.#options
    const refusal = refusalOfResourceClaims(queued)
    if (refusal) return refusal
    const pod = volumes.describe(queued)
    const nodes = nominations.addTo(cache.snapshot(), pod)
    // PreFilter, Filter, PreScore, Score.
    const decision = this.#decide(this.#withDefaults(pod, nodes, profile), nodes)
    if (decision.scheduled) {
      // Reserve.
      cache.assume(queued, decision.nodeName)
      return decision
    }
    rejections.remember(pod, decision.rejections)
    // PostFilter.
    const message = profile.preempts
      ? preemptor.makeRoomFor(pod, nodes, decision, profile.args.DefaultPreemption)
      : messageWithoutPreemption(decision)
    const problem = profile.bindsVolumes && nodes.length > 0 && claimProblem(pod)
    return { ...decision, message: problem ? preFilterMessage(pod, problem, nodes.length, profile) : message }
  }

  #withDefaults(pod: Pod, nodes: readonly NodeInfo[], { args }: Profile): Pod {
    if (args.PodTopologySpread.defaultingType !== 'System') return pod
    const nodeObjects = nodes.map(({ node }) => node)
    return withDefaultSpread(pod, nodeObjects, this.#options.workloads)
  }

  /** A pod that has preempted others goes to the node that they left if it fits there now, whatever the scores say. */
  #decide(pod: Pod, nodes: readonly NodeInfo[]): SchedulingDecision {
    const { nominations, search, random } = this.#options
    const nominated = nominations.nodeOf(pod)
    const isFree = nominated && findFeasibleNodes(pod, nodes).feasible.some(({ name }) => name === nominated)
    return isFree ? { scheduled: true, nodeName: nominated } : search.schedule(pod, nodes, random())
  }

  async #bindingCycle(queued: QueuedPod, nodeName: string, { bindsVolumes, args }: Profile): Promise<void> {
    const { client, clock, cache, nominations, volumes, events, moves } = this.#options
    const { signal } = this.#stopping
    const nominated = nominations.nodeOf(queued.pod)
    nominations.set(queued.pod, undefined)
    if (nominated && nominated !== nodeName) moves.moveAllPods()
    try {
      // PreBind.
      const timeoutMs = args.VolumeBinding.bindTimeoutSeconds * 1000
      if (bindsVolumes) await volumes.bind(queued.pod, nodeName, signal, timeoutMs)
      // Bind.
      await bindPod(client, clock, queued.pod, nodeName, signal)
      events.record(queued.pod, scheduledAnnouncement(queued.pod, nodeName))
      events.endSeries(queued.pod)
    } catch (error) {
      cache.forget(queued.pod)
      this.#handleSchedulingFailure(queued, 'SchedulerError', error)
      moves.moveAllPods()
    }
  }

  /** Puts the pod back into the queue, unless it was deleted or bound in the meantime, and reports the reason. */
  #handleSchedulingFailure(queued: QueuedPod, reason: 'Unschedulable' | 'SchedulerError', cause: unknown): void {
    if (this.#stopping.signal.aborted) return
    const { client, clock, log, queue, pods, selectors, events, nominations, wake } = this.#options
    const message = cause instanceof Error ? cause.message : String(cause)
    if (reason === 'SchedulerError') log.error(`pod ${objectKey(queued.pod)}`, cause)
    const pod = pods.get(objectKey(queued.pod))
    if (!pod || pod.metadata.uid !== queued.pod.metadata?.uid || pod.spec?.nodeName) return
    queue.retryLater(
      { ...queued, pod: selectors.resolve(pod) },
      clock.now(),
      reason === 'Unschedulable' ? 'unschedulable' : 'error',
    )
    events.record(pod, failedAnnouncement(message))
    const change = { condition: notScheduled(reason, message), nominatedNodeName: nominations.nodeOf(pod) ?? '' }
    patchStatus(client, clock, pod, change).catch((error) => log.warn(`status of ${objectKey(pod)}: ${error}`, error))
    wake()
  }
}

function preFilterMessage(pod: Pod, problem: string, nodes: number, { preempts }: Profile): string {
  const none = `0/${nodes} nodes are available:`
  if (!preempts) return `${none} ${problem}.`
  const preemption =
    pod.spec?.preemptionPolicy === 'Never'
      ? 'not eligible due to preemptionPolicy=Never'
      : `${none} ${nodes} Preemption is not helpful for scheduling`
  return `${none} ${problem}. preemption: ${preemption}.`
}

function messageWithoutPreemption({ message, rejections }: Extract<SchedulingDecision, { scheduled: false }>): string {
  return rejections.length === 0 ? message : summarize(rejections.map(({ reasons }) => reasons))
}
