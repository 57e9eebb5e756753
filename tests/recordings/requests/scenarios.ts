/**
 * Requests that our API server and kube-apiserver should answer alike. Each scenario begins without objects of its own.
 *
 * The scenarios "refuse", "change" and "read" are generated from `cases/`, which has an object of each kind, and the
 * scenarios "rules" from `rules/`. `scenarios/` has all others.
 */
import { readFileSync } from 'node:fs'
import { load } from 'js-yaml'
import { applyMergePatch } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { otherValuesOf, withChange, wrongValuesOf } from './changes.ts'
import { type RuleGroup, ruleSteps } from './rules.ts'
import type { Request } from './server.ts'

export interface RequestScenario {
  /** "create v1 Pod" */
  readonly name: string
  readonly steps: readonly Step[]
}

export interface Step extends Omit<Request, 'body'> {
  readonly name: string
  /** A function gets the current object of the server. */
  readonly body?: unknown | ((current: ApiObject) => unknown)
}

const cases = filesIn<{ readonly object: ApiObject; readonly status?: object }>('cases')

/** @param words "Pod,Deployment": scenarios with one of these words in their names */
export function scenarios(words?: string): RequestScenario[] {
  const rules = filesIn<RuleGroup>('rules').map((group) => ({
    name: `rules ${group.object.apiVersion} ${group.object.kind}`,
    steps: ruleSteps(group, collectionOf(rowOf(group.object))),
  }))
  const all = [...cases.flatMap(scenariosOfKind), ...rules, ...filesIn<WrittenScenario>('scenarios')]
  const wanted = words?.split(',')
  return all
    .filter(({ name }) => !wanted || name.split(' ').some((word) => wanted.includes(word)))
    .map(({ name, steps }) => ({ name, steps: steps.map(stepOf) }))
}

/** The objects in `cases/`, each with the path of its collection below /api/ or /apis/. */
export function allCases(): readonly { readonly object: ApiObject; readonly collection: string }[] {
  return cases.map(({ object }) => ({ object, collection: collectionOf(rowOf(object)).replace(/^\/apis?\//, '') }))
}

/** @param name "apps/v1 Deployment" */
export function caseOf(name: string) {
  const found = allCases().find(({ object }) => `${object.apiVersion} ${object.kind}` === name)
  if (!found) throw new Error(`There is no ${name} in cases/.`)
  return found
}

function filesIn<T>(folder: string): T[] {
  const url = new URL(`./${folder}/`, import.meta.url)
  return listFolder(url)
    .sort()
    .flatMap((file) => load(readFileSync(new URL(file, url), 'utf8')) as T[])
}

const TYPES: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
}
const FORMS: Readonly<Record<string, string>> = {
  table: 'application/json;as=Table;v=v1;g=meta.k8s.io',
  metadata: 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io',
  metadataList: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io',
}

function scenariosOfKind({ object, status }: { object: ApiObject; status?: object }): WrittenScenario[] {
  const row = rowOf(object)
  const kind = `${object.apiVersion} ${object.kind}`
  const collection = collectionOf(row)
  const name = object.metadata?.name
  const path = `${collection}/${name}`
  const create = { name: 'create', POST: collection, body: object }
  const hasStatus = row.subresources.some(({ name }) => name === 'status')
  const put = (path: string, name: string, change: object) => {
    return { name: `${name} ${JSON.stringify(change)}`, PUT: `${path}?dryRun=All`, change }
  }
  const patch = (as: string, body: object) => {
    return { name: `${as} patch`, PATCH: `${path}?dryRun=All&fieldManager=me`, as, body }
  }
  const foreign = [
    { 'metadata.labels': { changed: 'yes' } },
    { 'metadata.annotations': { changed: 'yes' } },
    { 'metadata.finalizers': ['example.org/changed'] },
    { 'metadata.ownerReferences': [{ apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u' }] },
    { 'metadata.resourceVersion': '1' },
    { 'metadata.resourceVersion': null },
    { 'metadata.uid': 'other' },
    { 'metadata.generation': 7 },
    { status: status ?? { unknown: 1 } },
  ]
  const labelled = { metadata: { labels: { changed: 'yes' } } }
  return [
    {
      name: `refuse ${kind}`,
      steps: wrongValuesOf(object).map((change) => ({
        name: JSON.stringify(change),
        POST: `${collection}?dryRun=All`,
        body: withChange(object, change),
      })),
    },
    {
      name: `change ${kind}`,
      steps: [
        create,
        ...foreign.map((change) => put(path, 'put', change)),
        ...otherValuesOf(object).map((change) => put(path, 'put', change)),
        ...(hasStatus ? foreign : []).map((change) => put(`${path}/status`, 'put status', change)),
        ...(hasStatus && object.spec ? [put(`${path}/status`, 'put status', { spec: null })] : []),
        patch('merge', labelled),
        patch('strategic', labelled),
        patch('apply', { ...(applyMergePatch(object, labelled) as object) }),
        { name: 'put the same', PUT: path, change: {} },
      ],
    },
    {
      name: `read ${kind}`,
      steps: [
        create,
        { name: 'get', GET: path },
        { name: 'get a Table', GET: path, as: 'table' },
        { name: 'get metadata', GET: path, as: 'metadata' },
        { name: 'list metadata', GET: `${collection}?fieldSelector=metadata.name=${name}`, as: 'metadataList' },
        { ...create, name: 'create again' },
        { name: 'delete as a dry run', DELETE: `${path}?dryRun=All` },
        { name: 'delete', DELETE: path },
        { name: 'get', GET: path },
      ],
    },
  ]
}

/** In YAML: `{PATCH: configmaps/x, as: merge, body: {…}}`. */
interface WrittenStep extends Readonly<Record<string, unknown>> {
  /** Default: the request. */
  readonly name?: string
  readonly as?: string
  readonly body?: unknown
  /** Changes of the object that the client has read. */
  readonly change?: object
}

interface WrittenScenario {
  readonly name: string
  readonly steps: readonly WrittenStep[]
}

function stepOf({ name, as = '', body, change, ...request }: WrittenStep): Step {
  const [[method, path] = ['', '']] = Object.entries(request as Record<string, string>)
  const shown = body ?? change
  return {
    name: name ?? [method, path, as, shown && JSON.stringify(shown)].filter(Boolean).join(' '),
    method,
    path: pathOf(path),
    body: change ? (current: ApiObject) => withChange(current, change as never) : body,
    contentType: TYPES[as],
    accept: FORMS[as],
  }
}

/** "pods/x?dryRun=All" → "/api/v1/namespaces/default/pods/x?dryRun=All" */
function pathOf(short: string): string {
  if (short.startsWith('/')) return short
  const [, plural = '', rest = ''] = /^([a-z]+)(.*)$/.exec(short) ?? []
  const row = kindRows.find(({ resource }) => resource.plural === plural)
  if (!row) throw new Error(`There is no resource ${plural}.`)
  return collectionOf(row) + rest
}

function collectionOf({ resource }: KindRow): string {
  const prefix = resource.group ? 'apis' : 'api'
  return `/${prefix}/${apiVersionOf(resource)}/${resource.namespaced ? 'namespaces/default/' : ''}${resource.plural}`
}

function rowOf({ apiVersion = '', kind }: ApiObject): KindRow {
  const row = kindRows.find(({ resource }) => resource.kind === kind && apiVersionOf(resource) === apiVersion)
  if (!row) throw new Error(`There is no kind ${kind} in ${apiVersion}.`)
  return row
}
