/**
 * The files of a simulated container: its `resolv.conf`, and the volumes that the kubelet fills from objects. Files that
 * its user may not read are left out.
 */
import { CLUSTER_DNS_IP, CLUSTER_DOMAIN } from '#cluster/network/cluster-services.ts'
import type { ClusterTrustBundle, ConfigMap, Container, Node, Pod, Secret, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { findContainer } from '#kubelet/given/sync/pod-containers.ts'
import type { VolumeFile } from '#kubelet/given/volumes/atomic-files.ts'
import { trustAnchors } from '#kubelet/given/volumes/trust-bundles.ts'
import { isMadeOfFiles, type VolumeSources, volumeFiles } from '#kubelet/given/volumes/volume-files.ts'

/** What is stored now. */
export interface ObjectSource {
  get<T>(resource: Resource, name: string, namespace?: string): Stored<T> | undefined
  list<T>(resource: Resource): readonly Stored<T>[]
}

export async function podFiles(cluster: ObjectSource, pod: Pod, containerName: string): Promise<Map<string, string>> {
  const search = `${pod.metadata?.namespace}.svc.${CLUSTER_DOMAIN} svc.${CLUSTER_DOMAIN} ${CLUSTER_DOMAIN}`
  const files = new Map([['/etc/resolv.conf', `search ${search}\nnameserver ${CLUSTER_DNS_IP}\noptions ndots:5\n`]])
  const sources: VolumeSources = {
    configMap: async (namespace, name) => cluster.get<ConfigMap>(resources.configMaps, name, namespace),
    secret: async (namespace, name) => cluster.get<Secret>(resources.secrets, name, namespace),
    services: () => [],
    nodeName: pod.spec?.nodeName ?? '',
    podIp: pod.status?.podIP ?? '',
    hostIp: pod.status?.hostIP ?? '',
    allocatable: cluster.get<Node>(resources.nodes, pod.spec?.nodeName ?? '')?.status?.allocatable ?? {},
    serviceAccountToken: async () => 'A simulated pod has no token. Use kubectl create token.\n',
    trustAnchors: async (projection) =>
      trustAnchors(cluster.list<ClusterTrustBundle>(resources.clusterTrustBundles), projection),
    podCertificate: () => Promise.reject(new Error('A simulated pod has no certificate.')),
    persistentVolume: () => Promise.reject(new Error('A simulated volume has no files.')),
  }
  const container = findContainer(pod, containerName)
  for (const { name, mountPath, subPath } of container?.volumeMounts ?? []) {
    const volume = pod.spec?.volumes?.find((each) => each.name === name)
    if (!volume || !isMadeOfFiles(volume)) continue
    // The ConfigMap or Secret may have been deleted since the pod started.
    const found = await volumeFiles(pod as Stored<Pod>, volume, sources).catch(() => undefined)
    for (const [path, file] of Object.entries(found ?? {})) {
      if ((subPath && subPath !== path) || !mayRead(pod, container, file)) continue
      files.set(subPath ? mountPath : `${mountPath.replace(/\/$/, '')}/${path}`, Buffer.from(file.content).toString())
    }
  }
  return files
}

/** A file belongs to root's group. With an `fsGroup`, the kubelet lets all containers of the pod read it. */
function mayRead(pod: Pod, container: Container | undefined, { mode, owner }: VolumeFile): boolean {
  const { fsGroup, supplementalGroups = [] } = pod.spec?.securityContext ?? {}
  const { runAsUser = 0, runAsGroup = 0 } = { ...pod.spec?.securityContext, ...container?.securityContext }
  if (runAsUser === 0 || fsGroup !== undefined) return true
  if (runAsUser === owner?.uid) return (mode & 0o400) !== 0
  const isInGroup = [runAsGroup, ...supplementalGroups].includes(0)
  return (mode & (isInGroup ? 0o040 : 0o004)) !== 0
}
