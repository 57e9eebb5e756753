/**
 * A client of etcd's v3 API, for our members and for the real etcd alike.
 *
 * Messages are plain data (messages.ts): bytes are Buffers (text is accepted and sent as UTF-8), revisions are numbers, ids
 * of leases, members and clusters are decimal strings. A failed call throws `EtcdError` with the gRPC code, upstream's
 * text, and whether the failure is definite.
 *
 * It talks to one endpoint and moves to the next when that one cannot be reached or has no leader. A read is then
 * tried again; a write only when it certainly had no effect, since doing it twice may not be the same as doing it once.
 */
import { type Clock, systemClock } from '../contracts/clock.ts'
import type { Channel } from '../http2/grpc-channel.ts'
import type { GrpcError } from '../http2/grpc-status.ts'
import { createEndpoints, type Member } from './endpoints.ts'
import { type EtcdError, etcdErrors, fromGrpcFailure } from './errors.ts'
import type {
  AlarmRequest,
  AlarmResponse,
  CompactionRequest,
  CompactionResponse,
  DeleteRangeRequest,
  DeleteRangeResponse,
  HashKVRequest,
  HashKVResponse,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  LeaseLeasesResponse,
  LeaseRevokeResponse,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
  MemberListRequest,
  MemberListResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  SnapshotResponse,
  Sparse,
  StatusResponse,
  TxnRequest,
  TxnResponse,
  WatchCreateRequest,
  WatchResponse,
} from './messages.ts'
import { type ServiceName, serviceDefinition } from './services.ts'
import { startWatch, type WatchHandle, type WatchHandlers, type WatchListener, type WatchStream } from './watch-call.ts'

export type { EtcdError } from './errors.ts'
export type { WatchHandle, WatchHandlers } from './watch-call.ts'

export interface EtcdClientOptions {
  /** `https://127.0.0.1:2379`, or without the scheme. */
  readonly endpoints: readonly string[]
  /** PEM texts. Left out: plain text. */
  readonly tls?: { readonly ca: string | Buffer; readonly cert?: string | Buffer; readonly key?: string | Buffer }
  /** For one call, all its retries included. Default 15,000: more than a member takes to give up. */
  readonly timeoutMs?: number
  /** For members in the same process, which need no connection. */
  readonly openChannel?: (endpoint: string) => Channel
  readonly clock?: Clock
}

export interface EtcdClient {
  range(request: Sparse<RangeRequest>): Promise<RangeResponse>
  put(request: Sparse<PutRequest>): Promise<PutResponse>
  deleteRange(request: Sparse<DeleteRangeRequest>): Promise<DeleteRangeResponse>
  txn(request: Sparse<TxnRequest>): Promise<TxnResponse>
  compact(request: Sparse<CompactionRequest>): Promise<CompactionResponse>
  /** Watches until cancelled, over reconnections too. */
  watch(request: Sparse<WatchCreateRequest>, handlers: WatchHandlers): WatchHandle
  leaseGrant(request: Sparse<LeaseGrantRequest>): Promise<LeaseGrantResponse>
  leaseRevoke(request: { readonly ID: string }): Promise<LeaseRevokeResponse>
  /** Renews once. */
  leaseKeepAlive(request: { readonly ID: string }): Promise<LeaseKeepAliveResponse>
  leaseTimeToLive(request: Sparse<LeaseTimeToLiveRequest>): Promise<LeaseTimeToLiveResponse>
  leaseLeases(): Promise<LeaseLeasesResponse>
  memberList(request?: Sparse<MemberListRequest>): Promise<MemberListResponse>
  /** Of one member: the endpoint named, or the one in use. */
  status(endpoint?: string): Promise<StatusResponse>
  hashKV(request?: Sparse<HashKVRequest>, endpoint?: string): Promise<HashKVResponse>
  alarm(request?: Sparse<AlarmRequest>): Promise<AlarmResponse>
  /** All data, as the file that `etcdctl snapshot save` writes. */
  snapshot(): Promise<Buffer>
  close(): void
}

/** How long members that cannot be reached, or have no leader, are tried again: longer than an election takes. */
const RETRY_FOR_MS = 5_000

interface CallRules {
  /** Doing it twice is the same as doing it once. */
  readonly idempotent: boolean
  readonly endpoint?: string | undefined
}

