/**
 * The etcd requests that the API server needs, over etcd's v3 gRPC API. They work with our members and with the real
 * etcd.
 */
import type {
  KeyRange,
  KeyValue,
  KeyValueBatch,
  KeyValueEvent,
  KeyValueStore,
  KeyValueWatch,
} from '#kit/contracts/key-value-store.ts'
import { CompactedError } from '#kit/contracts/key-value-store.ts'
import type { EtcdClient, EtcdError } from '#kit/etcd-api/client.ts'
import type { KeyValue as EtcdKeyValue, KeyEvent } from '#kit/etcd-api/messages.ts'
import { KeyVersions } from './key-versions.ts'
import { inCurrentFormat } from './older-values.ts'
import { PLAIN_TEXT, type StoredValue, type ValueTransformer } from './value-transformer.ts'

/** Asks the member for its version once: progress notifications of old versions are not reliable. */
export async function createEtcdKeyValueStore(
  client: EtcdClient,
  transformer: ValueTransformer = PLAIN_TEXT,
): Promise<KeyValueStore> {
  const progressIsReliable = isAtLeast((await client.status()).version, '3.5.13')
  const versions = new KeyVersions(client)
  const toKeyValue = ({ key, value, modRevision }: EtcdKeyValue): KeyValue => {
    const name = key.toString()
    return { key: name, value: textOf(transformer, name, value), modRevision }
  }
  const putOf = ({ key, value, lease }: { key: string; value: string; lease?: string | undefined }) => ({
    key,
    value: transformer.toStorage(key, value),
    lease,
  })
  return {
    progressIsReliable,

    async range({ from, to, limit = 0, revision = 0 }) {
      try {
        const answer = await client.range({ key: from, rangeEnd: to, limit, revision })
        await transformer.prepare?.(answer.kvs.map(toStoredValue))
        return { revision: answer.header?.revision ?? 0, kvs: answer.kvs.map(toKeyValue), count: answer.count }
      } catch (error) {
        throw isCompacted(error) ? new CompactedError(error.compactRevision ?? revision) : error
      }
    },

    versionOf: (key) => versions.of(key),

    async changedSince({ from, to, revision, count }) {
      const newer = { key: from, rangeEnd: to, minModRevision: revision + 1, keysOnly: true, limit: 1 }
      const answer = await client.range(newer)
      // etcd counts all keys of the range, also those that are not newer.
      return answer.kvs.length > 0 || answer.count !== count
    },

    async txn({ compare, success, failure }) {
      const answer = await client.txn({
        compare: [{ target: 'MOD', result: 'EQUAL', ...compare }],
        success: [
          'put' in success ? { requestPut: putOf(success.put) } : { requestDeleteRange: { key: success.delete.key } },
        ],
        failure: failure ? [{ requestRange: { key: failure.get.key, limit: 1 } }] : [],
      })
      const found = answer.succeeded ? undefined : answer.responses[0]?.responseRange?.kvs[0]
      if (found) await transformer.prepare?.([toStoredValue(found)])
      const current = found && toKeyValue(found)
      return { succeeded: answer.succeeded, revision: answer.header?.revision ?? 0, current }
    },

    watch: ({ from, to, startRevision }) => new EtcdWatch(client, { from, to }, startRevision, transformer),

    ...(transformer !== PLAIN_TEXT && { rewrite: (key) => rewrite(client, transformer, key) }),

    async grantLease(ttlSeconds) {
      return (await client.leaseGrant({ TTL: ttlSeconds, ID: '0' })).ID
    },

    async compact(revision) {
      await client.compact({ revision })
    },

    close: () => client.close(),
  }
}

async function rewrite(client: EtcdClient, transformer: ValueTransformer, key: string): Promise<number | undefined> {
  const [found] = (await client.range({ key, limit: 1 })).kvs
  if (!found || !transformer.isStale(key, found.value)) return undefined
  await transformer.prepare?.([toStoredValue(found)])
  const value = transformer.toStorage(key, transformer.fromStorage(key, found.value))
  const answer = await client.txn({
    compare: [{ target: 'MOD', result: 'EQUAL', key, modRevision: found.modRevision }],
    success: [{ requestPut: { key, value } }],
  })
  // If it fails, another writer was faster, and has used the new key.
  return answer.succeeded ? answer.header?.revision : undefined
}

