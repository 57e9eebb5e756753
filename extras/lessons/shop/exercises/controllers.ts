/** The shop in the controllers' chapter: labels and selectors, and what deleting means. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { OTHER_IMAGE } from '#shop/images.ts'
import { SHOP } from '../../../../kit/examples/shop/releases.ts'
import { hasReadyPods, isOpen, podsOf } from '../conditions.ts'
import { APPLY, type Exercise, type World } from '../exercise.ts'
import { lostCustomers } from '../faults.ts'
import { deploymentText, manifest } from '../manifest.ts'

const TEAM = { team: 'socks' }
const SHOP_LABELS = { app: 'shop', ...TEAM }
const WAREHOUSE = deploymentText({
  name: 'warehouse',
  replicas: 2,
  labels: { app: 'warehouse', ...TEAM },
  image: OTHER_IMAGE,
})
const FOR_THE_WHOLE_TEAM = manifest({ labels: SHOP_LABELS, selector: TEAM })
const SALE = deploymentText({ name: 'sale', replicas: 2, image: OTHER_IMAGE })

export const labels: Exercise = {
  manifest: FOR_THE_WHOLE_TEAM,
  setUp: [APPLY, { manifest: WAREHOUSE }, APPLY],
  goals: [
    {
      text: 'Every customer must get the page of the shop. The warehouse must keep running.',
      missing: (world) => keepsWarehouse(world) ?? isOpen(world) ?? selectsWarehouse(world),
    },
  ],
  answer: [
    'kubectl get pods --show-labels',
    'kubectl describe service shop',
    { manifest: manifest({ labels: SHOP_LABELS }) },
    APPLY,
  ],
}

export const deletion: Exercise = {
  manifest: manifest(),
  setUp: [APPLY, { manifest: SALE }, APPLY],
  goals: [
    {
      text: 'Delete a pod of the sale, with `kubectl delete pod NAME`, and see what happens.',
      missing: replacesDeletedPod,
    },
    {
      text: 'End the sale for good. None of its objects may be left, and the shop must stay open.',
      missing: (world) => leftOfSale(world) ?? isOpen(world) ?? stayedOpen(world),
    },
  ],
  answer: [
    'kubectl delete pods -l app=sale',
    'kubectl get deployments,replicasets,pods',
    'kubectl delete deployment sale',
  ],
}

function keepsWarehouse(world: World): string | undefined {
  const { history } = world
  const missing = hasReadyPods(world, 2, 'warehouse')
  if (missing) return missing
  const pods = history.podsOf('warehouse')
  if (pods.some(({ untilMs, image }) => untilMs === undefined && image !== OTHER_IMAGE)) {
    return `The pods of the warehouse no longer run its image, ${OTHER_IMAGE}.`
  }
  const wasDown = pods.some(({ untilMs }) => untilMs && history.podsAt('warehouse', untilMs).length === 0)
  return wasDown ? 'The warehouse had no pod for a while. Start the lesson again.' : undefined
}

/** With enough pods of the shop, a few seconds can pass in which no customer is sent to the warehouse. */
function selectsWarehouse(world: World): string | undefined {
  const { selector = {} } = world.cluster.get<Service>(resources.services, SHOP.name)?.spec ?? {}
  const pod = podsOf(world, 'warehouse').find(({ metadata }) =>
    matchesLabelSelector({ matchLabels: selector }, metadata.labels),
  )
  return pod && `The Service also leads to ${pod.metadata.name}, so some customers get the wrong page.`
}

/** The lesson is about the pod that comes in its place, so a pod that a controller has deleted does not count. */
function replacesDeletedPod({ cluster, history }: World): string | undefined {
  const pods = history.podsOf('sale')
  const deletedMs = pods.flatMap(({ isDeletedByUser, untilMs }) => (isDeletedByUser ? [untilMs!] : []))
  if (pods.some(({ fromMs }) => fromMs >= Math.min(...deletedMs))) return undefined
  if (!cluster.get(resources.deployments, 'sale')) {
    return 'The sale has ended before you saw what happens to a deleted pod. Start the lesson again.'
  }
  if (deletedMs.length > 0) return 'You have deleted a pod, and nothing has happened yet.'
  return pods.some(({ untilMs }) => untilMs)
    ? 'A controller has removed pods of the sale, but you have not deleted one yourself.'
    : 'You have not deleted a pod of the sale yet.'
}

function stayedOpen(world: World): string | undefined {
  const lost = lostCustomers(world, world.goalBeganMs, 'while the sale ended')
  return lost && `${lost} Start the lesson again.`
}

function leftOfSale({ cluster }: World): string | undefined {
  const pods = cluster.list(resources.pods).filter(({ metadata }) => metadata.name.startsWith('sale-'))
  if (pods.length > 0) return `The sale still has ${pods.length === 1 ? 'a pod' : `${pods.length} pods`}.`
  if (cluster.get(resources.deployments, 'sale')) return 'The sale has no pod now, but its Deployment still exists.'
  const set = cluster.list(resources.replicaSets).find(({ metadata }) => metadata.name.startsWith('sale-'))
  return set && `The sale still has the ReplicaSet ${set.metadata.name}.`
}
