/** Recognises the decisions of components by their writes to the API server. */
import { isReady } from '#controllers/given/pods.ts'
import type { Decision, Mark } from '#course/switches/recording.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Write } from '#simulation/journal.ts'

export interface SeenDecision extends Omit<Decision, 'marks'> {
  /** The name of the pod that the decision is about. */
  readonly pod?: string | undefined
}

export interface TimedDecision extends SeenDecision {
  readonly at: number
}

export type DecisionReader = (write: Write) => SeenDecision | undefined

interface EventObject {
  readonly reason: string
  readonly message: string
  readonly involvedObject: { readonly kind: string; readonly name: string }
}

const KILLED = 137

/**
 * @param pattern for the Event's "reason: message"
 * @param text in which `$1` stands for the pattern's group
 */
export function fromEvent(pattern: RegExp, component: string, text: string): DecisionReader {
  return ({ resource, after }) => {
    if (resource !== 'events' || !after) return undefined
    const { reason, message, involvedObject } = after as unknown as EventObject
    const match = pattern.exec(`${reason}: ${message}`)
    const pod = involvedObject.kind === 'Pod' ? involvedObject.name : undefined
    return match ? { component, text: text.replace('$1', match[1] ?? ''), pod } : undefined
  }
}

/** A decision that shows as a change of a pod. `describe` gets the pod at the moment when `holds` becomes true. */
export function fromPod(
  holds: (pod: Stored<Pod>) => boolean,
  component: string,
  describe: (pod: Stored<Pod>) => string | undefined,
): DecisionReader {
  return ({ resource, name, before, after }) => {
    if (resource !== 'pods' || !before || !after) return undefined
    const pod = after as Stored<Pod>
    const text = holds(pod) && !holds(before as Stored<Pod>) && describe(pod)
    return text ? { component, text, pod: name } : undefined
  }
}

export const becomesReady: DecisionReader = fromPod(isReady, 'kubelet', ({ spec }) => {
  const { readinessProbe, startupProbe } = spec!.containers[0]!
  if (!readinessProbe && !startupProbe) return 'marks the pod ready without a check'
  return `marks the pod ready: the ${readinessProbe ? 'readiness' : 'startup'} probe passed`
})

export const backsOff: DecisionReader = fromPod(
  ({ status }) => status?.containerStatuses?.[0]?.state?.waiting?.reason === 'CrashLoopBackOff',
  'kubelet',
  () => 'delays the next restart (CrashLoopBackOff)',
)

export const killsAfterGracePeriod: DecisionReader = fromPod(
  (pod) => lastExitCode(pod) === KILLED,
  'kubelet',
  () => 'kills the program after the grace period',
)

export function lastExitCode({ status }: Pod): number | undefined {
  const container = status?.containerStatuses?.[0]
  return (container?.state?.terminated ?? container?.lastState?.terminated)?.exitCode
}

/** If a component repeats a decision about the same pod, only the first time gets a mark. */
export function groupDecisions(seen: readonly TimedDecision[], rowOfPod: ReadonlyMap<string, number>): Decision[] {
  const decisions = new Map<string, Decision & { marks: Mark[] }>()
  const marked = new Set<string>()
  for (const { component, text, pod = '', at } of seen) {
    const key = `${pod || at} ${text}`
    if (marked.has(key)) continue
    marked.add(key)
    const decision = decisions.get(text) ?? { component, text, marks: [] as Mark[] }
    decision.marks.push({ at, row: rowOfPod.get(pod) })
    decisions.set(text, decision)
  }
  return [...decisions.values()]
}