class EtcdWatch implements KeyValueWatch {
  readonly requestProgress: () => void
  readonly cancel: () => void
  readonly #transformer: ValueTransformer
  /** Since the last batch. */
  #received: { readonly revision: number; readonly events: readonly KeyEvent[] }[] = []
  #ended: { readonly error?: Error } | undefined
  #wake: (() => void) | undefined

  constructor(client: EtcdClient, { from, to }: KeyRange, startRevision: number, transformer: ValueTransformer) {
    this.#transformer = transformer
    const handle = client.watch(
      { key: from, rangeEnd: to, startRevision, prevKv: true, progressNotify: true },
      {
        onEvents: (events) => this.#receive(events.at(-1)?.kv.modRevision ?? 0, events),
        onProgress: (revision) => this.#receive(revision, []),
        onEnd: (error) => {
          this.#ended = error ? { error: isCompacted(error) ? compacted(error) : error } : {}
          this.#wake?.()
        },
      },
    )
    this.cancel = () => handle.cancel()
    this.requestProgress = () => handle.requestProgress()
  }

  #receive(revision: number, events: readonly KeyEvent[]): void {
    this.#received.push({ revision, events })
    this.#wake?.()
  }

  /** Everything that has arrived by now is one batch, so that watchers are woken once and not for each change. */
  async *[Symbol.asyncIterator](): AsyncIterator<KeyValueBatch> {
    for (;;) {
      const received = this.#received
      this.#received = []
      const last = received.at(-1)
      if (last) {
        const events = received.flatMap((each) => each.events)
        await this.#transformer.prepare?.(events.flatMap(valuesOf))
        yield { revision: last.revision, events: events.map((event) => toEvent(event, this.#transformer)) }
      }
      if (this.#received.length > 0) continue
      if (this.#ended?.error) throw this.#ended.error
      if (this.#ended) return
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
  }
}

function textOf(transformer: ValueTransformer, key: string, value: Buffer): string {
  return inCurrentFormat(key, transformer.fromStorage(key, value))
}

function toStoredValue({ key, value }: EtcdKeyValue): StoredValue {
  return { key: key.toString(), value }
}

/** The new value, and the one before. */
function valuesOf({ kv, prevKv }: KeyEvent): StoredValue[] {
  return [kv, ...(prevKv ? [prevKv] : [])].map(toStoredValue)
}

function isAtLeast(version: string, wanted: string): boolean {
  return version.localeCompare(wanted, 'en', { numeric: true }) >= 0
}

function toEvent(event: KeyEvent, transformer: ValueTransformer): KeyValueEvent {
  return event.type === 'PUT' ? new Put(event, transformer) : new Delete(event, transformer)
}

/**
 * Values are decoded only when they are used. For its own writes, the API server needs neither the new value nor the
 * old one.
 */
class Delete implements KeyValueEvent {
  readonly type: KeyValueEvent['type'] = 'delete'
  readonly key: string
  readonly modRevision: number
  readonly bytes: number
  readonly #previous: Buffer | undefined
  protected readonly transformer: ValueTransformer

  constructor({ kv, prevKv }: KeyEvent, transformer: ValueTransformer) {
    this.transformer = transformer
    this.key = kv.key.toString()
    this.bytes = kv.value.length
    this.modRevision = kv.modRevision
    this.#previous = prevKv?.value
  }

  get previous(): string | undefined {
    return this.#previous && textOf(this.transformer, this.key, this.#previous)
  }
}

class Put extends Delete {
  override readonly type = 'put'
  readonly #value: Buffer

  constructor(event: KeyEvent, transformer: ValueTransformer) {
    super(event, transformer)
    this.#value = event.kv.value
  }

  get value(): string {
    return textOf(this.transformer, this.key, this.#value)
  }
}

function isCompacted(error: unknown): error is EtcdError {
  return error instanceof Error && /required revision has been compacted/.test(error.message)
}

function compacted(error: EtcdError): CompactedError {
  return new CompactedError(error.compactRevision ?? 0)
}
