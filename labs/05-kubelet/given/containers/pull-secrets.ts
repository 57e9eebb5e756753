/**
 * The credentials with which a pod's images are pulled: those in its `imagePullSecrets`.
 *
 * A Secret that is missing or holds something else is passed over: the image may be there without it.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (getPullSecretsForPod), `pkg/credentialprovider/secrets/secrets.go`.
 */
import type { Pod, Secret, Stored } from '#kit/api/objects.ts'
import type { AuthConfig } from '#kit/contracts/cri.ts'
import { credentialsIn, type DockerConfig } from '../docker/docker-config.ts'
import type { VolumeSources } from '../volumes/volume-files.ts'

/** @param warn gets a message if Secrets are missing */
export async function pullCredentials(
  { metadata, spec }: Stored<Pod>,
  secret: VolumeSources['secret'],
  warn: (message: string) => void = () => {},
): Promise<AuthConfig[]> {
  const names = (spec?.imagePullSecrets ?? []).flatMap(({ name }) => name || [])
  const secrets = await Promise.all(names.map((name) => secret(metadata.namespace!, name).catch(() => undefined)))
  const missing = names.filter((_, at) => !secrets[at]).join(', ')
  if (missing)
    warn(`Unable to retrieve some image pull secrets (${missing}); attempting to pull the image may not succeed.`)
  return secrets.flatMap((found) => (found ? credentialsOf(found) : []))
}

function credentialsOf({ type, data = {} }: Secret): AuthConfig[] {
  const read = (key: string) => JSON.parse(Buffer.from(data[key] ?? '', 'base64').toString('utf8'))
  try {
    if (type === 'kubernetes.io/dockerconfigjson')
      return credentialsIn((read('.dockerconfigjson') as DockerConfig).auths)
    return type === 'kubernetes.io/dockercfg' ? credentialsIn(read('.dockercfg')) : []
  } catch {
    return []
  }
}
