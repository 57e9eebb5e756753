/** `spec.behavior`: how fast an autoscaler may change the number of pods. Given. Source: KEP-853. */
import type { HorizontalPodAutoscaler } from '#kit/api/objects.ts'

export interface ScaleEvent {
  readonly atMs: number
  readonly change: number
}

interface Rules {
  readonly policies?: readonly { readonly type: string; readonly value: number; readonly periodSeconds: number }[]
  readonly selectPolicy?: string
  readonly stabilizationWindowSeconds?: number
}

/** The defaults within a `behavior`: add 4 pods or double them in 15 s, and shrink as far as wanted after 5 minutes. */
const GROW: Rules = {
  policies: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
}
const SHRINK: Rules = {
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
  stabilizationWindowSeconds: 300,
}

export function behaviorOf({ spec }: HorizontalPodAutoscaler): { grow: Rules; shrink: Rules } {
  return { grow: { ...GROW, ...spec?.behavior?.scaleUp }, shrink: { ...SHRINK, ...spec?.behavior?.scaleDown } }
}

/** An autoscaler without any `behavior` follows an older rule: one step may double the pods, or go to four. */
export function limitWithoutBehavior(current: number): number {
  return Math.max(2 * current, 4)
}

/** The number of pods to which a policy allows to go now. @param sign 1: grow, -1: shrink */
export function policyLimit(rules: Rules, sign: 1 | -1, current: number, events: readonly ScaleEvent[], nowMs: number) {
  if (rules.selectPolicy === 'Disabled') return current
  const limits = (rules.policies ?? []).map(({ type, value, periodSeconds }) => {
    // A policy counts from the number of pods at the start of its period, so changes in both directions matter.
    const changes = events.filter(({ atMs }) => atMs > nowMs - periodSeconds * 1000)
    const before = current - changes.reduce((sum, { change }) => sum + change, 0)
    const far = type === 'Pods' ? before + sign * value : before * (1 + (sign * value) / 100)
    return sign > 0 ? Math.max(current, Math.ceil(far)) : Math.min(current, Math.max(0, Math.floor(far)))
  })
  const isWidest = rules.selectPolicy !== 'Min'
  return isWidest === sign > 0 ? Math.max(...limits) : Math.min(...limits)
}
