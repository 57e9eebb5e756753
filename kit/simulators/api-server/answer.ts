/**
 * Answers a request to the simulated API server: parses the path, and reads or changes the store. Watches are in watch.ts.
 */
import { applyPatch as applyJsonPatch, type Operation } from 'rfc6902'
import type { FieldPatchRule, PatchSchema } from '#apiserver/given/patch/patch-schema.ts'
import { applyMergePatch } from '#apiserver/patch/merge-patch.ts'
import { strategicMerge } from '#apiserver/patch/strategic-merge.ts'
import { parseRequestInfo } from '#apiserver/request-info.ts'
import { matchesFields, parseFieldSelector } from '#apiserver/selectors/field-selector.ts'
import { matchesRequirements, parseLabelSelector } from '#apiserver/selectors/label-selector.ts'
import { type Scale, scaleOf, withScale } from '#apiserver/subresources/scale.ts'
import type { ApiObject, Binding } from '#kit/api/objects.ts'
import { apiVersionOf, resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import { type SimObject, type SimStore, storeName } from './store.ts'

/** A write that the server was asked for, for tests that count them. */
export interface SeenRequest {
  readonly method: string
  /** Without the query: "/api/v1/namespaces/default/pods/web-1/status". */
  readonly path: string
  readonly body: unknown
}

/** The resource, object or subresource of a path. */
export interface Target {
  /** "pods", "deployments.apps" */
  readonly resource: string
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string | undefined
  readonly name: string | undefined
  readonly subresource: string
}

export function parseTarget(path: string): Target {
  const info = parseRequestInfo({ method: 'GET', path, query: {} })
  if (!info.isResourceRequest)
    throw new StatusError(404, 'NotFound', `the server could not find the requested resource: ${path}`)
  const { apiGroup: group, apiVersion: version, resource: plural, namespace, name, subresource } = info
  const known = Object.values(resources).find((one) => one.plural === plural && one.group === group)
  return {
    resource: storeName({ group, plural }),
    apiVersion: apiVersionOf({ group, version }),
    kind: known?.kind ?? plural,
    namespace: plural === 'namespaces' ? undefined : namespace || undefined,
    name: name || undefined,
    subresource,
  }
}

const SUCCESS = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success' }

/** Everything but a watch. @throws StatusError */
export function answerTo(
  store: SimStore,
  target: Target,
  request: SeenRequest,
  query: URLSearchParams,
  contentType: string,
): unknown {
  const { resource, namespace, name, subresource } = target
  const typed = (object: SimObject) => ({ apiVersion: target.apiVersion, kind: target.kind, ...object })
  if (subresource === 'scale') return answerScale(store, target, request, contentType)
  switch (request.method) {
    case 'GET': {
      if (name) return typed(store.get(resource, namespace, name))
      const items = store.list(resource, namespace).filter((object) => isSelected(object, query))
      const metadata = { resourceVersion: String(store.revision) }
      return { apiVersion: target.apiVersion, kind: `${target.kind}List`, metadata, items }
    }
    case 'POST':
      if (subresource === 'binding' && name) {
        store.bind(namespace, name, request.body as Binding)
        return SUCCESS
      }
      return typed(store.create(resource, request.body as ApiObject, namespace))
    case 'PUT':
      return typed(store.update(resource, namespace, name ?? '', request.body as ApiObject, subresource))
    case 'PATCH': {
      const current = store.get(resource, namespace, name ?? '')
      const patched = applyPatch(current, contentType, request.body) as ApiObject
      return typed(store.update(resource, namespace, name ?? '', patched, subresource))
    }
    case 'DELETE': {
      const options = (request.body ?? {}) as DeleteOptions
      const grace = query.get('gracePeriodSeconds')
      const deletion = grace === null ? options : { ...options, gracePeriodSeconds: Number(grace) }
      if (name) return typed(store.delete(resource, namespace, name, deletion))
      const selected = store.list(resource, namespace).filter((object) => isSelected(object, query))
      for (const { metadata } of selected) store.delete(resource, metadata.namespace, metadata.name, deletion)
      return SUCCESS
    }
    default:
      throw new StatusError(405, 'MethodNotAllowed', `the server does not allow ${request.method} on ${request.path}`)
  }
}

function answerScale(store: SimStore, target: Target, { method, body }: SeenRequest, contentType: string): Scale {
  const { resource, namespace, name = '' } = target
  const current = store.get(resource, namespace, name)
  if (method === 'GET') return scaleOf(current)
  const scale = (method === 'PATCH' ? applyPatch(scaleOf(current), contentType, body) : body) as Scale
  return scaleOf(store.update(resource, namespace, name, withScale(current, scale), ''))
}

/** A selector can use any field, not only those of lab 2. */
export function isSelected(object: SimObject, query: URLSearchParams): boolean {
  const fields = parseFieldSelector(query.get('fieldSelector') ?? '')
  const values = Object.fromEntries(fields.map(({ field }) => [field, valueAt(object, field)]))
  const labels = parseLabelSelector(query.get('labelSelector') ?? '')
  return matchesFields(fields, values) && matchesRequirements(labels, object.metadata.labels)
}

function valueAt(object: object, path: string): string {
  let value: unknown = object
  for (const field of path.split('.')) value = (value as Record<string, unknown> | undefined)?.[field]
  return String(value ?? '')
}

function applyPatch(target: ApiObject, contentType: string, patch: unknown): unknown {
  if (contentType === 'application/merge-patch+json') return applyMergePatch(target, patch)
  if (contentType === 'application/strategic-merge-patch+json')
    return strategicMerge(target, patch as ApiObject, schema)
  const copy = structuredClone(target)
  const failure = applyJsonPatch(copy, patch as Operation[]).find((error) => error !== null)
  if (failure) throw new StatusError(422, 'Invalid', `the server rejected our request: ${failure.message}`)
  return copy
}

/** The lists that components patch, at any depth, with the field that identifies an item. Lab 2 has the rules of each kind. */
const MERGE_KEYS = {
  conditions: 'type',
  addresses: 'type',
  containers: 'name',
  initContainers: 'name',
  env: 'name',
  volumes: 'name',
  ownerReferences: 'uid',
  finalizers: '',
}
const rules: Record<string, FieldPatchRule> = {}
const schema: PatchSchema = { fields: rules }
for (const [field, mergeKey] of Object.entries(MERGE_KEYS)) rules[field] = { mergeKey, of: schema }
for (const field of ['metadata', 'spec', 'status', 'template']) rules[field] = { of: schema }
