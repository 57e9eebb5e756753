/**
 * What a kubelet may do without a role. Upstream's rules say what kubelets may do at all, and `nodeMay` of step 2.11
 * says with which objects. This file adds what that step leaves out: storage, certificates, and mirror pods.
 *
 * Source: kubernetes `plugin/pkg/auth/authorizer/node/{node_authorizer,graph}.go`.
 */
import { nodeMay } from '#apiserver/auth/node-authorizer.ts'
import type { PersistentVolume, Pod, PodCertificateRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RequestInfo } from '#kit/contracts/apiserver.ts'
import type { ClusterView } from '../admission/plugin.ts'
import { nodeRules } from '../bootstrap/roles.ts'
import { isMirrorPod } from '../validation/pod-annotations.ts'
import { attributes, uncoveredRules } from './rule-cover.ts'
import { secretsOfPod, secretsOfVolume } from './secret-references.ts'

export interface NodeSources extends Pick<ClusterView, 'all'> {
  /** The pods bound to a node. */
  podsOn(nodeName: string): readonly Pod[]
  persistentVolume(name: string): PersistentVolume | undefined
}

interface VolumeAttachment {
  readonly spec?: { readonly nodeName?: string }
}

export function kubeletMay(nodeName: string, info: RequestInfo, sources: NodeSources): boolean {
  const { verb, apiGroup, namespace, name } = info
  const resource = info.subresource ? `${info.resource}/${info.subresource}` : info.resource
  const wanted = { verbs: [verb], apiGroups: [apiGroup], resources: [resource] }
  if (uncoveredRules(nodeRules, [wanted]).length > 0) return false
  if (info.resource === 'pods') return nodeMay(nodeName, info, sources.podsOn(nodeName))

  // A kubelet creates mirror pods by itself, so they must not open any object to it.
  const pods = sources.podsOn(nodeName).filter((pod) => !isMirrorPod(pod))
  const usesClaim = (claim: { readonly namespace?: string; readonly name?: string } = {}): boolean => {
    const place = { namespace: claim.namespace ?? '', name: claim.name ?? '' }
    return nodeMay(nodeName, attributes({ verb: 'get', resource: 'persistentvolumeclaims', ...place }), pods)
  }

  switch (resource) {
    case 'persistentvolumeclaims/status':
      return verb !== 'get' && usesClaim(info)
    case 'persistentvolumes':
      return usesClaim(sources.persistentVolume(name)?.spec?.claimRef)
    case 'volumeattachments':
      return sources
        .all<VolumeAttachment>(resources.volumeAttachments)
        .some(({ metadata, spec }) => metadata.name === name && spec?.nodeName === nodeName)
    case 'clustertrustbundles':
      return true
    case 'podcertificaterequests':
      // As with pods, a kubelet may create them, and list those of its node.
      if (verb !== 'get') return nodeMay(nodeName, { ...info, resource: 'pods' }, [])
      return sources
        .all<PodCertificateRequest>(resources.podCertificateRequests)
        .some(
          ({ metadata, spec }) =>
            metadata.namespace === namespace && metadata.name === name && spec.nodeName === nodeName,
        )
    case 'serviceaccounts':
      return pods.some(({ metadata, spec }) => metadata?.namespace === namespace && spec?.serviceAccountName === name)
    case 'secrets':
      return (
        nodeMay(nodeName, info, pods) ||
        pods.some((pod) => pod.metadata?.namespace === namespace && secretsOfPod(pod).includes(name)) ||
        volumesWithSecret(info, sources).some(({ spec }) => usesClaim(spec?.claimRef))
      )
    default:
      return nodeMay(nodeName, info, pods)
  }
}

function volumesWithSecret({ namespace, name }: RequestInfo, sources: NodeSources): PersistentVolume[] {
  return sources
    .all<PersistentVolume>(resources.persistentVolumes)
    .filter((volume) =>
      secretsOfVolume(volume).some((secret) => secret.namespace === namespace && secret.name === name),
    )
}
