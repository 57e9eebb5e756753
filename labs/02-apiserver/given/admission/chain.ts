/**
 * Admission: a chain of plugins checks each write, after authorization and before the object is stored. Some plugins
 * fill in fields, others refuse the write. The plugins are in plugins/.
 *
 * Source: apiserver `pkg/admission`; names and order are upstream's (`pkg/kubeapiserver/options/plugins.go`).
 */

import { checkNamespace } from '#apiserver/admission/namespace-lifecycle.ts'
import { resources } from '#kit/api/resources.ts'
import { inSpan } from '#kit/tracing/trace.ts'
import { checkEscalation } from './escalation.ts'
import type { AdmissionPlugin, AdmissionReview, ClusterView } from './plugin.ts'
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  clusterTrustBundleAttest,
} from './plugins/certificates.ts'
import { limitRanger } from './plugins/limit-ranger.ts'
import { defaultTolerationSeconds, priority, runtimeClass, serviceAccount } from './plugins/new-pods.ts'
import { nodeRestriction, taintNodesByCondition } from './plugins/node-restriction.ts'
import { checkPodCertificateKeys } from './plugins/pod-certificate-keys.ts'
import { podResizeValidator } from './plugins/pod-resize.ts'
import {
  claimResize,
  defaultIngressClass,
  defaultStorageClass,
  storageObjectInUseProtection,
} from './plugins/storage.ts'
import { podTopologyLabels } from './plugins/topology-labels.ts'
import { podSecurity } from './pod-security/pod-security.ts'
import { checkParameters } from './policy-parameters.ts'

/** NamespaceLifecycle: asks the store for the namespace, and lets `checkNamespace` decide. */
const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  async admit(review, cluster) {
    const needsNamespace = review.row.resource.namespaced && review.operation === 'CREATE'
    const namespace = needsNamespace ? await cluster.namespace(review.namespace) : undefined
    checkNamespace({ ...review, name: nameAsSent(review) }, namespace)
  },
}

/** If the name is generated, the error contains only its prefix: the client does not know the rest. */
function nameAsSent({ name, draft }: AdmissionReview): string {
  const { generateName = '' } = draft?.metadata ?? {}
  const isGenerated = generateName !== '' && name.startsWith(generateName) && name !== generateName
  return isGenerated ? generateName : name
}

const plugins: readonly AdmissionPlugin[] = [
  namespaceLifecycle,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  podTopologyLabels,
  runtimeClass,
  defaultIngressClass,
]

/** These come when the object is complete and valid. They cannot change it. */
const validatingPlugins: readonly AdmissionPlugin[] = [
  podSecurity,
  claimResize,
  certificateApproval,
  certificateSigning,
  clusterTrustBundleAttest,
  certificateSubjectRestriction,
  podResizeValidator,
]

/** All of them are on by default, as in upstream, except for NodeRestriction. Extensions have more. */
export const PLUGIN_NAMES: readonly string[] = [
  ...[...plugins, ...validatingPlugins].map(({ name }) => name),
  'ResourceQuota',
]

/**
 * Throws a StatusError when the write is not admitted. Returns whether an extension has changed the draft: then the caller must
 * prepare it again.
 */
export function admit(review: AdmissionReview, cluster: ClusterView): Promise<boolean> {
  return inSpan('admission', () => admitByAll(review, cluster))
}

async function admitByAll(review: AdmissionReview, cluster: ClusterView): Promise<boolean> {
  await runAll(plugins, review, cluster)
  let isChanged = false
  // The server's own writes need no permission.
  for (const { mutate } of review.user ? cluster.extensions : []) {
    if (await mutate(review, cluster, () => runAll(plugins, review, cluster))) isChanged = true
  }
  // This is not a plugin, and it cannot be disabled. In upstream, it is part of the storage of roles.
  if (review.user && review.row.resource.group === resources.roles.group && review.draft) {
    checkEscalation(review, review.user, review.draft, await cluster.policy.now())
  }
  return isChanged
}

/** Throws a StatusError when a valid write is not admitted. */
export async function approve(review: AdmissionReview, cluster: ClusterView): Promise<void> {
  if (!review.user) return
  // Like the check of roles above, this one cannot be disabled.
  if (review.row.resource.group === resources.validatingAdmissionPolicies.group) {
    await checkParameters(review, review.user, cluster)
  }
  if (review.row.resource === resources.podCertificateRequests) await checkPodCertificateKeys(review, cluster)
  await runAll(validatingPlugins, review, cluster)
  for (const { validating } of cluster.extensions) await runAll(validating, review, cluster)
}

async function runAll(all: readonly AdmissionPlugin[], review: AdmissionReview, cluster: ClusterView): Promise<void> {
  for (const plugin of all) {
    if (!cluster.disabledPlugins.includes(plugin.name)) await plugin.admit(review, cluster)
  }
}

/** ResourceQuota comes last, when the object is valid. So no quota is charged for an object that is then refused. */
export async function charge(review: AdmissionReview, cluster: ClusterView, dryRun: boolean): Promise<void> {
  if (!cluster.disabledPlugins.includes('ResourceQuota')) await cluster.quotas.charge(review, dryRun)
}
