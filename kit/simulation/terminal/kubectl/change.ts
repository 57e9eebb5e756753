/**
 * Changes an object by a patch that names only the difference, so that what others have changed in the meantime stays.
 *
 * Source: apimachinery `pkg/util/strategicpatch` (CreateThreeWayMergePatch).
 */
import { STRATEGIC_PATCH } from '#apiserver/given/patch/apply-patch.ts'
import { type PatchSchema, patchSchemaOf } from '#apiserver/given/patch/patch-schema.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { Kubectl } from './kubectl.ts'
import { isMap, toJson } from './output.ts'
import { isCustom, type Target } from './types.ts'

export const MERGE_PATCH = 'application/merge-patch+json'

type Fields = Record<string, unknown>

const NO_RULES: PatchSchema = { fields: {} }
/** Their members exclude each other, so those that the new version lacks must go, even if the server has added them. */
const UNIONS = ['strategy', 'volumes']

/** Lets `edit` change a copy of the object, sends the difference, and reports it. */
export async function change<T>(
  kubectl: Kubectl,
  target: Target<T>,
  edit: (copy: T) => unknown,
  verb: string,
  verbIfSame?: string,
): Promise<void> {
  await kubectl.attempt(async () => {
    const { resource, object } = target as Target
    const copy = structuredClone(target.object)
    edit(copy)
    const changed = await sendDifference(kubectl, { resource, object }, object, JSON.parse(JSON.stringify(copy)))
    if (changed || verbIfSame) kubectl.report({ resource, object: changed ?? object }, changed ? verb : verbIfSame!)
  })
}

/**
 * Sets the fields of `wanted`, and removes those that only `before` has. Returns undefined if there is nothing to
 * change.
 *
 * @param target as the server has it
 */
export async function sendDifference(
  kubectl: Kubectl,
  target: Target,
  before: ApiObject,
  wanted: ApiObject,
): Promise<ApiObject | undefined> {
  const isStrategic = !isCustom(target.resource)
  const body = difference(before, wanted, target.object, isStrategic ? patchSchemaOf(target.resource.kind) : undefined)
  if (Object.keys(body).length === 0) return undefined
  if (kubectl.dryRun === 'client') return wanted
  return kubectl.request('PATCH', kubectl.pathOf(target), {
    body,
    contentType: isStrategic ? STRATEGIC_PATCH : MERGE_PATCH,
    query: kubectl.validation,
  })
}

/** @param schema undefined for a plain merge patch */
function difference(
  before: Fields,
  wanted: Fields,
  live: Fields,
  schema: PatchSchema | undefined,
  isUnion = false,
): Fields {
  const patch = new Map<string, unknown>()
  for (const key of Object.keys(before)) if (!Object.hasOwn(wanted, key)) patch.set(key, null)
  for (const [key, value] of Object.entries(wanted)) {
    const rule = schema?.fields[key]
    const old = before[key]
    const now = live[key]
    const rules = schema && (rule?.of ?? NO_RULES)
    if (isMap(value) && isMap(now) && !rule?.isReplaced) {
      const inner = difference(isMap(old) ? old : {}, value, now, rules, UNIONS.includes(key))
      if (Object.keys(inner).length > 0) patch.set(key, inner)
    } else if (Array.isArray(value) && Array.isArray(now) && rule?.mergeKey !== undefined) {
      for (const [name, items] of listDifference(key, rule.mergeKey, Array.isArray(old) ? old : [], value, now, rules))
        if (items.length > 0) patch.set(name, items)
    } else if (toJson(value) !== toJson(now ?? null)) patch.set(key, value)
  }
  if (schema && isUnion && patch.size > 0) patch.set('$retainKeys', Object.keys(wanted).sort())
  return Object.fromEntries(patch)
}

/** The entries of a patch for a list that the server merges. */
function listDifference(
  key: string,
  mergeKey: string,
  before: Fields[],
  wanted: Fields[],
  live: Fields[],
  schema: PatchSchema | undefined,
): [string, unknown[]][] {
  const idOf = (item: Fields) => (mergeKey ? item[mergeKey] : item)
  const stubOf = (item: Fields) => (mergeKey ? { [mergeKey]: idOf(item) } : item)
  const byId = (items: Fields[]) => {
    const groups = new Map<unknown, Fields[]>()
    for (const item of items) {
      if (!groups.has(idOf(item))) groups.set(idOf(item), [])
      groups.get(idOf(item))!.push(item)
    }
    return groups
  }
  const beforeById = byId(before)
  const wantedById = byId(wanted)
  const liveById = byId(live)
  const removed = before.filter((item) => !wantedById.has(idOf(item)))
  // Items may share a key, as port 53 does for TCP and UDP. kubectl pairs and sends those from the last to the first.
  const changed = [...wantedById.values()].flatMap((group) =>
    group.toReversed().flatMap((item) => {
      const old = beforeById.get(idOf(item))?.pop() ?? {}
      const now = liveById.get(idOf(item))?.pop()
      if (now === undefined) return [item]
      const inner = mergeKey ? difference(old, item, now, schema, UNIONS.includes(key)) : {}
      return Object.keys(inner).length > 0 ? [{ ...inner, ...stubOf(item) }] : []
    }),
  )
  const isInOrder = toJson(live.map(idOf).filter((id) => wantedById.has(id))) === toJson(wanted.map(idOf))
  if (removed.length + changed.length === 0 && isInOrder) return []
  const order: [string, unknown[]] = [`$setElementOrder/${key}`, wanted.map(stubOf)]
  if (!mergeKey) return [order, [key, changed], [`$deleteFromPrimitiveList/${key}`, removed]]
  return [order, [key, [...changed, ...removed.map((item) => ({ ...stubOf(item), $patch: 'delete' }))]]]
}
