/**
 * Checks a CustomResourceDefinition: its schemas, and what depends on several fields. validation/rules/cluster.ts has the rest.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ApiObject, CustomResourceDefinition, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { isTrue } from '../../kinds/conditions.ts'
import {
  duplicate,
  forbiddenField,
  goValue,
  immutable,
  invalidValue,
  notSupported,
  required,
} from '../../validation/field-errors.ts'
import { jsonPath } from './json-path.ts'
import type { Schema } from './schema.ts'
import { validateSchema } from './validate-schema.ts'
import { validateValue } from './validate-value.ts'
import { innerSchemas } from './walk.ts'

type Definition = CustomResourceDefinition
type Spec = Definition['spec']
type Version = Spec['versions'][number]

/** Groups of the Kubernetes project. */
const PROTECTED_GROUP = /(^|\.)(k8s\.io|kubernetes\.io)$/
const APPROVAL = 'api-approved.kubernetes.io'

export function validateDefinition(object: ApiObject): readonly FieldError[] {
  const { metadata, spec } = object as Partial<CustomResourceDefinition>
  if (!spec) return [required('spec')]
  const { group = '', names, versions = [] } = spec
  const errors: FieldError[] = []
  if (metadata?.name !== `${names?.plural}.${group}`) {
    errors.push(
      invalidValue('metadata.name', JSON.stringify(metadata?.name), 'must be spec.names.plural+"."+spec.group'),
    )
  }
  errors.push(...versionErrors(versions), ...conversionErrors(spec))
  if (PROTECTED_GROUP.test(group) && !metadata?.annotations?.[APPROVAL]) {
    const why = `protected groups must have approval annotation "${APPROVAL}", see https://github.com/kubernetes/enhancements/pull/1111`
    errors.push(required(`metadata.annotations[${APPROVAL}]`, why))
  }
  if ((object.spec as { preserveUnknownFields?: boolean } | undefined)?.preserveUnknownFields) {
    const why =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead'
    errors.push(invalidValue('spec.preserveUnknownFields', 'true', why))
  }
  return errors
}

/** The names of an established kind are part of where its objects are stored. */
export function validateDefinitionUpdate(object: ApiObject, old: Stored<ApiObject>): readonly FieldError[] {
  const { spec: { names, scope, group, versions = [] } = {} as Partial<Spec>, status } = object as Partial<Definition>
  const definition = old as unknown as Stored<Definition>
  const { spec: before } = definition
  const isFixed = isTrue(definition, 'Established')
  return [
    ...(isFixed ? immutable('spec.scope', scope, before.scope) : []),
    ...(isFixed ? immutable('spec.names.kind', names?.kind, before.names.kind) : []),
    ...immutable('spec.group', group, before.group),
    ...immutable('spec.names.plural', names?.plural, before.names.plural),
    ...storedVersionErrors(versions, status?.storedVersions),
  ]
}

/** A version in which objects may still be stored must not disappear. */
function storedVersionErrors(versions: readonly Version[], stored: readonly string[] = []): FieldError[] {
  const names = versions.map(({ name }) => name)
  return stored.flatMap((name, index) =>
    names.includes(name)
      ? []
      : [invalidValue(`status.storedVersions[${index}]`, JSON.stringify(name), 'must appear in spec.versions')],
  )
}

function versionErrors(versions: readonly Version[]): FieldError[] {
  const names = versions.map(({ name }) => name)
  const shown = JSON.stringify(versions)
  const errors: FieldError[] = []
  // As upstream, errors in a schema that all versions share are reported once, for the whole definition.
  const isShared = versions.every(({ schema }) => schema && isDeepStrictEqual(schema, versions[0]?.schema))
  for (const [index, version] of versions.entries()) {
    const path = `spec.versions[${index}]`
    const schema = version.schema?.openAPIV3Schema as Schema | undefined
    if (!schema) errors.push(required(`${path}.schema.openAPIV3Schema`, 'schemas are required'))
    else if (!isShared || index === 0) {
      const schemaPath = isShared ? 'spec.validation.openAPIV3Schema' : `${path}.schema.openAPIV3Schema`
      const found = validateSchema(schema, schemaPath)
      errors.push(...(found.length > 0 ? found : defaultErrors(schema, schemaPath)))
    }
    errors.push(...columnErrors(version, path), ...scaleErrors(version, path), ...selectableErrors(version, path))
  }
  if (new Set(names).size < names.length)
    errors.push(invalidValue('spec.versions', shown, 'must contain unique version names'))
  if (versions.filter(({ storage }) => storage).length !== 1) {
    errors.push(invalidValue('spec.versions', shown, 'must have exactly one version marked as storage version'))
  }
  return errors
}

