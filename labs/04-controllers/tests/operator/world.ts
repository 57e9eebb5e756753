/** The operator in a simulated cluster, with a DNS provider beside it. Scenes act as its users. */
import { startDeploymentController } from '#controllers/given/deployment/controller.ts'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import { type OperatorContext, WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import { runControllers } from '#controllers/given/run-controllers.ts'
import { type CustomResourceDefinition, splitKey } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { describeError } from '#kit/contracts/log.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { describeLastWrite } from '#simulation/judge/describe-moment.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import { lastWriteAbout, type SentWrite, type WriteTarget } from '#simulation/judge/last-write.ts'
import type { Fault } from '#simulation/moves.ts'
import type { StartComponent } from '#simulation/programs.ts'
import { CHILDREN, find, type WebsiteCheck } from './checks.ts'
import { describeWebsite } from './describe-website.ts'
import { SimulatedDns } from './dns.ts'
import { observeClient } from './observe-client.ts'
import { createWriteRules, describeWebsiteWrite, OTHER_FINALIZER } from './write-rules.ts'

export type StartOperator = (context: OperatorContext) => Promise<void>

export const DEFINITION = `${WEBSITES.plural}.${WEBSITES.group}`
export const TIMEOUT_MS = 60_000
/** An operator that needs more writes after one action of a user writes without end. */
const MAX_WRITES = 200
const MERGE = 'application/merge-patch+json'

/** The other controllers have nothing to do with Websites that have no pods. */
const startFewControllers: StartComponent = (context) =>
  runControllers(
    context.name,
    { deployment: startDeploymentController, garbagecollector: startGarbageCollector },
    context,
  )

export class OperatorWorld {
  cluster!: SimulatedCluster
  readonly dns: SimulatedDns
  /** The operator's requests to write, also those that are refused or change nothing. */
  readonly requests: string[] = []
  /** The operator's writes that have changed something. */
  readonly writes: string[] = []
  /** The operator crashes after the write with this number, before it gets the answer. Then this is undefined again. */
  crashAfterWrite: number | undefined
  readonly #judge: Judge
  #writesBeforeAction = 0
  #lagMs = 0
  readonly #sentWrites: SentWrite[] = []

  private constructor(judge: Judge) {
    this.#judge = judge
    this.dns = new SimulatedDns({
      requested: (description) => this.#requested(description, undefined),
      failed: (description) => judge.note(description),
      changed: (verb, { id, host, address }) => {
        this.#wrote(`${verb} the DNS record ${host} → ${address} (${id})`)
        if (this.dns.recordsOf(host).filter((record) => record.address === address).length > 1)
          judge.report(
            `There are two DNS records ${host} → ${address}. ` +
              'Only the provider knows for sure whether a record exists.',
          )
      },
    })
  }

  /** The operator does not run yet. Without nodes, there are no pods. */
  static async create(judge: Judge, start: StartOperator, nodes = 0): Promise<OperatorWorld> {
    const world = new OperatorWorld(judge)
    const cluster = await createCluster({
      seed: judge.seed,
      nodes,
      leaderElection: false,
      components: {
        'kube-proxy': 'down',
        'cluster-dns': 'down',
        'cloud-controller-manager': 'down',
        ...(nodes === 0 && { 'kube-scheduler': 'down', 'kube-controller-manager': startFewControllers }),
        operator: ({ client, clock }) =>
          world.cluster &&
          judge.start(start, {
            client: observeClient(client, judge, (...write) => world.#requested(...write)),
            dns: world.dns.providerFor(clock),
            clock: withWatchedTimers(clock, judge),
            log: judge.log,
          }),
      },
    })
    await cluster.play({ type: 'stop', component: 'operator' })
    world.#follow(cluster)
    return world
  }

  /** Returns when the API server serves Websites. */
  async start(): Promise<void> {
    await this.fault('the operator starts', { type: 'start', component: 'operator' })
    await this.#judge.eventually(() => {
      const definition = this.cluster.get<CustomResourceDefinition>(resources.customResourceDefinitions, DEFINITION)
      const isServed = definition?.status?.conditions?.some(
        ({ type, status }) => type === 'Established' && status === 'True',
      )
      return isServed ? undefined : `There is no CustomResourceDefinition ${DEFINITION}.`
    }, TIMEOUT_MS)
    await this.#judge.run(2_000)
  }

  async fault(description: string, fault: Fault): Promise<void> {
    this.#judge.note(description)
    if (fault.type === 'network') this.#lagMs = fault.faults.watchLagMs ?? 0
    await this.cluster.play(fault)
  }

  create(key: string, html: string, replicas = 1): Promise<void> {
    return this.#asUser(`creates Website ${key}: html "${html}", replicas ${replicas}`, (client) =>
      client.create<Website>(WEBSITES, { metadata: splitKey(key), spec: { html, replicas } }),
    )
  }

  change(key: string, patch: object, resource: Resource = WEBSITES): Promise<void> {
    return this.#asUser(`changes ${resource.kind} ${key}: ${JSON.stringify(patch)}`, (client) =>
      client.patch(resource, splitKey(key), MERGE, patch),
    )
  }

  delete(key: string, resource: Resource = WEBSITES): Promise<void> {
    return this.#asUser(`deletes ${resource.kind} ${key}`, (client) => client.delete(resource, splitKey(key)))
  }

  /** Another controller adds or removes a finalizer of its own. */
  setOtherFinalizer(key: string, isWanted: boolean): Promise<void> {
    const rest = find(this, WEBSITES, key)?.metadata.finalizers?.filter((name) => name !== OTHER_FINALIZER) ?? []
    return this.change(key, { metadata: { finalizers: isWanted ? [...rest, OTHER_FINALIZER] : rest } })
  }

  /** Waits until the check holds for all keys, and still holds when the operator has seen its own writes. */
  async expect(check: WebsiteCheck, ...keys: string[]): Promise<void> {
    const problem = () => keys.map((key) => check(this, key)).find((found) => found !== undefined)
    await this.#judge.eventually(problem, TIMEOUT_MS)
    await this.#judge.run(2 * this.#lagMs + 1_500)
    await this.#judge.eventually(problem, TIMEOUT_MS)
  }

  /** Lets time pass, and crashes the operator when that is due. */
  async #runUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    const untilMs = this.cluster.elapsedMs + timeoutMs
    const isCrashDue = () => this.writes.length >= (this.crashAfterWrite ?? Number.POSITIVE_INFINITY)
    const hasStopped = await this.cluster.runUntil(() => isCrashDue() || isDone(), timeoutMs)
    if (!isCrashDue()) return hasStopped
    this.crashAfterWrite = undefined
    const description = 'the operator CRASHES before it gets the answer, and is down for a second'
    await this.fault(description, { type: 'crash', component: 'operator' })
    return this.cluster.runUntil(isDone, untilMs - this.cluster.elapsedMs)
  }

  async #asUser(description: string, request: (client: ApiClient) => Promise<unknown>): Promise<void> {
    this.#judge.note(`a user ${description}`)
    this.#writesBeforeAction = this.writes.length
    await request(this.cluster.client).catch((error: unknown) =>
      this.#judge.fail(`A user ${description}, and the API server refuses: ${describeError(error)}`),
    )
  }

  #follow(cluster: SimulatedCluster): void {
    this.cluster = cluster
    // Without the journal: most of its writes are about pods, and would hide those of the operator.
    this.#judge.follow({
      get elapsedMs() {
        return cluster.elapsedMs
      },
      runUntil: (isDone, ms) => this.#runUntil(isDone, ms),
    })
    this.#judge.describeMoment = (finding) => {
      const lastWrite = lastWriteAbout(finding, this.#sentWrites)
      return [...describeWebsite(this, finding.message), ...(lastWrite ? [describeLastWrite(lastWrite)] : [])]
    }
    const problemOf = createWriteRules(this.dns)
    cluster.journal.onWrite((write) => {
      const isChild = CHILDREN.some(({ plural }) => plural === write.resource)
      if (write.by === 'operator') this.#wrote(describeWebsiteWrite(write))
      else if (isChild && write.controller === 'garbagecollector')
        this.#judge.record(`the garbage collector ${describeWebsiteWrite(write)}`)
      const problem = problemOf(write)
      if (problem) this.#judge.report(problem)
    })
  }

  #requested(description: string, body: unknown, target?: WriteTarget): void {
    this.requests.push(description)
    this.#sentWrites.push({ request: description, body, target, atMs: this.#judge.nowMs })
  }

  #wrote(description: string): void {
    this.writes.push(description)
    this.#judge.record(`the operator ${description}`)
    if (this.writes.length - this.#writesBeforeAction > MAX_WRITES)
      this.#judge.report(
        `The operator has made ${MAX_WRITES} writes since a user last did something. ` +
          'Does each write cause the next?',
      )
  }
}

/** A new world in which the operator runs, and Websites are served. */
export async function startWorld(judge: Judge, start: StartOperator, nodes = 0): Promise<OperatorWorld> {
  const world = await OperatorWorld.create(judge, start, nodes)
  await world.start()
  return world
}

/** In a real process, an error in the callback of a timer ends the operator. */
function withWatchedTimers(clock: Clock, judge: Judge): Clock {
  const call = async (callback: () => unknown) => callback()
  return {
    ...clock,
    setTimer: (delayMs, callback) =>
      clock.setTimer(delayMs, () => call(callback).catch((error: unknown) => judge.reportUncaught(error))),
  }
}
