/** Replaces the parts of an answer that differ between servers and over time: identities, times, versions, random names, addresses. */
import { isIP } from 'node:net'
import type { ParsedResponse } from './server.ts'

/** The letters of generated names. Source: apimachinery `pkg/util/rand`. */
const SUFFIX = /-[bcdfghjklmnpqrstvwxz2456789]{5}(?![\w-])/g
const UID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/g
const DAY_MS = 86_400_000

/** The last `resourceVersion` of each object, by uid. Only changes are compared, not the numbers. */
export type KnownVersions = Map<string, string>

/** Removes our own warnings about fields without effect. */
export function maskedAnswer({ code, warnings, object }: ParsedResponse, versions: KnownVersions): MaskedAnswer {
  return {
    code,
    warnings: warnings.filter((warning) => !warning.includes('docs/compatibility.md')).map(maskedText),
    object: masked(object, '', versions) as MaskedAnswer['object'],
  }
}

export type MaskedAnswer = Pick<ParsedResponse, 'code' | 'warnings' | 'object'>

function masked(value: unknown, field: string, versions: KnownVersions): unknown {
  if (Array.isArray(value)) return value.map((item) => masked(item, field, versions))
  if (typeof value === 'string') return maskedField(field, value)
  if (typeof value === 'number') return /nodePort$/i.test(field) && value >= 30_000 ? '<port>' : value
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value)
    // The kit has its own descriptions of the columns.
    .filter(([name]) => !(field === 'columnDefinitions' && name === 'description'))
    .map(([name, part]) => [maskedText(name), masked(part, name, versions)])
  const { uid, resourceVersion } = value as { uid?: string; resourceVersion?: string }
  if (typeof resourceVersion !== 'string') return Object.fromEntries(entries)
  const isSame = uid !== undefined && versions.get(uid) === resourceVersion
  if (uid) versions.set(uid, resourceVersion)
  return { ...Object.fromEntries(entries), resourceVersion: isSame ? '<as before>' : '<new>' }
}

function maskedField(field: string, value: string): string {
  if (/^(clusterIPs?|cells)$/.test(field) && isIP(value)) return '<address>'
  if (field === 'cells') return maskedText(value.replace(/:3\d{4}/g, ':<port>').replace(/^\d+s$/, '<age>'))
  return field === 'continue' && value ? '<continue>' : maskedText(value)
}

function maskedText(text: string): string {
  return (
    text
      // Upstream adds the old and the new spec in Go syntax.
      .replace(/\n[ \u00a0]+core\.\w+\{[\s\S]*?\n[ \u00a0]+\}(?=\n|$)/g, '')
      .replace(/StorageError: .* AdditionalErrorMsg: /, '')
      .replace(UID, '<uid>')
      .replace(/(in record |IPs is )[\w."/()]+/g, '$1<any>')
      .replace(SUFFIX, '-<suffix>')
      .replace(TIME, (time) => (Math.abs(Date.parse(`${time}Z`) - Date.now()) < DAY_MS ? '<now>' : time))
  )
}
