/**
 * NodeRestriction: limits the fields that a kubelet may change in the objects that it may write
 * (auth/node-authorizer.ts).
 *
 * An attacker who controls a kubelet must not attract pods with their secrets. So a kubelet may not set the labels by
 * which pods choose trusted nodes, or remove taints. It may create only mirror pods, and get only tokens of its own
 * pods. These limits also hold if a role gives the kubelet more rights.
 *
 * Source: kubernetes `plugin/pkg/admission/noderestriction/admission.go`, `staging/src/k8s.io/kubelet/pkg/apis`.
 */

import { isDeepStrictEqual } from 'node:util'
import { withNotReadyTaint } from '#apiserver/admission/node-taints.ts'
import { nodeNameOf, referencedNames } from '#apiserver/auth/node-authorizer.ts'
import type { ApiObject, Node, OwnerReference, Pod, Stored, TokenRequestSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { secretsOfPod } from '../../auth/secret-references.ts'
import { forbidden, notFound, qualifiedName } from '../../errors.ts'
import { isMirrorPod, MIRROR_ANNOTATION } from '../../validation/pod-annotations.ts'
import { type AdmissionPlugin, type AdmissionReview, type ClusterView, createdObject } from '../plugin.ts'
import { requestedSubject } from './certificates.ts'
import { checkPodCertificateRequest, projectedSources } from './node-certificates.ts'

/** Why not, or undefined. */
type NodeRestriction = (
  node: string,
  review: AdmissionReview,
  cluster: ClusterView,
) => Promise<string | undefined> | string | undefined

/** By resource. Each check also gets the writes to subresources. */
const checks: ReadonlyMap<string, NodeRestriction> = new Map<string, NodeRestriction>([
  ['pods', checkPod],
  ['nodes', checkNode],
  ['persistentvolumeclaims', checkClaim],
  ['serviceaccounts', checkToken],
  ['leases.coordination.k8s.io', checkLease],
  ['csinodes.storage.k8s.io', checkCsiNode],
  ['certificatesigningrequests.certificates.k8s.io', checkSigningRequest],
  ['podcertificaterequests.certificates.k8s.io', checkPodCertificateRequest],
])

export const nodeRestriction: AdmissionPlugin = { name: 'NodeRestriction', admit: restrictNode }

/** Throws Forbidden if a kubelet may not write this. */
async function restrictNode(review: AdmissionReview, cluster: ClusterView): Promise<void> {
  const node = review.user && nodeNameOf(review.user)
  if (node === undefined || review.operation === 'CONNECT') return
  const { row, name } = review
  const check = checks.get(qualifiedName(row.resource))
  const why = await check?.(node, review, cluster)
  if (why !== undefined) throw forbidden(row.resource, name, why)
}

function checkLease(node: string, { namespace, name }: AdmissionReview): string | undefined {
  if (namespace !== 'kube-node-lease') return 'can only access leases in the "kube-node-lease" system namespace'
  return name === node ? undefined : 'can only access node lease with the same name as the requesting node'
}

function checkCsiNode(node: string, { name }: AdmissionReview): string | undefined {
  return name === node ? undefined : 'can only access CSINode with the same name as the requesting node'
}

const KUBELET_SIGNERS: readonly string[] = [
  'kubernetes.io/kube-apiserver-client-kubelet',
  'kubernetes.io/kubelet-serving',
]

async function checkSigningRequest(
  node: string,
  review: AdmissionReview,
  cluster: ClusterView,
): Promise<string | undefined> {
  const { signerName = '' }: { signerName?: string } = review.draft?.spec ?? {}
  if (review.operation !== 'CREATE' || !KUBELET_SIGNERS.includes(signerName)) return undefined
  const ownName = `system:node:${node}`
  const names = await requestedSubject('CN', review, cluster)
  return isDeepStrictEqual(names, [ownName]) ? undefined : `can only create a node CSR with CN=${ownName}`
}

/** A kubelet reports that it has resized a volume, and nothing else. With a wrong owner, the claim would be deleted. */
function checkClaim(node: string, { subresource, draft = {}, sent, old }: AdmissionReview): string | undefined {
  if (subresource !== 'status' || !old) return 'may only update PVC status'
  const keepsSpec = isSameJson(sent?.spec ?? old.spec, old.spec)
  if (keepsSpec && isSameJson(withoutResizing(draft), withoutResizing(old))) return undefined
  return `node "${node}" is not allowed to update fields other than status.quantity and status.conditions`
}

function withoutResizing(claim: ApiObject): object {
  const { managedFields, ...metadata } = claim.metadata ?? {}
  const reported = (claim.status ?? {}) as Record<string, unknown>
  const { capacity, conditions, allocatedResources, allocatedResourceStatuses, ...status } = reported
  return { metadata, status }
}

async function checkPod(node: string, review: AdmissionReview, cluster: ClusterView): Promise<string | undefined> {
  const { operation, subresource, namespace, name, draft, old } = review
  const unlessOwn = (pod: Pod | undefined, action: string): string | undefined =>
    pod?.spec?.nodeName === node ? undefined : `node "${node}" can only ${action} pods with spec.nodeName set to itself`

  if (subresource === 'status')
    return unlessOwn(old as Pod, 'update pod status for') ?? checkPodStatus(node, draft as Pod, old as Pod)
  if (subresource === 'eviction') return unlessOwn(await cluster.find<Pod>(resources.pods, name, namespace), 'evict')
  if (subresource) return `unexpected pod subresource "${subresource}", only 'status' and 'eviction' are allowed`
  if (operation === 'CREATE') return checkMirrorPod(node, review, cluster)
  if (operation === 'DELETE') return unlessOwn(old as Pod, 'delete')
  return `unexpected operation "${operation}", node "${node}" can only create and delete mirror pods`
}

function checkPodStatus(node: string, pod: Pod, old: Pod): string | undefined {
  if (!isDeepStrictEqual(pod.metadata?.labels ?? {}, old.metadata?.labels ?? {})) {
    return `node "${node}" cannot update labels through pod status`
  }
  const keepsClaims = isDeepStrictEqual(pod.status?.resourceClaimStatuses, old.status?.resourceClaimStatuses)
  return keepsClaims ? undefined : `node "${node}" cannot update resource claim statuses`
}

async function checkMirrorPod(
  node: string,
  { draft }: AdmissionReview,
  cluster: ClusterView,
): Promise<string | undefined> {
  const pod = draft as Pod
  if (!isMirrorPod(pod)) {
    return `pod does not have "${MIRROR_ANNOTATION}" annotation, node "${node}" can only create mirror pods`
  }
  if (pod.spec?.nodeName !== node) return `node "${node}" can only create pods with spec.nodeName set to itself`
  const owned = checkOwner(node, pod.metadata?.ownerReferences ?? [], await cluster.find({ plural: 'minions' }, node))
  if (owned !== undefined) return owned
  if (pod.spec.serviceAccountName) return `node "${node}" can not create pods that reference a service account`
  if (secretsOfPod(pod).length > 0) return `node "${node}" can not create pods that reference secrets`
  for (const { clusterTrustBundle, podCertificate } of projectedSources(pod)) {
    if (clusterTrustBundle) return `node "${node}" can not create pods that reference clustertrustbundles`
    if (podCertificate) return `node "${node}" can not create pods that reference podcertificates`
  }
  const referred = (['configmaps', 'persistentvolumeclaims'] as const).find(
    (kind) => referencedNames(pod, kind).length > 0,
  )
  return referred && `node "${node}" can not create pods that reference ${referred}`
}

function checkOwner(
  node: string,
  owners: readonly OwnerReference[],
  found: Stored<ApiObject> | undefined,
): string | undefined {
  const itself = `node "${node}" can only create pods with`
  const [owner] = owners
  if (owners.length > 1) return `${itself} a single owner reference set to itself`
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    return `${itself} an owner reference set to itself`
  }
  if (!owner.controller) return `${itself} a controller owner reference set to itself`
  if (owner.blockOwnerDeletion) return `node "${node}" must not set blockOwnerDeletion on an owner reference`
  if (!found) throw notFound({ group: '', plural: 'nodes' }, node)
  const { uid } = found.metadata
  return owner.uid === uid ? undefined : `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`
}

