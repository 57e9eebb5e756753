/**
 * An object in which every field of its message has a value, made from the field's name and number. Upstream makes such
 * objects in the same way to find out whether their bytes ever change.
 *
 * Source: apimachinery `pkg/api/apitesting/roundtrip/construct.go`.
 */
import { type MessageField, messageNamed } from '#apiserver/given/extensions/protobuf/messages.ts'

const customObject = {
  apiVersion: 'example.com/v1',
  kind: 'CustomType',
  spec: { replicas: 1 },
  status: { available: 1 },
}

/** @param name "apps/v1.Deployment" */
export function filledMessage(name: string): Record<string, unknown> {
  const fields = messageNamed(name).fields.map((field) =>
    field.name === '...' ? filledMessage(field.type) : { [field.name]: filledField(field) },
  )
  return Object.assign({}, ...fields)
}

function filledField(field: MessageField): unknown {
  const value = filledValue(field)
  if (field.holds === 'list') return [value]
  return field.holds === 'map' ? { [`${field.name}Key`]: value } : value
}

function filledValue({ name, number, type, holds }: MessageField): unknown {
  switch (type) {
    case 'string':
    case 'int-or-string':
      return `${name}Value`
    case 'string-list':
      return [`${name}Value`]
    case 'int':
      return number
    case 'double':
      return number + 0.5
    case 'bool':
      return true
    case 'quantity':
      return '0'
    case 'bytes':
      return Buffer.from([number]).toString('base64')
    case 'time':
      // Upstream leaves out the values of such a map.
      if (holds === 'map') return null
      return `${2000 + number}-01-01T01:01:01Z`
    case 'microtime':
      return `${2000 + number}-01-01T01:01:01.${String(number).padStart(6, '0')}Z`
    case 'raw':
      return name === 'fieldsV1' ? {} : customObject
    default:
      return filledMessage(type)
  }
}
