/**
 * OpenAPI v3: one document per group-version, made from the kind registry and the schemas.
 *
 * Complete in what kubectl reads: per path the operations with their kind; that PATCH takes `fieldValidation` (else kubectl
 * falls back to the older document); all schemas, for `kubectl explain`. A strategic merge patch is not announced on
 * purpose: `kubectl apply` would then want merge keys from here, which it has compiled in for the kinds it knows.
 * Source: apiserver `pkg/endpoints/installer.go`, kube-openapi `pkg/handler3`; WIRE "OpenAPI v3 is needed".
 */

import { createHash } from 'node:crypto'
import { API_LEVEL, KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { schemaDigest } from '#kit/api/schemas/schema-texts.ts'
import type { KindRow, Verb } from '#kit/contracts/kinds.ts'
import { groupVersions } from '../../documents/discovery.ts'
import { type CustomResource, customKindOf } from '../../kinds/custom-kind.ts'
import { schemaNameOf } from '../../schemas/schemas.ts'
import { componentSchemas, META_SCHEMAS, openApiOfCustomKind } from './component-schemas.ts'

/** GET /openapi/v3: where each document is. The hash changes with the document, so clients may cache it forever. */
export function openApiIndex(kinds: readonly KindRow[]): OpenApiIndex {
  const known = indexes.get(kinds) ?? buildIndex(kinds)
  indexes.set(kinds, known)
  return known
}

interface OpenApiIndex {
  readonly paths: Readonly<Record<string, { readonly serverRelativeURL: string }>>
}

const indexes = new WeakMap<readonly KindRow[], OpenApiIndex>()

function buildIndex(kinds: readonly KindRow[]): OpenApiIndex {
  const paths: Record<string, { serverRelativeURL: string }> = {}
  for (const entry of groupVersions(kinds)) {
    const path = basePath(entry).slice(1)
    const rows = entry.rows.map(({ resource, verbs, subresources }) => {
      const custom = customKindOf(resource)?.schema
      return [{ ...resource, custom }, verbs, subresources]
    })
    const hash = createHash('sha256')
      .update(JSON.stringify([BUILD, schemaDigest, API_LEVEL, rows]))
      .digest('hex')
      .toUpperCase()
    paths[path] = { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }
  }
  return { paths }
}

/**
 * Increase this when the documents are generated differently: clients cache a document as long as its hash is the same.
 */
const BUILD = 4

/** Caches the texts, because they are large and often requested. */
const texts = new WeakMap<readonly KindRow[], Map<string, string>>()

/** @param path "api/v1", "apis/apps/v1"; undefined for a group-version that is not served. */
export function openApiDocument(kinds: readonly KindRow[], path: string): string | undefined {
  const known = texts.get(kinds) ?? new Map<string, string>()
  texts.set(kinds, known)
  const text = known.get(path) ?? buildDocument(kinds, path)
  if (text) known.set(path, text)
  return text
}

function buildDocument(kinds: readonly KindRow[], path: string): string | undefined {
  const entry = groupVersions(kinds).find((candidate) => basePath(candidate) === `/${path}`)
  if (!entry) return undefined
  const paths: Record<string, object> = {}
  for (const row of entry.rows) Object.assign(paths, pathsOf(row))
  const roots = entry.rows.flatMap(({ resource, verbs, subresources }) => [
    schemaNameOf(resource),
    ...(verbs.includes('list') ? [listSchemaOf(resource)] : []),
    ...subresources.map(({ kind }) => schemaNameOf(kind)),
  ])
  return JSON.stringify({
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: `v${KUBERNETES_VERSION}.0` },
    paths,
    components: {
      schemas: {
        ...componentSchemas([...roots, ...META_SCHEMAS, schemaNameOf({ ...META, kind: 'DeleteOptions' })]),
        ...customSchemas(entry.rows),
      },
    },
  })
}

/** Custom kinds bring their schemas along. */
function customSchemas(rows: readonly KindRow[]): Record<string, object> {
  const schemas = rows.flatMap(({ resource }) => {
    if (!customKindOf(resource)) return []
    const name = schemaNameOf(resource)
    const { object, list } = openApiOfCustomKind(resource as CustomResource, name)
    return [[name, object] as const, [listSchemaOf(resource), list] as const]
  })
  return Object.fromEntries(schemas)
}

const META = { group: 'meta.k8s.io', version: 'v1' }

function basePath(entry: { group: string; version: string }): string {
  return entry.group ? `/apis/${apiVersionOf(entry)}` : `/api/${entry.version}`
}

