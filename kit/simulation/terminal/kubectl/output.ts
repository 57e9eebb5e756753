/** The formats of `-o`, apart from the server's tables. */

import { dump } from 'js-yaml'
import { jsonPath } from '#apiserver/given/extensions/custom-resources/json-path.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { WRITING_SCHEMA } from '#kit/upstream-yaml.ts'
import type { Args } from '../args.ts'
import { table } from '../columns.ts'
import { fail } from '../program.ts'
import { nameOf, type Target } from './types.ts'

export function checkFormat(format: string | undefined): void {
  if (format === undefined || /^(wide|yaml|json|name)$|^(jsonpath|custom-columns)=./.test(format)) return
  fail(
    'error: this terminal has the output formats wide, yaml, json, name, jsonpath=… and custom-columns=…. ' +
      `"${format}" needs the real kubectl.`,
  )
}

/** @param isSingle one object was asked for by name. Otherwise, the objects are printed as a list. */
export function printObjects(targets: readonly Target[], isSingle: boolean, args: Args): string {
  const [format, template = ''] = args.get('output')!.split(/=(.*)/s)
  const items = targets.map(({ object }) => (args.has('show-managed-fields') ? object : withoutManagedFields(object)))
  const whole = isSingle ? items[0] : { apiVersion: 'v1', kind: 'List', items, metadata: { resourceVersion: '' } }
  if (format === 'yaml') return toYaml(whole)
  if (format === 'json') return `${toJson(whole, 4)}\n`
  if (format === 'jsonpath')
    return fillTemplate(template.match(/\{(?:"(?:\\.|[^"\\])*"|[^{}"])*\}|[^{]+|\{/g) ?? [], whole)
  if (format !== 'custom-columns') return targets.map((target) => `${nameOf(target)}\n`).join('')
  const columns = template.split(',').map((column) => column.split(/:(.*)/))
  const rows = items.map((item) =>
    columns.map(
      ([, path = fail('a custom column needs the form HEADER:.path')]) =>
        valuesAt(path, item).map(plain).join(',') || '<none>',
    ),
  )
  return table(args.has('no-headers') ? rows : [columns.map(([header]) => header), ...rows])
}

export function withoutManagedFields(object: ApiObject): ApiObject {
  const { managedFields: _, ...metadata } = object.metadata ?? {}
  return { ...object, metadata }
}

export function toYaml(value: unknown): string {
  return dump(value, {
    schema: WRITING_SCHEMA,
    sortKeys: true,
    noArrayIndent: true,
    noRefs: true,
    skipInvalid: true,
    lineWidth: -1,
    quotingType: '"',
  })
}

/** With sorted keys, as Go writes a map. */
export function toJson(value: unknown, indent?: number): string {
  const sorted = (_key: string, part: unknown) =>
    isMap(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part
  return JSON.stringify(value, sorted, indent)
}

export function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** @param path "{.metadata.name}", ".metadata.name" or "metadata.name" */
export function valuesAt(path: string, value: unknown): readonly unknown[] {
  const bare = path
    .replace(/^\{|\}$/g, '')
    .trim()
    .replace(/^[$@]|^\.$/, '')
    .replaceAll('[]', '[0]')
  return jsonPath(/^([.[]|$)/.test(bare) ? bare : `.${bare}`)(value)
}

export function plain(value: unknown): string {
  return typeof value === 'object' ? toJson(value) : String(value)
}

/** @param pieces texts, and actions in braces: a path, a quoted text, `range` or `end` */
function fillTemplate(pieces: readonly string[], value: unknown): string {
  let text = ''
  for (let at = 0; at < pieces.length; at++) {
    const piece = pieces[at]!
    const action = piece.slice(1, -1).trim()
    if (piece === '{') fail('error parsing jsonpath: unclosed action')
    if (!piece.startsWith('{')) text += piece
    else if (/^["']/.test(action)) text += JSON.parse(`"${action.slice(1, -1)}"`)
    else if (!action.startsWith('range ')) text += valuesAt(action, value).map(plain).join(' ')
    else {
      const start = at + 1
      for (let depth = 1; depth > 0 && ++at < pieces.length;)
        depth += Number(/^\{\s*range /.test(pieces[at]!)) - Number(/^\{\s*end\s*\}/.test(pieces[at]!))
      for (const item of valuesAt(action.slice('range '.length), value))
        text += fillTemplate(pieces.slice(start, at), item)
    }
  }
  return text
}
