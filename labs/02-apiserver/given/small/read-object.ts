/**
 * Turns the body of a request into an object that a verb can trust: its fields have the right types, and its name fits
 * into a key.
 */
import type { ApiObject, Service } from '#kit/api/objects.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { decodeObject } from '../encoding/decode-object.ts'
import { badRequest } from '../errors.ts'
import { nameProblem } from '../validation/names.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import type { WriteOptions } from '../verbs/write-options.ts'
import { invalid } from './errors.ts'

export interface Target {
  readonly row: KindRow
  /** Empty for a kind without namespaces. */
  readonly namespace: string
  /** Empty for a new object. */
  readonly name: string
  readonly options: WriteOptions
}

/** For the kind of a subresource, too. */
export function decode(kind: Parameters<typeof decodeBody>[1], body: unknown, options: WriteOptions): ApiObject {
  const { draft, warnings } = decodeBody({ decode: decodeObject }, kind, body, options)
  for (const warning of warnings) options.warn?.(warning)
  return draft
}

export function readObject({ row, namespace, name, options }: Target, body: unknown): ApiObject {
  const object = decode(row.resource, body, options)
  const { namespace: sentNamespace, ...metadata } = object.metadata ?? {}
  if (namespace && sentNamespace && sentNamespace !== namespace)
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request')
  if (name && metadata.name !== name)
    throw badRequest(`the name of the object (${metadata.name}) does not match the name on the URL (${name})`)
  object.metadata = { ...metadata, ...(namespace && { namespace }) }
  row.applyDefaults?.(object)
  return object
}

export function readNewObject(target: Target, body: unknown): ApiObject {
  const object = readObject(target, body)
  const { resourceVersion, deletionTimestamp, deletionGracePeriodSeconds, ...metadata } = object.metadata!
  const { name = metadata.generateName && `${metadata.generateName}xxxxx` } = metadata
  const ref = { ...target.row.resource, prefix: '', name: metadata.name ?? '' }
  if (!name) throw invalid(ref, 'metadata.name', 'Required value: name or generateName is required')
  const problem = nameProblem(name, target.row.nameFormat)
  if (problem) throw invalid(ref, 'metadata.name', `Invalid value: ${JSON.stringify(name)}: ${problem}`)
  const clusterIp = ref.kind === 'Service' && (object as Service).spec?.clusterIP
  if (clusterIp && clusterIp !== 'None')
    throw invalid(ref, 'spec.clusterIP', 'the small API server chooses the address: leave the field out')
  return { ...object, metadata }
}
