/**
 * Parts of an object as upstream's errors show them. Its validation works on internal Go structs, so their JSON has the names
 * of Go, and all fields, also the empty ones: `{"Key":"a","Operator":"","TolerationSeconds":null}`.
 *
 * Source: apimachinery `pkg/util/validation/field/errors.go` (ErrorBody), `pkg/util/diff/diff.go`.
 */
import { structuredPatch } from 'diff'
import { type GoField, goStructNamed, hasGoStruct } from '#kit/api/schemas/go-structs.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { asGoWrites } from '#kit/go-json.ts'

type Part = Readonly<Record<string, unknown>>

/** @param struct "core/v1.Toleration" */
export function goJson(struct: string, value: unknown, indent = 0): string {
  return asGoWrites(JSON.stringify(internalValue(struct, value), undefined, indent))
}

const CONTEXT_LINES = 3

/** The time for a diff grows with the square of its length, and a long one helps nobody. */
const MAX_CHANGED_LINES = 1_000

/** Adds a unified diff to the error, so that the user sees which field may not change. */
export function withDiff(error: FieldError, struct: string, before: unknown, after: unknown): FieldError {
  const [old = '', sent = ''] = [before, after].map((value) => `${goJson(struct, value ?? {}, 1)}\n`)
  const patch = structuredPatch('', '', old, sent, '', '', { context: CONTEXT_LINES, maxEditLength: MAX_CHANGED_LINES })
  const hunks = (patch?.hunks ?? []).map(({ oldStart, oldLines, newStart, newLines, lines }) =>
    [`@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`, ...lines, ''].join('\n'),
  )
  return { ...error, message: `${error.message}\n${hunks.join('')}` }
}

/** @param type as in go-types.ts: "[]core/v1.Container", "map quantity" */
function internalValue(type: string, value: unknown): unknown {
  if (value === undefined || value === null) return null
  if (Array.isArray(value)) return value.length > 0 ? value.map((item) => internalValue(type.slice(2), item)) : null
  if (type.startsWith('map ')) return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
  return hasGoStruct(type) ? Object.fromEntries(entriesOf(type, value as Part)) : value
}

function entriesOf(struct: string, part: Part): [string, unknown][] {
  // Selectors and metadata have no internal form, so they look as usual.
  const isInternal = !struct.startsWith('meta/')
  return goStructNamed(struct).flatMap((field): [string, unknown][] => {
    const { name, type } = field
    if (name === '...') return entriesOf(type, part)
    if (name === 'metadata') return entriesOf(type, (part.metadata ?? {}) as Part)
    if (name === '*' || (!isInternal && part[name] === undefined)) return []
    return [[isInternal ? goName(name) : name, internalValue(type, part[name] ?? zeroOf(field))]]
  })
}

function zeroOf({ type, isPointer }: GoField): unknown {
  if (isPointer || type.startsWith('[]') || type.startsWith('map ')) return null
  if (hasGoStruct(type)) return {}
  if (type === 'quantity') return '0'
  if (type === 'bool') return false
  return type.startsWith('int') ? 0 : ''
}

const ABBREVIATION = /^(api|aws|csi|dns|fc|fs|gce|gmsa|grpc|http|ip|iscsi|nfs|os|rbd|se|tcp|tty|uid)(?![a-z])/
const OWN_NAMES: Readonly<Record<string, string>> = {
  cephfs: 'CephFS',
  serviceAccount: 'DeprecatedServiceAccount',
  storageos: 'StorageOS',
}

/** "dnsPolicy" is "DNSPolicy". */
function goName(name: string): string {
  const [beginning = name.charAt(0)] = ABBREVIATION.exec(name) ?? []
  return OWN_NAMES[name] ?? beginning.toUpperCase() + name.slice(beginning.length)
}
