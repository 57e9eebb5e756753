/**
 * Writes Services, and allocates and releases their addresses. Addresses are allocated before the Service is stored,
 * and released after that, so a crash in between can only lose a number (addresses.ts).
 *
 * Source: kubernetes `pkg/registry/core/service/storage/storage.go` (beginCreate, beginUpdate, afterDelete).
 */
import type { UpdateOutcome } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { invalid, notFound } from '../errors.ts'
import { ENDPOINTS, storageKey } from '../storage/keys.ts'
import { type ApiContext, keyOf, type Target } from '../verbs/context.ts'
import { chooseFamilies } from './ip-families.ts'

export function takesAddresses({ resource }: KindRow): boolean {
  return resource.kind === 'Service' && resource.group === ''
}

/**
 * Before validation, so that the rules and webhooks see the object as it will be stored. Does nothing for other kinds.
 */
export function chooseServiceFamilies(
  { addresses }: ApiContext,
  row: KindRow,
  draft: ApiObject,
  old?: Stored<ApiObject>,
): void {
  const { spec } = draft as Service
  if (!takesAddresses(row) || !spec) return
  const errors = chooseFamilies(spec, (old as Service | undefined)?.spec, addresses.ips.families)
  if (errors.length > 0) throw invalid(row.resource, draft.metadata?.name ?? '', errors)
}

/** In a dry run: gives the draft the addresses that it would get. Does nothing for other kinds. */
export async function showAddresses(
  { addresses }: ApiContext,
  { row, name }: Target,
  draft: ApiObject,
  old?: Stored<ApiObject>,
): Promise<void> {
  if (!takesAddresses(row)) return
  const { errors } = await addresses.forDryRun().claim(draft, old)
  if (errors.length > 0) throw invalid(row.resource, name, errors)
}

/** @param store undefined when the name is taken */
export async function storeNewService(
  context: ApiContext,
  { row, name }: Target,
  draft: ApiObject,
  store: () => Promise<Stored<ApiObject> | undefined>,
): Promise<Stored<ApiObject> | undefined> {
  const claims = await context.addresses.claim(draft)
  if (claims.errors.length > 0) throw invalid(row.resource, name, claims.errors)
  // If this throws, the object may be stored nevertheless. So the addresses stay allocated, and `repair` releases them
  // if they are not needed.
  const stored = await store()
  if (!stored) await claims.release()
  return stored
}

/** A guaranteed update. Each attempt releases the addresses of the attempt before. */
export async function updateService(
  context: ApiContext,
  target: Target,
  decide: (current: Stored<ApiObject> | undefined) => Promise<UpdateOutcome>,
): Promise<Stored<ApiObject>> {
  const attempt: { old?: Stored<ApiObject> | undefined; removed: boolean } = { removed: false }
  let release = async () => {}
  try {
    const stored = await context.objects.guaranteedUpdate(keyOf(target), async (current) => {
      await release()
      const outcome = await decide(current)
      Object.assign(attempt, { old: current, removed: 'remove' in outcome })
      if ('remove' in outcome) return outcome
      const claims = await context.addresses.claim(outcome.put, current)
      release = claims.release
      if (claims.errors.length > 0) throw invalid(target.row.resource, target.name, claims.errors)
      return outcome
    })
    if (attempt.removed) await afterServiceRemoval(context, target, stored)
    else if (attempt.old) await context.addresses.release(attempt.old, stored)
    return stored
  } catch (error) {
    await release()
    throw error
  }
}

/**
 * Releases its addresses, and deletes its Endpoints immediately: a new Service with this name must not get the old
 * ones.
 */
export async function afterServiceRemoval(
  context: ApiContext,
  { namespace, name }: Target,
  service: Stored<ApiObject>,
): Promise<void> {
  await context.addresses.release(service)
  const removal = context.objects.guaranteedUpdate(storageKey(ENDPOINTS, namespace, name), async (current) => {
    // Step 2.3 removes only an object that exists, and the Endpoints controller may have been faster.
    if (!current) throw notFound(resources.endpoints, name)
    return { remove: true }
  })
  await unlessMissing(removal)
}
