/**
 * Clients that write, read, swap and delete a few keys through different members. All requests and answers are recorded with their
 * times.
 *
 * A write that certainly failed is not recorded. One with an unknown outcome is recorded without an answer. Each value is used once.
 */
import type { EtcdClient, EtcdError } from '#kit/etcd-api/client.ts'
import type { KeyValue, RangeResponse, TxnResponse } from '#kit/etcd-api/messages.ts'
import type { Random } from '#simulators/random.ts'
import {
  isWrite,
  keysOf,
  type StoreAnswer,
  type StoreOperation,
  type StoreRequest,
  type Version,
} from './store-operations.ts'

export const PREFIX = 'k/'
const ALL_KEYS = { key: PREFIX, rangeEnd: 'k0' }

const KEYS = 5
const THINK_MS = 12

export interface Workload {
  readonly operations: readonly StoreOperation[]
  /** The numbers of operations with and without an answer. */
  readonly counts: { readonly answered: number; readonly failed: number }
  /** One operation of a client. Returns undefined when it failed or its outcome is unknown. */
  ask(client: string, member: string, request: StoreRequest): Promise<StoreAnswer | undefined>
  /** Resolves when all clients have finished their operations. */
  stop(): Promise<void>
}

/**
 * One or two clients for each member, and as many that use another member each time.
 * @param isUp clients send no requests to other members
 */
export function startWorkload(
  members: ReadonlyMap<string, EtcdClient>,
  isUp: (member: string) => boolean,
  random: Random,
): Workload {
  const names = [...members.keys()]
  const recorder = new Recorder()
  const known = new Map<string, number>()
  let isStopping = false
  let values = 0

  const ask = async (client: string, member: string, request: StoreRequest) => {
    const answer = await recorder.record(client, member, request, () => perform(members.get(member)!, request))
    if (answer) learn(known, request, answer)
    return answer
  }

  const runClient = async (client: string, home: string | undefined) => {
    while (!isStopping) {
      const member = home ?? random.pick(names)
      const request = nextRequest(random, known, () => `${client}-${++values}`)
      if (isUp(member)) await ask(client, member, request)
      await pause(1 + random.below(THINK_MS))
    }
  }

  const homes = names.length > 3 ? names : [...names, ...names]
  const running = [...homes, ...names.map(() => undefined)].map((home, index) => runClient(`c${index}`, home))
  return {
    operations: recorder.operations,
    counts: recorder.counts,
    ask,
    async stop() {
      isStopping = true
      await Promise.all(running)
    },
  }
}

/** Records the order of all calls and returns. */
class Recorder {
  readonly operations: StoreOperation[] = []
  readonly counts = { answered: 0, failed: 0 }
  readonly #begunMs = performance.now()
  #moments = 0

  /** Resolves with undefined when the operation failed or its outcome is unknown. */
  async record(client: string, member: string, request: StoreRequest, perform: () => Promise<StoreAnswer>) {
    const about = { client, member, request, calledAt: this.#moments++, fromMs: this.#sinceBegun() }
    try {
      const answer = await perform()
      this.operations.push({ ...about, answer, returnedAt: this.#moments++, toMs: this.#sinceBegun() })
      this.counts.answered++
      return answer
    } catch (error) {
      this.counts.failed++
      const { name, definite } = error as EtcdError
      if (name !== 'EtcdError') throw error
      if (isWrite(request) && !definite) this.operations.push({ ...about, returnedAt: Infinity, toMs: Infinity })
      return undefined
    }
  }

  #sinceBegun(): number {
    return performance.now() - this.#begunMs
  }
}

/** More frequent kinds occur several times. */
const KINDS = ['get', 'get', 'get', 'list', 'put', 'put', 'put', 'swap', 'swap', 'pair', 'delete'] as const

function nextRequest(random: Random, known: ReadonlyMap<string, number>, unique: () => string): StoreRequest {
  const key = `${PREFIX}${random.below(KEYS)}`
  const kind = random.pick(KINDS)
  switch (kind) {
    case 'get':
    case 'delete':
      return { kind, key }
    case 'list':
      return { kind }
    case 'put':
      return { kind, key, value: unique() }
    case 'swap':
    case 'pair': {
      const other = `${PREFIX}${random.below(KEYS)}`
      const isPair = kind === 'pair' && other !== key
      return { kind: 'swap', keys: isPair ? [key, other] : [key], ifRevision: known.get(key) ?? 0, value: unique() }
    }
  }
}

/** Remembers the newest known revision of each key, so that swaps can succeed. */
function learn(known: Map<string, number>, request: StoreRequest, { revision, found, succeeded }: StoreAnswer): void {
  for (const [key, version] of Object.entries(found)) known.set(key, version?.modRevision ?? 0)
  if (request.kind === 'delete') known.set(request.key, 0)
  if (request.kind === 'put' || succeeded) for (const key of keysOf(request)) known.set(key, revision)
}

async function perform(client: EtcdClient, request: StoreRequest): Promise<StoreAnswer> {
  switch (request.kind) {
    case 'get': {
      const response = await client.range({ key: request.key })
      return { revision: response.header!.revision, found: { [request.key]: versionOf(response.kvs[0]) } }
    }
    case 'list': {
      const response = await client.range(ALL_KEYS)
      return { revision: response.header!.revision, found: foundIn(response) }
    }
    case 'put': {
      const { header, prevKv } = await client.put({ key: request.key, value: request.value, prevKv: true })
      return { revision: header!.revision, found: { [request.key]: versionOf(prevKv) } }
    }
    case 'delete': {
      const { header, prevKvs } = await client.deleteRange({ key: request.key, prevKv: true })
      return { revision: header!.revision, found: { [request.key]: versionOf(prevKvs[0]) } }
    }
    case 'swap': {
      const { keys, ifRevision, value } = request
      const response = await client.txn({
        compare: [{ key: keys[0]!, target: 'MOD', result: 'EQUAL', modRevision: ifRevision }],
        success: keys.map((key) => ({ requestPut: { key, value, prevKv: true } })),
        failure: [{ requestRange: { key: keys[0]! } }],
      })
      return { revision: response.header!.revision, succeeded: response.succeeded, found: foundBySwap(keys, response) }
    }
  }
}

function foundBySwap(keys: readonly string[], { succeeded, responses }: TxnResponse): StoreAnswer['found'] {
  if (!succeeded) return { [keys[0]!]: versionOf(responses[0]!.responseRange!.kvs[0]) }
  return Object.fromEntries(keys.map((key, index) => [key, versionOf(responses[index]!.responsePut!.prevKv)]))
}

function foundIn({ kvs }: RangeResponse): StoreAnswer['found'] {
  return Object.fromEntries(kvs.map((kv) => [kv.key.toString(), versionOf(kv)]))
}

export function versionOf(kv: KeyValue | undefined): Version | null {
  if (!kv) return null
  const { value, createRevision, modRevision, version } = kv
  return { value: value.toString(), createRevision, modRevision, version }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