export function createEtcdClient(options: EtcdClientOptions): EtcdClient {
  if (options.endpoints.length === 0) throw new RangeError('an etcd client needs at least one endpoint')
  const timeoutMs = options.timeoutMs ?? 15_000
  const { clock = systemClock } = options
  const endpoints = createEndpoints(options)

  /** Runs a call on the current endpoint (or the named one), and on the next ones while that is safe. */
  const withFailover = async <Response>(
    run: (member: Member, deadline: number) => Promise<Response>,
    { idempotent, endpoint }: CallRules,
  ): Promise<Response> => {
    const deadline = clock.now() + timeoutMs
    const retryUntilMs = clock.now() + Math.min(timeoutMs, RETRY_FOR_MS)
    for (let attempt = 1; ; attempt++) {
      const member = endpoint === undefined ? endpoints.current() : endpoints.named(endpoint)
      try {
        return await run(member, deadline)
      } catch (failure) {
        const error = fromGrpcFailure(failure)
        if (endpoint !== undefined || error.code !== 'UNAVAILABLE') throw error
        if (!knowsNewLeader(error)) endpoints.leave(member)
        const mayRepeat = idempotent || error.definite
        if (!mayRepeat || clock.now() >= retryUntilMs) throw error
        // A whole round has failed: give an election, or a member that is just starting, a moment.
        if (attempt % options.endpoints.length === 0) await new Promise<void>((resolve) => clock.setTimer(200, resolve))
      }
    }
  }

  const call = <Response>(service: ServiceName, method: string, request: object, rules: CallRules) => {
    const { path, requestSerialize, responseDeserialize } = serviceDefinitionOf(service)[method]!
    return withFailover(async ({ channel }, deadline) => {
      return responseDeserialize(await channel.call(path, requestSerialize(request), deadline)) as Response
    }, rules)
  }

  const openWatchStream = (listener: WatchListener): WatchStream => {
    const member = endpoints.current()
    const { path, requestSerialize, responseDeserialize } = serviceDefinitionOf('Watch').Watch!
    const onMessage = (message: Buffer) => listener.onMessage(responseDeserialize(message) as WatchResponse)
    const onEnd = (error?: GrpcError) => {
      member.watches.delete(stream)
      if (error?.code === 'UNAVAILABLE') endpoints.leave(member)
      listener.onEnd(error)
    }
    // Members without a leader then end the stream instead of leaving it silent.
    const stream = member.channel.open(path, { onMessage, onEnd }, { headers: { hasleader: 'true' } })
    member.watches.add(stream)
    return { write: (request) => stream.write(requestSerialize(request)), cancel: () => stream.cancel() }
  }

  const readSnapshot = ({ channel }: Member) =>
    new Promise<Buffer>((resolve, reject) => {
      const { path, requestSerialize, responseDeserialize } = serviceDefinitionOf('Maintenance').Snapshot!
      const pieces: Buffer[] = []
      const onMessage = (message: Buffer) =>
        pieces.push(Buffer.from((responseDeserialize(message) as SnapshotResponse).blob))
      const onEnd = (error?: GrpcError) => (error ? reject(error) : resolve(Buffer.concat(pieces)))
      channel.open(path, { onMessage, onEnd }).end(requestSerialize({}))
    })

  const read = { idempotent: true }
  const write = { idempotent: false }
  return {
    range: (request) => call('KV', 'Range', request, read),
    put: (request) => call('KV', 'Put', request, write),
    deleteRange: (request) => call('KV', 'DeleteRange', request, write),
    txn: (request) => call('KV', 'Txn', request, write),
    compact: (request) => call('KV', 'Compact', request, write),
    watch: (request, handlers) => startWatch(openWatchStream, request, handlers, clock),
    leaseGrant: (request) => call('Lease', 'LeaseGrant', request, write),
    leaseRevoke: (request) => call('Lease', 'LeaseRevoke', request, write),
    // The method takes a stream of requests, of which this is the only one.
    leaseKeepAlive: (request) => call('Lease', 'LeaseKeepAlive', request, read),
    leaseTimeToLive: (request) => call('Lease', 'LeaseTimeToLive', request, read),
    leaseLeases: () => call('Lease', 'LeaseLeases', {}, read),
    memberList: (request = {}) => call('Cluster', 'MemberList', request, read),
    status: (endpoint) => call('Maintenance', 'Status', {}, { ...read, endpoint }),
    hashKV: (request = {}, endpoint) => call('Maintenance', 'HashKV', request, { ...read, endpoint }),
    alarm: (request = {}) => call('Maintenance', 'Alarm', request, read),
    snapshot: () => withFailover(readSnapshot, read),
    close: () => endpoints.close(),
  }
}

/** The member has lost track of a call because the leader failed, and follows the next leader already: there is no better one to ask. */
function knowsNewLeader({ message }: EtcdError): boolean {
  return message === etcdErrors.leaderFailed().message
}

const definitions = new Map<ServiceName, ReturnType<typeof serviceDefinition>>()

function serviceDefinitionOf(service: ServiceName) {
  let definition = definitions.get(service)
  if (!definition) {
    definition = serviceDefinition(service, 'buffer')
    definitions.set(service, definition)
  }
  return definition
}
