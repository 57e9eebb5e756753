/** Sends one recorded request, and describes its outcome as the recording does: the code, and what was changed or shown. */
import { isDeepStrictEqual } from 'node:util'
import { valueAt } from '#apiserver/given/schemas/schemas.ts'
import { applyMergePatch } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { PreparedCluster, UserRequest } from './cluster.ts'

export interface ReplayResult {
  readonly status: number
  /** "created", "deleted", and the paths of changed fields. */
  readonly effect: readonly string[]
  /** "allowed" for an access review, "token", or the names in a list or a watch. */
  readonly shown: readonly string[]
}

/** In a body, "uid:PATH" stands for the uid of the object at this path. */
export interface ObservedRequest extends UserRequest {
  /** The path of the object that the request may change. It is restored afterwards. */
  readonly object?: string
  /** Whether the body is merged onto that object before it is sent. */
  readonly onto?: boolean
  /** The fields to compare. A field with the text "marked" always counts as changed. */
  readonly look?: readonly string[]
}

export interface RecordedRequest extends ObservedRequest, Partial<ReplayResult> {
  readonly id: number
  readonly topic: string
  readonly status: number
}

export async function replay(cluster: PreparedCluster, request: ObservedRequest): Promise<ReplayResult> {
  const { object: path, onto, look = [] } = request
  const before = path ? await cluster.read(path) : undefined
  let json = JSON.stringify((onto ? applyMergePatch(before, request.body) : request.body) ?? null)
  for (const [placeholder, owner = ''] of json.matchAll(/uid:(\/api[^"]+)/g)) {
    json = json.replace(placeholder, (await cluster.read(owner))?.metadata.uid ?? '')
  }
  const { status, text } = await cluster.send({ ...request, body: JSON.parse(json) })
  const after = path ? await cluster.read(path) : undefined
  if (path && !isDeepStrictEqual(before, after)) await cluster.restore(path)
  return { status, effect: effectOf(before, after, look), shown: shownIn(text) }
}

function effectOf(before: ApiObject | undefined, after: ApiObject | undefined, look: readonly string[]): string[] {
  if (!after || after.metadata?.deletionTimestamp) return before ? ['deleted'] : []
  const changed = look.filter((field) => !isDeepStrictEqual(valueAt(before ?? {}, field), valueAt(after, field)))
  return [...(before ? [] : ['created']), ...new Set(markedFields(after, [])), ...changed].sort()
}

function markedFields(value: unknown, path: readonly string[]): string[] {
  if (typeof value === 'string') return value.includes('marked') ? [path.join('.')] : []
  return Object.entries(value ?? {})
    .filter(([key]) => key !== 'managedFields')
    .flatMap(([key, inner]) => markedFields(inner, [...path, Array.isArray(value) ? '*' : key]))
}

/** A review, a token request, a list, or one event of a watch. */
interface AnswerLine {
  readonly status?: { readonly allowed?: boolean; readonly token?: string }
  readonly items?: readonly ApiObject[]
  readonly object?: ApiObject
}

function shownIn(text: string): string[] {
  const lines: AnswerLine[] = text
    .split('\n')
    .filter((line) => line.startsWith('{"'))
    .map((line) => JSON.parse(line))
  if (lines[0]?.status?.allowed) return ['allowed']
  if (lines[0]?.status?.token) return ['token']
  const names = lines
    .flatMap(({ items, object }) => items ?? object ?? [])
    .map(({ metadata = {} }) => metadata)
    // Each server also has objects of its own, which lack this label.
    .filter(({ name, labels }) => name?.includes('guard') && labels?.guard === name)
    .map(({ namespace, name = '' }) => (namespace ? `${namespace}/${name}` : name))
  return [...new Set(names)].sort()
}
