/**
 * The customers of an incident's application. They send requests for as long as simulated time passes, and remember
 * what came of them.
 */
import { isTrue } from '#apiserver/given/kinds/conditions.ts'
import type { Deployment, Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Fetch } from '#simulation/fetch.ts'
import type { Reply } from '#simulation/images/pretend-image.ts'

export type RouteResponse = ReturnType<Fetch>

/** Customers ask for a URL such as "http://storefront.shop/" from inside the cluster, or find their own way. */
export type Route = RouteOptions & ({ readonly url: string } | { send(cluster: SimulatedCluster): RouteResponse })

interface RouteOptions {
  /** What the customers want: "orders". */
  readonly name: string
  /** A good answer has the status 200, and these whole words in its body. */
  readonly expect: string
  /** The time between two samples. Default: 500. */
  readonly everyMs?: number
  /**
   * Requests per second, by the time since the start of the cluster. A sample stands for all since the last one.
   * Default: 2.
   */
  rate?(elapsedMs: number): number
}

export interface Sample {
  /** Milliseconds since the start of the cluster. */
  readonly atMs: number
  readonly route: string
  readonly ok: boolean
  readonly error?: string | undefined
  /** The pod that the request was sent to. */
  readonly pod?: string | undefined
}

export interface RouteSummary {
  readonly route: string
  readonly sent: number
  readonly failed: number
  /** The error of the last request that failed. */
  readonly error?: string | undefined
}

/** Customers wait no longer than this. */
const TIMEOUT_MS = 5_000
const KEPT_SAMPLES = 6_000

export class Traffic {
  /** The most recent samples, in the order of their times. */
  readonly samples: Sample[] = []
  /** How many samples have failed since the start. */
  failures = 0
  readonly #cluster: SimulatedCluster
  readonly #routes: readonly Route[]
  readonly #onSample: (sample: Sample) => void
  #isStarted = false
  #turn = 0

  constructor(cluster: SimulatedCluster, routes: readonly Route[], onSample: (sample: Sample) => void) {
    this.#cluster = cluster
    this.#routes = routes
    this.#onSample = onSample
  }

  /** `setUp` calls it when the application is ready. Otherwise, the traffic starts with the player. */
  start(): void {
    if (this.#isStarted) return
    this.#isStarted = true
    for (const route of this.#routes) this.#repeat(route)
  }

  summary(lastMs = 30_000): RouteSummary[] {
    const recent = this.samples.filter(({ atMs }) => atMs > this.#cluster.elapsedMs - lastMs)
    return this.#routes.map(({ name }) => {
      const sent = recent.filter(({ route }) => route === name)
      const failed = sent.filter(({ ok }) => !ok)
      return { route: name, sent: sent.length, failed: failed.length, error: failed.at(-1)?.error }
    })
  }

  #repeat(route: Route): void {
    const { everyMs = 500, rate = () => 2 } = route
    this.#cluster.clock.setTimer(everyMs, () => {
      this.#repeat(route)
      const atMs = this.#cluster.elapsedMs
      const reply = 'send' in route ? route.send(this.#cluster) : this.#send(route.url, (rate(atMs) * everyMs) / 1000)
      const error = errorOf(reply, route)
      const pod = reply.connection?.pod?.metadata.name
      const sample = { atMs, route: route.name, ok: error === undefined, error, pod }
      if (this.samples.push(sample) > 2 * KEPT_SAMPLES) this.samples.splice(0, KEPT_SAMPLES)
      if (!sample.ok) this.failures++
      this.#onSample(sample)
    })
  }

  #send(url: string, count: number): RouteResponse {
    const node = this.#nextNode()
    return node ? this.#cluster.send({ node }, url, { count }) : { status: 0, body: 'no machine answers' }
  }

  /** As a load balancer does it: the healthy machines take turns. */
  #nextNode(): string | undefined {
    const isReady = (name: string) => isTrue(this.#cluster.get<Node>(resources.nodes, name) ?? {}, 'Ready')
    const healthy = this.#cluster.nodes.filter(({ name, state }) => state === 'on' && isReady(name))
    return healthy[this.#turn++ % healthy.length]?.name
  }
}

/** Simulated requests take no time, so no sample shows what a pod loses if it ends at once. This says it in words. */
export function lossWithoutGracePeriod({ spec }: Deployment): string | undefined {
  if (spec?.template.spec?.terminationGracePeriodSeconds !== 0) return undefined
  return (
    'With terminationGracePeriodSeconds: 0, a real pod gets no time to finish its requests, so customers can be lost ' +
    'whenever a pod ends. Leave the field out: its default is 30 seconds.'
  )
}

function errorOf({ status, body, ms = 0 }: Reply, { expect }: Route): string | undefined {
  if (status === 0) return body
  if (ms > TIMEOUT_MS) return `no answer within ${TIMEOUT_MS / 1000} seconds`
  if (status !== 200) return `${status} ${body}`
  return `${body} `.includes(`${expect} `) ? undefined : `a wrong answer: ${body}`
}
