/**
 * Subresources that show the whole object, and let a client change only a part of it: `/status`, `/finalize`, `/approval`.
 *
 * Source: kubernetes `pkg/registry/…/strategy.go` (a strategy per subresource).
 */

import { onlyConditions, onlyFinalizers, onlyStatus } from '#apiserver/subresources/status.ts'
import type { ApiObject, Namespace, Pod, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import { addedErrors, finalizerErrors } from '../validation/field-checks.ts'
import { validateApproval, withStoredDecisions } from '../validation/signing-request.ts'
import { validateStatus } from '../validation/status.ts'
import type { UpdateStrategy } from '../verbs/strategy.ts'

type MetadataField = keyof Stored<ApiObject>['metadata']

const ALL_METADATA: readonly MetadataField[] = [
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
]

/** The metadata that an update of the status cannot change. For custom kinds it is all, and for other kinds nothing. */
const PROTECTED_METADATA: ReadonlyMap<string, readonly MetadataField[]> = new Map([
  ['deployments', ['labels']],
  ['pods', ['ownerReferences', 'deletionTimestamp']],
  ['volumeattachments', ALL_METADATA],
  ['podcertificaterequests', ALL_METADATA],
  ['flowschemas', ALL_METADATA],
  ['prioritylevelconfigurations', ALL_METADATA],
  ['apiservices', ALL_METADATA],
  ['csinodes', ALL_METADATA],
  ['devicetaintrules', ALL_METADATA],
  ['resourceclaims', ALL_METADATA],
  ['servicecidrs', ALL_METADATA],
  ['storageversionmigrations', ALL_METADATA],
  ['validatingadmissionpolicies', ALL_METADATA],
])

export function statusStrategy({ resource, validateUpdate }: KindRow): UpdateStrategy {
  const protectedFields = customKindOf(resource) ? ALL_METADATA : (PROTECTED_METADATA.get(resource.plural) ?? [])
  return {
    subresource: 'status',
    // Only the schema of a custom kind knows its status, so the whole object is checked. Unchanged values pass.
    validate: (draft, old) =>
      customKindOf(resource) ? (validateUpdate?.(draft, old) ?? []) : validateStatus(resource.kind, draft, old),
    prepare(draft, old) {
      const object = withKeptStatus(resource, onlyStatus(draft, old), old)
      const kept = protectedFields.map((field) => [field, old.metadata[field]])
      return { ...object, metadata: definedOnly({ ...object.metadata, ...Object.fromEntries(kept) }) }
    },
  }
}

/** Puts back the parts of a status that do not belong to whoever writes it. */
function withKeptStatus(resource: KindRow['resource'], object: ApiObject, old: ApiObject): ApiObject {
  if (customKindOf(resource)) return object
  if (resource.kind === 'CertificateSigningRequest') return withStoredDecisions(object, old)
  const qosClass = (object as Pod).status?.qosClass || (old as Pod).status?.qosClass
  return qosClass ? { ...object, status: { ...(object as Pod).status, qosClass } } : object
}

export const approvalStrategy: UpdateStrategy = {
  subresource: 'approval',
  prepare(draft, old) {
    // A request without conditions asks to remove them.
    const { conditions: _stored, ...status } = (old.status ?? {}) as { conditions?: unknown }
    return onlyConditions(draft, { ...old, status })
  },
  validate: validateApproval,
}

export const finalizeStrategy: UpdateStrategy = {
  subresource: 'finalize',
  prepare: onlyFinalizers,
  validate: (draft, old) => addedErrors(namespaceFinalizerErrors, draft, old),
}

function namespaceFinalizerErrors(namespace: ApiObject): FieldError[] {
  return finalizerErrors((namespace as Namespace).spec?.finalizers ?? [], 'spec.finalizers')
}