function columnErrors({ additionalPrinterColumns = [] }: Version, path: string): FieldError[] {
  return additionalPrinterColumns.flatMap((column, index) =>
    pathErrors(column.jsonPath, `${path}.additionalPrinterColumns[${index}].JSONPath`),
  )
}

function scaleErrors({ subresources }: Version, path: string): FieldError[] {
  const { scale } = subresources ?? {}
  if (!scale) return []
  const place = `${path}.subresources.scale`
  const check = (name: 'specReplicasPath' | 'statusReplicasPath', parent: string) => {
    const errors = pathErrors(scale[name], `${place}.${name}`)
    if (errors.length > 0 || scale[name].startsWith(`${parent}.`)) return errors
    return [invalidValue(`${place}.${name}`, JSON.stringify(scale[name]), `should be a json path under ${parent}`)]
  }
  return [...check('specReplicasPath', '.spec'), ...check('statusReplicasPath', '.status')]
}

function selectableErrors({ selectableFields = [] }: Version, path: string): FieldError[] {
  const paths = selectableFields.map(({ jsonPath: field }) => field)
  return paths.flatMap((field, index) => {
    const place = `${path}.selectableFields[${index}].jsonPath`
    return paths.indexOf(field) < index ? [duplicate(place, JSON.stringify(field))] : pathErrors(field, place)
  })
}

function pathErrors(path: string | undefined, field: string): FieldError[] {
  if (!path) return [required(field)]
  if (!path.startsWith('.'))
    return [invalidValue(field, JSON.stringify(path), 'must be a simple json path starting with .')]
  try {
    jsonPath(path)
    return []
  } catch (error) {
    return [invalidValue(field, JSON.stringify(path), (error as Error).message)]
  }
}

function conversionErrors({ conversion }: Spec): FieldError[] {
  const { strategy = 'None', webhook } = conversion ?? {}
  const field = 'spec.conversion'
  if (strategy !== 'None' && strategy !== 'Webhook') {
    return [notSupported(`${field}.strategy`, strategy, ['None', 'Webhook'])]
  }
  if (strategy === 'Webhook' && !webhook?.clientConfig) {
    return [required(`${field}.webhookClientConfig`, 'required when strategy is set to Webhook')]
  }
  if (strategy === 'Webhook' && !webhook?.conversionReviewVersions?.some((one) => one === 'v1' || one === 'v1beta1')) {
    const why = 'must include at least one of v1, v1beta1'
    return [invalidValue(`${field}.conversionReviewVersions`, goValue(webhook?.conversionReviewVersions ?? []), why)]
  }
  return strategy === 'None' && webhook
    ? [forbiddenField(`${field}.webhookClientConfig`, 'should not be set when strategy is not set to Webhook')]
    : []
}

/**
 * Defaults of a schema must be valid by the schema themselves. Otherwise, no object could be created.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/defaulting/validation.go`.
 */
function defaultErrors(schema: Schema, path: string): FieldError[] {
  const { default: fallback } = schema
  const own = fallback === undefined ? [] : validateValue(fallback, schema, undefined, '')
  return [
    ...own.map((error) => ({
      ...error,
      field: error.field === '<nil>' ? `${path}.default` : `${path}.default.${error.field}`,
    })),
    ...innerSchemas(schema).flatMap(([name, inner]) => defaultErrors(inner, path + name)),
  ]
}
