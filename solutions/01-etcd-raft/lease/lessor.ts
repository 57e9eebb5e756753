/**
 * Leases: keys that are deleted when their client stops renewing.
 *
 * Each member has a lessor. Grants, revocations and changes of keys come through the log, so all members see them.
 * Renewals are too frequent for that: only the member that leads at that moment hears of them.
 *
 * Guarantee: a lease may live longer than its TTL, but never shorter.
 * Source: etcd 3.5 `server/lease/lessor.go`.
 */

import type { Change } from '#etcd/given/mvcc/types.ts'
import type { ByteString } from '#kit/etcd-api/byte-string.ts'
import { etcdErrors } from '#kit/etcd-api/errors.ts'

export interface LeaseView {
  readonly id: string
  /** Seconds, as granted. */
  readonly ttl: number
  /** Sorted. */
  readonly keys: readonly ByteString[]
}

interface Lease {
  readonly id: string
  readonly ttl: number
  readonly keys: Set<ByteString>
  /** Used only on the leader. */
  expiresAtMs: number
}

const MAX_TTL_SECONDS = 9_000_000_000

export class Lessor {
  readonly #leases = new Map<string, Lease>()
  /** The lease of each key that is attached to one. */
  readonly #leaseOf = new Map<ByteString, string>()
  #isLeader = false

  /**
   * Adds a lease of `ttl` seconds that starts at `nowMs`. Refuses an ID that is in use (`etcdErrors.leaseExists()`),
   * and more than nine billion seconds (`etcdErrors.leaseTtlTooLarge()`).
   *
   * @lab 1.10 Grant a lease
   */
  grant(id: string, ttl: number, nowMs: number): void {
    if (ttl > MAX_TTL_SECONDS) throw etcdErrors.leaseTtlTooLarge()
    if (this.#leases.has(id)) throw etcdErrors.leaseExists()
    this.#leases.set(id, { id, ttl, keys: new Set(), expiresAtMs: nowMs + ttl * 1000 })
  }

  /**
   * Ends a lease, and returns the keys that were attached to it, in byte order: the caller deletes them, all at one
   * revision. Throws `etcdErrors.leaseNotFound()` if there is no such lease.
   *
   * @lab 1.10 Revoke a lease
   */
  revoke(id: string): ByteString[] {
    const lease = this.#leases.get(id)
    if (!lease) throw etcdErrors.leaseNotFound()
    this.#leases.delete(id)
    for (const key of lease.keys) this.#leaseOf.delete(key)
    return [...lease.keys].sort()
  }

  /** Throws `etcdErrors.leaseNotFound()` unless the lease exists. "0" means no lease, and is always accepted. */
  requireLease(id: string): void {
    if (id !== '0' && !this.#leases.has(id)) throw etcdErrors.leaseNotFound()
  }

  /**
   * Called after every change of the store. A key is attached to the lease of its newest version (`kv.lease`; "0" means
   * none), and to no other. A deleted key is attached to none.
   *
   * @lab 1.10 Attach keys to leases
   */
  follow(change: Change): void {
    for (const { type, kv } of change.events) {
      const before = this.#leaseOf.get(kv.key)
      if (before !== undefined) this.#leases.get(before)?.keys.delete(kv.key)
      this.#leaseOf.delete(kv.key)
      const lease = type === 'PUT' ? this.#leases.get(kv.lease) : undefined
      if (!lease) continue
      lease.keys.add(kv.key)
      this.#leaseOf.set(kv.key, kv.lease)
    }
  }

  /**
   * Called on the leader: gives a lease its full time again and returns its TTL in seconds. Others may already rely on
   * the end of a lease, so an expired lease cannot be renewed. Throw `etcdErrors.leaseNotFound()` for it, even if it
   * has not been revoked yet.
   *
   * @lab 1.10 Renew a lease
   */
  renew(id: string, nowMs: number): number {
    const lease = this.#leases.get(id)
    if (!lease || lease.expiresAtMs <= nowMs) throw etcdErrors.leaseNotFound()
    lease.expiresAtMs = nowMs + lease.ttl * 1000
    return lease.ttl
  }

  /**
   * The caller tells the lessor whether this member is the leader now. It does so repeatedly, even when nothing has
   * changed.
   *
   * No lease may end before its TTL has passed since its last renewal, whichever member has received that renewal. But
   * a lease that nobody renews must end, as soon as this member can be sure that its TTL has passed.
   *
   * Example: a lease of 10 seconds was granted an hour ago. Now the leader crashes, and this member is elected.
   *
   * @lab 1.10 Take over the leases as the leader
   */
  setLeader(isLeader: boolean, nowMs: number): void {
    // The old leader may have renewed any lease a moment ago. So each gets its full time again, once.
    if (isLeader && !this.#isLeader) {
      for (const lease of this.#leases.values()) lease.expiresAtMs = nowMs + lease.ttl * 1000
    }
    this.#isLeader = isLeader
  }

  /**
   * The IDs of the leases that this member knows to have expired. A lease of 5 seconds that starts at 1000 ms has
   * expired at 6000 ms. The caller proposes to revoke them. That may fail, so they exist until `revoke` is called.
   *
   * @lab 1.10 Find expired leases
   */
  expired(nowMs: number): string[] {
    // A follower hears of no renewals.
    if (!this.#isLeader) return []
    return [...this.#leases.values()].filter((lease) => lease.expiresAtMs <= nowMs).map((lease) => lease.id)
  }

  /** Whole seconds left on the leader's clock; -1 when there is no such lease. */
  secondsLeft(id: string, nowMs: number): number {
    const lease = this.#leases.get(id)
    return lease ? Math.max(0, Math.floor((lease.expiresAtMs - nowMs) / 1000)) : -1
  }

  view(id: string): LeaseView | undefined {
    const lease = this.#leases.get(id)
    return lease && { id, ttl: lease.ttl, keys: [...lease.keys].sort() }
  }

  ids(): string[] {
    return [...this.#leases.keys()]
  }

  /** For snapshots. The attached keys are not included, because each key stores its own lease. */
  contents(): { readonly id: string; readonly ttl: number }[] {
    return [...this.#leases.values()].map(({ id, ttl }) => ({ id, ttl }))
  }

  /** Restores what `contents` returned. Every lease has its full time again, and no keys yet. */
  restore(leases: readonly { readonly id: string; readonly ttl: number }[], nowMs: number): void {
    this.#leases.clear()
    this.#leaseOf.clear()
    for (const { id, ttl } of leases) {
      this.#leases.set(id, { id, ttl, keys: new Set(), expiresAtMs: nowMs + ttl * 1000 })
    }
  }
}
