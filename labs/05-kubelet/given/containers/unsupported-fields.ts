/**
 * This kubelet does not implement some fields of a pod. If a container ran without one of these, it would be less
 * isolated than its author believes, or lack something that it needs. So it waits, with an Event.
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { ContainerConfigError } from './config-error.ts'

/** Throws if the container asks for something that this kubelet cannot do. */
export async function verifySupported(client: ApiClient, pod: Pod, container: Container): Promise<void> {
  const [field] = unsupportedFields(pod, container)
  if (field) throw new ContainerConfigError(`this kubelet does not implement ${field}: see docs/compatibility.md`)
  const name = pod.spec?.runtimeClassName
  if (!name) return
  const { handler } = await client.get<{ handler?: string }>(resources.runtimeClasses, { name })
  if (handler !== 'runc') throw new ContainerConfigError(`RuntimeHandler "${handler}" not supported`)
}

export function unsupportedFields({ spec }: Pod, container: Container): string[] {
  const { securityContext, volumeMounts = [], volumeDevices, resources: amounts } = container
  const appArmor = securityContext?.appArmorProfile ?? spec?.securityContext?.appArmorProfile
  const { supplementalGroupsPolicy } = (spec?.securityContext ?? {}) as { supplementalGroupsPolicy?: string }
  const mounted = (spec?.volumes ?? []).filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
  const isSet = {
    'hostUsers: false': spec?.hostUsers === false,
    'os: windows': spec?.os?.name === 'windows',
    setHostnameAsFQDN: spec?.setHostnameAsFQDN && spec.subdomain,
    'appArmorProfile: Localhost': appArmor?.type === 'Localhost',
    'supplementalGroupsPolicy: Strict': supplementalGroupsPolicy === 'Strict',
    'resources.claims': amounts?.claims?.length,
    volumeDevices: volumeDevices?.length,
    'mountPropagation: Bidirectional': volumeMounts.some((mount) => mount.mountPropagation === 'Bidirectional'),
    'recursiveReadOnly: Enabled': volumeMounts.some((mount) => mount.recursiveReadOnly === 'Enabled'),
    'an emptyDir in huge pages': mounted.some(({ emptyDir }) => emptyDir?.medium?.startsWith('HugePages')),
    clusterTrustBundle: mounted.some(({ projected }) =>
      projected?.sources?.some(({ clusterTrustBundle }) => clusterTrustBundle && !clusterTrustBundle.optional),
    ),
  }
  return Object.entries(isSet).flatMap(([field, value]) => (value ? field : []))
}
