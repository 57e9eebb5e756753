/**
 * The subresource `status`: users write the spec, controllers write the status, and neither can overwrite the other's
 * part by accident.
 *
 * Source: kubernetes `pkg/registry/…/strategy.go` (the StatusStrategy of each kind).
 */

import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { definedOnly } from '#kit/defined-only.ts'

/**
 * The object after an update of `/status`. A controller has read the object some time ago, and now sends its copy,
 * `draft`. The stored object is `old`.
 *
 * The draft's status is the controller's whole report, even if the draft has no status. The controller may also write
 * the metadata, if it sends any. But it cannot change, remove or add any of the fields that users write, whatever
 * fields the kind has. Must not change its arguments.
 *
 * @lab 2.10 Update only the status
 */
export function onlyStatus(draft: ApiObject, old: Stored<ApiObject>): ApiObject {
  const { status: _old, metadata: _metadata, ...rest } = old
  return definedOnly({ ...rest, metadata: draft.metadata ?? old.metadata, status: draft.status })
}

/**
 * `/finalize` of a namespace changes only the finalizers in its spec. The namespace controller removes them when the
 * namespace is empty. Source: kubernetes `pkg/registry/core/namespace/strategy.go` (namespaceFinalizeStrategy).
 */
export function onlyFinalizers(draft: ApiObject, old: Stored<ApiObject>): ApiObject {
  const { finalizers } = (draft.spec ?? {}) as { finalizers?: readonly string[] }
  const metadata = draft.metadata ?? old.metadata
  return { ...old, metadata, spec: { ...(old.spec as object), finalizers: finalizers ?? [] } }
}

/**
 * `/approval` of a certificate request changes only the conditions, such as Approved and Denied. The signer adds the
 * certificate later. Source: kubernetes `pkg/registry/certificates/certificates/strategy.go` (csrApprovalStrategy).
 */
export function onlyConditions(draft: ApiObject, old: Stored<ApiObject>): ApiObject {
  const { conditions } = (draft.status ?? {}) as { conditions?: readonly object[] }
  const metadata = draft.metadata ?? old.metadata
  return { ...old, metadata, status: { ...(old.status as object), ...definedOnly({ conditions }) } }
}
