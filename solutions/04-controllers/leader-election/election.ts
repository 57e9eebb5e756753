/**
 * Leader election: several processes can do the same work, but only one does it, the leader. Its name is in a Lease.
 * The others, the candidates, watch this Lease.
 *
 * Guarantees: at most one process believes that it is the leader, as long as all clocks run at about the same speed
 * (they may show different times). A leader that has died is replaced after `LEASE_DURATION_MS`. One that
 * releases its Lease is replaced at once.
 *
 * Source: client-go `tools/leaderelection/leaderelection.go` (tryAcquireOrRenew), defaults 15 s, 10 s, 2 s.
 */
import { toMicroTime } from '#controllers/given/times.ts'
import type { Lease, Stored } from '#kit/api/objects.ts'

/** If a leader has not renewed its Lease for this long, another candidate may take it. */
export const LEASE_DURATION_MS = 15_000
/** If a leader could not renew its Lease for this long, it stops: before the others may begin. */
export const RENEW_DEADLINE_MS = 10_000
/** The time between two tries. */
export const RETRY_PERIOD_MS = 2_000

/** What a candidate knows about the Lease. */
export interface Observation {
  /** Undefined: there is no Lease yet. */
  readonly lease: Stored<Lease> | undefined
  /** The `nowMs` since which this candidate is sure that the holder has shown no sign of life. */
  readonly sinceMs: number
}

export type ElectionStep =
  /** Write this Lease. The candidate whose write succeeds is the leader. */
  | { readonly do: 'create' | 'update'; readonly lease: Lease }
  /** Somebody else leads. */
  | { readonly do: 'wait' }

/**
 * What a candidate knows after it has read the Lease again. `before` is the result of its previous read, if there was
 * one.
 *
 * Each write of the holder is a sign of life, and gives the Lease a new `resourceVersion`. The times that it writes
 * come from its own clock, which may differ from ours by hours. `sinceMs` must never be earlier than the last write.
 *
 * @lab 4.10 Observe the Lease
 */
export function observe(before: Observation | undefined, lease: Stored<Lease> | undefined, nowMs: number): Observation {
  // Only our own clock is used: we measure how long the Lease has not changed.
  const unchanged = before !== undefined && before.lease?.metadata.resourceVersion === lease?.metadata.resourceVersion
  return unchanged ? before : { lease, sinceMs: nowMs }
}

/**
 * What a candidate does after it has observed the Lease. It leads if its write succeeds, and it wants to lead whenever
 * that is safe. Another holder must be left alone until it has been silent for the `leaseDurationSeconds` of its Lease.
 * A Lease whose `holderIdentity` is "" has no holder. If two candidates update at once, only one may succeed: the
 * server refuses an object whose `resourceVersion` is not the present one.
 *
 * The `spec` has `holderIdentity`, `leaseDurationSeconds` (the holder's `LEASE_DURATION_MS`), `acquireTime` (when this
 * holder took it), `renewTime` (its last write), and `leaseTransitions` (how often the Lease was taken over).
 * `toMicroTime` formats the times.
 *
 * @lab 4.10 Create, renew or take the Lease
 */
export function electionStep(
  candidate: { identity: string; namespace: string; name: string },
  { lease, sinceMs }: Observation,
  nowMs: number,
): ElectionStep {
  const { identity, namespace, name } = candidate
  const time = toMicroTime(nowMs)
  const claim = { holderIdentity: identity, leaseDurationSeconds: LEASE_DURATION_MS / 1000, renewTime: time }
  if (!lease) {
    const spec = { ...claim, acquireTime: time, leaseTransitions: 0 }
    return { do: 'create', lease: { metadata: { namespace, name }, spec } }
  }
  if (lease.spec?.holderIdentity === identity) {
    return { do: 'update', lease: { ...lease, spec: { ...lease.spec, ...claim } } }
  }
  const durationMs = (lease.spec?.leaseDurationSeconds ?? 0) * 1000
  if (lease.spec?.holderIdentity && nowMs < sinceMs + durationMs) return { do: 'wait' }
  const leaseTransitions = (lease.spec?.leaseTransitions ?? 0) + 1
  return { do: 'update', lease: { ...lease, spec: { ...claim, acquireTime: time, leaseTransitions } } }
}

/**
 * The Lease after its leader has stopped by itself, so that the next candidate need not wait: `holderIdentity` is "",
 * `leaseDurationSeconds` is 1, `acquireTime` and `renewTime` are now, and `leaseTransitions` and the `metadata` stay.
 *
 * @written 4.10 Release the Lease
 */
export function released(lease: Stored<Lease>, nowMs: number): Lease {
  const time = toMicroTime(nowMs)
  const { leaseTransitions = 0 } = lease.spec ?? {}
  const spec = { holderIdentity: '', leaseDurationSeconds: 1, leaseTransitions, acquireTime: time, renewTime: time }
  return { ...lease, spec }
}
