/**
 * Pages of a list, read from etcd. All pages have the same revision, even if the client requests them slowly.
 *
 * If etcd has compacted this revision, the client gets an error with a token. With this token, it can continue with the
 * current objects.
 *
 * Source: apiserver `pkg/storage/etcd3/store.go` (GetList), `pkg/storage/etcd3/errors.go`.
 */
import { decodeObject } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { CompactedError } from '#kit/contracts/key-value-store.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { badRequest, expired } from '../errors.ts'
import { storageRange } from '../storage/keys.ts'
import type { ApiContext } from './context.ts'
import type { ListOptions } from './list-options.ts'

/** If few objects match, more are read at a time, up to this number. */
const MAX_AT_A_TIME = 10_000

export interface Page {
  readonly revision: number
  readonly objects: readonly Stored<ApiObject>[]
  readonly continue?: string
  /** The number of remaining items, if it is known. */
  readonly remaining?: number
}

/** The beginning of a page; without a revision, at the newest. */
interface Start {
  readonly revision?: number | undefined
  /** Below the prefix of the range. */
  readonly key?: string
}

/** The page to which a continue token belongs. */
export async function nextPage(
  context: ApiContext,
  row: KindRow,
  namespace: string,
  options: ListOptions,
): Promise<Page> {
  const { revision, startKey } = decodeContinueToken(options.continue)
  const start: Start = { revision: revision === LATEST ? undefined : revision, key: startKey }
  try {
    return await readPage(context, row, namespace, options, start)
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error
    const latest = encodeContinueToken({ revision: LATEST, startKey })
    throw expired(
      'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
      latest,
    )
  }
}

/** The first page, or all of it when there is no limit. */
export async function storedPage(
  context: ApiContext,
  row: KindRow,
  namespace: string,
  options: ListOptions,
  start: Start = {},
): Promise<Page> {
  try {
    return await readPage(context, row, namespace, options, start)
  } catch (error) {
    if (!(error instanceof CompactedError)) throw error
    throw expired('The resourceVersion for the provided list is too old.')
  }
}

/** Reads as many times as it takes to find `limit` objects that match. */
async function readPage(
  context: ApiContext,
  row: KindRow,
  namespace: string,
  { limit, prepare, matches, matchesAll }: ListOptions,
  start: Start,
): Promise<Page> {
  const range = storageRange(row, namespace || undefined)
  const { cache } = context.caches.of(row)
  const objects: Stored<ApiObject>[] = []
  let from = `${range.from}${start.key ?? ''}`
  let { revision } = start
  let atATime = limit
  for (;;) {
    const answer = await context.store.range({ from, to: range.to, limit: limit > 0 ? atATime : undefined, revision })
    revision ??= answer.revision
    const found = answer.kvs.map(({ key, value, modRevision }) => {
      const cached = cache.get(key)
      const isSame = cached?.metadata.resourceVersion === String(modRevision)
      return { key, object: isSame ? cached : decodeObject(value, modRevision) }
    })
    await prepare(found.map(({ object }) => object))
    for (const [i, { key, object }] of found.entries()) {
      if (matches(object)) objects.push(object)
      const left = answer.count - i - 1
      if (limit > 0 && objects.length === limit && left > 0) {
        const next = encodeContinueToken({ revision, startKey: `${key.slice(range.from.length)}\0` })
        return { revision, objects, continue: next, remaining: matchesAll ? left : undefined }
      }
    }
    const last = answer.kvs.at(-1)
    if (!last || answer.count <= answer.kvs.length) return { revision, objects }
    from = `${last.key}\0`
    atATime = Math.min(atATime * 2, MAX_AT_A_TIME)
  }
}

/**
 * A long list is returned in pages, all of the same revision. The token contains the revision and the last key.
 *
 * Source: apiserver `pkg/storage/continue.go`.
 */
interface ContinueToken {
  /** LATEST: the revision was compacted, and the list continues with the current objects. */
  readonly revision: number
  /** The first key to look at, below the list's prefix: "default/web\0", the smallest key behind "default/web". */
  readonly startKey: string
}

/** Not 0, which a broken token could have. */
const LATEST = -1

const VERSION = 'meta.k8s.io/v1'

function encodeContinueToken({ revision, startKey }: ContinueToken): string {
  const base64 = Buffer.from(JSON.stringify({ v: VERSION, rv: revision, start: startKey })).toString('base64')
  // This makes it base64url, which the Buffer of a page can read, but not write.
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

function decodeContinueToken(text: string): ContinueToken {
  try {
    const { v, rv, start } = JSON.parse(Buffer.from(text, 'base64').toString('utf8')) as Record<string, unknown>
    if (v !== VERSION) throw new Error(`server does not recognize this encoded version ${v}`)
    if (!Number.isSafeInteger(rv) || rv === 0)
      throw new Error(`incorrect encoded start resourceVersion (version ${VERSION})`)
    if (typeof start !== 'string' || start === '') throw new Error(`encoded start key empty (version ${VERSION})`)
    // The key in the token must be within the range of the request.
    if (/(^|\/)(\.{0,2})(\/|$)/.test(start.replace(/^\//, ''))) throw new Error(start)
    return { revision: rv as number, startKey: start }
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    throw badRequest(`invalid continue token: continue key is not valid: ${why}`)
  }
}
