/** Rules for volumes: each has one claim, and its data stays for as long as it should. */
import type { PersistentVolume, PersistentVolumeClaim } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { beginsDeletion, type EndRule, nameOf, problem, type WriteRule } from './rule.ts'

export const oneClaimPerVolume: WriteRule<PersistentVolumeClaim> = {
  name: 'one-claim-per-volume',
  statement: 'A volume is bound to one claim, and is as large as the claim asks',
  keptBy: ['04-controllers/volumes/binding.ts#bestVolume', '04-controllers/volumes/binding.ts#bindingStep'],
  resource: 'persistentvolumeclaims',
  appliesTo: ({ after }) => after?.status?.phase === 'Bound',
  check({ before, after }, { cluster }) {
    const claim = after!
    const claims = cluster.list<PersistentVolumeClaim>(resources.persistentVolumeClaims)
    const bound = claims.filter(
      ({ spec, status }) => status?.phase === 'Bound' && spec?.volumeName === claim.spec?.volumeName,
    )
    if (bound.length > 1) return `${bound.map(nameOf).join(' and ')} are bound to ${claim.spec?.volumeName}`
    const volume = cluster.get<PersistentVolume>(resources.persistentVolumes, claim.spec?.volumeName ?? '')
    if (!volume || before?.status?.phase === 'Bound' || isLargeEnough(volume, claim)) return undefined
    return `${nameOf(claim)} is bound to ${volume.metadata.name}, which is too small`
  },
}

export const dataStays: WriteRule<PersistentVolume> = {
  name: 'data-stays',
  statement:
    'The data of a volume goes to no other claim, and is deleted only after its claim, and only if its policy says so',
  keptBy: ['04-controllers/volumes/binding.ts#isReservedFor', '04-controllers/volumes/binding.ts#afterRelease'],
  resource: 'persistentvolumes',
  appliesTo: ({ before, by }) => !!before && by === 'kube-controller-manager',
  check(write, { history }) {
    const before = write.before!
    const former = before.spec?.claimRef?.uid
    const next = write.after?.spec?.claimRef?.uid
    if (former && next && former !== next) return `${nameOf(before)} was given to another claim, with its data`
    if (!beginsDeletion(write)) return undefined
    if (before.spec?.persistentVolumeReclaimPolicy !== 'Delete') {
      return `${nameOf(before)} was deleted against its policy`
    }
    const claim = history.get<PersistentVolumeClaim>(former)
    return claim?.spec?.volumeName === write.name ? `${nameOf(before)} was deleted before ${nameOf(claim)}` : undefined
  },
}

export const claimsAreBound: EndRule = {
  name: 'claims-are-bound',
  statement: 'A claim waits only if no volume is free or reserved for it, and it holds no volume that it does not use',
  exception: 'The rule does not judge a claim that waits with a selector, a volume name or a StorageClass.',
  keptBy: ['04-controllers/volumes/binding.ts#bestVolume', '04-controllers/volumes/binding.ts#bindingStep'],
  *check({ cluster }) {
    const volumes = cluster.list<PersistentVolume>(resources.persistentVolumes)
    for (const claim of cluster.list<PersistentVolumeClaim>(resources.persistentVolumeClaims)) {
      const { metadata, spec = {}, status } = claim
      const unused = volumes.find(
        (one) => one.spec?.claimRef?.uid === metadata.uid && one.metadata.name !== spec.volumeName,
      )
      if (unused) yield problem(claim, `holds ${unused.metadata.name}, which it does not use`)
      // A claim of a StorageClass may wait for a pod.
      const isStatic = !cluster.get(resources.storageClasses, spec.storageClassName ?? '')
      if (status?.phase !== 'Pending' || !isStatic || spec.volumeName || spec.selector) continue
      const suits = ({ spec: offered }: PersistentVolume) =>
        (offered?.storageClassName ?? '') === spec.storageClassName &&
        offered?.volumeMode === spec.volumeMode &&
        spec.accessModes?.every((mode) => offered?.accessModes?.includes(mode)) &&
        (!offered?.claimRef || (!offered.claimRef.uid && offered.claimRef.name === metadata.name))
      const free = volumes.find((one) => suits(one) && isLargeEnough(one, claim))
      if (free) yield problem(claim, `waits, although ${free.metadata.name} is free`)
    }
  },
}

function isLargeEnough({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return memoryBytes(spec?.capacity?.storage ?? 0) >= memoryBytes(claim.spec?.resources?.requests?.storage ?? 0)
}

export const volumesAreReclaimed: EndRule = {
  name: 'volumes-are-reclaimed',
  statement: 'A volume whose claim is gone is released, and deleted if its policy says so',
  exception: 'A volume fails if its policy is Recycle, or if it is to be deleted and no provisioner has made it.',
  keptBy: ['04-controllers/volumes/binding.ts#afterRelease'],
  *check({ cluster, history }) {
    for (const volume of cluster.list<PersistentVolume>(resources.persistentVolumes)) {
      const { claimRef, persistentVolumeReclaimPolicy } = volume.spec ?? {}
      if (!claimRef?.uid || history.get(claimRef.uid)) continue
      const isProvisioned = !!volume.metadata.annotations?.['pv.kubernetes.io/provisioned-by']
      const mustGo = persistentVolumeReclaimPolicy === 'Delete' && isProvisioned
      const mayFail = persistentVolumeReclaimPolicy !== 'Retain'
      const { phase } = volume.status ?? {}
      if (!mustGo && (phase === 'Released' || (phase === 'Failed' && mayFail))) continue
      yield problem(volume, `is ${phase}, although its claim ${claimRef.name} is gone`)
    }
  },
}