function pathsOf({ resource, verbs, subresources }: KindRow): Record<string, object> {
  const base = basePath(resource)
  const scoped = resource.namespaced ? `${base}/namespaces/{namespace}` : base
  const collection = `${scoped}/${resource.plural}`
  const item = `${collection}/{name}`
  const { group, version, kind } = resource
  const own = { group, version, kind }
  const noun = resource.namespaced ? `Namespaced${kind}` : kind
  const names: Names = { group, version, noun }
  const paths: Record<string, object> = {
    [collection]: pathItem(collection, own, verbs, ['list', 'create', 'deletecollection'], names),
    [item]: pathItem(item, own, verbs, ['get', 'update', 'patch', 'delete'], names),
  }
  if (resource.namespaced && verbs.includes('list')) {
    const everywhere = `${base}/${resource.plural}`
    paths[everywhere] = pathItem(everywhere, own, verbs, ['list'], { ...names, noun: `${kind}ForAllNamespaces` })
  }
  for (const { name, kind: carried, verbs: possible } of subresources) {
    const path = `${item}/${name}`
    const connects = CONNECTING.includes(name)
    const subNames = { ...names, noun: `${noun}${capitalized(name)}`, connects }
    paths[path] = pathItem(path, carried, possible, ['get', 'create', 'update', 'patch', 'delete'], subNames)
  }
  return paths
}

type GroupVersionKind = { readonly group: string; readonly version: string; readonly kind: string }

const methods: Readonly<Record<string, string>> = {
  list: 'get',
  get: 'get',
  create: 'post',
  update: 'put',
  patch: 'patch',
  delete: 'delete',
  deletecollection: 'delete',
}

function pathItem(
  path: string,
  kind: GroupVersionKind,
  verbs: readonly Verb[],
  possible: readonly Verb[],
  names: Names,
): object {
  const operations = possible
    .filter((verb) => verbs.includes(verb))
    .map((verb) => [methods[verb], operation(kind, verb, names)] as const)
  const inPath = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string', uniqueItems: true },
  }))
  return { ...Object.fromEntries(operations), parameters: inPath }
}

function operation(kind: GroupVersionKind, verb: Verb, names: Names): object {
  const schema = { $ref: `#/components/schemas/${schemaNameOf(kind)}` }
  const list = { $ref: `#/components/schemas/${listSchemaOf(kind)}` }
  const json = { 'application/json': { schema: verb === 'list' ? list : schema } }
  const body = {
    create: { '*/*': { schema } },
    update: { '*/*': { schema } },
    patch: Object.fromEntries(
      ['application/apply-patch+yaml', 'application/json-patch+json', 'application/merge-patch+json'].map((type) => [
        type,
        { schema: { type: 'object' } },
      ]),
    ),
  }[verb as string]
  return {
    ...operationNames(names, verb),
    requestBody: body && { content: body, required: true },
    parameters: body && writeParameters(verb),
    responses: { '200': { description: 'OK', content: json } },
    'x-kubernetes-group-version-kind': kind,
  }
}

function listSchemaOf(kind: GroupVersionKind): string {
  return schemaNameOf({ ...kind, kind: `${kind.kind}List` })
}

function writeParameters(verb: Verb): object[] {
  const names = ['dryRun', 'fieldManager', 'fieldValidation', ...(verb === 'patch' ? ['force'] : [])]
  return names.map((name) => ({
    name,
    in: 'query',
    schema: { type: name === 'force' ? 'boolean' : 'string', uniqueItems: true },
  }))
}

export interface Names {
  readonly group: string
  readonly version: string
  /** "NamespacedPodStatus", "PodForAllNamespaces" */
  readonly noun: string
  /** Subresources that forward requests: exec, proxy. */
  readonly connects?: boolean
}

export const CONNECTING: readonly string[] = ['attach', 'exec', 'portforward', 'proxy']

const words: Readonly<Record<Verb, { readonly function: string; readonly action: string; readonly method: string }>> = {
  create: { function: 'create', action: 'post', method: 'Post' },
  delete: { function: 'delete', action: 'delete', method: 'Delete' },
  deletecollection: { function: 'delete', action: 'deletecollection', method: 'Delete' },
  get: { function: 'read', action: 'get', method: 'Get' },
  list: { function: 'list', action: 'list', method: 'Get' },
  patch: { function: 'patch', action: 'patch', method: 'Patch' },
  update: { function: 'replace', action: 'put', method: 'Put' },
  watch: { function: 'watch', action: 'watch', method: 'Get' },
}

/**
 * The names of an operation, such as `patchCoreV1NamespacedPodStatus`. Generated clients use them as function names.
 *
 * Source: kubernetes `pkg/controlplane`, apiserver `pkg/endpoints/openapi/openapi.go`.
 */
function operationNames({ group, version, noun, connects }: Names, verb: Verb) {
  const groupWord = group === '' ? 'core' : camelCase(group.replace(/\.k8s\.io$/, ''))
  const place = `${capitalized(groupWord)}${capitalized(version)}`
  const { function: verbWord, action, method } = words[verb]
  const many = verb === 'deletecollection' ? 'Collection' : ''
  return {
    tags: [`${groupWord}_${version}`],
    operationId: connects ? `connect${place}${method}${noun}` : `${verbWord}${place}${many}${noun}`,
    'x-kubernetes-action': connects ? 'connect' : action,
  }
}

/** "rbac.authorization" is "rbacAuthorization". */
function camelCase(dotted: string): string {
  return dotted.replace(/\.(.)/g, (_, letter: string) => letter.toUpperCase())
}

function capitalized(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1)
}
