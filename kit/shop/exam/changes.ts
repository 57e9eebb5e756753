/** What the shop's staff do during the examination, and what else happens to its pods. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { ChangeKind } from '#simulation/faults/plan.ts'
import { isActive, isReady } from '#simulation/rules/pod-state.ts'
import { create, exitContainer, patch, pickAny, remove } from '#simulation/workloads/step.ts'
import type { Random } from '#simulators/random.ts'
import { SHOP, SHOP_PORT, shopImage } from '../../examples/shop/releases.ts'
import { OTHER_IMAGE } from '../images.ts'
import type { Action } from './faults.ts'

export interface ExamChange extends ChangeKind {
  /** Returns undefined if there is nothing to change. */
  make(cluster: SimulatedCluster, random: Random): Action | undefined
}

export const SHOP_DEPLOYMENT = { resource: resources.deployments, object: { metadata: SHOP } }

/** Three pods fit on a node. So the largest shop, its extra pod during a rollout and the blog fill all three nodes. */
export const MACHINE = { cpus: 1.5, memoryBytes: 8 * 2 ** 30 }
const SHOP_SIZES = [2, 3, 4, 5]
const BLOG_SIZE = 3

export const CHANGES: Readonly<Record<string, ExamChange>> = {
  scale: {
    make(_, random) {
      const replicas = random.pick(SHOP_SIZES)
      const { moves } = patch(SHOP_DEPLOYMENT, { spec: { replicas } })
      return { text: `the user scales the shop to ${replicas} pods`, moves }
    },
  },
  rollout: {
    make(_, random) {
      const image = shopImage(random.pick([1, 2]))
      const { moves } = patch(SHOP_DEPLOYMENT, {
        spec: { template: { spec: { containers: [{ name: 'shop', image }] } } },
      })
      return { text: `the user sets the shop's image to ${image}`, moves }
    },
  },
  deletion: podChange((pod) => ({
    text: `the user deletes the pod ${pod.metadata.name}`,
    moves: remove({ resource: resources.pods, object: pod }, {}).moves,
  })),
  'deletion by force': podChange((pod) => ({
    text: `the user deletes the pod ${pod.metadata.name} by force`,
    moves: remove({ resource: resources.pods, object: pod }, { gracePeriodSeconds: 0 }).moves,
  })),
  'crash of a container': podChange((pod, random) => ({
    text: `the container of ${pod.metadata.name} exits`,
    moves: exitContainer(pod, random).moves,
  })),
  blog: {
    make(cluster) {
      const parts = blog()
      const existing = parts.filter(({ resource }) => cluster.get(resource, 'blog'))
      if (existing.length > 0) {
        const moves = existing.flatMap((part) => remove(part, {}).moves)
        return { text: 'the user deletes the Deployment and the Service of the blog', moves }
      }
      const moves = parts.flatMap((part) => create(part).moves)
      return { text: 'the user creates a Deployment and a Service for a blog', moves }
    },
  },
}

function podChange(act: (pod: Stored<Pod>, random: Random) => Action): ExamChange {
  return {
    make(cluster, random) {
      const ready = cluster.list<Pod>(resources.pods).filter((pod) => isActive(pod) && isReady(pod))
      const pod = pickAny(random, ready)
      return pod && act(pod, random)
    },
  }
}

/** A second application. It takes room from the shop, and all of it must be gone after its deletion. */
function blog() {
  const metadata = { namespace: SHOP.namespace, name: 'blog' }
  const labels = { app: 'blog' }
  const containers = [{ name: 'blog', image: OTHER_IMAGE, resources: { requests: { cpu: '500m' } } }]
  const template = { metadata: { labels }, spec: { containers } }
  const deployment = { metadata, spec: { replicas: BLOG_SIZE, selector: { matchLabels: labels }, template } }
  const service = { metadata, spec: { selector: labels, ports: [{ port: 80, targetPort: SHOP_PORT }] } }
  return [
    { resource: resources.deployments, object: deployment },
    { resource: resources.services, object: service },
  ]
}
