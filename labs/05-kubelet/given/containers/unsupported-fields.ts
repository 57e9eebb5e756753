/**
 * This kubelet does not implement some fields of a pod. If a container ran without one of these, it would be less
 * isolated than its author believes, or lack something that it needs. So it waits, with an Event.
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { needsPodGroup } from '../sync/pod-resources.ts'
import type { SyncParts } from '../sync/sync-parts.ts'
import { ContainerConfigError } from './config-error.ts'

/** Throws if the container asks for something that this kubelet cannot do. */
export async function verifySupported(
  { client, runtime }: Pick<SyncParts, 'client' | 'runtime'>,
  pod: Pod,
  container: Container,
): Promise<void> {
  const [field] = unsupportedFields(pod, container)
  if (field) throw new ContainerConfigError(`this kubelet does not implement ${field}: see docs/compatibility.md`)
  if (needsPodGroup(pod) && !runtime.updatePodSandboxResources) {
    throw new ContainerConfigError('this container runtime cannot enforce spec.resources for several containers')
  }
  const name = pod.spec?.runtimeClassName
  if (!name) return
  const { handler } = await client.get<{ handler?: string }>(resources.runtimeClasses, { name })
  if (handler !== 'runc') throw new ContainerConfigError(`RuntimeHandler "${handler}" not supported`)
}

export function unsupportedFields({ spec }: Pod, container: Container): string[] {
  const { securityContext, volumeMounts = [], volumeDevices, resources: amounts, restartPolicyRules = [] } = container
  const appArmor = securityContext?.appArmorProfile ?? spec?.securityContext?.appArmorProfile
  const mounted = (spec?.volumes ?? []).filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
  const isSet = {
    'hostUsers: false': spec?.hostUsers === false,
    'os: windows': spec?.os?.name === 'windows',
    setHostnameAsFQDN: spec?.setHostnameAsFQDN && spec.subdomain,
    'appArmorProfile: Localhost': appArmor?.type === 'Localhost',
    'supplementalGroupsPolicy: Strict': spec?.securityContext?.supplementalGroupsPolicy === 'Strict',
    'resources.claims': amounts?.claims?.length,
    resourceClaims: spec?.resourceClaims?.length,
    volumeDevices: volumeDevices?.length,
    'mountPropagation: Bidirectional': volumeMounts.some((mount) => mount.mountPropagation === 'Bidirectional'),
    'recursiveReadOnly: Enabled': volumeMounts.some((mount) => mount.recursiveReadOnly === 'Enabled'),
    'an emptyDir in huge pages': mounted.some(({ emptyDir }) => emptyDir?.medium?.startsWith('HugePages')),
    'restartPolicyRules: RestartAllContainers': restartPolicyRules.some(
      ({ action }) => action === 'RestartAllContainers',
    ),
  }
  return Object.entries(isSet).flatMap(([field, value]) => (value ? field : []))
}
