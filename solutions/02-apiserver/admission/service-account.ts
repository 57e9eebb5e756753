/**
 * ServiceAccount: every pod has a service account, "default" if it names none. It proves this with a token. The token
 * is in a volume, and the kubelet renews it.
 *
 * The volume also contains the CA certificate of the API server and the namespace of the pod. This is all that a client
 * library needs.
 *
 * Source: kubernetes `plugin/pkg/admission/serviceaccount/admission.go`; KEP-1205.
 */

import type { Container, PodSpec, ServiceAccount, Volume } from '#kit/api/objects.ts'
import { definedOnly } from '#kit/defined-only.ts'

/** Client libraries look for the token here. */
export const TOKEN_MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'
/** The name of a token volume: this prefix and five random characters. */
export const TOKEN_VOLUME_PREFIX = 'kube-api-access-'
/** One hour and seven seconds. The seven seconds distinguish these tokens from others (auth/account-tokens.ts). */
export const TOKEN_SECONDS = 3607

/**
 * The spec of a pod with its service account; without one, it is "default". The field has an older name,
 * `serviceAccount`: readers find the same value in both, and the new name wins. Must not change `spec`.
 *
 * @written 2.12 Give every pod a service account
 */
export function withServiceAccount(spec: PodSpec): PodSpec & { serviceAccountName: string } {
  const account = spec.serviceAccountName || spec.serviceAccount || 'default'
  return { ...spec, serviceAccountName: account, serviceAccount: account }
}

/**
 * The spec of a pod with its token: the volume `tokenVolume(name)`, which every container and init container mounts
 * read-only at `TOKEN_MOUNT_PATH`. New volumes and mounts come last. Must not change `spec`.
 *
 * The user's decisions have priority. The pod, or else its service account, may turn the token off
 * (`automountServiceAccountToken`). A container may mount something else at this path. If the pod has a token volume
 * already (`TOKEN_VOLUME_PREFIX`), the containers mount that one. And a volume that no container needs is not added.
 *
 * @written 2.13 Add the token to every container
 */
export function withTokenVolume(
  spec: PodSpec,
  account: Pick<ServiceAccount, 'automountServiceAccountToken'>,
  name: string,
): PodSpec {
  if (!(spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true)) return spec
  const { initContainers, containers, volumes = [] } = spec
  const present = volumes.find((volume) => volume.name.startsWith(TOKEN_VOLUME_PREFIX))
  const mount = { name: present?.name ?? name, readOnly: true, mountPath: TOKEN_MOUNT_PATH }
  let isMounted = false
  const mountIn = (container: Container): Container => {
    const { volumeMounts = [] } = container
    if (volumeMounts.some(({ mountPath }) => mountPath === TOKEN_MOUNT_PATH)) return container
    isMounted = true
    return { ...container, volumeMounts: [...volumeMounts, mount] }
  }
  const mounted = definedOnly({
    ...spec,
    initContainers: initContainers?.map(mountIn),
    containers: containers.map(mountIn),
  })
  return isMounted && !present ? { ...mounted, volumes: [...volumes, tokenVolume(name)] } : mounted
}

/** A volume with three files: the token, the CA certificate and the namespace. */
export function tokenVolume(name: string): Volume {
  return {
    name,
    projected: {
      sources: [
        { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        {
          downwardAPI: {
            items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
          },
        },
      ],
      defaultMode: 0o644,
    },
  }
}
