/**
 * Only one pod in the whole cluster may use a claim with the access mode ReadWriteOncePod. While a pod has it, every
 * node rejects all others. Preemption can help, on the node of that pod.
 *
 * Source: kube-scheduler `plugins/volumerestrictions/volume_restrictions.go`; KEP-2485.
 */
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulable } from './filter-result.ts'
import { claimNames, type PodWithVolumes } from './volume-binding.ts'

const IN_USE = 'node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode'

export const volumeRestrictionsFilter: FilterPlugin = {
  name: 'VolumeRestrictions',
  forPod({ metadata, exclusiveClaims = [] }: PodWithVolumes, nodes) {
    if (exclusiveClaims.length === 0) return () => FITS
    const wanted = new Set(exclusiveClaims)
    const usesOne = (other: Pod) =>
      other.metadata?.namespace === metadata?.namespace && claimNames(other).some((name) => wanted.has(name))
    const result = nodes.some(({ pods }) => pods.some(usesOne)) ? unschedulable(IN_USE) : FITS
    return () => result
  },
}
