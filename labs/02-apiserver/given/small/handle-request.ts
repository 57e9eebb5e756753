/**
 * Turns a request into a call of one of the small API server's verbs, and its result into an answer. It decides nothing
 * about objects.
 *
 * Guarantee: the handler never rejects. What the small server cannot do is refused in words that say so.
 */

import { parseRequestInfo } from '#apiserver/request-info.ts'
import { type Scale, scaleOf, validateScale, withScale } from '#apiserver/subresources/scale.ts'
import type { ApiObject, Binding } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiRequest, ApiResponse, RequestHandler } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { Log } from '#kit/contracts/log.ts'
import { badRequest, failure, invalid, methodNotAllowed } from '../errors.ts'
import { withoutWatchPath } from '../http/request-query.ts'
import { applyPatch } from '../patch/apply-patch.ts'
import { storageKey } from '../storage/keys.ts'
import { dnsLabelProblem } from '../validation/names.ts'
import { parseListOptions } from '../verbs/list-options.ts'
import { APPLY_PATCH, writeOptionsOf } from '../verbs/write-options.ts'
import type { Api, DeleteOptions, Item, Ref } from './api.ts'
import { isolateVerbs } from './isolate-verbs.ts'
import { SMALL_KINDS } from './kinds.ts'
import { openWatch } from './open-watch.ts'
import { decode, readNewObject, readObject, type Target } from './read-object.ts'
import { refusedField, warningsAbout } from './without-effect.ts'

const ANYBODY = { name: 'anybody', groups: [] }
const CODES = { BadRequest: 400, NotFound: 404, UnsupportedMediaType: 415 }
const BINDING = { group: '', version: 'v1', kind: 'Binding' }
const SCALE = { group: 'autoscaling', version: 'v1', kind: 'Scale' }

/** A simulated small cluster runs in the playground. */
export const FULL_CLUSTER_ADVICE = 'For the full cluster, choose "Size: Full" in the playground'
const LACKS = 'the small cluster has no'

/**
 * @param advice follows each refusal of something that only the full cluster can do
 * @param wrap puts something around the verbs, for one request
 */
export function createSmallHandler(
  verbs: Api,
  clock: Clock,
  log: Log,
  advice = FULL_CLUSTER_ADVICE,
  wrap?: (api: Api, target: Target) => Api,
): RequestHandler {
  const isolated = isolateVerbs(verbs)

  async function answer(received: ApiRequest): Promise<ApiResponse> {
    const sent = withoutWatchPath(received)
    const { isResourceRequest, verb, apiGroup, apiVersion, resource, subresource, ...path } = parseRequestInfo(sent)
    if (!isResourceRequest) return { kind: 'document' }
    const row = SMALL_KINDS.find(
      ({ resource: { group, version, plural } }) => group === apiGroup && version === apiVersion && plural === resource,
    )
    if (!row) throw notServed(apiGroup, resource)
    const request = sent.readBody ? { ...sent, ...(await sent.readBody()) } : sent
    checkSupported(request, row, subresource)
    const { kind, plural, namespaced } = row.resource
    const namespace = namespaced ? path.namespace : ''
    if (namespace && dnsLabelProblem(namespace)) throw badRequest(`"${namespace}" is not the name of a namespace`)
    const collection = { kind, plural, prefix: storageKey(row, namespace, '') }
    const warnings = new Set<string>()
    const warn = (warning: string) => void warnings.add(warning)
    const target = { row, namespace, name: path.name, options: { ...writeOptionsOf(request, ANYBODY), warn } }
    const api = wrap?.(isolated, target) ?? isolated

    if (verb === 'list' || verb === 'watch') {
      const options = parseListOptions(request, row)
      const selection = { ...collection, matches: options.matches }
      if (verb === 'watch') return openWatch(api, selection, { row, options, clock })
      const { resourceVersion, items } = await api.list(selection)
      const list = { kind: `${kind}List`, apiVersion: apiVersionOf(row.resource), metadata: { resourceVersion } }
      return { kind: 'object', code: 200, row, object: { ...list, items: sortedByKey(items) } }
    }

    if (namespaced && !namespace) throw methodNotAllowed()
    const ref = { ...collection, name: path.name }
    const object = await callVerb(api, `${verb} ${subresource}`.trim(), ref, target, request)
    if (verb !== 'get' && verb !== 'delete' && !subresource) {
      for (const warning of warningsAbout(object)) warn(warning)
    }
    return { kind: 'object', code: verb === 'create' ? 201 : 200, row, object, warnings: [...warnings] }
  }

  async function callVerb(
    api: Api,
    verb: string,
    ref: Ref,
    target: Target,
    { body, contentType }: ApiRequest,
  ): Promise<ApiObject> {
    const { name, ...collection } = ref
    const part = { ...ref, isStatus: verb.endsWith(' status') }
    const scale = async (change: (old: Scale) => unknown) =>
      scaleOf(await api.patch(ref, (old) => withScale(old, readScale(change(scaleOf(old)), target))))
    const supported = (object: ApiObject, old?: ApiObject) => {
      const field = part.isStatus ? undefined : refusedField(object, old)
      if (field) throw notSupported(field)
      return object
    }
    switch (verb) {
      case 'create':
        if (name) throw methodNotAllowed()
        return api.create(collection, supported(readNewObject(target, body)))
      case 'get':
      case 'get status':
        return api.get(ref)
      case 'update':
      case 'update status':
        return api.update(part, supported(readObject(target, body)))
      case 'patch':
      case 'patch status':
        return api.patch(part, (old) => supported(readObject(target, applyPatch(old, contentType, body)), old))
      case 'delete':
        return api.delete(ref, readDeleteOptions(body))
      case 'create binding':
        await api.bind(ref, readBinding(body, target))
        return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }
      case 'get scale':
        return scaleOf(await api.get(ref))
      case 'update scale':
        return scale(() => body)
      case 'patch scale':
        return scale((old) => applyPatch(old, contentType, body))
      default:
        throw methodNotAllowed()
    }
  }

  return (request) => answer(request).catch((error: unknown) => failure(withAdvice(error, advice), request, log))
}

