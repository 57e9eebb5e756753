/** The rule for the back-off of a container that keeps ending. */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { statusOf } from './pod-state.ts'
import { changes, EXCUSED, nameOf, type WriteOf, type WriteRule } from './rule.ts'

const FIRST_PAUSE_MS = 10_000
export const LONGEST_PAUSE_MS = 300_000
/** After a run of this length, the pauses begin anew. */
const FORGIVEN_MS = 600_000
/** Times in objects have no fractions of a second, and the kubelet needs time to notice and to start. */
const SLACK_MS = 3_000
/** Any other reason to wait is no part of the back-off. */
const USUAL_REASONS = ['ContainerCreating', 'PodInitializing', 'CrashLoopBackOff']

export const restartBackOff: WriteRule<Pod> = {
  name: 'restart-back-off',
  statement: 'A container restarts at once the first time, and then after 10 s, 20 s and so on, up to five minutes',
  exception:
    'The rule does not judge a container that a probe or a hook can kill, ' +
    'one that has changed or has waited for its user, a pod that is older than ten minutes, ' +
    'or a kubelet that had a fault since the pod was created.',
  keptBy: ['05-kubelet/backoff.ts#decideStart', '05-kubelet/backoff.ts#Backoff'],
  resource: 'pods',
  appliesTo: (write) => write.by.startsWith('kubelet') && restartedContainerOf(write) !== undefined,
  check(write, { history, faults }) {
    const pod = write.after!
    const container = restartedContainerOf(write)!
    const [creation, ...updates] = history.writesOf(pod)
    if (!creation || write.atMs - creation.atMs > FORGIVEN_MS || faults.wasHit(write.by, creation.atMs)) return EXCUSED
    const isUnusual = (update: WriteOf<Pod>) => {
      const reason = statusOf(update.after!, container)?.state?.waiting?.reason
      return (reason && !USUAL_REASONS.includes(reason)) || changes<Pod>(update, ({ spec }) => spec?.containers)
    }
    if (updates.some(isUnusual)) return EXCUSED

    const { restartCount, state, lastState } = statusOf(pod, container)!
    const waitedMs = Date.parse(state!.running!.startedAt!) - Date.parse(lastState?.terminated?.finishedAt ?? '')
    if (Number.isNaN(waitedMs)) return `${nameOf(pod)} restarted ${container.name}, and does not say how it had ended`
    const pauseMs = restartCount === 1 ? 0 : Math.min(FIRST_PAUSE_MS * 2 ** (restartCount - 2), LONGEST_PAUSE_MS)
    if (Math.abs(waitedMs - pauseMs) <= SLACK_MS) return undefined
    const restart = `restart ${restartCount} of ${container.name}`
    return `${nameOf(pod)} waited ${waitedMs / 1000} s before ${restart}, instead of ${pauseMs / 1000} s`
  },
}

function restartedContainerOf({ before, after }: WriteOf<Pod>): Container | undefined {
  if (!before || !after) return undefined
  const countIn = (pod: Stored<Pod>, container: Container) => statusOf(pod, container)?.restartCount ?? 0
  const onlyEndsByItself = (one: Container) => !one.livenessProbe && !one.startupProbe && !one.lifecycle?.postStart
  return after.spec?.containers
    .filter(onlyEndsByItself)
    .find(
      (container) =>
        countIn(after, container) > countIn(before, container) && statusOf(after, container)?.state?.running,
    )
}
