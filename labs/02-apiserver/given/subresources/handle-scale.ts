/**
 * `/scale`: a Scale is made from the object, changed, and put back into the object. It is stored nowhere.
 *
 * Source: kubernetes `pkg/registry/apps/deployment/storage/storage.go` (ScaleREST), `pkg/registry/…/scale`.
 */

import { type Scale, scaleOf, validateScale, withScale } from '#apiserver/subresources/scale.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { ApiResponse } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { invalid } from '../errors.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import type { Configuration } from '../managed-fields/apply-configuration.ts'
import { applyPatch } from '../patch/apply-patch.ts'
import { answer, type Written } from '../verbs/context.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import { applyObject, readConfiguration } from '../verbs/patch.ts'
import { getObject } from '../verbs/read.ts'
import { mainStrategy, type UpdateStrategy } from '../verbs/strategy.ts'
import { checkName, matchNamespace } from '../verbs/target.ts'
import { type Draft, updateObject } from '../verbs/update.ts'
import { APPLY_PATCH } from '../verbs/write-options.ts'
import type { SubresourceCall } from './subresource-call.ts'

export async function handleScale(call: SubresourceCall): Promise<ApiResponse> {
  const { context, request, info, target } = call
  const object = info.verb === 'get' ? await getObject(context, target, request.query) : (await writeScale(call)).object
  return answer(target, scaleIn(target.row, object as Stored<ApiObject>))
}

/** In custom resources, the replicas can be anywhere. */
export function scaleIn({ resource }: KindRow, object: Stored<ApiObject>): Scale {
  const custom = customKindOf(resource)?.scale
  return custom ? withSelector(scaleOf(custom.view(object)), custom.selectorOf(object)) : scaleOf(object)
}

/** The Scale with the selector of the object. */
function withSelector(scale: Scale, selector: string | undefined): Scale {
  return selector ? { ...scale, status: { replicas: 0, ...scale.status, selector } } : scale
}

function writeScale(call: SubresourceCall): Promise<Written> {
  const { context, request, target, options, subresource } = call
  const strategy: UpdateStrategy = { ...mainStrategy(target.row), subresource: 'scale' }
  if (request.contentType === APPLY_PATCH) {
    const scale = readConfiguration(context, target, subresource.kind, request.body)
    return applyObject(context, target, configurationOf(scale, target.row), options, strategy)
  }
  return updateObject(context, target, (current) => scaled(call, current), options, strategy)
}

/** The object with the replicas of the Scale that was sent, or that the patch makes of its present one. */
function scaled(
  { context, request, info, target, options, subresource }: SubresourceCall,
  current: Stored<ApiObject>,
): Draft {
  const wanted =
    info.verb === 'update' ? request.body : applyPatch(scaleIn(target.row, current), request.contentType, request.body)
  const { draft, warnings } = decodeBody(context, subresource.kind, wanted, options)
  checkName(draft, target)
  matchNamespace(draft, target)
  const errors = validateScale(draft as Scale)
  if (errors.length > 0) throw invalid(subresource.kind, target.name, errors)
  return { draft: structuredClone(rescaled(target.row, current, draft as Scale)), warnings }
}

/** The object with the replicas and the metadata of a Scale. */
export function rescaled({ resource }: KindRow, current: Stored<ApiObject>, scale: Scale): ApiObject {
  const custom = customKindOf(resource)?.scale
  if (!custom) return withScale(current, scale)
  // `withScale` expects an object with `spec.replicas`, but a custom resource may have no spec at all.
  const { metadata } = withScale({ ...current, spec: { replicas: 0 } }, scale)
  return custom.withReplicas({ ...current, metadata: metadata! }, scale.spec?.replicas ?? 0)
}

/** To apply a Scale is to apply the replicas of its object, which is where they are owned. */
function configurationOf({ sent, object }: Configuration, { resource }: KindRow): Configuration {
  const { replicas } = (object as Scale).spec ?? {}
  const kind = { apiVersion: apiVersionOf(resource), kind: resource.kind }
  // The right to scale is no right to write labels, finalizers or owners.
  const { name, namespace, uid, resourceVersion } = object.metadata ?? {}
  const scaled = { ...kind, metadata: definedOnly({ name, namespace, uid, resourceVersion }) }
  const custom = customKindOf(resource)?.scale
  if (custom) return { sent, object: custom.withReplicas(scaled, replicas) }
  const spec = replicas === undefined ? undefined : { replicas }
  return { sent, object: definedOnly({ ...scaled, spec }) }
}
