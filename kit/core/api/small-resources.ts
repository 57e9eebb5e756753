/** What the API server of the small cluster serves. The API server of the scenes serves the same. */
import { type Resource, resources } from './resources.ts'

export const SMALL_RESOURCES: readonly Resource[] = [
  resources.nodes,
  resources.pods,
  resources.services,
  resources.replicaSets,
  resources.deployments,
  resources.endpointSlices,
  resources.leases,
  resources.coreEvents,
]

/** A kind has those of them that it has in Kubernetes. */
export const SMALL_SUBRESOURCES: readonly string[] = ['binding', 'scale', 'status']
