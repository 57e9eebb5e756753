/**
 * Quotas: a ResourceQuota limits how many pods, how much memory and so on a namespace may use, no matter how many
 * clients create pods at the same moment.
 *
 * Counting the pods and then creating one does not work: two clients may count at the same moment, and both find room
 * for the last pod. So the used amount is stored in the status of the quota. Before the server creates an object, it
 * **charges** the quota with optimistic concurrency: the new amount is stored only if nobody else has changed the quota
 * since it was read.
 *
 * Guarantee: the stored amount may be too high for a while, when a creation fails after its charge. It is never too low
 * because of a race. The quota controller counts again later and corrects it.
 *
 * Source: apiserver `pkg/admission/plugin/resourcequota/controller.go` (checkRequest, checkQuotas).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ResourceQuota, Stored } from '#kit/api/objects.ts'
import type { Amounts } from '#kit/counting/amounts.ts'

/** The result of charging a quota: the new quota, or an error message for the user. */
export type ChargeOutcome =
  { readonly fits: true; readonly quota: Stored<ResourceQuota> } | { readonly fits: false; readonly why: string }

/** Reads and updates the quotas of one namespace. */
export interface QuotaStore {
  /** The current quota. */
  read(name: string): Promise<Stored<ResourceQuota>>
  /**
   * Stores the quota that `decide` returns. If somebody else has changed it in the meantime, `decide` is called again
   * with the new version. If `decide` returns its argument, nothing is stored.
   */
  update(name: string, decide: (current: Stored<ResourceQuota>) => Stored<ResourceQuota>): Promise<void>
}

/**
 * The amounts by which a write increases the usage. `usage` is what the new version of the object uses, and `before`
 * what the old version used. Leave out amounts that stay the same or decrease: the quota controller handles those.
 *
 * @lab 2.16 Compute what a write adds
 */
export function addedBy(usage: Amounts, before: Amounts = {}): Amounts {
  throw new NotImplemented('2.16', 'addedBy', 'Compute what a write adds', 'labs/02-apiserver/src/counting/quotas.ts')
}

/**
 * Charges a quota with the amounts that a write adds. Must not change `quota`.
 *
 * - Only names that are both in `added` and in the quota's limits, `status.hard`, are charged and checked.
 * - If no amount exceeds its limit, the result is a copy of the quota with the new `status.used`.
 * - Otherwise `why` is: "exceeded quota: q, requested: pods=1, used: pods=3, limited: pods=3". It shows only the
 *   amounts that exceed their limit (`printAmounts`).
 *
 * @lab 2.16 Charge a quota
 */
export function chargeQuota(quota: Stored<ResourceQuota>, added: Amounts): ChargeOutcome {
  throw new NotImplemented('2.16', 'chargeQuota', 'Charge a quota', 'labs/02-apiserver/src/counting/quotas.ts')
}

/**
 * Charges the quotas in `names`, in this order. Returns undefined, or the reason why one of them has no room. Many
 * servers do this at the same moment.
 *
 * - If the result is undefined, each quota has counted the write once, and none is above its limit because of it.
 * - A write is refused only if a quota has no room when it is last read. That quota is not charged.
 * - A charge is never refunded, and a refused client tries again every second. So if one quota is full from the start,
 *   no other may be charged. And after a refusal, no more are charged.
 *
 * @lab 2.16 Charge several quotas
 */
export async function chargeAll(
  names: readonly string[],
  added: Amounts,
  store: QuotaStore,
): Promise<string | undefined> {
  throw new NotImplemented('2.16', 'chargeAll', 'Charge several quotas', 'labs/02-apiserver/src/counting/quotas.ts')
}
