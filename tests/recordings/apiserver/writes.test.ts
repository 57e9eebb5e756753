/**
 * Replay of kubectl's writes to objects of a real API server: the same answers, and the same managed fields.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { storageKey } from '#apiserver/given/storage/keys.ts'
import { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { type PlainServer, startPlainServer } from '#tests/apiserver/testing/plain-server.ts'
import { recordedLines } from '../files.ts'

interface Exchange {
  readonly method: string
  readonly url: string
  readonly contentType?: string
  /** `text` where it was no JSON. */
  readonly request?: ApiObject & { readonly text?: string }
  readonly status: number
  readonly response?: ApiObject
}

interface Transcript {
  readonly command: string
  readonly http: readonly Exchange[]
}

interface Write extends Exchange {
  readonly command: string
  /** The object as it was before, if it was there. */
  readonly before: ApiObject | undefined
}

/** Writes to one object whose state before is known, from an answer about it in the same command or the one before. */
function writesOf(transcripts: readonly Transcript[]): Write[] {
  const lastSeen = new Map<string, ApiObject>()
  return transcripts.flatMap(({ command, http }) =>
    http.flatMap((exchange) => {
      const path = exchange.url.split('?')[0]!.replace(/\/(status|scale)$/, '')
      const before = lastSeen.get(path)
      const { response } = exchange
      if (response?.metadata?.managedFields && !exchange.url.includes('dryRun')) lastSeen.set(path, response)
      const isApply = exchange.contentType === 'application/apply-patch+yaml'
      const isWrite = exchange.method === 'PATCH' || exchange.method === 'PUT'
      const isComparable = exchange.status >= 400 || response?.metadata?.managedFields !== undefined
      return isWrite && isComparable && (before || isApply) ? [{ ...exchange, command, before }] : []
    }),
  )
}

const writes = writesOf(recordedLines<Transcript>('kubectl-transcripts.jsonl'))

describe('writes', () => {
  let server: PlainServer
  let objects: ObjectStore
  beforeAll(async () => {
    server = await startPlainServer()
    objects = new ObjectStore(server.etcd)
  })
  afterAll(() => server?.stop())

  it('were recorded', () => expect(writes.length).toBeGreaterThan(25))

  it.each(writes)('$command ($method $url)', async (write) => {
    const { before, method, url, contentType = 'application/json', request, status, response: theirs } = write
    const key = keyOf(url)
    await objects.guaranteedUpdate(key, async () => ({ remove: true })).catch(() => undefined)
    const stored = before && (await objects.create(key, before))
    const version = (object?: ApiObject) => `"resourceVersion":"${object?.metadata?.resourceVersion}"`
    const body = (request?.text ?? JSON.stringify(request)).replace(version(before), version(stored))
    const response = await fetch(server.url + url, {
      method,
      headers: { Authorization: 'Bearer admin', 'Content-Type': contentType, 'User-Agent': 'kubectl/v1.32.0' },
      body,
    })
    const ours = (await response.json()) as ApiObject
    expect(response.status, JSON.stringify(ours)).toBe(status)
    expect(entriesOf(ours)).toEqual(entriesOf(theirs ?? {}))
    if (status >= 400) expect(ours).toEqual(theirs)
  })
})

function keyOf(url: string): string {
  const [, group, version, namespace, plural, name] =
    /^\/(?:api|apis\/([^/]+))\/([^/]+)(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/?]+)/.exec(url) ?? []
  const row = kindRows.find(
    ({ resource }) =>
      resource.group === (group ?? '') && resource.version === version && resource.plural === (plural ?? 'namespaces'),
  )
  if (!row) throw new Error(`what is ${url}?`)
  return storageKey(row, namespace, name ?? '')
}

/**
 * The users' entries (controllers may have written between the two looks); of the times only whether there is one, since
 * the recording was made within a few seconds.
 */
function entriesOf({ metadata }: ApiObject) {
  return metadata?.managedFields
    ?.filter(({ manager }) => manager !== 'kube-controller-manager')
    .map(({ time, ...entry }) => ({ ...entry, hasTime: time !== undefined }))
    .sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
}
