/**
 * A whole Deployment controller. It replaces the pods of a Deployment by those of a
 * new template, one at a time, so that no request need fail.
 *
 * It never touches a pod. Each template has a ReplicaSet, and the controller only
 * changes how many pods each of them wants. It does not remember how far an update has
 * come, so a crash or a rollback needs no code of its own.
 *
 * Guarantee: it gives up a ready pod only if enough others are ready, and asks for at
 * most one extra pod. Kubernetes calls this `maxUnavailable: 0` and `maxSurge: 1`.
 * Left out: other limits, revisions, pausing, deadlines, removal of old ReplicaSets.
 *
 * @whole
 */
import {
  isCurrent,
  readyOf,
  replicaSetFor,
} from '#controllers/given/small/deployment-parts.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import type { Context } from '#kit/contracts/component-context.ts'

/** How many extra pods an update may use. */
const MAX_SURGE = 1

/**
 * Keeps the ReplicaSets of each Deployment as they should be, until `context.signal`
 * aborts. The guide has the rules and the stages.
 *
 * @lab 4.20 Deployments and rolling updates
 */
export async function runDeployments(context: Context): Promise<void> {
  const { client } = context
  const loop = createControlLoop(context)
  const deployments = await loop.cache<Deployment>(resources.deployments)
  const replicaSets = await loop.cache<ReplicaSet>(resources.replicaSets)

  async function syncDeployment(deployment: Stored<Deployment>): Promise<void> {
    const wanted = deployment.spec?.replicas ?? 1
    const own = await listSetsOf(deployment)
    const current = own.find((set) => isCurrent(set, deployment))
    if (!current) {
      // It wants 0 pods. Its event starts the next pass, which scales it.
      await client.create(resources.replicaSets, replicaSetFor(deployment))
      return
    }
    const old = own.filter((set) => set !== current)

    // The old ReplicaSets keep only as many ready pods as the current one lacks.
    const missing = Math.max(0, wanted - readyOf(current))
    let kept = 0
    for (const set of old) {
      const keep = Math.min(readyOf(set), missing - kept)
      await scale(set, keep)
      kept += keep
    }
    // The old ones shrink first. If that fails, the current one does not grow.
    const room = wanted + MAX_SURGE - kept
    await scale(current, Math.min(wanted, room))

    const ready = own.reduce((sum, set) => sum + readyOf(set), 0)
    const status = {
      replicas: own.reduce((sum, set) => sum + (set.status?.replicas ?? 0), 0),
      updatedReplicas: current.status?.replicas ?? 0,
      readyReplicas: ready,
      availableReplicas: ready,
    }
    if (hasFields(deployment.status, status)) return
    await client.update(resources.deployments, { ...deployment, status }, 'status')
  }

  /** Asks the API server, as the cache may still count pods that we have given up. */
  async function listSetsOf(deployment: Stored<Deployment>) {
    const { namespace, uid } = deployment.metadata
    const list = await client.list<ReplicaSet>(resources.replicaSets, { namespace })
    return list.items.filter((set) => controllerOf(set)?.uid === uid)
  }

  /** Sets how many pods a ReplicaSet wants. */
  async function scale(set: Stored<ReplicaSet>, replicas: number): Promise<void> {
    if (set.spec?.replicas === replicas) return
    const spec = { ...set.spec, replicas }
    await client.update(resources.replicaSets, { ...set, spec })
  }

  /** Deletes a ReplicaSet whose Deployment is gone. */
  async function collect(set: Stored<ReplicaSet>): Promise<void> {
    const owner = controllerOf(set)
    if (owner?.kind !== 'Deployment') return
    if (deployments().some(({ metadata }) => metadata.uid === owner.uid)) return
    // An owner that the cache lacks may just be new.
    const { namespace, name, uid } = set.metadata
    const address = { namespace, name: owner.name }
    const stored = await unlessMissing(client.get(resources.deployments, address))
    if (stored?.metadata.uid === owner.uid) return
    const options = { preconditions: { uid } }
    await client.delete(resources.replicaSets, { namespace, name }, options)
  }

  await loop.run(async () => {
    for (const deployment of deployments()) {
      await loop.attempt(objectKey(deployment), () => syncDeployment(deployment))
    }
    for (const set of replicaSets()) {
      await loop.attempt(objectKey(set), () => collect(set))
    }
  })
}
