/**
 * etcd: ours and the real one on the same disk, both with fsync, asked in turns by the same clients: one member of each, and three of each.
 * Values have 1 KiB.
 */
import { serviceDefinition } from '#kit/etcd-api/services.ts'
import { GrpcChannel } from '#kit/http2/grpc-channel.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { type Load, measureFanOut, measureRate, type Operate, runLoad, type Server } from './load.ts'
import { createStand, realVersion, startEtcd } from './stand.ts'

export const etcd: Benchmark = {
  name: 'etcd',
  labs: [1],
  about: 'etcd, ours and the real one in turns, with fsync: 1 KiB puts, gets, transactions and watches',

  async run(context) {
    const programs = await createStand(context)
    const version = realVersion('etcd')
    if (!version) context.note('The real etcd is not installed, so there is nothing to compare with.')
    const start = async (members: number): Promise<Contender[]> => {
      context.progress(`starting ${members} of each`)
      const where = members > 1 ? `, ${members} members` : ''
      const sides = version ? [undefined, `etcd ${version}`] : [undefined]
      return Promise.all(
        sides.map(async (by) => {
          const { endpoint, cpuSeconds } = await startEtcd(context, programs, { isReal: by !== undefined, members })
          return { by, where, cpuSeconds, ...connect(context, endpoint) }
        }),
      )
    }
    const single = await start(1)
    await measureInTurns(context, single, (call) => [
      { what: 'put', clients: 1, operate: put(call) },
      { what: 'put', clients: 64, operate: put(call) },
      { what: 'put', clients: 256, operate: put(call) },
      { what: 'get, linearizable', clients: 1, operate: get(call, false) },
      { what: 'get, linearizable', clients: 64, operate: get(call, false) },
      { what: 'get, serializable', clients: 64, operate: get(call, true) },
      { what: 'txn, create if absent', clients: 64, operate: createIfAbsent(call) },
    ])
    for (let round = 0; round < (context.quick ? 1 : 5); round++) {
      const prefix = `watched/${round}/`
      for (const server of single) {
        let next = 0
        await measureFanOut(context, server, {
          watchers: context.quick ? 20 : 100,
          updates: context.quick ? 100 : 300,
          watch: (watcher, onEvents, signal) => server.watch(watcher, prefix, onEvents, signal),
          update: (client) => server.call(client, 'Put', { key: Buffer.from(`${prefix}${next++}`), value: VALUE }),
        })
      }
    }
    await measureInTurns(context, await start(3), (call) => [
      { what: 'put', clients: 1, operate: put(call) },
      { what: 'put', clients: 64, operate: put(call) },
    ])
  },
}

type Contender = Server & ReturnType<typeof connect>
/** Sends a request in the name of one client. */
type Call = (client: number, method: 'Put' | 'Range' | 'Txn', request: object) => Promise<unknown>

const VALUE = Buffer.alloc(1024, 'v')
const KEYS = 1_000
const MAX_CLIENTS = 256
/** So many clients share a connection, as the goroutines of one program would. */
const CLIENTS_PER_CONNECTION = 32

/** Other load on the machine then affects both. */
async function measureInTurns(context: BenchContext, servers: readonly Contender[], loadsOf: (call: Call) => Load[]) {
  const { signal, quick, progress } = context
  // A server runs for weeks: the latency in its first seconds, before its code is compiled, says little.
  progress('warming up')
  for (const { call } of servers)
    await runLoad({ clients: 64, operate: put(call), maxMs: quick ? 1_000 : 3_000 }, signal)
  const loads = servers.map(({ call }) => loadsOf(call))
  for (const at of loads[0]!.keys()) {
    for (let round = 0; round < (quick ? 1 : 3); round++) {
      for (const [side, server] of servers.entries()) await measureRate(context, server, loads[side]![at]!)
    }
  }
}

/** Answers are not decoded: the load generator runs on the same processors as the members. */
function connect(context: BenchContext, endpoint: string) {
  const channels = Array.from(
    { length: MAX_CLIENTS / CLIENTS_PER_CONNECTION },
    () => new GrpcChannel({ address: endpoint, name: 'etcd' }),
  )
  context.cleanup(() => channels.forEach((channel) => void channel.close()))
  const channelOf = (client: number) => channels[Math.floor(client / CLIENTS_PER_CONNECTION)]!
  const methods = { ...serviceDefinition('KV', 'buffer'), ...serviceDefinition('Watch', 'buffer') }
  const call: Call = (client, method, request) => {
    const { path, requestSerialize } = methods[method]!
    return channelOf(client).call(path, requestSerialize(request), Number.POSITIVE_INFINITY)
  }
  /** Resolves when the member has created the watch. */
  const watch = (watcher: number, prefix: string, onEvents: (count: number) => void, signal: AbortSignal) =>
    new Promise<void>((resolve, reject) => {
      const { path, requestSerialize } = methods.Watch!
      const onMessage = (message: Buffer) => {
        resolve()
        onEvents(countEvents(message, prefix))
      }
      const stream = channelOf(watcher).open(path, { onMessage, onEnd: reject })
      signal.addEventListener('abort', () => stream.cancel())
      const rangeEnd = Buffer.from(`${prefix.slice(0, -1)}0`)
      stream.write(requestSerialize({ createRequest: { key: Buffer.from(prefix), rangeEnd } }))
    })
  return { call, watch }
}

/** Each event has its key once. Behind it is the value, which is skipped. */
export function countEvents(message: Buffer, prefix: string): number {
  let events = 0
  for (let at = message.indexOf(prefix); at >= 0; at = message.indexOf(prefix, at + VALUE.length)) events++
  return events
}

function put(call: Call): Operate {
  let count = 0
  return (client) => call(client, 'Put', { key: keyOf(count++ % KEYS), value: VALUE })
}

/** Of keys that the puts before it have written. */
function get(call: Call, serializable: boolean): Operate {
  let count = 0
  return (client) => call(client, 'Range', { key: keyOf(count++ % KEYS), serializable })
}

/** The API server sends such a transaction for every new object. */
function createIfAbsent(call: Call): Operate {
  let count = 0
  return (client) => {
    const key = Buffer.from(`created/${count++}`)
    return call(client, 'Txn', {
      compare: [{ target: 'MOD', result: 'EQUAL', key, modRevision: 0 }],
      success: [{ requestPut: { key, value: VALUE } }],
      failure: [{ requestRange: { key } }],
    })
  }
}

function keyOf(number: number): Buffer {
  return Buffer.from(`bench/${String(number).padStart(6, '0')}`)
}
