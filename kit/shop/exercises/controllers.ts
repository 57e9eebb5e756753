/** The shop in the controllers' chapter: labels and selectors, and what deleting means. */
import { resources } from '#kit/api/resources.ts'
import { hasReadyPods, isOpen } from '../conditions.ts'
import { APPLY, type Exercise, type World } from '../exercise.ts'
import { OTHER_IMAGE } from '../images.ts'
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
      missing: (world) => hasReadyPods(world, 2, 'warehouse') ?? isOpen(world),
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
      missing: ({ cluster }) =>
        cluster.journal.writes.some(({ verb, resource, name }) => isDeletedSalePod(verb, resource, name))
          ? undefined
          : 'No pod of the sale has ended yet.',
    },
    {
      text: 'End the sale for good. None of its objects may be left, and the shop must stay open.',
      missing: (world) => leftOfSale(world) ?? isOpen(world),
    },
  ],
  answer: [
    'kubectl delete pods -l app=sale',
    'kubectl get deployments,replicasets,pods',
    'kubectl delete deployment sale',
  ],
}

function isDeletedSalePod(verb: string, resource: string, name: string): boolean {
  return verb === 'delete' && resource === resources.pods.plural && name.startsWith('sale-')
}

function leftOfSale({ cluster }: World): string | undefined {
  const pods = cluster.list(resources.pods).filter(({ metadata }) => metadata.name.startsWith('sale-'))
  if (pods.length > 0) return `The sale still has ${pods.length === 1 ? 'a pod' : `${pods.length} pods`}.`
  if (cluster.get(resources.deployments, 'sale')) return 'The sale has no pod now, but its Deployment still exists.'
  const set = cluster.list(resources.replicaSets).find(({ metadata }) => metadata.name.startsWith('sale-'))
  return set && `The sale still has the ReplicaSet ${set.metadata.name}.`
}
