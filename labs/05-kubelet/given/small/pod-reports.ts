/**
 * What users expect of their pods, and step 5.15 does not ask for: their probes, the reason why a container does not
 * run, the Events of `kubectl describe`, and a grace period that can be shortened.
 *
 * The small kubelet calls a pod ready when its containers run. Until their probes pass, the pod
 * gets all of that report but the word "ready".
 */
import type { Container, ContainerStatus, Pod, PodCondition, PodStatus, Probe, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createStatusCompleter } from '#kit/client/complete-status.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { createEventRecorder, type EventRecorder, eventSubjectOf } from '#kit/client/event-recorder.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { ContainerStatus as Run } from '#kit/contracts/cri.ts'
import { ContainerProbes, PROBE_FIELDS } from './container-probes.ts'
import { completeContainer } from './container-status.ts'
import type { SmallRuntime } from './small-runtime.ts'

/** Upstream gives a container this long, even if its pod was removed by force. */
const GRACE_AFTER_REMOVAL_MS = 2_000

/** Runs a probe once. Resolves with undefined if it succeeds, and otherwise with the error. */
export type AskProbe = (
  probe: Probe,
  spec: Container,
  containerId: string,
  podIp: string,
) => Promise<string | undefined>

/** Returns the client for the kubelet. It works until the signal of the context aborts. */
export function reportOnPods(context: Context, nodeName: string, runtime: SmallRuntime, askProbe: AskProbe): ApiClient {
  const events = createEventRecorder({ ...context, component: 'kubelet', host: nodeName })
  const completer = createStatusCompleter<Pod>(context.client, resources.pods, complete)
  /** By the uid of the pod and the name of the container. */
  const probes = new Map<string, { readonly runId: string; readonly ofRun: ContainerProbes }>()

  async function complete(pod: Stored<Pod>, report: PodStatus = {}): Promise<PodStatus> {
    const statuses: ContainerStatus[] = []
    const unready: string[] = []
    for (const spec of pod.spec?.containers ?? []) {
      const { name, image = '' } = spec
      const facts = await runtime.factsOf(pod.metadata.uid, name)
      const passes = !hasProbe(spec) || (await passesProbes(pod, spec, facts.runs[0], report.podIP))
      if (!passes) unready.push(name)
      const reported = report.containerStatuses?.find((status) => status.name === name)
      if (!reported && !facts.failure) continue
      const status = { name, image, imageID: '', ready: false, restartCount: 0, ...reported }
      statuses.push(completeContainer(pod, { ...status, ready: status.ready && passes }, facts))
    }
    // The kubelet may have copied the scheduler's complaint, which is out of date for a pod with a
    // node.
    const conditions = report.conditions?.filter(({ reason }) => reason !== 'Unschedulable')
    return {
      ...report,
      conditions: conditions?.map((condition) => withReadiness(condition, unready)),
      containerStatuses: statuses.length > 0 ? statuses : report.containerStatuses,
    }
  }

  async function passesProbes(pod: Stored<Pod>, spec: Container, run?: Run, podIp?: string): Promise<boolean> {
    if (run?.state !== 'CONTAINER_RUNNING' || !podIp) return false
    const key = `${pod.metadata.uid}/${spec.name}`
    if (probes.get(key)?.runId !== run.id) {
      probes.set(key, { runId: run.id, ofRun: new ContainerProbes(spec, run.startedAtMs, context.clock) })
    }
    const { ofRun } = probes.get(key)!
    await ofRun.run({
      ask: (probe) => askProbe(probe, spec, run.id, podIp),
      complain: (message) => events.record(subjectOf(pod), 'Warning', 'Unhealthy', message),
      // The kubelet finds the container exited, and starts it again.
      stopContainer(reason) {
        events.record(subjectOf(pod), 'Normal', 'Killing', reason)
        runtime
          .stopContainer(run.id, pod.spec?.terminationGracePeriodSeconds ?? 30)
          .catch((error: unknown) => context.log.error(`the container ${key} was not stopped`, error))
      },
    })
    return ofRun.isReady
  }

  /**
   * A kubelet of step 5.15 may wait for a stop that it has begun, and so miss that a second DELETE
   * has shortened the grace period.
   */
  function shortenStops({ metadata }: Stored<Pod>, deadlineMs: number): void {
    const secondsLeft = Math.max(0, Math.ceil((deadlineMs - context.clock.now()) / 1000))
    runtime
      .shortenStops(metadata.uid, secondsLeft)
      .catch((error: unknown) => context.log.error(`the pod ${metadata.name} was not stopped earlier`, error))
  }

  const pods = startListWatch<Pod>({
    ...context,
    resource: resources.pods,
    fieldSelector: `spec.nodeName=${nodeName}`,
    handlers: {
      updated(pod, old) {
        recordChanges(events, pod, old)
        if (old.metadata.deletionTimestamp && deadlineOf(pod) < deadlineOf(old)) shortenStops(pod, deadlineOf(pod))
      },
      deleted(pod) {
        for (const { name } of pod.spec?.containers ?? []) probes.delete(`${pod.metadata.uid}/${name}`)
        shortenStops(pod, context.clock.now() + GRACE_AFTER_REMOVAL_MS)
      },
    },
  })
  context.signal.addEventListener('abort', () => pods.stop())

  const loop = createControlLoop(context)
  const refresh = (pod: Stored<Pod>) => loop.attempt(`pod ${pod.metadata.name}`, () => completer.refresh(pod))
  void loop.run(async () => {
    completer.keepOnly(pods.list())
    await Promise.all(pods.list().filter(mayChange).map(refresh))
  })
  return completer.client
}

