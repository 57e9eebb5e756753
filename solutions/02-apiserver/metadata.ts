/**
 * Object metadata. Users set the name, labels, annotations and finalizers. The server sets all other fields, whatever
 * the user sends.
 *
 * Guarantees: a create or update never changes `uid`, `creationTimestamp` and the two deletion fields. `generation`
 * starts at 1, and counts how often the user has asked for something new.
 *
 * Source: apiserver `pkg/registry/rest/create.go` (BeforeCreate), `update.go` (BeforeUpdate), `meta.go`,
 * `names/generate.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import { badRequest, conflict, invalid } from '#apiserver/given/errors.ts'
import type { ApiObject, ObjectMeta, Stored } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'

/** The time and the random values for a new object. They are a parameter, so that the code needs no clock and no random numbers. */
export interface CreationFacts {
  /** The current time in RFC 3339 format, in whole seconds: "2026-01-01T00:00:00Z". */
  readonly now: string
  readonly uid: string
  /** Five random characters, for `generateName`. */
  readonly suffix: string
}

/** A DNS label has at most 63 characters, and the suffix needs five of them. */
const MAX_GENERATED_PREFIX = 63 - 5

/**
 * The name of an object that has only a `generateName`: at most 58 characters of that prefix, and the suffix.
 *
 * @written 2.2 Make a name from generateName
 */
export function generatedName(prefix: string, suffix: string): string {
  return prefix.slice(0, MAX_GENERATED_PREFIX) + suffix
}

/** What these functions need to know about a kind, such as Pod. */
export type KindTraits = Pick<
  KindRow,
  'resource' | 'hasGeneration' | 'statusRaisesGeneration' | 'allowUnconditionalUpdate'
>

/**
 * The metadata of a new object. `sent` is what the user has sent.
 *
 * - `name`: as sent; if there is none, it is made from `generateName`, if that was sent.
 * - `namespace`: the parameter, which comes from the path. If the user has sent another one, throw a 400
 *   (`namespaceMismatch`). For a kind without namespaces, such as nodes, the field is missing, whatever was sent.
 * - `uid` and `creationTimestamp`: from `facts`.
 * - `generation`: 1 if the kind has generations; otherwise the field is missing.
 * - `resourceVersion`: always missing. If the user has sent one other than "" or "0", throw a 500:
 *   "resourceVersion should not be set on objects to be created".
 * - The deletion fields, `managedFields` and `selfLink` are always missing.
 * - Everything else, such as labels, is as sent.
 *
 * @written 2.2 Make the metadata of a new object
 */
export function newMetadata(sent: ObjectMeta, kind: KindTraits, namespace: string, facts: CreationFacts): ObjectMeta {
  const { deletionTimestamp, deletionGracePeriodSeconds, managedFields, selfLink, generation, ...rest } = sent
  const { resourceVersion, namespace: sentNamespace, ...usersPart } = rest
  if (resourceVersion && resourceVersion !== '0') {
    throw new StatusError(500, 'InternalError', 'resourceVersion should not be set on objects to be created')
  }
  if (kind.resource.namespaced && (sentNamespace || namespace) !== namespace) throw namespaceMismatch()
  return definedOnly({
    ...usersPart,
    name: sent.name || !sent.generateName ? sent.name : generatedName(sent.generateName, facts.suffix),
    namespace: kind.resource.namespaced ? namespace : undefined,
    uid: facts.uid,
    creationTimestamp: facts.now,
    generation: kind.hasGeneration ? 1 : undefined,
  })
}

/**
 * The metadata of an object after an update. `draft` is what the user has sent, and `old` is the stored object.
 *
 * The draft need not have a `name`, `namespace`, `uid` or `resourceVersion`. But it is refused if one of them differs
 * from that of `old`, because then its author means another object, or has not seen the newest version. Some kinds
 * demand a `resourceVersion`, and "0" counts as none.
 *
 * The server's fields come from `old`, and are missing if `old` lacks them. `generation` increases by one if
 * `countsAsChange` says so, or if the status of a kind with `statusRaisesGeneration` has changed. All other fields are
 * exactly as sent: a label that was not sent is removed.
 *
 * @written 2.2 Make the metadata of an updated object
 */
export function updatedMetadata(draft: ApiObject, old: Stored<ApiObject>, kind: KindTraits): ObjectMeta {
  const sent = draft.metadata ?? {}
  const kept = old.metadata
  const { resource } = kind
  if (sent.name && sent.name !== kept.name) {
    throw badRequest(`the name of the object (${sent.name}) does not match the name on the URL (${kept.name})`)
  }
  if (sent.namespace && sent.namespace !== kept.namespace) throw namespaceMismatch()
  if (sent.uid && sent.uid !== kept.uid) {
    const why = `Precondition failed: UID in precondition: ${sent.uid}, UID in object meta: ${kept.uid}`
    throw conflict(resource, kept.name, why)
  }
  const sentVersion = sent.resourceVersion === '0' ? undefined : sent.resourceVersion
  if (!sentVersion && kind.allowUnconditionalUpdate === false) {
    const message = 'Invalid value: 0: must be specified for an update'
    // Kubernetes names the resource in this error, and the kind in all others.
    const subject = { group: resource.group, kind: resource.plural }
    throw invalid(subject, kept.name, [{ reason: 'FieldValueInvalid', field: 'metadata.resourceVersion', message }])
  }
  if (sentVersion && sentVersion !== kept.resourceVersion) throw conflict(resource, kept.name)

  const statusCounts = kind.statusRaisesGeneration && !isDeepStrictEqual(draft.status, old.status)
  const { deletionTimestamp, deletionGracePeriodSeconds, managedFields, selfLink, generation, ...usersPart } = sent
  return {
    ...usersPart,
    ...definedOnly({
      name: kept.name,
      namespace: kept.namespace,
      uid: kept.uid,
      resourceVersion: kept.resourceVersion,
      creationTimestamp: kept.creationTimestamp,
      deletionTimestamp: kept.deletionTimestamp,
      deletionGracePeriodSeconds: kept.deletionGracePeriodSeconds,
      generation: kind.hasGeneration
        ? (kept.generation ?? 1) + (statusCounts || countsAsChange(draft, old) ? 1 : 0)
        : undefined,
      managedFields: kept.managedFields,
    }),
  }
}

/**
 * Whether an update asks for something new, so that the object gets a new generation.
 *
 * A controller works on each new generation, and then reports in `status`. The `metadata` only describes the object. A
 * needless new generation makes a controller work in vain, and a missing one hides the user's request from the
 * controller.
 *
 * This holds for a status that has its own subresource, `/status`. In a custom kind without one, the status is a field
 * like any other, and `updatedMetadata` counts its changes. Do not count them here.
 *
 * The answer must be right for every kind, also for one that you have never seen: a Deployment has a `spec`, but an
 * EndpointSlice has `endpoints` and `ports`. Two clients may write the fields of the same map in different orders.
 *
 * @lab 2.2 Decide which changes increase the generation
 */
export function countsAsChange(draft: ApiObject, old: ApiObject): boolean {
  // Kinds have different fields, so this names the two that never count.
  const { metadata: _draftMetadata, status: _draftStatus, ...wanted } = draft
  const { metadata: _oldMetadata, status: _oldStatus, ...before } = old
  return !isDeepStrictEqual(wanted, before)
}

function namespaceMismatch(): StatusError {
  return badRequest('the namespace of the provided object does not match the namespace sent on the request')
}
