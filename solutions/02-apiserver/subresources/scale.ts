/**
 * The subresource `scale`: the same small object for every kind that has replicas. So `kubectl scale` and autoscalers
 * need not know the kinds.
 *
 * Source: kubernetes `pkg/registry/apps/deployment/storage/storage.go` (ScaleREST).
 */

import { notNegative } from '#apiserver/given/validation/field-errors.ts'
import type { ApiObject, LabelSelector, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'

export interface Scale extends ApiObject {
  spec?: { replicas?: number }
  status?: { replicas: number; selector?: string }
}

interface Scalable {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector | Readonly<Record<string, string>> }
  readonly status?: { readonly replicas?: number }
}

/**
 * The object as a Scale (`autoscaling/v1`): how many replicas it wants and has, where 0 also means "unknown", and its
 * selector as text (`selectorText`). Of the metadata, a Scale has the `name`, `namespace`, `uid`, `resourceVersion` and
 * `creationTimestamp`. Kubernetes leaves a wanted number of 0 out.
 *
 * @written 2.10 Show an object as a Scale
 */
export function scaleOf(object: Stored<ApiObject>): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const { spec, status } = object as Scalable
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: definedOnly({ name, namespace, uid, resourceVersion, creationTimestamp }),
    spec: spec?.replicas ? { replicas: spec.replicas } : {},
    status: { replicas: status?.replicas ?? 0, selector: spec?.selector && selectorText(spec.selector) },
  }
}

/**
 * The object after an update of `/scale`. Its sender may change the number of replicas, and nothing else. A Scale
 * without a number means 0. Must not change `object`.
 *
 * An autoscaler reads a Scale, computes a number, and sends the Scale back. If a user has changed the object in
 * between, this update must fail. A client that sends no `resourceVersion` wants its number in any case. Throw nothing:
 * given code treats your result like any update, and refuses it unless its `resourceVersion` is that of the stored
 * object.
 *
 * @lab 2.10 Apply a Scale to its object
 */
export function withScale(object: Stored<ApiObject>, scale: Scale): ApiObject {
  // The version that the sender has read becomes the precondition of the update.
  const resourceVersion = scale.metadata?.resourceVersion || object.metadata.resourceVersion
  return {
    ...object,
    metadata: { ...object.metadata, resourceVersion },
    spec: { ...(object.spec as object), replicas: scale.spec?.replicas ?? 0 },
  }
}

export function validateScale(scale: Scale): FieldError[] {
  return notNegative('spec.replicas', scale.spec?.replicas)
}

/** A selector as text, sorted by key: "app=web,tier in (a,b)". */
export function selectorText(selector: LabelSelector | Readonly<Record<string, string>>): string {
  const isLabelSelector = 'matchLabels' in selector || 'matchExpressions' in selector
  const { matchLabels = {}, matchExpressions = [] } = (
    isLabelSelector ? selector : { matchLabels: selector }
  ) as LabelSelector
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({ key, text: `${key}=${value}` }))
  const others = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === 'Exists') return { key, text: key }
    if (operator === 'DoesNotExist') return { key, text: `!${key}` }
    return { key, text: `${key} ${operator === 'In' ? 'in' : 'notin'} (${[...values].sort().join(',')})` }
  })
  return [...equalities, ...others]
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map(({ text }) => text)
    .join(',')
}
