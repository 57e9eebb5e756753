/**
 * PATCH. The content type says which format the patch has.
 *
 * Source: apiserver `pkg/endpoints/handlers/patch.go`.
 */
import { isMap } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { badRequest, conflict, invalid } from '../errors.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import { type Configuration, kindText, untypedConfiguration } from '../managed-fields/apply-configuration.ts'
import { applyPatch, STRATEGIC_PATCH, unsupportedPatch } from '../patch/apply-patch.ts'
import { invalidValue } from '../validation/field-errors.ts'
import { type ApiContext, present, type Target, type Written } from './context.ts'
import { createDraft } from './create.ts'
import { decodeBody, toStorage, yamlErrors } from './decode-body.ts'
import { mainStrategy, type UpdateStrategy } from './strategy.ts'
import { checkName } from './target.ts'
import { exists, type NewObject, updateObject } from './update.ts'
import { APPLY_PATCH, type WriteOptions } from './write-options.ts'

const CUSTOM_PATCHES = ['application/json-patch+json', 'application/merge-patch+json', APPLY_PATCH]

export async function patchObject(
  context: ApiContext,
  target: Target,
  contentType: string | undefined,
  patch: unknown,
  options: WriteOptions,
  strategy: UpdateStrategy = mainStrategy(target.row),
): Promise<Written> {
  const { row } = target
  if (contentType === APPLY_PATCH) {
    const configuration = readConfiguration(context, target, row.resource, patch)
    const { duplicateKeys = [], fieldValidation, warn } = options
    if (duplicateKeys.length > 0 && fieldValidation === 'Strict') {
      throw badRequest(`error strict decoding YAML: error converting YAML to JSON: ${yamlErrors(duplicateKeys)}`)
    }
    if (fieldValidation === 'Warn') for (const key of duplicateKeys) warn?.(key)
    return applyObject(context, target, configuration, options, strategy)
  }
  checkPatchType(row, contentType)
  const fromPatch: NewObject = (current) => {
    const patched = applyPatch(present(row, current), contentType, patch)
    const { draft, warnings } = decodeBody(context, row.resource, patched, options)
    checkUid(target, draft, current)
    return { draft: toStorage(row, draft), warnings }
  }
  return updateObject(context, target, fromPatch, options, strategy)
}

/** In a PUT, the uid is a precondition. A patch that names another uid tries to change it, and a retry would not help. */
function checkUid({ row, name }: Target, patched: ApiObject, { metadata }: Stored<ApiObject>): void {
  const { uid, resourceVersion } = patched.metadata ?? {}
  const isOutdated = resourceVersion && resourceVersion !== metadata.resourceVersion
  if (!uid || uid === metadata.uid || isOutdated) return
  throw invalid(row.resource, name, [invalidValue('metadata.uid', JSON.stringify(uid), 'field is immutable')])
}

/** A strategic merge patch needs merge keys, which custom resources do not have. */
function checkPatchType({ resource }: KindRow, contentType: string | undefined): void {
  if (customKindOf(resource) && contentType === STRATEGIC_PATCH) throw unsupportedPatch(CUSTOM_PATCHES)
}

/** Each failed attempt means that another client has just created or deleted the object. */
const MAX_ATTEMPTS = 8

/**
 * Server-side apply: an update whose new object comes from a configuration; or, if there is nothing yet, a creation.
 *
 * @param config a `readConfiguration`
 */
export async function applyObject(
  context: ApiContext,
  target: Target,
  config: Configuration,
  options: WriteOptions,
  strategy: UpdateStrategy,
): Promise<Written> {
  const { row } = target
  const fromConfig: NewObject = async (current) => {
    const write = { ...writeOf(target, options, strategy), live: current, config }
    const { object, entries } = await context.fields.apply(write)
    checkUid(target, object, current)
    return { draft: draftOf(context, row, object), entries, warnings: [] }
  }
  const mayCreate = strategy.subresource === ''
  let isThere = !mayCreate || (await exists(context, target))
  for (let attempt = 1; ; attempt++) {
    if (!isThere) {
      const created = await createFrom(context, target, config, options, strategy)
      if (created) return { object: present(row, created), created: true, warnings: [] }
    }
    try {
      return await updateObject(context, target, fromConfig, options, strategy)
    } catch (error) {
      if (!mayCreate || !hasReason(error, 'NotFound') || attempt >= MAX_ATTEMPTS) throw error
      isThere = false
    }
  }
}

/** Undefined if another client has created the object in the meantime. */
async function createFrom(
  context: ApiContext,
  target: Target,
  config: Configuration,
  options: WriteOptions,
  strategy: UpdateStrategy,
): Promise<Stored<ApiObject> | undefined> {
  const { row, name } = target
  await options.authorizeCreation?.()
  const write = { ...writeOf(target, options, strategy), live: undefined, config }
  const { object, entries } = await context.fields.apply(write)
  const { uid } = object.metadata ?? {}
  if (uid) {
    const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`
    throw conflict(row.resource, name, why)
  }
  return createDraft(context, target, draftOf(context, row, object), options, entries)
}

/**
 * The object as any other write would store it. An applied empty value, such as `hostNetwork: false`, has an owner, but is
 * not stored. Otherwise, the object would differ from an equal one that was created.
 */
function draftOf(context: ApiContext, row: KindRow, object: ApiObject): ApiObject {
  return toStorage(row, context.decode(row.resource, object).object)
}

function writeOf({ row }: Target, { manager = '', force = false }: WriteOptions, { subresource }: UpdateStrategy) {
  return { row, subresource, manager, force }
}

/** The body as an object of a kind. Unknown fields are an error here, because no manager could own them. */
export function readConfiguration(
  context: Pick<ApiContext, 'decode'>,
  { name }: Target,
  kind: Kind,
  body: unknown,
): Configuration {
  if (!isMap(body)) throw badRequest('error decoding YAML: the configuration must be an object')
  const sent = body as ApiObject
  if (sent.apiVersion !== apiVersionOf(kind) || sent.kind !== kind.kind) {
    throw badRequest(`invalid object type: ${kindText(sent.apiVersion ?? '', sent.kind ?? '')}`)
  }
  if (sent.metadata?.managedFields) throw badRequest('metadata.managedFields must be nil')
  if (sent.metadata?.name) checkName(sent, { name })
  const { object, unknownFields, typeProblem } = context.decode(kind, sent, true)
  const problems = unknownFields.map((field) => `.${field}: field not declared in schema`)
  if (typeProblem) problems.push(typeProblem)
  problems.push(...(customKindOf(kind)?.mistyped(object) ?? []))
  if (problems.length > 0) throw untypedConfiguration(sent, problems)
  return { sent, object: { ...object, metadata: { ...object.metadata, name } } }
}

interface Kind {
  readonly group: string
  readonly version: string
  readonly kind: string
}
