/**
 * NamespaceLifecycle: nothing can be created in a namespace that does not exist or is being deleted. The namespaces
 * that the cluster itself needs cannot be deleted.
 *
 * Without this rule, controllers would fill a namespace again as fast as the namespace controller empties it.
 *
 * Source: apiserver `pkg/admission/plugin/namespace/lifecycle/admission.go`.
 */

import type { AdmissionReview } from '#apiserver/given/admission/plugin.ts'
import { forbidden, notFound } from '#apiserver/given/errors.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'

const IMMORTAL: readonly string[] = ['default', 'kube-system', 'kube-public']
const NAMESPACES = { group: '', plural: 'namespaces' }

/**
 * Throws if a write is not allowed. `namespace` is the stored namespace of the object; undefined if there is none.
 *
 * Nobody can delete a namespace in `IMMORTAL`: `forbidden`, "this namespace may not be deleted". Nothing can be created
 * in a namespace that does not exist (`notFound`) or has a `deletionTimestamp`: `forbidden` for the new object, "unable
 * to create new content in namespace shop because it is being terminated". Controllers recognize this error by its
 * `details.causes`, a list with
 * `{reason: "NamespaceTerminating", message: "namespace shop is being terminated", field: "metadata.namespace"}`.
 *
 * @written 2.12 Check the namespace of a write
 */
export function checkNamespace(
  review: Pick<AdmissionReview, 'operation' | 'namespace' | 'name'> & { readonly row: Pick<KindRow, 'resource'> },
  namespace: ApiObject | undefined,
): void {
  const { operation, row } = review
  if (operation === 'DELETE' && row.resource.kind === 'Namespace' && IMMORTAL.includes(review.name)) {
    throw forbidden(NAMESPACES, review.name, 'this namespace may not be deleted')
  }
  if (operation !== 'CREATE' || !row.resource.namespaced) return
  if (!namespace) throw notFound(NAMESPACES, review.namespace)

  if (!namespace.metadata?.deletionTimestamp) return
  const why = `unable to create new content in namespace ${review.namespace} because it is being terminated`
  const refusal = forbidden(row.resource, review.name, why)
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${review.namespace} is being terminated`,
    field: 'metadata.namespace',
  }
  throw new StatusError(refusal.code, refusal.reason, refusal.message, { ...refusal.details, causes: [cause] })
}
