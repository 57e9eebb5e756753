/**
 * The customers of an incident's application. They send requests for as long as simulated time passes, and remember
 * what came of them.
 */
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Reply } from '#simulation/images/pretend-image.ts'

export interface Route {
  /** What the customers want: "orders". */
  readonly name: string
  /** "http://storefront.shop/" */
  readonly url: string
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
      const node = this.#nextNode()
      const count = (rate(atMs) * everyMs) / 1000
      const reply = node ? this.#cluster.send({ node }, route.url, { count }) : undefined
      const error = reply ? errorOf(reply, route) : 'no machine answers'
      const pod = reply?.connection?.pod?.metadata.name
      const sample = { atMs, route: route.name, ok: error === undefined, error, pod }
      if (this.samples.push(sample) > 2 * KEPT_SAMPLES) this.samples.splice(0, KEPT_SAMPLES)
      if (!sample.ok) this.failures++
      this.#onSample(sample)
    })
  }

  /** As a load balancer does it: the healthy machines take turns. */
  #nextNode(): string | undefined {
    const isReady = (name: string) =>
      this.#cluster
        .get<Node>(resources.nodes, name)
        ?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    const healthy = this.#cluster.nodes.filter(({ name, state }) => state === 'on' && isReady(name))
    return healthy[this.#turn++ % healthy.length]?.name
  }
}

function errorOf({ status, body, ms = 0 }: Reply, { expect }: Route): string | undefined {
  if (status === 0) return body
  if (ms > TIMEOUT_MS) return `no answer within ${TIMEOUT_MS / 1000} seconds`
  if (status !== 200) return `${status} ${body}`
  return `${body} `.includes(`${expect} `) ? undefined : `a wrong answer: ${body}`
}
