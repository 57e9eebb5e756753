/**
 * Two API servers, A and B, that run your code on one store, and their clients. The judge sees requests, answers and
 * the store.
 */

import type { Api, Item, Server } from '#apiserver/given/small/api.ts'
import { createSmallHandler } from '#apiserver/given/small/handle-request.ts'
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { StatusReason } from '#kit/api/status-error.ts'
import type { ApiResponse, RequestHandler } from '#kit/contracts/apiserver.ts'
import { EventLoop } from '#simulation/event-loop.ts'
import { about, type FullFinding } from '#simulation/judge/finding.ts'
import type { Caller, Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { Process } from '#simulation/process.ts'
import { seededEntropy, seededRandom } from '#simulation/seeded-entropy.ts'
import { requestOf } from '#simulators/memory-client.ts'
import { MemoryStore } from '#simulators/small-store.ts'
import { explainWrite } from './explain-write.ts'
import type { Call } from './requests.ts'
import { connectToStore, type Mishap, type StoreCall } from './store-connection.ts'
import type { Watcher } from './watcher.ts'

export type StartApiServer = (server: Server) => Api
export type ServerName = 'A' | 'B'

export const SERVERS: readonly ServerName[] = ['A', 'B']
/** With these reasons, a client knows that the write may still happen. */
export const UNKNOWN_OUTCOMES = ['Timeout', 'InternalError']

export interface ServerScene extends Omit<Scene, 'play'> {
  play(world: ApiServerWorld): Promise<void>
}

export interface Request {
  /** For the picture. */
  readonly id: string
  readonly text: string
  readonly call: Call
  readonly server: ServerName
  readonly sentMs: number
  /** Resolves with this request when it has its response. */
  readonly answered: Promise<Request>
  response?: ApiResponse
  /** "version 101", "NotFound" */
  answer?: string
  /** Why it was refused. */
  refusal?: { readonly reason: StatusReason; readonly message: string }
  /** The revision of the key that the server has last read for it. */
  readRevision?: number | undefined
  /** The last write that the server has sent for it. */
  write?: Write
}

export interface Write {
  readonly key: string
  readonly value: string | undefined
  readonly caller: Caller
  /** The value that the key had when the write reached the store. */
  previous?: string | undefined
  hasSucceeded: boolean
  revision?: number
}

export class ApiServerWorld {
  readonly judge: Judge
  readonly loop = new EventLoop()
  /** The store has been in use for a while, so its revisions do not begin at 1. */
  readonly store = new MemoryStore(100)
  /** What happens to the next write of a server. */
  readonly nextWrite: Partial<Record<ServerName, 'is late' | 'is lost' | 'loses its answer'>> = {}
  /** The answer to the next read of a server takes as long as a late write. */
  readonly nextRead: Partial<Record<ServerName, 'is late'>> = {}
  /** The store carries out each write of this key, and its answer is lost. */
  keyWithLostAnswers: string | undefined
  /** Each write of this key fails at once, but reaches the store half a second later. */
  keyWithLateWrites: string | undefined
  /** While this is true, each list of the store fails. */
  areListsFailing = false
  /** How long a change takes from the store to a server that watches it. */
  changeDelayMs = 2
  /** The faults of the random stage. The first one that has a mishap for a call counts. */
  readonly mishaps = new Set<(call: StoreCall) => Mishap | undefined>()
  readonly clockOffsetMs: Partial<Record<ServerName, number>> = {}
  /** When the server has last crashed, or got an error from the store. */
  readonly lastFailureMs: Record<ServerName, number> = { A: -1, B: -1 }
  onAnswer: (request: Request) => void = () => {}
  /** The next results of `randomClusterIp`. */
  readonly clusterIps: string[] = []
  readonly requests: Request[] = []
  readonly watchers: Watcher[] = []
  readonly #startApiServer: StartApiServer
  readonly #createHandler: typeof apiServerInCluster
  readonly #servers = new Map<ServerName, { readonly process: Process; readonly handle: RequestHandler }>()
  #starts = 0

  constructor(judge: Judge, startApiServer: StartApiServer, { isInCluster = false } = {}) {
    this.judge = judge
    this.#createHandler = isInCluster ? apiServerInCluster : createSmallHandler
    this.#startApiServer = startApiServer
    judge.follow(this)
    judge.describeMoment = (finding) => this.#describeMoment(finding)
    this.restart('A')
    this.restart('B')
  }

  get elapsedMs(): number {
    return this.loop.elapsedMs
  }

  runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    return this.loop.run(timeoutMs, isDone)
  }

  /** A wrong event names the version of its write. A wrong answer to a read most often comes from the last write. */
  #describeMoment({ about, message }: FullFinding): string[] {
    const writes = this.requests.filter(({ call }) => call.method !== 'GET')
    const version = Number(/(?:ADDED|MODIFIED|DELETED) \S+ with version (\d+)/.exec(message)?.[1])
    const request = writes.find(({ id, write }) => id === about?.id || write?.revision === version) ?? writes.at(-1)
    return request ? [explainWrite(request)] : []
  }

  restart(name: ServerName): void {
    if (this.#servers.has(name)) this.lastFailureMs[name] = this.elapsedMs
    this.#servers.get(name)?.process.kill()
    const { judge } = this
    const process = new Process(this.loop, judge.log, (error) => judge.reportUncaught(error))
    const server = serverOf(
      connectToStore(this, name, process, seededRandom(judge.seed, `store ${this.#starts}`)),
      { ...process.clock, now: () => process.clock.now() + (this.clockOffsetMs[name] ?? 0) },
      seededEntropy(judge.seed, `server ${++this.#starts}`),
    )
    const randomClusterIp = () => this.clusterIps.shift() ?? server.randomClusterIp()
    const api = judge.start(this.#startApiServer, { ...server, randomClusterIp })
    this.#servers.set(name, { process, handle: this.#createHandler(api, process.clock, judge.log) })
  }

  /** Does not wait for the answer. */
  send(call: Call, server: ServerName = 'A'): Request {
    const { process, handle } = this.#servers.get(server)!
    const { promise: answered, resolve } = Promise.withResolvers<Request>()
    const id = `request ${this.requests.length}`
    const request: Request = { id, text: `${server}: ${call.text}`, call, server, sentMs: this.elapsedMs, answered }
    this.requests.push(request)
    const settle = (response: ApiResponse) => {
      if (request.response) return
      request.response = response
      resolve(request)
      if (response.kind !== 'object') return
      const { code, object } = response
      if (code >= 400) request.refusal = { reason: object.reason as StatusReason, message: String(object.message) }
      const version = object?.metadata?.resourceVersion
      request.answer = request.refusal?.reason ?? (version ? `version ${version}` : 'done')
      this.judge.record(`${request.text} → ${request.answer}`)
      this.onAnswer(request)
    }
    this.judge.record(request.text)
    const withdraw = process.onEnd(() =>
      settle({ kind: 'object', code: 504, object: { reason: 'Timeout', message: 'the server has crashed' } }),
    )
    void handle(requestOf(call, {})).then(settle).then(withdraw)
    return request
  }

  /** The requests that this server has not answered yet. */
  openRequestsOf(server: ServerName): Request[] {
    return this.requests.filter((request) => request.server === server && !request.response)
  }

  /** Fails the scene, and leads to the lines that have sent the request's write. A refusal without effect has none. */
  failFor(request: Request, message: string): never {
    const { id, write, refusal } = request
    return this.judge.fail(about(id, message), refusal && !write?.hasSucceeded ? undefined : write?.caller)
  }

  async end(request: Request): Promise<Request> {
    const problem = about(request.id, `"${request.text}" has no answer.`)
    await this.judge.eventually(() => (request.response ? undefined : problem), 5_000)
    return request
  }

  /** The answer to a request that must succeed. */
  async answerTo(request: Request): Promise<Item> {
    const { response, refusal } = await this.end(request)
    if (refusal)
      this.failFor(
        request,
        `"${request.text}" should succeed, but was answered with ${refusal.reason}: ${refusal.message}`,
      )
    return structuredClone(response?.kind === 'object' ? response.object : {}) as Item
  }

  ask(call: Call, server?: ServerName): Promise<Item> {
    return this.answerTo(this.send(call, server))
  }

  /** @param why is the reason that the request must be refused */
  async expectRefusal(sent: Call | Request, reason: StatusReason, why: string): Promise<void> {
    const request = await this.end('method' in sent ? this.send(sent) : sent)
    const { text, refusal } = request
    if (refusal?.reason === reason) return
    const got = refusal ? `was answered with ${refusal.reason} (${refusal.message})` : 'has succeeded'
    this.failFor(request, `"${text}" ${got}. It must be refused with ${reason}, because ${why}.`)
  }

  /** The revision of the key's last change, as a `resourceVersion`. */
  versionOf(key: string): string {
    const stored = this.store.keys.get(key) ?? this.judge.fail(`The store has no key ${key}.`)
    return String(stored.modRevision)
  }

  /** @param what "the pod's uid" */
  expectSame(what: string, actual: unknown, expected: unknown): void {
    if (isSameJson(actual, expected)) return
    this.judge.fail(
      `${what.replace(/^the /, 'The ')} is ${JSON.stringify(actual)}, and should be ${JSON.stringify(expected)}.`,
    )
  }
}
