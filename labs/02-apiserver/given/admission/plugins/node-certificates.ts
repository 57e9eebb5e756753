/**
 * The part of NodeRestriction for PodCertificateRequests. A signer believes what a request says about its pod. So a
 * kubelet may ask only for its own pods, with their true service accounts, and only the signers that they name.
 *
 * Source: kubernetes `plugin/pkg/admission/noderestriction/admission.go` (admitPodCertificateRequest).
 */
import type { Pod, PodCertificateRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isMirrorPod } from '../../validation/pod-annotations.ts'
import type { AdmissionReview, ClusterView } from '../plugin.ts'

/** Why not, or undefined. */
export async function checkPodCertificateRequest(
  nodeName: string,
  { operation, namespace, draft }: AdmissionReview,
  cluster: ClusterView,
): Promise<string | undefined> {
  if (operation !== 'CREATE') return `unexpected operation ${operation}`
  const spec: Partial<PodCertificateRequest['spec']> = draft?.spec ?? {}
  const { podName = '', serviceAccountName = '' } = spec
  if (spec.nodeName !== nodeName) {
    return `PodCertificateRequest.Spec.NodeName="${spec.nodeName}", which is not the requesting node "${nodeName}"`
  }
  const pod = await cluster.find<Pod>(resources.pods, podName, namespace)
  const ofPod = `pod "${namespace}/${podName}"`
  if (pod?.spec?.nodeName !== nodeName)
    return `${ofPod} is not running on node "${nodeName}" named in the PodCertificateRequest`
  if (isMirrorPod(pod)) return `${ofPod} is a mirror pod`

  const node = await cluster.find({ plural: 'minions' }, nodeName)
  const account = await cluster.find(resources.serviceAccounts, serviceAccountName, namespace)
  const facts = {
    nodeUID: node?.metadata.uid,
    podUID: pod.metadata.uid,
    serviceAccountName: pod.spec.serviceAccountName,
    serviceAccountUID: account?.metadata.uid,
  }
  for (const [field, actual] of Object.entries(facts)) {
    const claimed = spec[field as keyof typeof facts]
    if (claimed === actual) continue
    return `PodCertificateRequest for ${ofPod} contains ${field} ("${claimed}") that differs from running pod ("${actual}")`
  }
  const hasSigner = projectedSources(pod).some(({ podCertificate }) => podCertificate?.signerName === spec.signerName)
  return hasSigner ? undefined : `${ofPod} does not mount a podCertificate volume for signer "${spec.signerName}"`
}

export function projectedSources({ spec }: Pod) {
  return (spec?.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? [])
}
