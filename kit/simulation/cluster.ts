/**
 * A whole cluster in memory, on simulated time. It runs the components of `npm start`, each with its own connection,
 * identity and clock.
 *
 * Guarantee: the same options and the same moves give the same writes. Time passes only during a move.
 */

import { IDENTITIES } from '#cluster/components/component-list.ts'
import { DNS_SERVICE, dnsEndpoints } from '#cluster/network/cluster-services.ts'
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import type { ApiObject, CustomResourceDefinition, Node, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import { type ApiCall, createRestClient } from '#kit/client/rest-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Question, ZoneAnswer } from '#proxy/given/dns/records.ts'
import { builtInKinds } from './api-server.ts'
import type { ComponentStatus } from './component.ts'
import { type Client, type Connect, createConnect } from './connect.ts'
import { afterOtherEvents } from './event-loop.ts'
import { Faults } from './faults.ts'
import { createFetch, type Fetch } from './fetch.ts'
import type { Journal } from './journal.ts'
import type { ComponentError } from './logs.ts'
import { GATEWAY, type SimulatedNode } from './machine.ts'
import type { Fault, Move, MoveResult, Request, Response } from './moves.ts'
import { copy, type Link } from './network.ts'
import { type ClusterOptions, ClusterWiring } from './parts.ts'
import { Process } from './process.ts'
import type { Refusal } from './refusals.ts'
import { StandIns } from './stand-ins.ts'

/** For a start, and for the answer to a request. */
const TIMEOUT_MS = 30_000
const DNS_PORT = 10_053
const BUILT_IN_GROUPS = new Set(Object.values(resources).map(({ group }) => group))
const BUILT_IN_PLURALS = new Set(Object.values(resources).map(({ plural }) => plural))

/** Resolves when the cluster is ready, or has had 30 simulated seconds for it. */
export async function createCluster(options: ClusterOptions = {}): Promise<SimulatedCluster> {
  const wiring = new ClusterWiring(options)
  const start = (programs: RegExp) => {
    for (const component of wiring.components) {
      if (programs.test(component.status.program) && wiring.choiceFor(component.status) !== 'down') component.start()
    }
  }
  start(/^(etcd|kube-apiserver)$/)
  await wiring.loop.run(TIMEOUT_MS, () => wiring.server !== undefined)
  start(/./)
  const cluster = new SimulatedCluster(wiring)
  if (!wiring.isSmall) publishDns(wiring)
  await wiring.loop.run(TIMEOUT_MS, () => cluster.isReady)
  return cluster
}

export class SimulatedCluster {
  readonly seed: number
  /** Its timers fire during moves. */
  readonly clock: Clock
  readonly journal: Journal
  readonly nodes: readonly SimulatedNode[]
  /** What the code of components has thrown, apart from refusals and lost connections. */
  readonly errors: readonly ComponentError[]
  /** An administrator. Each request is played as a move. A watch is none: it gets its events during moves. */
  readonly client: ApiClient
  readonly connect: Connect
  /** An HTTP request that only looks. It is no move, and changes nothing. */
  readonly fetch: (from: Client, url: string) => ReturnType<Fetch>
  /** An HTTP request that pretend images log and count. It changes the run, so call it only from timers of `clock`. */
  readonly send: Fetch
  readonly #wiring: ClusterWiring
  readonly #faults: Faults
  readonly #standIns: StandIns
  readonly #user: { readonly link: Link; readonly process: Process }
  readonly #moves: Move[] = []
  readonly #faultListeners: ((fault: Fault) => void)[] = []
  /** Moves are played one after the other. */
  #last: Promise<unknown> = Promise.resolve()

  constructor(wiring: ClusterWiring) {
    const process = new Process(wiring.loop, wiring.logs.logOf('user'))
    const link = wiring.linkFor('user', IDENTITIES.admin, true)
    this.#wiring = wiring
    this.#faults = new Faults(wiring)
    this.#standIns = new StandIns(wiring.journal)
    this.#user = { link, process }
    this.seed = wiring.seed
    this.clock = process.clock
    this.journal = wiring.journal
    this.nodes = wiring.machines
    this.errors = wiring.logs.errors
    this.connect = createConnect(wiring)
    this.fetch = createFetch(wiring, 'looks')
    this.send = wiring.send
    this.client = createRestClient({
      call: async <T>(call: ApiCall) => {
        const { code, object } = (await this.play({ type: 'request', ...call }))!
        if (code >= 400) throw StatusError.from(object as Status)
        return object as T
      },
      watch: (call, signal) => link.watch(process, call, signal),
      close() {},
    })
  }

  get elapsedMs(): number {
    return this.#wiring.loop.elapsedMs
  }

  /** All that was played. Waits that follow each other are one. */
  get moves(): readonly Move[] {
    return this.#moves
  }

  get components(): readonly ComponentStatus[] {
    return this.#wiring.components.map(({ status }) => status)
  }

  /** The names of the components that the option `components` has added, such as an operator. */
  get addedComponents(): readonly string[] {
    return this.#wiring.addedComponents
  }

  /** The requests that the API server has refused at their last attempt. */
  get refusals(): readonly Refusal[] {
    return this.#wiring.refusals.all()
  }

  get isSmall(): boolean {
    return this.#wiring.isSmall
  }

  /** As the option of this name says. */
  get spreadsByDefault(): boolean {
    return this.#wiring.spreadsByDefault
  }

  /** What the API server serves, for discovery and OpenAPI. */
  get kinds(): readonly KindRow[] {
    return this.#wiring.server?.kinds?.() ?? builtInKinds()
  }

  /** Whether pods can be created and run on every node. */
  get isReady(): boolean {
    const { server, isSmall } = this.#wiring
    if (!server || !(isSmall || this.get(resources.serviceAccounts, 'default'))) return false
    const isReady = (node: Node | undefined) =>
      node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') &&
      !node.spec?.taints?.length
    return this.nodes.every(({ name }) => isReady(this.get<Node>(resources.nodes, name)))
  }

  /** What is stored now. It takes no time and is no move. Do not change the objects. */
  list<T = ApiObject>(resource: Resource, namespace?: string): Stored<T>[] {
    this.#demandServed(resource)
    const all = [...this.#wiring.journal.objectsOf(resource).values()]
    return (namespace ? all.filter(({ metadata }) => metadata.namespace === namespace) : all) as Stored<T>[]
  }

  get<T = ApiObject>(resource: Resource, name: string, namespace = 'default'): Stored<T> | undefined {
    this.#demandServed(resource)
    return this.#wiring.objects.get<T>(resource, name, namespace)
  }

  /** A watch of the administrator. It is no move, and changes nothing: it gets its events during moves. */
  watch(request: Omit<Request, 'type'>, signal: AbortSignal): AsyncIterable<WatchStreamEvent> {
    // Without a timeout, the API server would draw one from its random numbers.
    const query = { ...(!request.path.includes('timeoutSeconds=') && { timeoutSeconds: '3600' }), ...request.query }
    return this.#user.link.watch(this.#user.process, { ...request, query }, signal)
  }

  /** The answer of the name server, unless it is down. It takes no time and is no move. */
  lookUp(question: Question): ZoneAnswer | undefined {
    return this.#wiring.zone?.answer(question)
  }

  /** The newest lines of a component's log. */
  logOf(component: string): readonly string[] {
    return this.#wiring.logs.linesOf(component)
  }

  /**
   * In Node: puts each promise that is rejected and never handled into `errors`, until the returned function has
   * resolved. Such a promise does not say whose it is, so call this only if nothing else runs in the process.
   */
  recordUnhandledRejections(): () => Promise<void> {
    const record = (error: unknown) => this.#wiring.logs.logOf('a component').error('unhandled rejection', error)
    process.on('unhandledRejection', record)
    return async () => {
      // Node tells of them only between two rounds of its own event loop.
      await afterOtherEvents()
      process.off('unhandledRejection', record)
    }
  }

  /** Calls the listener before each move that is neither a wait nor a request. */
  onFault(listener: (fault: Fault) => void): void {
    this.#faultListeners.push(listener)
  }

  /** Of the members of etcd that run. Empty with the quick store. */
  raftStatus(): ReadonlyMap<string, RaftStatus> {
    return this.#wiring.etcd.raftStatus()
  }

  /**
   * The only way to change the cluster. A request that is refused is a result; a move that makes no sense throws, and
   * is not recorded.
   */
  play(given: Move): Promise<MoveResult> {
    const move = copy(given)
    if (move.type === 'wait') return this.run(move.ms).then(() => undefined)
    return this.#inTurn(() => {
      const isLiteral = move.type === 'request' && this.#standIns.wouldChange(move)
      return this.#carryOut(move, isLiteral ? { ...move, isLiteral } : move)
    })
  }

  /**
   * Plays a stored move, which may come from another version of the components. What it names may get a stand-in, as
   * `stand-ins.ts` explains. It is recorded as it was given.
   */
  replay(given: Move): Promise<MoveResult> {
    const move = copy(given)
    if (move.type === 'wait') return this.play(move)
    return this.#inTurn(() => this.#carryOut(this.#standIns.translate(move), move))
  }

  async run(ms: number): Promise<void> {
    await this.runUntil(() => false, ms)
  }

  /**
   * Stops at the end of the first millisecond in which `isDone`. It is recorded as a wait. Returns false after the
   * timeout.
   */
  runUntil(isDone: () => boolean, timeoutMs = 600_000): Promise<boolean> {
    return this.#inTurn(async () => {
      if (!(timeoutMs >= 0 && Number.isFinite(timeoutMs)))
        throw new RangeError(`A wait needs a time from 0 ms, not ${timeoutMs}.`)
      const beganMs = this.elapsedMs
      try {
        return await this.#wiring.loop.run(timeoutMs, isDone)
      } finally {
        const last = this.#moves.at(-1)
        const ms = this.elapsedMs - beganMs
        if (last?.type === 'wait') this.#moves[this.#moves.length - 1] = { type: 'wait', ms: last.ms + ms }
        else if (ms > 0) this.#moves.push({ type: 'wait', ms })
      }
    })
  }

  /** Ends all components. A cluster holds no real timer or socket, so it may also just be dropped. */
  async stop(): Promise<void> {
    await this.play({ type: 'stop', component: '*' })
  }

  /** Without this check, a test that misspells a kind would find no objects, and might pass for that reason. */
  #demandServed({ group, plural, kind, namespaced }: Resource): void {
    if (BUILT_IN_GROUPS.has(group) && BUILT_IN_PLURALS.has(plural)) return
    const name = `${plural}.${group}`
    const definition = this.get<CustomResourceDefinition>(resources.customResourceDefinitions, name)
    if (definition) {
      if ((definition.spec.scope === 'Namespaced') === namespaced) return
      throw new Error(
        `${kind} has the scope ${definition.spec.scope}. Pass { namespaced: ${!namespaced} } to customResource.`,
      )
    }
    // The objects of a definition that was deleted may still be asked for.
    if (this.journal.writes.some((write) => write.name === name)) return
    if (this.kinds.some(({ resource }) => resource.group === group && resource.plural === plural)) return
    const defined = this.list(resources.customResourceDefinitions).map(({ metadata }) => metadata.name)
    throw new Error(
      `This cluster does not serve ${name}. Apply its CustomResourceDefinition first, or pass the right plural to ` +
        `customResource. The custom resources are: ${defined.join(', ') || 'none'}.`,
    )
  }

  #inTurn<T>(play: () => Promise<T>): Promise<T> {
    const result = this.#last.then(play)
    this.#last = result.catch(() => {})
    return result
  }

  async #carryOut(move: Request | Fault, recorded: Move): Promise<MoveResult> {
    if (move.type === 'request') {
      this.#moves.push(recorded)
      return this.#request(move)
    }
    const begin = this.#faults.prepare(move)
    this.#moves.push(recorded)
    for (const listener of this.#faultListeners) listener(move)
    await begin()
    await this.#wiring.loop.run(0)
    return undefined
  }

  async #request(call: ApiCall): Promise<Response> {
    let response: Response | undefined
    const failure = (error: StatusError): Response => ({ code: error.code, object: error.toStatus() })
    this.#user.link.send(this.#user.process, call).then(
      (answer) => {
        if (answer.kind === 'watch') answer.stop()
        response =
          answer.kind === 'watch'
            ? failure(new StatusError(400, 'BadRequest', 'A watch is no move. Open it with cluster.client.watch.'))
            : { code: answer.code, object: copy(answer.object), warnings: answer.warnings }
      },
      (error: unknown) => {
        response = failure(new StatusError(503, 'ServiceUnavailable', describeError(error)))
      },
    )
    await this.#wiring.loop.run(TIMEOUT_MS, () => response !== undefined)
    return response ?? failure(new StatusError(504, 'Timeout', 'the API server did not answer in time'))
  }
}

/** As `npm start` does it. A cluster that cannot store these is not ready either, and its logs say why. */
function publishDns(wiring: ClusterWiring): void {
  const log = wiring.logs.logOf('cluster-dns')
  const client = wiring.linkFor('cluster-dns', IDENTITIES.admin, true).clientFor(new Process(wiring.loop, log))
  Promise.all([
    client.create(resources.services, DNS_SERVICE),
    client.create(resources.endpointSlices, dnsEndpoints(GATEWAY, DNS_PORT)),
  ]).catch((error: unknown) => log.error('could not create the Service kube-dns', error))
}
