/**
 * Adds to the small kubelet's report on a container what only the runtime knows: why it cannot start, when it has
 * started, and how its last run has ended. A state that the kubelet has reported stays.
 */
import type { ContainerState, ContainerStatus, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus as Run } from '#kit/contracts/cri.ts'
import { START_REASONS, type StartError } from './image-pulls.ts'

const ID_PREFIX = 'cri://'

export interface ContainerFacts {
  /** The runs that were started, the newest first. */
  readonly runs: readonly Run[]
  /** Why the last attempt to start it has failed. */
  readonly failure: StartError | undefined
}

export function completeContainer(pod: Pod, report: ContainerStatus, facts: ContainerFacts): ContainerStatus {
  const [newest, previous] = facts.runs
  const state = stateOf(ownState(report), observedState(pod, newest), facts.failure)
  const ended = state.waiting ? newest : previous
  return {
    ...report,
    state,
    containerID: newest && ID_PREFIX + newest.id,
    lastState: ended?.state === 'CONTAINER_EXITED' ? { terminated: endOf(ended) } : report.lastState,
  }
}

/**
 * A kubelet may send back what it has read. A state that was made here is no report, and may be out
 * of date.
 */
function ownState({ state, containerID }: ContainerStatus): ContainerState {
  const isOurs = containerID?.startsWith(ID_PREFIX) || START_REASONS.some((reason) => reason === state?.waiting?.reason)
  return isOurs ? {} : (state ?? {})
}

function stateOf(reported: ContainerState, observed: ContainerState, failure: StartError | undefined): ContainerState {
  if (reported.running) return { running: { ...observed.running, ...reported.running } }
  if (reported.terminated) return { terminated: { ...observed.terminated, ...reported.terminated } }
  if (failure) return { waiting: { reason: failure.reason, message: failure.message } }
  return reported.waiting ? reported : observed
}

function observedState({ spec }: Pod, run: Run | undefined): ContainerState {
  if (run?.state === 'CONTAINER_RUNNING') return { running: { startedAt: timestamp(run.startedAtMs) } }
  if (run?.state !== 'CONTAINER_EXITED') return { waiting: { reason: 'ContainerCreating' } }
  const isFinished = spec?.restartPolicy === 'Never' || (spec?.restartPolicy === 'OnFailure' && run.exitCode === 0)
  return isFinished ? { terminated: endOf(run) } : { waiting: { reason: 'CrashLoopBackOff' } }
}

function endOf({ exitCode, reason, startedAtMs, finishedAtMs }: Run): NonNullable<ContainerState['terminated']> {
  return { exitCode, reason, startedAt: timestamp(startedAtMs || finishedAtMs), finishedAt: timestamp(finishedAtMs) }
}

function timestamp(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+/, '')
}
