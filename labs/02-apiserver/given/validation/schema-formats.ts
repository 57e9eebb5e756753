/**
 * Warnings about formats in the schema of a custom kind that Kubernetes does not know. It ignores them, so a typing mistake
 * would turn a check off.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/validation/formats.go` (GetUnrecognizedFormats).
 */
import type { ApiObject } from '#kit/api/objects.ts'

interface Schema {
  readonly type?: string
  readonly format?: string
  readonly properties?: Readonly<Record<string, Schema>>
  readonly items?: Schema
  readonly additionalProperties?: Schema | boolean
}

const OF_STRINGS =
  'bsonobjectid byte cidr creditcard date datetime duration email hexcolor hostname ipv4 ipv6 isbn isbn10 isbn13 ' +
  'k8slongname k8sshortname mac password rgbcolor ssn uri uuid uuid3 uuid4 uuid5'

/** By type. Dashes in the name of a format do not count. */
const KNOWN: ReadonlyMap<string, readonly string[]> = new Map([
  ['integer', ['int32', 'int64']],
  ['number', ['double', 'float']],
  ['string', OF_STRINGS.split(' ')],
])

export function formatWarnings({ spec }: ApiObject): string[] {
  const { versions = [] } = spec as { versions?: { schema?: { openAPIV3Schema?: Schema } }[] }
  const formats = versions.flatMap(({ schema }) => unknownFormats(schema?.openAPIV3Schema))
  return formats.map((format) => `unrecognized format ${JSON.stringify(format)}`)
}

function unknownFormats(schema: Schema | boolean | undefined): string[] {
  if (typeof schema !== 'object' || schema === null) return []
  const { type = '', format, properties, items, additionalProperties } = schema
  const isUnknown = format && KNOWN.get(type)?.includes(format.replaceAll('-', '')) === false
  const inside = [...Object.values(properties ?? {}), items, additionalProperties].flatMap(unknownFormats)
  return isUnknown ? [format, ...inside] : inside
}
