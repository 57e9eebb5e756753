/**
 * The rows of the kinds that a CustomResourceDefinition defines: one for each version that is served.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`, `pkg/registry/customresource/strategy.go`.
 */
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { internalError } from '../../errors.ts'
import { isTrue } from '../../kinds/conditions.ts'
import type { Conversion, CustomKind, CustomResource, CustomScale } from '../../kinds/custom-kind.ts'
import { ALL_VERBS, keepStatus, own, scale } from '../../kinds/row-parts.ts'
import {
  type Cell,
  type Column,
  type FilledColumn,
  humanDuration,
  nameColumn,
  type Printer,
  printerOf,
} from '../../tables/columns.ts'
import { conversionWebhookOf, convertObjects } from './conversion-webhook.ts'
import { fieldsOfSchema, mistypedFields } from './field-types.ts'
import { fieldsOfPath, jsonPath } from './json-path.ts'
import type { Schema } from './schema.ts'
import { decodeCustom, inSchema, schemaRules } from './schema-rules.ts'

type Version = CustomResourceDefinition['spec']['versions'][number]

/** Whether the kind is served: once its names are accepted, even if somebody else asks for one of them later. */
export function isServed(definition: CustomResourceDefinition): boolean {
  return isTrue(definition, 'NamesAccepted') || isTrue(definition, 'Established')
}

/** In the order in which clients prefer the versions. */
export function rowsOfDefinition(definition: CustomResourceDefinition): readonly KindRow[] {
  const versions = definition.spec.versions.toSorted((a, b) => compareVersions(a.name, b.name))
  const rows: KindRow[] = []
  const webhook = conversionWebhookOf(definition)
  const conversion: Conversion | undefined = webhook && {
    convert: (ask, objects, apiVersion) => convertObjects(webhook, ask, objects, apiVersion),
    get storage() {
      return rows[versions.findIndex((version) => version.storage)]!
    },
  }
  const schemas = new Map(versions.map((version) => [`${definition.spec.group}/${version.name}`, schemaOf(version)]))
  const defaulted: CustomKind['defaulted'] = (object) => inSchema(object, schemas.get(object.apiVersion ?? ''))
  for (const version of versions) rows.push(rowOf(definition, version, { versions: rows, conversion, defaulted }))
  return rows.filter((_, index) => versions[index]?.served)
}

/** Shared by the versions of a kind. */
type Shared = Pick<CustomKind, 'versions' | 'conversion' | 'defaulted'>

function schemaOf({ schema }: Version): Schema {
  return (schema?.openAPIV3Schema ?? {}) as Schema
}

function rowOf(definition: CustomResourceDefinition, version: Version, shared: Shared): KindRow {
  const { conversion: webhook } = shared
  const resource = resourceOf(definition, version, shared)
  const { status, scale: replicas } = version.subresources ?? {}
  return {
    resource,
    verbs: ALL_VERBS,
    subresources: [...(status ? [own(resource, 'status')] : []), ...(replicas ? [scale] : [])],
    storagePrefix: `${resource.group}/${definition.spec.names.plural}`,
    ...(webhook ? {} : conversionRules(definition, version)),
    hasGeneration: true,
    statusRaisesGeneration: !status,
    allowUnconditionalUpdate: false,
    ...schemaRules(resource.custom.schema),
    ...selectableRules(version, shared),
    prepareForCreate(draft) {
      if (definition.metadata?.deletionTimestamp) throw isTerminating()
      if (status) delete draft.status
    },
    prepareForUpdate(draft, old) {
      if (status) keepStatus(draft, old)
    },
  }
}

function resourceOf({ spec, status }: CustomResourceDefinition, version: Version, shared: Shared) {
  const names = status?.acceptedNames ?? spec.names
  const { plural, singular = '', kind, listKind = `${kind}List`, shortNames = [], categories = [] } = names
  const schema = schemaOf(version)
  return {
    group: spec.group,
    version: version.name,
    kind,
    plural,
    singular,
    namespaced: spec.scope === 'Namespaced',
    shortNames,
    categories,
    custom: {
      ...shared,
      listKind,
      schema,
      fields: fieldsOfSchema(schema),
      scale: version.subresources?.scale && customScale(version.subresources.scale),
      printer: customPrinter(version.additionalPrinterColumns),
      decode: (object) => decodeCustom(object, schema),
      mistyped: (object) => mistypedFields(schema, object),
    },
  } satisfies CustomResource
}

function conversionRules({ spec, status }: CustomResourceDefinition, { name, storage }: Version): Partial<KindRow> {
  // Nothing to convert as long as all objects are stored in this version.
  if (storage && status?.storedVersions?.length === 1) return {}
  const stored = spec.versions.find((version) => version.storage)?.name
  return { conversion: versionConversion(`${spec.group}/${name}`, `${spec.group}/${stored}`) }
}

/** "spec.color" for `.spec.color`. */
function selectableRules({ selectableFields = [] }: Version, { defaulted }: Shared): Partial<KindRow> {
  if (selectableFields.length === 0) return {}
  const fields = selectableFields.map(({ jsonPath: path }) => [path.replace(/^\./, ''), jsonPath(path)] as const)
  return {
    selectableFields(stored) {
      const object = defaulted(stored)
      return Object.fromEntries(fields.map(([name, find]) => [name, String(find(object)[0] ?? '')]))
    },
  }
}

