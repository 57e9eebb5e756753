/**
 * The Secrets that a pod or a PersistentVolume names. Step 2.11 knows those that containers read. A volume's driver may
 * need one, too, such as the password of a storage server.
 *
 * The same list opens Secrets to a kubelet and keeps them out of mirror pods. With two lists, a kubelet could create a
 * pod in order to read a Secret.
 *
 * Source: kubernetes `pkg/api/v1/pod/util.go` (VisitPodSecretNames), `pkg/api/v1/persistentvolume/util.go`.
 */
import { referencedNames } from '#apiserver/auth/node-authorizer.ts'
import type { PersistentVolume, Pod } from '#kit/api/objects.ts'

const TYPES_WITH_SECRET_REF = ['cephfs', 'cinder', 'flexVolume', 'iscsi', 'rbd', 'scaleIO', 'storageos'] as const

interface SecretReference {
  readonly namespace?: string | undefined
  readonly name?: string | undefined
}

export function secretsOfPod(pod: Pod): string[] {
  const ofDrivers = (pod.spec?.volumes ?? []).flatMap((volume) => [
    ...TYPES_WITH_SECRET_REF.map((type) => volume[type]?.secretRef?.name),
    volume.azureFile?.secretName,
    volume.csi?.nodePublishSecretRef?.name,
  ])
  return [...referencedNames(pod, 'secrets'), ...ofDrivers.flatMap((name) => name || [])]
}

/** The Secrets that a node needs to mount the volume. Those for a CSI driver's controller are not among them. */
export function secretsOfVolume({ spec = {} }: PersistentVolume): SecretReference[] {
  const references: (SecretReference | undefined)[] = [
    ...TYPES_WITH_SECRET_REF.map((type) => spec[type]?.secretRef),
    { namespace: spec.azureFile?.secretNamespace, name: spec.azureFile?.secretName },
    spec.csi?.nodePublishSecretRef,
    spec.csi?.nodeStageSecretRef,
    spec.csi?.nodeExpandSecretRef,
  ]
  return references.flatMap(({ namespace, name } = {}) =>
    name ? [{ namespace: namespace || spec.claimRef?.namespace, name }] : [],
  )
}
