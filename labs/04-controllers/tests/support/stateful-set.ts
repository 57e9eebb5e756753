/** The StatefulSet `web` and its pods, for tests. */
import type { Member } from '#controllers/given/pod-versions.ts'
import type { StatefulSet, StatefulSetSpec, Stored } from '#kit/api/objects.ts'
import { ago, pod, stored, template } from './objects.ts'

export function statefulSet(spec: Partial<StatefulSetSpec> = {}): Stored<StatefulSet> {
  const whole = { serviceName: 'web', selector: { matchLabels: { app: 'web' } }, template: template(), ...spec }
  return stored('StatefulSet', 'web', { spec: whole }) as Stored<StatefulSet>
}

export interface MemberTraits {
  readonly phase?: string
  /** It is being deleted. */
  readonly isLeaving?: boolean
  readonly isAvailable?: boolean
  readonly isUpdated?: boolean
}

/** By default it is available and has the newest template. */
export function member(ordinal: number, traits: MemberTraits = {}): Member {
  const { phase = 'Running', isLeaving = false, isUpdated = true } = traits
  const metadata = isLeaving ? { deletionTimestamp: ago(5) } : {}
  const isAvailable = traits.isAvailable ?? phase === 'Running'
  const readyFor = isAvailable ? 60 : undefined
  return { ordinal, pod: pod(`web-${ordinal}`, { phase, node: 'n1', metadata, readyFor }), isUpdated, isAvailable }
}

/** For a report: "web-0, web-1 (old, being deleted)" */
export function describeMembers(members: readonly Member[]): string {
  const described = members.map(({ pod: { metadata, status }, isUpdated, isAvailable }) => {
    const traits = [
      !isUpdated && 'old',
      status?.phase === 'Running' ? !isAvailable && 'not available' : status?.phase,
      metadata.deletionTimestamp && 'being deleted',
    ].filter(Boolean)
    return traits.length > 0 ? `${metadata.name} (${traits.join(', ')})` : metadata.name
  })
  return described.join(', ') || 'none'
}
