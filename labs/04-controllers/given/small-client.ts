/**
 * The clients of the small controllers.
 *
 * The other controllers of a big cluster need more than step 4.18 asks for, so the client for that cluster adds it:
 *
 * - A Deployment rolls by the `availableReplicas` of its ReplicaSets, and removes old ones by `observedGeneration`.
 * - A ReplicaSet that is being deleted in the foreground waits until it has no pods. So its pods must block its deletion,
 *   and it must get no new ones.
 */
import { controllerOf, type Pod, type ReplicaSet } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { StatusError, unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'

/**
 * This client removes the `name` that a new pod may have got from its template. A `name` has priority over
 * `generateName`, so the ReplicaSet would get only one pod.
 */
export function clientForSmallCluster(client: ApiClient): ApiClient {
  return {
    ...client,
    create(resource, object, ref) {
      const { name, ...metadata } = (object as Pod).metadata ?? {}
      const hasBothNames = resource === resources.pods && name && metadata.generateName
      return client.create(resource, hasBothNames ? { ...object, metadata } : object, ref)
    },
  }
}

export function clientForBigCluster(plainClient: ApiClient): ApiClient {
  const client = clientForSmallCluster(plainClient)

  async function refuseIfOwnerIsDeleted(pod: Pod, namespace: string | undefined): Promise<void> {
    const name = controllerOf(pod)?.name
    if (!name) return
    const set = await unlessMissing(client.get(resources.replicaSets, { namespace, name }))
    if (set?.metadata.deletionTimestamp) throw new StatusError(409, 'Conflict', `ReplicaSet ${name} is being deleted`)
  }

  return {
    ...client,
    async create(resource, object, ref) {
      if (resource !== resources.pods) return client.create(resource, object, ref)
      const { metadata } = object as Pod
      await refuseIfOwnerIsDeleted({ metadata }, ref?.namespace ?? metadata?.namespace)
      const ownerReferences = metadata?.ownerReferences?.map((owner) => ({ blockOwnerDeletion: true, ...owner }))
      return client.create(resource, { ...object, metadata: { ...metadata, ownerReferences } }, ref)
    },
    async update(resource, object, subresource) {
      if (!isStatusOfReplicaSet(resource, subresource)) return client.update(resource, object, subresource)
      const set = object as ReplicaSet
      const status = completed(set.status, set.metadata?.generation)
      return client.update(resource, { ...object, status }, subresource)
    },
    async patch(resource, ref, type, patch) {
      const isMerged = isStatusOfReplicaSet(resource, ref.subresource) && !Array.isArray(patch)
      if (!isMerged) return client.patch(resource, ref, type, patch)
      const stored = await client.get<ReplicaSet>(resource, { namespace: ref.namespace, name: ref.name })
      const changes = patch as ReplicaSet
      const status = completed({ ...stored.status!, ...changes.status }, stored.metadata.generation)
      return client.patch(resource, ref, type, { ...changes, status })
    },
  }
}

function isStatusOfReplicaSet(resource: Resource, subresource: string | undefined): boolean {
  return resource === resources.replicaSets && subresource === 'status'
}

/** The small controllers know no `minReadySeconds`, so each ready pod is available. */
function completed(status: ReplicaSet['status'], generation: number | undefined) {
  // The big controller may have left this count behind, and the API server refuses one above `replicas`.
  const fullyLabeledReplicas =
    status?.fullyLabeledReplicas && Math.min(status.fullyLabeledReplicas, status.replicas ?? 0)
  return {
    ...status,
    fullyLabeledReplicas,
    availableReplicas: status?.readyReplicas ?? 0,
    observedGeneration: generation,
  }
}
