/**
 * Reads manifests and patches as kubectl does: YAML 1.1 or JSON, several documents, and lists of objects. Of a key that
 * a map has twice, the last value counts.
 *
 * Guarantee: time and memory are linear in the text, whatever its aliases stand for.
 *
 * Source: apimachinery `pkg/util/yaml` (YAMLOrJSONDecoder); cli-runtime `pkg/resource` (FlattenListVisitor).
 */
import { loadAll, Type, YAMLException } from 'js-yaml'
import type { ApiObject } from '#kit/api/objects.ts'
import { UPSTREAM_SCHEMA } from '#kit/upstream-yaml.ts'

/** Aliases may add so many values and characters to those of the text. The API server takes 3 MiB in a request. */
const MAX_ADDED_BY_ALIASES = 1_000_000
const MAX_DEPTH = 250

const SCHEMA = UPSTREAM_SCHEMA.extend({
  explicit: [
    new Type('tag:yaml.org,2002:binary', {
      kind: 'scalar',
      construct: (text: string | null) => Buffer.from(text ?? '', 'base64').toString(),
    }),
    // kubectl ignores a tag that it does not know, such as `!Ref`.
    ...(['scalar', 'sequence', 'mapping'] as const).map((kind) => new Type('!', { kind, multi: true })),
  ],
})

const YAML_OPTIONS = { schema: SCHEMA, json: true, maxDepth: MAX_DEPTH }

/**
 * The objects of a manifest. A list gives its items.
 *
 * @param source names the text in errors: "web.yaml"
 */
export function readManifest(text: string, source: string): ApiObject[] {
  return readDocuments(text, source).flatMap((document) => objectsIn(document, source))
}

/** As kubectl does, it takes the first document. */
export function readPatch(text: string): unknown {
  const [patch] = readDocuments(text, 'the patch')
  if (patch === undefined) throw new Error('the patch is empty')
  return patch
}

/** Empty documents are left out. */
function readDocuments(text: string, source: string): unknown[] {
  try {
    // The library takes this character for the end of a line, and then counts the lines wrongly.
    const [beforeNull, ...afterNull] = text.split('\0', 2)
    if (afterNull.length > 0) throw new Error(`line ${beforeNull!.split('\n').length}: null byte is not allowed`)
    const documents = jsonDocuments(text) ?? loadAll(text, null, YAML_OPTIONS)
    const room = { left: 2 * text.length + MAX_ADDED_BY_ALIASES }
    return documents.filter((document) => document !== null).map((document) => plainCopy(document, room, 0))
  } catch (cause) {
    throw new Error(`error parsing ${source}: ${reasonOf(cause as Error)}`, { cause })
  }
}

/** JSON objects may follow each other without "---", as jq prints them. Undefined if the text is not JSON. */
function jsonDocuments(text: string): unknown[] | undefined {
  if (!text.trimStart().startsWith('{')) return undefined
  try {
    return text
      .trim()
      .split(/\n(?=\{)/)
      .map((part) => JSON.parse(part))
  } catch {
    return undefined
  }
}

function reasonOf(error: Error): string {
  if (!(error instanceof YAMLException) || !error.mark) return error.message
  return `line ${error.mark.line + 1}: ${error.reason}\n${error.mark.snippet ?? ''}`.trimEnd()
}

/** Each alias becomes a copy of what it stands for. */
function plainCopy(value: unknown, room: { left: number }, depth: number): unknown {
  room.left -= 1 + (typeof value === 'string' ? value.length : 0)
  if (room.left < 0) throw new Error('document contains excessive aliasing')
  if (depth > MAX_DEPTH) throw new Error(`it has more than ${MAX_DEPTH} levels, or an anchor contains itself`)
  if (typeof value === 'number' && !Number.isFinite(value)) throw new Error(`JSON has no number ${value}`)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((item) => plainCopy(item, room, depth + 1))
  const entries = Object.entries(value).map(([key, item]) => {
    // The library turns a key that is a map into this text.
    if (key === '[object Object]') throw new Error('invalid map key. Is there a template such as {{ name }} in it?')
    room.left -= key.length
    return [key, plainCopy(item, room, depth + 1)]
  })
  return Object.fromEntries(entries)
}

/** @param implied the items of a list such as `PodList` may leave out their kind */
function objectsIn(document: unknown, source: string, implied: ApiObject = {}): ApiObject[] {
  const refuse = (reason: string) => new Error(`error validating "${source}": ${reason}`)
  if (typeof document !== 'object' || document === null || Array.isArray(document)) {
    throw refuse(`expected an object with apiVersion and kind, but found ${JSON.stringify(document).slice(0, 60)}`)
  }
  const own = document as ApiObject
  const object = own.kind || own.apiVersion ? own : { ...implied, ...own }
  const { apiVersion, kind, items } = object
  if (typeof kind !== 'string' || !kind) throw refuse('kind not set')
  if (typeof apiVersion !== 'string' || !apiVersion) throw refuse('apiVersion not set')
  if (kind !== 'List' && !(kind.endsWith('List') && items !== undefined)) return [object]
  if (items != null && !Array.isArray(items)) throw refuse(`the items of a ${kind} must be a list`)
  const ofItems = { apiVersion, kind: kind.slice(0, -'List'.length) }
  return ((items ?? []) as unknown[]).flatMap((item) => objectsIn(item, source, ofItems))
}