/** The end of the grace period of a pod that is being deleted. */
function deadlineOf({ metadata }: Stored<Pod>): number {
  return Date.parse(metadata.deletionTimestamp!)
}

/** Whether the completed status can change without a new report of the kubelet. */
function mayChange({ metadata, spec, status }: Pod): boolean {
  if (metadata?.deletionTimestamp || status?.phase === 'Succeeded' || status?.phase === 'Failed') return false
  const isReady = status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True')
  return !isReady || (spec?.containers ?? []).some(hasProbe)
}

function hasProbe(spec: Container): boolean {
  return PROBE_FIELDS.some((field) => spec[field])
}

function withReadiness(condition: PodCondition, unready: readonly string[]): PodCondition {
  if (unready.length === 0 || !['Ready', 'ContainersReady'].includes(condition.type)) return condition
  const message = `containers with unready status: [${unready.join(' ')}]`
  return { reason: 'ContainersNotReady', message, ...condition, status: 'False' }
}

/** In the words of the real kubelet. */
function recordChanges(events: EventRecorder, pod: Stored<Pod>, old: Pod): void {
  const subject = subjectOf(pod)
  for (const { name, containerID, state } of pod.status?.containerStatuses ?? []) {
    const before = old.status?.containerStatuses?.find((status) => status.name === name)
    const { reason, message } = state?.waiting ?? {}
    const isNewRun = containerID !== undefined && containerID !== before?.containerID
    if (isNewRun && !message) events.record(subject, 'Normal', 'Started', 'Container started')
    if (!isNewRun && reason === before?.state?.waiting?.reason) continue
    if (reason === 'CrashLoopBackOff') {
      const where = `${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})`
      events.record(subject, 'Warning', 'BackOff', `Back-off restarting failed container ${name} in pod ${where}`)
    } else if (message && reason === 'ImagePullBackOff') {
      events.record(subject, 'Normal', 'BackOff', message)
    } else if (message) {
      events.record(subject, 'Warning', reason === 'ErrImageNeverPull' ? reason : 'Failed', message)
    }
  }
}

function subjectOf({ metadata }: Pod) {
  return eventSubjectOf({ apiVersion: 'v1', kind: 'Pod', metadata })
}
