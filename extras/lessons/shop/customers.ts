/** The shop's customers. They ask the Service `shop` for as long as time passes, and count who was served. */

import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { SHOP_NAME } from '#shop/images.ts'
import { type Sample, Traffic } from '#shop/traffic.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Write } from '#simulation/journal.ts'
import { SHOP } from '../../../kit/examples/shop/releases.ts'

export const USUAL_PER_SECOND = 6
const SAMPLE_EVERY_MS = 100
/** A shop counts as open when it has served everybody for this long. */
const STEADY_MS = 3_000
/**
 * The rules may lead to a deleted pod for this long, and no manifest can help that. Step 4.18 gives the controllers 30
 * seconds to change the EndpointSlice, and step 6.14 gives the proxy 10 seconds to notice the change.
 */
export const STALE_RULES_MS = 40_000

export interface CustomerSummary {
  readonly areAllServed: boolean
  readonly sentence: string
}

/** A visit that has failed. It stands for all customers since the visit before it. */
export interface Loss extends Sample {
  readonly customers: number
}

export class Customers {
  perSecond = USUAL_PER_SECOND
  /** Old visits are forgotten, but these are kept for as long as the lesson runs. */
  readonly losses: Loss[] = []
  readonly #cluster: SimulatedCluster
  readonly #traffic: Traffic

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
    const route = {
      name: 'shop',
      expect: SHOP_NAME,
      everyMs: SAMPLE_EVERY_MS,
      rate: () => this.perSecond,
      get url() {
        const service = cluster.get<Service>(resources.services, SHOP.name)
        return `http://${service?.spec?.clusterIP ?? 'shop'}/`
      },
    }
    this.#traffic = new Traffic(cluster, [route], (visit) => {
      if (visit.ok || isExcused(visit, cluster.journal.writes)) return
      this.losses.push({ ...visit, customers: (this.perSecond * SAMPLE_EVERY_MS) / 1000 })
    })
  }

  start(): void {
    this.#traffic.start()
  }

  /** Returns the visits after this time, which counts from the start of the cluster. Only ten minutes are certain to be kept. */
  since(atMs: number): readonly Sample[] {
    const { samples } = this.#traffic
    return samples.slice(samples.findLastIndex((sample) => sample.atMs <= atMs) + 1)
  }

  recent(ms: number): readonly Sample[] {
    return this.since(this.#cluster.elapsedMs - ms)
  }

  /** Of the last seconds. */
  summary(): CustomerSummary {
    const visits = this.recent(STEADY_MS)
    const failed = visits.findLast(({ ok }) => !ok)
    if (visits.length === 0) return { areAllServed: false, sentence: 'No customer has come yet.' }
    if (!failed) return { areAllServed: true, sentence: `${this.perSecond} customers a second, and all are served.` }
    const percent = percentServed(visits)
    const lead = percent === 0 ? 'No customer is served:' : `${percent} % of the customers are served. For the others,`
    return { areAllServed: false, sentence: `${lead} ${describeFailure(failed)}.` }
  }
}

/** Every customer counts, except one who was sent to a pod that had only just been deleted. */
export function isExcused({ atMs, pod, error }: Sample, writes: readonly Write[]): boolean {
  const deletions = writes
    .slice(writes.findLastIndex((write) => write.atMs < atMs - STALE_RULES_MS) + 1)
    .filter(
      ({ verb, resource, after }) =>
        resource === resources.pods.plural && (verb === 'delete' || after?.metadata.deletionTimestamp),
    )
  // When the pod is gone, nothing answers at its address.
  return deletions.some(({ name }) => (pod === undefined ? error?.includes('timeout') : pod === name))
}

/** Rounded down, so that 100 means all. It is 0 without visits. */
export function percentServed(visits: readonly Sample[]): number {
  return Math.floor((100 * visits.filter(({ ok }) => ok).length) / Math.max(1, visits.length))
}

/** What a customer who was not served has seen, in a few words. */
export function describeFailure({ error = '', pod }: Sample): string {
  if (error.includes('no such host')) return 'there is no Service with the name shop'
  if (error.includes('refused')) return pod ? 'the pod does not listen on that port' : 'the connection is refused'
  if (error.includes('timeout')) return 'nobody answers'
  if (error.startsWith('503')) return 'the pod has too many customers'
  return error.startsWith('a wrong answer') ? 'the answer is not the page of the shop' : error
}