function checkNode(node: string, review: AdmissionReview): string | undefined {
  if (review.name !== node) return `node "${node}" is not allowed to modify node "${review.name}"`
  if (review.operation === 'DELETE') return undefined
  return review.operation === 'CREATE' ? checkNewNode(node, review) : checkNodeUpdate(node, review)
}

function checkNewNode(node: string, { draft }: AdmissionReview): string | undefined {
  if ((draft as Node).spec?.configSource) return `node "${node}" is not allowed to set a configSource`
  const labels = forbiddenLabels(draft?.metadata?.labels, {})
  return labels && `node "${node}" is not allowed to set the following labels: ${labels}`
}

function checkNodeUpdate(node: string, { draft, sent, old }: AdmissionReview): string | undefined {
  const now = draft as Node
  const before = old as Stored<Node> | undefined
  // `/status` ignores the spec that was sent, but upstream refuses the attempt, too.
  const { taints = [], configSource } = (sent as Node | undefined)?.spec ?? now.spec ?? {}
  if (configSource && !isDeepStrictEqual(configSource, before?.spec?.configSource)) {
    return `node "${node}" is not allowed to update configSource to a new non-nil configSource`
  }
  if (!isDeepStrictEqual(taints, before?.spec?.taints ?? [])) {
    return `node "${node}" is not allowed to modify taints`
  }
  if (!isDeepStrictEqual(now.metadata?.ownerReferences ?? [], before?.metadata.ownerReferences ?? [])) {
    return `node "${node}" is not allowed to modify ownerReferences`
  }
  const labels = forbiddenLabels(now.metadata?.labels, before?.metadata.labels)
  return labels && `is not allowed to modify labels: ${labels}`
}