function isTerminating(): StatusError {
  const why = 'create not allowed while custom resource definition is terminating'
  return new StatusError(405, 'MethodNotAllowed', why)
}

/**
 * The versions of a custom kind share their stored objects. With the strategy `None`, they differ only in the `apiVersion`.
 * An object stays stored in the version in which it was written last, so any version can come out of the store.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/conversion/nop_converter.go`.
 *
 * @param own "example.com/v1beta1"
 * @param stored "example.com/v1"
 */
function versionConversion(own: string, stored: string): NonNullable<KindRow['conversion']> {
  return { toStorage: (object) => inVersion(object, stored), fromStorage: (object) => inVersion(object, own) }
}

function inVersion(object: ApiObject, apiVersion: string): ApiObject {
  return object.apiVersion === apiVersion ? object : { ...object, apiVersion }
}

const STAGES: readonly (string | undefined)[] = ['alpha', 'beta', undefined]

/**
 * The order of versions. Clients prefer the first one: v10, v2, v1, v11beta2, v3beta1, v12alpha1, foo1, foo10.
 *
 * Below 0 if `a` comes first.
 *
 * Source: apimachinery `pkg/version/helpers.go` (CompareKubeAwareVersionStrings).
 */
export function compareVersions(a: string, b: string): number {
  const x = parse(a)
  const y = parse(b)
  if (!x || !y) return x ? -1 : y ? 1 : a < b ? -1 : a > b ? 1 : 0
  return y.stage - x.stage || y.major - x.major || y.minor - x.minor
}

function parse(version: string) {
  const [match, major, stage, minor] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? []
  if (match === undefined) return undefined
  return { major: Number(major), stage: STAGES.indexOf(stage), minor: Number(minor ?? 0) }
}

type ColumnDefinition = NonNullable<
  CustomResourceDefinition['spec']['versions'][number]['additionalPrinterColumns']
>[number]

const AGE: ColumnDefinition = {
  name: 'Age',
  type: 'date',
  description: 'Time since the object was created.',
  jsonPath: '.metadata.creationTimestamp',
}

/**
 * The table of a custom kind: its name, and the columns of its definition. Without any, its age.
 *
 * Source: apiextensions-apiserver `pkg/registry/customresource/tableconvertor/tableconvertor.go`.
 */
export function customPrinter(definitions: readonly ColumnDefinition[] = []): Printer {
  return printerOf(nameColumn, ...(definitions.length > 0 ? definitions : [AGE]).map(columnOf))
}

function columnOf(definition: ColumnDefinition): FilledColumn<ApiObject> {
  const { name, format = '', priority = 0, jsonPath: path } = definition
  const description = definition.description || `Custom resource definition column (in JSONPath format): ${path}`
  const type = definition.type as Column['type']
  const find = jsonPath(path)
  return { name, type, format, description, priority, cell: (object, nowMs) => cellOf(type, find(object)[0], nowMs) }
}

/** Empty if the value is not of the type of the column. */
function cellOf(type: Column['type'], value: unknown, nowMs: number): Cell {
  if (value === undefined || value === null) return null
  if (type === 'string') return typeof value === 'string' ? value : JSON.stringify(value)
  if (type === 'integer') return typeof value === 'number' ? Math.trunc(value) : null
  if (type === 'date') return typeof value === 'string' ? ageOf(value, nowMs) : null
  return typeof value === type ? (value as Cell) : null
}

function ageOf(time: string, nowMs: number): string {
  const thenMs = Date.parse(time)
  return Number.isNaN(thenMs) ? '<invalid>' : humanDuration(nowMs - thenMs)
}

type Subresources = NonNullable<CustomResourceDefinition['spec']['versions'][number]['subresources']>

/**
 * The Scale of a custom resource. Its definition says where the replicas are. For the rest of the server, they are then
 * in `spec.replicas` and `status.replicas`, as in every other kind.
 *
 * Source: apiextensions-apiserver `pkg/registry/customresource/etcd.go` (ScaleREST).
 */
function customScale(scale: NonNullable<Subresources['scale']>): CustomScale {
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = scale
  const numberAt = (path: string, object: ApiObject) => jsonPath(path)(object)[0] as number | undefined
  return {
    view(object) {
      const replicas = numberAt(specReplicasPath, object)
      if (replicas === undefined) throw missing(specReplicasPath)
      return { ...object, spec: { replicas }, status: { replicas: numberAt(statusReplicasPath, object) ?? 0 } }
    },
    selectorOf: (object) =>
      labelSelectorPath ? (jsonPath(labelSelectorPath)(object)[0] as string | undefined) : undefined,
    withReplicas: (object, replicas) => withField(object, fieldsOfPath(specReplicasPath) ?? [], replicas) as ApiObject,
  }
}

function withField(value: unknown, [name, ...rest]: readonly string[], field: unknown): unknown {
  if (name === undefined) return field
  const { [name]: before, ...others } = (value ?? {}) as Record<string, unknown>
  const after = withField(before, rest, field)
  return after === undefined ? others : { ...others, [name]: after }
}

function missing(path: string): StatusError {
  return internalError(`the spec replicas field ${JSON.stringify(path)} does not exist`)
}
