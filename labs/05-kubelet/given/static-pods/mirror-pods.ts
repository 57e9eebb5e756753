/**
 * Mirror pods: objects in the API server that show static pods. The kubelet keeps them equal to the manifests, and writes
 * their status. They decide nothing: if somebody deletes one, the kubelet creates it again.
 *
 * A mirror pod has a uid of its own. Inside the kubelet it gets that of the static pod, which the containers have, too.
 *
 * Source: kubernetes `pkg/kubelet/pod/mirror_client.go`.
 */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { hasReason, type StatusReason } from '#kit/api/status-error.ts'
import type { ApiClient, ObjectRef } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import { SHUTDOWN_REASON } from '../node/node-shutdown.ts'
import { MIRROR, mirroredUid, NOT_IN_API } from './marks.ts'

/** A mirror pod that is to be replaced: it was deleted, or it shows a pod that ended when the node was shut down. */
export function isOver({ metadata, status }: Stored<Pod>): boolean {
  return metadata.deletionTimestamp !== undefined || status?.reason === SHUTDOWN_REASON
}

/** The pod as the rest of the kubelet sees it. */
export function asStaticPod(pod: Stored<Pod>): Stored<Pod> {
  const uid = mirroredUid(pod)
  return uid === undefined ? pod : { ...pod, metadata: { ...pod.metadata, uid } }
}

/**
 * For writing statuses: the API server knows nothing of the uids of static pods. A static pod without a mirror pod has no
 * status there yet; it is written when the mirror pod exists.
 */
export function withStaticPods(client: ApiClient): ApiClient {
  const inApi: Pick<ApiClient, 'get' | 'update'> = {
    async get<T>(resource: Resource, ref: ObjectRef) {
      const found = await client.get<Pod>(resource, ref)
      return asStaticPod(found) as Stored<T>
    },
    async update<T>(resource: Resource, object: T, subresource?: string) {
      const pod = object as Stored<Pod>
      if (pod.metadata.resourceVersion === NOT_IN_API) return object as Stored<T>
      if (mirroredUid(pod) === undefined) return client.update(resource, object, subresource)
      const { uid: _, ...metadata } = pod.metadata
      return asStaticPod(await client.update<Pod>(resource, { ...pod, metadata }, subresource)) as Stored<T>
    },
  }
  return Object.assign(Object.create(client) as ApiClient, inApi)
}

/** Creates missing mirror pods, and deletes those that show an old manifest, or none. Returns why pods were refused. */
export async function syncMirrorPods(
  client: ApiClient,
  nodeName: string,
  staticPods: readonly Stored<Pod>[],
  mirrors: readonly Stored<Pod>[],
): Promise<string[]> {
  const isRight = (mirror: Stored<Pod>) =>
    !isOver(mirror) && staticPods.some(({ metadata }) => metadata.uid === mirroredUid(mirror))
  const wrong = mirrors.filter((mirror) => !isRight(mirror))
  for (const { metadata } of wrong) {
    const { namespace, name, uid } = metadata
    const deleting = client.delete(
      resources.pods,
      { namespace, name },
      { gracePeriodSeconds: 0, preconditions: { uid } },
    )
    await deleting.catch(unless('NotFound', 'Conflict'))
  }
  const missing = staticPods.filter(
    ({ metadata }) => !mirrors.some((mirror) => isRight(mirror) && mirroredUid(mirror) === metadata.uid),
  )
  if (missing.length === 0) return []
  const node = await client.get<Node>(resources.nodes, { name: nodeName })
  const owner = { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: node.metadata.uid, controller: true }
  const problems: string[] = []
  for (const { metadata, ...pod } of missing) {
    const { name, namespace, labels, annotations, uid } = metadata
    const about = { name, namespace, labels, annotations: { ...annotations, [MIRROR]: uid }, ownerReferences: [owner] }
    await client.create(resources.pods, { ...pod, metadata: about }, { namespace }).catch((error: unknown) => {
      // Our last write may not have arrived through the watch yet.
      if (!hasReason(error, 'AlreadyExists')) problems.push(`mirror pod ${namespace}/${name}: ${describeError(error)}`)
    })
  }
  return problems
}

function unless(...reasons: StatusReason[]): (error: unknown) => void {
  return (error) => {
    if (!hasReason(error, ...reasons)) throw error
  }
}