type Labels = Readonly<Record<string, string>>

/** The changed labels that a kubelet may not write. Undefined if there are none. */
function forbiddenLabels(now: Labels = {}, before: Labels = {}): string | undefined {
  const changed = Object.keys({ ...now, ...before }).filter((key) => now[key] !== before[key])
  return changed.filter(isForbidden).sort().join(', ') || undefined
}

function isForbidden(key: string): boolean {
  const domain = key.includes('/') ? (key.split('/')[0] ?? '') : ''
  const isBelow = (parent: string) => domain === parent || domain.endsWith(`.${parent}`)
  if (isBelow('node-restriction.kubernetes.io')) return true
  if (!isBelow('kubernetes.io') && !isBelow('k8s.io')) return false
  return !(KUBELET_LABELS.includes(key) || isBelow('kubelet.kubernetes.io') || isBelow('node.kubernetes.io'))
}

/** The labels of Kubernetes that describe the machine. */
const KUBELET_LABELS = [
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'beta.kubernetes.io/instance-type',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
]

/** The token must be bound to a pod of this node, with an audience that the pod has requested. */
async function checkToken(
  nodeName: string,
  { draft, namespace, subresource }: AdmissionReview,
  cluster: ClusterView,
): Promise<string | undefined> {
  if (subresource !== 'token') return undefined
  const { boundObjectRef: bound, audiences = [] } = (draft?.spec ?? {}) as Partial<TokenRequestSpec>
  if (bound?.apiVersion !== 'v1' || bound.kind !== 'Pod' || !bound.name)
    return 'node requested token not bound to a pod'
  if (!bound.uid) return 'node requested token with a pod binding without a uid'
  const pod = await cluster.find<Pod>(resources.pods, bound.name, namespace)
  if (!pod) throw notFound({ group: '', plural: 'pods' }, bound.name)
  if (pod.metadata.uid !== bound.uid) {
    return `the UID in the bound object reference (${bound.uid}) does not match the UID in record. The object might have been deleted and then recreated`
  }
  if (pod.spec?.nodeName !== nodeName) return 'node requested token bound to a pod scheduled on a different node'
  const [other] = audiences.filter((audience) => !audiencesOf(pod).includes(audience))
  return (
    other &&
    `audience "${other}" not found in pod spec volume, ${other} is not authorized to request tokens for this audience`
  )
}

function audiencesOf(pod: Pod): string[] {
  return projectedSources(pod).flatMap(({ serviceAccountToken }) => serviceAccountToken?.audience ?? [])
}

/** TaintNodesByCondition: a new node is not ready, so it starts with the taint that says so. */
export const taintNodesByCondition: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  admit(review) {
    const node = createdObject<Node>('Node', review)
    if (node) node.spec = { ...node.spec, taints: withNotReadyTaint(node.spec?.taints ?? []) }
  },
}
