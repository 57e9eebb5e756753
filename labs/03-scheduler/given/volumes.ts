/**
 * The scheduler's part in binding volumes. A claim whose storage class waits for its first consumer gets no volume before the pod
 * has a node. So the scheduler writes the node into the claim, waits until the claim is bound, and only then binds the pod.
 *
 * Source: kube-scheduler `plugins/volumebinding/binder.go` (GetPodVolumeClaims, BindPodVolumes).
 */
import {
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type StorageClass,
  type Stored,
} from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import { claimNames, type PodWithVolumes, type VolumeRequirement } from './filters/volume-binding.ts'

type Claim = Stored<PersistentVolumeClaim>

const SELECTED_NODE = 'volume.kubernetes.io/selected-node'
const LOOK_AGAIN_MS = 50

export interface VolumesOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
  /** Called when a pod with claims may have another chance. */
  readonly changed: () => void
}

export type Volumes = ReturnType<typeof watchVolumes>

export function watchVolumes({ client, clock, log, changed }: VolumesOptions) {
  const handlers = { added: changed, updated: changed, deleted: changed }
  const common = { client, clock, log, handlers }
  const claims = startListWatch<PersistentVolumeClaim>({ ...common, resource: resources.persistentVolumeClaims })
  const volumes = startListWatch<PersistentVolume>({ ...common, resource: resources.persistentVolumes })
  const classes = startListWatch<StorageClass>({ ...common, resource: resources.storageClasses })

  function requirementOf(claim: Claim | undefined, name: string): VolumeRequirement {
    const never = (reason: string) => ({ anyOf: [], reason, isAboutClaim: true })
    if (!claim) return never(`persistentvolumeclaim "${name}" not found`)
    if (claim.metadata.deletionTimestamp) return never(`persistentvolumeclaim "${name}" is being deleted`)
    const { volumeName = '', storageClassName = '' } = claim.spec ?? {}
    if (isBound(claim)) {
      const selector = volumes.get(volumeName)?.spec?.nodeAffinity?.required
      return { anyOf: [selector], reason: "node(s) didn't match PersistentVolume's node affinity" }
    }
    const storageClass = classes.get(storageClassName)
    if (storageClass?.volumeBindingMode !== 'WaitForFirstConsumer' || volumeName) {
      return never('pod has unbound immediate PersistentVolumeClaims')
    }
    const isProvisioned = storageClass.provisioner !== 'kubernetes.io/no-provisioner'
    const free = volumes.list().filter((volume) => mayServe(volume, claim))
    return {
      anyOf: isProvisioned ? [undefined] : free.map(({ spec }) => spec?.nodeAffinity?.required),
      reason: "node(s) didn't find available persistent volumes to bind",
    }
  }

  /** Writes the node into the claim. @returns the claim with it */
  async function selectNode(claim: Claim, node: string): Promise<Claim> {
    const { namespace, name, annotations } = claim.metadata
    if (isBound(claim) || annotations?.[SELECTED_NODE] === node) return claim
    const patch = { metadata: { annotations: { [SELECTED_NODE]: node } } }
    return client.patch(resources.persistentVolumeClaims, { namespace, name }, 'application/merge-patch+json', patch)
  }

  /** Whether the selected node was removed again, because it has no volume for the claim. */
  function isRefused({ metadata }: Claim, node: string): boolean {
    const now = claims.get(objectKey({ metadata }))
    const isNewer = Number(now?.metadata.resourceVersion) > Number(metadata.resourceVersion)
    return !now || (isNewer && now.metadata.annotations?.[SELECTED_NODE] !== node)
  }

  const claimOf = (pod: Pod, name: string) => claims.get(`${pod.metadata?.namespace}/${name}`)

  return {
    /** The pod, with the requirements of its claims for the node. */
    describe(pod: Pod): PodWithVolumes {
      const names = claimNames(pod)
      if (names.length === 0) return pod
      return {
        ...pod,
        volumeRequirements: names.map((name) => requirementOf(claimOf(pod, name), name)),
        exclusiveClaims: names.filter((name) => claimOf(pod, name)?.spec?.accessModes?.includes('ReadWriteOncePod')),
      }
    },

    /** Resolves when all claims of the pod are bound, and throws if that does not happen. */
    async bind(pod: Pod, node: string, stopping: AbortSignal, timeoutMs = 600_000): Promise<void> {
      const current = () =>
        claimNames(pod).map((name) => {
          const claim = claimOf(pod, name)
          if (!claim) throw new Error(`the claim ${name} was deleted`)
          return claim
        })
      if (current().every(isBound)) return
      const selected = await Promise.all(current().map((claim) => selectNode(claim, node)))
      const deadlineMs = clock.now() + timeoutMs
      while (!current().every(isBound)) {
        const refused = selected.find((claim) => isRefused(claim, node))
        if (refused) throw new Error(`no volume on ${node} for the claim ${refused.metadata.name}`)
        if (clock.now() > deadlineMs) throw new Error('the volumes of the pod were not bound in time')
        await pause(clock, LOOK_AGAIN_MS, stopping)
        if (stopping.aborted) throw new Error('the scheduler is stopping')
      }
    },

    stop() {
      for (const watch of [claims, volumes, classes]) watch.stop()
    },
  }
}

const isBound = ({ spec, status }: PersistentVolumeClaim) => Boolean(spec?.volumeName) && status?.phase === 'Bound'

/** A first look. The controller that binds the claim looks closer. */
function mayServe({ spec, status }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const sizeOf = (amounts: Readonly<Record<string, string>> | undefined) => memoryBytes(amounts?.storage ?? 0)
  return (
    status?.phase === 'Available' &&
    (spec?.storageClassName ?? '') === (claim.spec?.storageClassName ?? '') &&
    sizeOf(spec?.capacity) >= sizeOf(claim.spec?.resources?.requests)
  )
}
