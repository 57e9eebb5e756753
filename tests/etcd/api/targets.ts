/**
 * Every test in this folder runs against our member and against the real etcd.
 *
 * The installed etcd may be 3.4, and ours behaves like 3.5 and 3.6. Tests check `target.isOurs` where they differ.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client, type ClientDuplexStream, credentials, Metadata } from '@grpc/grpc-js'
import { afterAll, beforeAll, describe } from 'vitest'
import { startEtcdProcesses } from '#cluster/processes/etcd-processes.ts'
import { startMember } from '#etcd/given/member.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { EtcdError } from '#kit/etcd-api/errors.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { type ServiceName, serviceDefinition } from '#kit/etcd-api/services.ts'
import { describeWith } from '#testing/tools.ts'

export interface Target {
  readonly isOurs: boolean
  /** Set while the tests run. */
  readonly endpoint: string
  readonly client: EtcdClient
  readonly wire: Wire
}

export interface ApiOptions {
  /** How often a watch with `progress_notify` gets a notification. Default: every ten minutes */
  readonly watchProgressIntervalMs?: number
}

/** Starts an empty member of each kind, which the tests of one file share. */
export function describeApi(title: string, body: (target: Target) => void, options: ApiOptions = {}): void {
  describe(`${title}: our member`, () => runOn('ours', body, options))
  describeWith(['etcd'], `${title}: the real etcd`, () => runOn('real', body, options))
}

function runOn(program: 'ours' | 'real', body: (target: Target) => void, options: ApiOptions): void {
  let member: RunningMember | undefined
  const target: Mutable<Target> = { isOurs: program === 'ours', endpoint: '', client: undefined!, wire: undefined! }
  beforeAll(async () => {
    member = await (target.isOurs ? startOurs(options) : startReal(options))
    target.endpoint = member.endpoint
    target.client = createEtcdClient({ endpoints: [member.endpoint] })
    target.wire = openWire(target.endpoint)
    await serving(target.client)
  })
  afterAll(async () => {
    target.client?.close()
    target.wire?.close()
    await member?.stop()
  })
  body(target)
}

interface RunningMember {
  /** `127.0.0.1:port` */
  readonly endpoint: string
  stop(): Promise<void>
}

/** In this process: another one would take as much processor time to start as most files of tests. */
async function startOurs(options: ApiOptions): Promise<RunningMember> {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'etcd-api-'))
  const endpoint = `127.0.0.1:${await freePort()}`
  const peerUrl = `http://127.0.0.1:${await freePort()}`
  const member = await startMember({
    name: 'a',
    dataDirectory,
    listenClientUrls: [`http://${endpoint}`],
    listenPeerUrls: [peerUrl],
    initialCluster: `a=${peerUrl}`,
    electionTimeoutMs: 500,
    log: silentLog,
    ...options,
  })
  return {
    endpoint,
    async stop() {
      await member.stop()
      await rm(dataDirectory, { recursive: true, force: true })
    },
  }
}

async function startReal({ watchProgressIntervalMs }: ApiOptions): Promise<RunningMember> {
  const interval = ['--experimental-watch-progress-notify-interval', `${watchProgressIntervalMs}ms`]
  const flags = watchProgressIntervalMs === undefined ? [] : interval
  const { endpoint, stop } = await startEtcdProcesses({ members: 1, program: 'real', flags })
  return { endpoint: endpoint('a'), stop }
}

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] }

/** Resolves when a member accepts writes. A starting member has no leader yet. */
export async function serving(client: EtcdClient): Promise<void> {
  for (let attempt = 0; attempt < 20; attempt++) {
    if (await client.deleteRange({ key: '\0nothing' }).catch(() => undefined)) return
  }
  throw new Error('the member does not answer')
}

/** Plain gRPC calls, for requests that our client does not send. */
export interface Wire {
  call<Response>(service: ServiceName, method: string, request: object): Promise<Response>
  /** All messages of a server stream. */
  collect<Response>(service: ServiceName, method: string, request: object): Promise<Response[]>
  open<Request extends object, Response>(service: ServiceName, method: string): Conversation<Request, Response>
  close(): void
}

/** A stream in both directions. */
export interface Conversation<Request, Response> {
  say(request: Request): void
  receive(): Promise<Response>
  /** Received messages that are not read yet. */
  readonly unheard: readonly Response[]
  end(): void
}

function openWire(endpoint: string): Wire {
  const options = { 'grpc.max_receive_message_length': -1, 'grpc.use_local_subchannel_pool': 1 }
  const client = new Client(endpoint, credentials.createInsecure(), options)
  const method = (service: ServiceName, name: string) => serviceDefinition(service, 'buffer')[name]!
  return {
    call(service, name, request) {
      const { path, requestSerialize, responseDeserialize } = method(service, name)
      return new Promise((resolve, reject) => {
        client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, (error, response) =>
          error ? reject(error) : resolve(response as never),
        )
      })
    },
    collect(service, name, request) {
      const { path, requestSerialize, responseDeserialize } = method(service, name)
      return new Promise((resolve, reject) => {
        const pieces: unknown[] = []
        const stream = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, request)
        stream.on('data', (piece) => pieces.push(piece))
        stream.on('error', reject)
        stream.on('end', () => resolve(pieces as never))
      })
    },
    open(service, name) {
      const { path, requestSerialize, responseDeserialize } = method(service, name)
      const stream = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, new Metadata())
      return converse(stream as ClientDuplexStream<object, never>)
    },
    close: () => client.close(),
  }
}

function converse<Request extends object, Response>(
  stream: ClientDuplexStream<Request, Response>,
): Conversation<Request, Response> {
  const unheard: Response[] = []
  let failure: unknown
  let wake = () => {}
  stream.on('data', (response: Response) => {
    unheard.push(response)
    wake()
  })
  stream.on('error', (error) => {
    failure = error
    wake()
  })
  return {
    unheard,
    say: (request) => void stream.write(request),
    async receive() {
      while (unheard.length === 0) {
        if (failure) throw failure
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      }
      return unheard.shift()!
    },
    end: () => stream.cancel(),
  }
}

/** `CODE: text` of the error that a call returns, or 'accepted'. */
export async function refusalOf(call: Promise<unknown>): Promise<string> {
  try {
    await call
    return 'accepted'
  } catch (error) {
    if (error instanceof EtcdError) return `${error.code}: ${error.message}`
    throw error
  }
}

let count = 0

/** A prefix that no other test uses. */
export function freshPrefix(name: string): {
  readonly prefix: string
  readonly all: { key: string; rangeEnd: string }
} {
  const prefix = `${name}-${++count}/`
  return { prefix, all: { key: prefix, rangeEnd: `${prefix.slice(0, -1)}0` } }
}

/** The texts of a test that runs against both kinds of member. */
export function story(scenario: string, source = 'etcd api/etcdserverpb/rpc.proto') {
  const rule = 'The same request has the same answer, from our member and from etcd.'
  return { scenario, rule, source, timeoutMs: 30_000 }
}