function notSupported(what: string, reason: keyof typeof CODES = 'BadRequest'): StatusError {
  return new StatusError(CODES[reason], reason, `${LACKS} ${what}.`)
}

function withAdvice(error: unknown, advice: string): unknown {
  if (!(error instanceof StatusError && error.message.startsWith(LACKS))) return error
  return new StatusError(error.code, error.reason, `${error.message} ${advice}`)
}

function notServed(group: string, plural: string): StatusError {
  // After a NotFound, kubectl asks for the namespace. A second NotFound would hide the first.
  if (plural === 'namespaces') return notSupported('Namespace objects, and any name works without one')
  if (plural === 'endpoints') return notSupported('Endpoints objects, only endpointslices', 'NotFound')
  return notSupported(group === 'metrics.k8s.io' ? 'metrics' : plural, 'NotFound')
}

function checkSupported({ query, contentType, credentials }: ApiRequest, row: KindRow, subresource: string): void {
  if (subresource && !row.subresources.some(({ name }) => name === subresource))
    throw notSupported(`${row.resource.plural}/${subresource}`)
  if (contentType === APPLY_PATCH) throw notSupported('server-side apply', 'UnsupportedMediaType')
  if (credentials.impersonate) throw notSupported('users to act as')
  const parameter = ['dryRun', 'sendInitialEvents', 'continue', 'propagationPolicy'].find((name) => query[name]?.[0])
  if (parameter) throw notSupported(`parameter ${parameter}`)
  if (query.resourceVersionMatch?.[0] === 'Exact') throw notSupported('lists of the past')
}

function readDeleteOptions(body: unknown): DeleteOptions {
  const { gracePeriodSeconds, preconditions, propagationPolicy, orphanDependents, dryRun } = Object(body)
  if (dryRun?.length) throw notSupported('dry run')
  if (orphanDependents || (propagationPolicy ?? 'Background') !== 'Background')
    throw notSupported('other way to delete than --cascade=background')
  if (gracePeriodSeconds != null && !(Number.isSafeInteger(gracePeriodSeconds) && gracePeriodSeconds >= 0))
    throw badRequest('gracePeriodSeconds must be a whole number from 0')
  const { uid, resourceVersion } = Object(preconditions)
  return {
    gracePeriodSeconds: gracePeriodSeconds ?? undefined,
    preconditions: {
      ...(uid && { uid: String(uid) }),
      ...(resourceVersion && { resourceVersion: String(resourceVersion) }),
    },
  }
}

function readBinding(body: unknown, { options }: Target): Binding {
  const binding = decode(BINDING, body, options) as Partial<Binding>
  if (typeof binding.target?.name !== 'string' || !binding.target.name) throw badRequest('a binding needs target.name')
  return { ...binding, metadata: binding.metadata ?? {}, target: binding.target }
}

function readScale(body: unknown, { name, options }: Target): Scale {
  const scale = decode(SCALE, body, options) as Scale
  const errors = validateScale(scale)
  if (errors.length > 0) throw invalid(SCALE, name, errors)
  return scale
}

function sortedByKey(items: readonly Item[]): Item[] {
  const keyOf = ({ metadata }: Item) => `${metadata.namespace}/${metadata.name}`
  return items.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
}
