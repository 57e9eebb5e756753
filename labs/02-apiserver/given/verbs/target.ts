/**
 * The target of a request is the object or the collection that its path names.
 *
 * Guarantee: a request acts only on what it was authorized for. Authorization knows nothing of kinds and bodies, so a
 * path that does not fit its kind is refused here, and so is a body that names another object.
 *
 * Source: apiserver `pkg/endpoints/installer.go` (the routes of a kind), `pkg/endpoints/handlers/rest.go` (checkName),
 * `pkg/registry/rest/meta.go` (EnsureObjectNamespaceMatchesRequestNamespace).
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { ApiRequest, RequestInfo } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { badRequest, methodNotAllowed, unknownResource } from '../errors.ts'
import { watchedPath } from '../http/request-query.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import type { Target } from './context.ts'

/** Throws NotFound if the kind has no such path, and MethodNotAllowed if the path does not take this method. */
export function targetOf(row: KindRow, info: RequestInfo, { method, path }: ApiRequest): Target {
  const { verb, namespace, name, subresource } = info
  const { namespaced, group, plural } = row.resource
  // A Role of this namespace may have authorized the request, so it must not reach a cluster-wide object
  // (CVE-2019-11247). The only exception is the Namespace itself.
  const isOwnNamespace = group === '' && plural === 'namespaces' && namespace === name
  if (namespace && !namespaced && !isOwnNamespace) throw unknownResource()
  const target = { row, namespace: namespaced ? namespace : '', name }

  const watched = watchedPath(path)
  const readsCollection = verb === 'list' || verb === 'watch'
  // A list or a watch gets its name from the field selector, except below `/watch/`.
  const nameInPath = readsCollection && !watched ? '' : name
  if (!isPathOf({ ...target, name: nameInPath }, subresource, watched ?? path)) throw unknownResource()
  if (watched && subresource) throw unknownResource()
  if (watched && method !== 'GET') throw methodNotAllowed()
  if (method === 'HEAD' && subresource !== 'proxy') throw methodNotAllowed()

  if (namespaced && !namespace) {
    if (nameInPath) throw unknownResource()
    if (!readsCollection) throw customKindOf(row.resource) ? unknownResource() : methodNotAllowed()
  }
  return target
}

/** Whether the path has exactly the segments that this target needs. It may end with slashes. */
function isPathOf({ row, namespace, name }: Target, subresource: string, path: string): boolean {
  const { group, version, plural } = row.resource
  const prefix = group ? ['apis', group, version] : ['api', version]
  const needed = [...prefix, namespace && 'namespaces', namespace, plural, name, subresource].filter(Boolean)
  const segments = path.split('/').slice(1)
  const surplus = segments.splice(needed.length)
  // A proxy forwards the rest of its path. Upstream ignores what follows the subresource of a custom kind.
  const mayContinue = subresource === 'proxy' || (subresource !== '' && customKindOf(row.resource) !== undefined)
  return !segments.includes('') && (mayContinue || surplus.every((segment) => segment === ''))
}

/** An object that names another one, or none, is probably sent to the wrong place. */
export function checkName({ metadata }: ApiObject, { name }: Pick<Target, 'name'>): void {
  const sent = metadata?.name
  if (!sent) throw badRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`)
  if (sent !== name) throw badRequest(`the name of the object (${sent}) does not match the name on the URL (${name})`)
}

/**
 * Refuses a draft that names another namespace than the path. A cluster-wide draft loses its namespace instead, because
 * tools often write one into all objects of a manifest.
 */
export function matchNamespace({ metadata }: ApiObject, { namespace }: Pick<Target, 'namespace'>): void {
  if (!metadata?.namespace || metadata.namespace === namespace) return
  if (namespace)
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request')
  delete metadata.namespace
}
