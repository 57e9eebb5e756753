/** For a report: what a request has sent, and what the server has saved for it. */
import { isSameJson } from '#kit/api/same-json.ts'
import type { Request } from './world.ts'

const MAX_LINES = 10
const MAX_JSON_LENGTH = 400
/** Most of a new object is the request's own body, with defaults. These parts are the server's work. */
const PARTS_OF_NEW_OBJECT = /^(metadata|status|spec\.clusterIP)\b/

export function explainWrite({ text, call, write, answer }: Request): string {
  const lines = [`The request "${text}"${answer ? ` was answered with ${answer}` : ' has no answer yet'}.`]
  if (call.method === 'POST' || call.method === 'PUT') lines.push(`It has sent ${shorten(call.body)}`)
  if (!write?.hasSucceeded) return lines.join('\n')
  const { key, previous, value } = write
  if (value === undefined) return [...lines, `Your server has deleted ${key}.`].join('\n')
  const changes = changesOf('', parse(previous), parse(value))
  const shown = previous === undefined ? changes.filter((line) => PARTS_OF_NEW_OBJECT.test(line)) : changes
  return [
    ...lines,
    `Your server has saved ${key}${changes.length > 0 ? ':' : ', without a change.'}`,
    ...shown.slice(0, MAX_LINES).map((line) => `  ${line}`),
    ...(shown.length > MAX_LINES ? ['  …'] : []),
  ].join('\n')
}

/** "spec.replicas: 1 → 2" */
function changesOf(path: string, before: unknown, after: unknown): string[] {
  if (isSameJson(before, after)) return []
  if (!isMap(after) || !(before === undefined || isMap(before))) {
    return [`${path || 'value'}: ${before === undefined ? '' : `${shorten(before)} → `}${shorten(after)}`]
  }
  const fields = Object.keys({ ...before, ...after })
  return fields.flatMap((field) => changesOf(path ? `${path}.${field}` : field, before?.[field], after[field]))
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** A server's own keys need not contain JSON. */
function parse(text: string | undefined): unknown {
  try {
    return text && JSON.parse(text)
  } catch {
    return text
  }
}

function shorten(value: unknown): string {
  const json = JSON.stringify(value) ?? 'missing'
  return json.length > MAX_JSON_LENGTH ? `${json.slice(0, MAX_JSON_LENGTH)}…` : json
}
