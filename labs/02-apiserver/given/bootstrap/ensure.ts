/**
 * Creates and repairs the server's own objects. It looks for them in the caches, so it costs little if nothing is missing.
 */

import { isDeepStrictEqual } from 'node:util'
import type { PolicyRule } from '#apiserver/auth/rbac.ts'
import type { BindingObject, RoleObject } from '#apiserver/auth/role-objects.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { uncoveredRules } from '../auth/rule-cover.ts'
import { type ApiContext, keyOf, type Target } from '../verbs/context.ts'
import { createObject } from '../verbs/create.ts'
import { deleteObject } from '../verbs/delete.ts'
import { mainStrategy } from '../verbs/strategy.ts'
import { updateObject } from '../verbs/update.ts'
import { bootstrapObjects } from './roles.ts'
import { WITHDRAWN_ROLE, withdrawnRules } from './withdrawn-rights.ts'

const OPTIONS = { dryRun: false, fieldValidation: 'Strict' } as const
const CACHE_TIMEOUT_MS = 2_000

/** Where the server keeps this object of its own. Undefined if it does not serve the kind. */
export function placeOf({ kinds }: ApiContext, resource: Resource, { metadata }: ApiObject): Target | undefined {
  const row = kinds.builtIn.find((one) => one.resource === resource)
  return row && { row, namespace: metadata?.namespace ?? '', name: metadata?.name ?? '' }
}

/** Creates the object unless it exists. Resolves when the cache has it, because others read it there. */
export async function ensure(context: ApiContext, resource: Resource, object: ApiObject): Promise<void> {
  const target = placeOf(context, resource, object)
  if (!target || stored(context, target)) return
  // No controller writes the status of these objects, so it is stored, too.
  const row = object.status ? { ...target.row, prepareForCreate: () => {} } : target.row
  try {
    const { metadata } = (await createObject(context, { ...target, row }, object, OPTIONS)).object
    await context.caches.of(row).waitFor(Number(metadata?.resourceVersion), CACHE_TIMEOUT_MS)
  } catch (error) {
    if (!hasReason(error, 'AlreadyExists')) throw error
  }
}

/** The same. If the object exists, it gets these fields. */
export async function ensureFields(
  context: ApiContext,
  resource: Resource,
  object: ApiObject,
  names: readonly string[],
): Promise<void> {
  await ensure(context, resource, object)
  const fields = Object.fromEntries(names.map((name) => [name, object[name]]))
  await repair(context, resource, object, (current) => ({ ...current, ...fields }))
}

/** Writes the object only if `repaired` returns another one. */
export async function repair(
  context: ApiContext,
  resource: Resource,
  object: ApiObject,
  repaired: (current: ApiObject) => ApiObject,
): Promise<void> {
  const target = placeOf(context, resource, object)
  const current = target && stored(context, target)
  if (!current || isDeepStrictEqual(repaired(current), current)) return
  const newObject = (now: ApiObject) => ({ draft: structuredClone(repaired(now)), warnings: [] })
  await updateObject(context, target, newObject, OPTIONS, mainStrategy(target.row))
}

function stored({ caches }: ApiContext, target: Target): ApiObject | undefined {
  return caches.of(target.row).cache.get(keyOf(target))
}

/**
 * Creates the roles and bindings that a new cluster begins with (roles.ts). They are normal objects, and administrators may change
 * them. When a server starts, it restores what is missing in them: removed rules, and those that a newer version needs. It takes back
 * rules that earlier versions gave and this one does not. Node identities have no binding: node-authorizer.ts decides about kubelets.
 *
 * Source: kubernetes `pkg/registry/rbac/rest/storage_rbac.go` (the post-start hook `rbac/bootstrap-roles`),
 * `pkg/registry/rbac/reconciliation/{reconcile_role,reconcile_rolebindings}.go`.
 */
export async function bootstrapRoles(context: ApiContext): Promise<void> {
  firstRoles ??= bootstrapObjects()
  await Promise.all(firstRoles.map(({ resource, object }) => ensure(context, resource, object)))
}

/** Computed once: they are checked every ten seconds. */
let firstRoles: ReturnType<typeof bootstrapObjects> | undefined

/** Repairs existing roles and bindings. Only when a server starts; later changes of users stay. */
export async function reconcileRoles(context: ApiContext): Promise<void> {
  for (const { resource, object } of bootstrapObjects()) {
    const withdrawn = withdrawnRules(object.metadata?.name ?? '')
    await repair(context, resource, object, (current) => reconciled(current, object, withdrawn))
  }
  for (const resource of [resources.clusterRoleBindings, resources.clusterRoles]) {
    const target = placeOf(context, resource, { metadata: { name: WITHDRAWN_ROLE } })
    if (target && context.caches.of(target.row).cache.get(keyOf(target)))
      await deleteObject(context, target, { dryRun: false })
  }
}

const AUTO_UPDATE = 'rbac.authorization.kubernetes.io/autoupdate'

/**
 * The object with the missing rules. The same object if nothing is missing, or if we may not change it. Rules that administrators
 * have added stay.
 *
 * @param withdrawn rules to take back, if they are still exactly like this
 */
export function reconciled(existing: ApiObject, wanted: ApiObject, withdrawn: readonly PolicyRule[] = []): ApiObject {
  if (existing.metadata?.annotations?.[AUTO_UPDATE] === 'false') return existing
  return {
    ...existing,
    ...('roleRef' in wanted
      ? subjectsOf(existing as BindingObject, wanted as BindingObject)
      : rulesOf(existing, wanted, withdrawn)),
    metadata: {
      ...existing.metadata,
      labels: { ...existing.metadata?.labels, ...wanted.metadata?.labels },
      annotations: { ...existing.metadata?.annotations, ...wanted.metadata?.annotations },
    },
  }
}

/** Aggregated roles have no rules here, only the labels of the roles that they select. */
function rulesOf(existing: RoleObject, wanted: RoleObject, withdrawn: readonly PolicyRule[]): Partial<RoleObject> {
  if (wanted.aggregationRule) {
    const [now, then] = [existing, wanted].map(({ aggregationRule }) => aggregationRule?.clusterRoleSelectors ?? [])
    const missing = missingIn(now ?? [], then ?? [])
    return missing.length > 0 ? { aggregationRule: { clusterRoleSelectors: [...(now ?? []), ...missing] } } : {}
  }
  const kept = missingIn(withdrawn, existing.rules ?? [])
  const missing = (wanted.rules ?? []).filter((rule) => uncoveredRules(kept, [rule]).length > 0)
  const isSame = missing.length === 0 && kept.length === (existing.rules ?? []).length
  return isSame ? {} : { rules: [...kept, ...missing] }
}

function subjectsOf(existing: BindingObject, wanted: BindingObject): Partial<BindingObject> {
  const missing = missingIn(existing.subjects ?? [], wanted.subjects ?? [])
  return missing.length > 0 ? { subjects: [...(existing.subjects ?? []), ...missing] } : {}
}

function missingIn<T>(found: readonly T[], wanted: readonly T[]): T[] {
  return wanted.filter((one) => !found.some((other) => isDeepStrictEqual(one, other)))
}
