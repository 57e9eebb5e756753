/** The gRPC services of a member, however their calls arrive. */
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { Log } from '#kit/contracts/log.ts'
import { messageCodec, parseProto } from '#kit/etcd-api/codec.ts'
import { EtcdError, etcdErrors } from '#kit/etcd-api/errors.ts'
import type { LeaseKeepAliveResponse, SnapshotResponse } from '#kit/etcd-api/messages.ts'
import { type ServiceName, serviceDefinition } from '#kit/etcd-api/services.ts'
import type { CallListener, GrpcMethod, GrpcServices, ServerCall } from '../grpc/grpc-call.ts'
import { clientError } from './client-error.ts'
import type { Engine } from './engine.ts'
import { kvHandlers } from './kv-service.ts'
import { leaseHandlers } from './lease-service.ts'
import { maintenanceHandlers, snapshotPieces } from './maintenance-service.ts'
import { clusterHandlers } from './member-service.ts'
import { guarded, type Handler, refusedByLearners, requireLeader, type Serve, unary } from './rpc.ts'
import { encodingEventsOnce, watchCall } from './watch-service.ts'

export interface ServiceOptions {
  readonly engine: Engine
  readonly minLeaseTtlSeconds: number
  readonly watchProgressIntervalMs: number
  readonly clock: Clock
  readonly entropy?: Entropy | undefined
  readonly log: Log
}

export function createServices(options: ServiceOptions): GrpcServices {
  return { methods: methodsOf(options), toStatus: (error) => clientError(error, options.log) }
}

function methodsOf(options: ServiceOptions): ReadonlyMap<string, GrpcMethod> {
  const { engine, clock, minLeaseTtlSeconds } = options
  const methods = new Map<string, GrpcMethod>([...authMethods, ...healthMethods])
  const add = (service: ServiceName, handlers: object, streams: Record<string, unknown> = {}) => {
    for (const [name, definition] of Object.entries(serviceDefinition(service, 'byte-string'))) {
      const { path, requestDeserialize: decode, responseSerialize } = definition
      const encode = name === 'Watch' ? encodingEventsOnce(responseSerialize) : responseSerialize
      const stream = streams[name] as Serve | undefined
      const handler = handlers[name as keyof typeof handlers] as Handler<object, object>
      const serve = stream ? guarded(engine, clock, stream) : served(engine, `${service}.${name}`, handler)
      methods.set(path, { decode, encode, serve } as GrpcMethod)
    }
  }
  const lease = leaseHandlers(engine, minLeaseTtlSeconds, options.entropy)
  add('KV', kvHandlers(engine))
  add('Watch', {}, { Watch: watchCall(options) })
  add('Lease', lease, { LeaseKeepAlive: keepAliveCall(lease.keepAlive) })
  add('Cluster', clusterHandlers(engine, clock))
  add('Maintenance', maintenanceHandlers(engine), { Snapshot: snapshotCall(engine) })
  return methods
}

function served(engine: Engine, method: string, handler: Handler<object, object>): Serve {
  const handle = refusedByLearners(engine, method, handler)
  return unary((request, headers) => {
    requireLeader(engine, headers)
    return handle(request)
  })
}

function keepAliveCall(keepAlive: (ID: string) => Promise<LeaseKeepAliveResponse>) {
  return (call: ServerCall<LeaseKeepAliveResponse>): CallListener<{ ID: string }> => {
    let answered = Promise.resolve()
    return {
      onMessage({ ID }) {
        const answer = keepAlive(ID)
        answered = answered.then(async () => void call.write(await answer)).catch((error) => call.fail(error))
      },
      onEnd: () => void answered.then(() => call.end()),
    }
  }
}

/** Sends pieces only as fast as the client reads them. */
function snapshotCall(engine: Engine) {
  return (call: ServerCall<SnapshotResponse<string>>): CallListener<object> => {
    const pieces = snapshotPieces(engine)
    const send = async () => {
      try {
        for (let isDrained = true; isDrained;) {
          const { done, value } = await pieces.next()
          if (done) return call.end()
          isDrained = call.write(value)
        }
      } catch (error) {
        call.fail(error)
      }
    }
    return { onEnd: () => void send(), onDrain: () => void send(), onClose: () => void pieces.return(undefined) }
  }
}

const METHODS = [
  'AuthEnable',
  'AuthDisable',
  'AuthStatus',
  'Authenticate',
  'UserAdd',
  'UserGet',
  'UserList',
  'UserDelete',
  'UserChangePassword',
  'UserGrantRole',
  'UserRevokeRole',
  'RoleAdd',
  'RoleGet',
  'RoleList',
  'RoleDelete',
  'RoleGrantPermission',
  'RoleRevokePermission',
]

const refusal: GrpcMethod = {
  decode: () => ({}),
  encode: () => Buffer.alloc(0),
  serve() {
    throw etcdErrors.unimplemented(
      'etcdserver: users and roles are not supported; clients are known by their certificates (--client-cert-auth)',
    )
  },
}

/**
 * The Auth service. It answers every call with an error: users and roles are not supported.
 *
 * Clients are authenticated by certificates (`--client-cert-auth`), as Kubernetes does it. The error says so. Without
 * this service, clients would only get "unknown method".
 * Source: etcd `api/etcdserverpb/rpc.proto`, service Auth.
 */
const authMethods = METHODS.map((name): [string, GrpcMethod] => [`/etcdserverpb.Auth/${name}`, refusal])

const proto = parseProto(`
syntax = "proto3";
package grpc.health.v1;

message HealthCheckRequest {
  string service = 1;
}

message HealthCheckResponse {
  enum ServingStatus { UNKNOWN = 0; SERVING = 1; NOT_SERVING = 2; SERVICE_UNKNOWN = 3; }
  ServingStatus status = 1;
}
`)
interface HealthCheckRequest {
  /** The empty name means the whole server. */
  readonly service: string
}

const { decode } = messageCodec<HealthCheckRequest>(proto, 'grpc.health.v1.HealthCheckRequest', 'byte-string')
const { encode } = messageCodec<object>(proto, 'grpc.health.v1.HealthCheckResponse', 'byte-string')

function check(request: object): object {
  if ((request as HealthCheckRequest).service !== '') throw new EtcdError('NOT_FOUND', 'unknown service')
  return { status: 'SERVING' }
}

/** The stream stays open. When the server stops, the connection ends, and the client knows. */
const watch: Serve = (call) => ({
  onMessage(request) {
    call.write({ status: (request as HealthCheckRequest).service === '' ? 'SERVING' : 'SERVICE_UNKNOWN' })
  },
})

/**
 * gRPC's standard health check, for load balancers and probes.
 *
 * It only says that the member accepts requests. `/health` says whether the cluster can answer them (grpc-server.ts).
 * Source: grpc `doc/health-checking.md`; etcd `server/etcdserver/api/v3rpc/grpc.go`.
 */
const healthMethods: readonly [string, GrpcMethod][] = [
  ['/grpc.health.v1.Health/Check', { decode, encode, serve: unary(check) }],
  ['/grpc.health.v1.Health/Watch', { decode, encode, serve: watch }],
]
