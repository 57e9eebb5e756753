/** The shop at one moment as plain data. The page draws it, and the terminal prints it. */
import { isTrue } from '#apiserver/given/kinds/conditions.ts'
import { summarizePod } from '#apiserver/given/tables/pods.ts'
import type { Deployment, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { allocatableOf, requestedBy } from '#scheduler/given/small/amounts.ts'
import type { Sample } from '#shop/traffic.ts'
import { isReady, podsOf } from './conditions.ts'
import type { CustomerSummary } from './customers.ts'
import type { Act, Observed } from './own-files.ts'
import type { Announcement, Shop } from './shop.ts'

export interface ShopView extends Pick<Shop, 'reached' | 'isDone' | 'missing' | 'isInFault' | 'halt'> {
  readonly nowMs: number
  /** What the API server holds: "Deployment shop: 2 of 3 pods are ready". */
  readonly stored: readonly string[]
  /** The names of the components of the control plane that do not run. */
  readonly down: readonly string[]
  readonly nodes: readonly NodeView[]
  readonly pods: readonly PodView[]
  readonly customersPerSecond: number
  readonly customers: CustomerSummary
  /** These three lists have what is new since the view before. */
  readonly visits: readonly Sample[]
  readonly acts: readonly Act[]
  readonly announcements: readonly Announcement[]
  readonly mistake: Observed['mistake']
}

export interface NodeView {
  readonly name: string
  readonly hasPower: boolean
  /** As the API server has it. It learns of a dead node late. */
  readonly isReady: boolean
  readonly cpus: number
  readonly requestedCpus: number
}

export interface PodView {
  readonly name: string
  readonly node: string | undefined
  /** As in `kubectl get pods`, or "not ready". */
  readonly status: string
  readonly isReady: boolean
  /** The tag of its image. */
  readonly version: string
}

/** Returns a function that gives the next view. */
export function followShop(shop: Shop): () => ShopView {
  const { cluster, customers } = shop
  let seenMs = 0
  let announced = 0
  return () => {
    const pods = cluster.list<Pod>(resources.pods)
    const view: ShopView = {
      nowMs: cluster.elapsedMs,
      reached: shop.reached,
      isDone: shop.isDone,
      missing: shop.missing,
      isInFault: shop.isInFault,
      halt: shop.halt,
      stored: describeStored(shop),
      down: cluster.components.filter(({ node, state }) => !node && state === 'down').map(({ name }) => name),
      nodes: cluster.nodes.map(({ name, state }) =>
        describeNode(name, state !== 'off', cluster.get<Node>(resources.nodes, name), pods),
      ),
      pods: pods.map(describePod),
      customersPerSecond: customers.perSecond,
      customers: customers.summary(),
      visits: customers.since(seenMs),
      acts: shop.observed.acts.splice(0),
      announcements: shop.announcements.slice(announced),
      mistake: shop.observed.mistake,
    }
    seenMs = cluster.elapsedMs
    announced = shop.announcements.length
    return view
  }
}

function describeStored(shop: Shop): string[] {
  const deployments = shop.cluster.list<Deployment>(resources.deployments).map(({ metadata: { name }, spec }) => {
    const ready = podsOf(shop, name).filter(isReady).length
    return `Deployment ${name}: ${spec?.replicas ?? 1} desired, ${ready} ready`
  })
  return [...deployments, ...shop.cluster.list(resources.services).map(({ metadata }) => `Service ${metadata.name}`)]
}

function describeNode(name: string, hasPower: boolean, node: Node | undefined, pods: readonly Pod[]): NodeView {
  const own = pods.filter(({ spec }) => spec?.nodeName === name)
  return {
    name,
    hasPower,
    isReady: isTrue(node ?? {}, 'Ready'),
    cpus: node ? allocatableOf(node).cpuMillicores / 1000 : 0,
    requestedCpus: requestedBy(own).cpuMillicores / 1000,
  }
}

function describePod(pod: Stored<Pod>): PodView {
  const { status } = summarizePod(pod)
  return {
    name: pod.metadata.name,
    node: pod.spec?.nodeName || undefined,
    status: status === 'Running' && !isReady(pod) ? 'not ready' : status,
    isReady: status === 'Running' && isReady(pod),
    version: pod.spec?.containers[0]?.image?.split(':').at(-1) ?? '',
  }
}
