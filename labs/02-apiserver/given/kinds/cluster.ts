/**
 * Namespaces, nodes, limits, leases, certificates, and other kinds for the whole cluster.
 *
 * Source: kubernetes `pkg/registry/core/{namespace,node}/strategy.go`, `pkg/apis/{core,flowcontrol,scheduling}/v1/defaults.go`,
 * `pkg/apis/coordination/validation/validation.go`.
 */
import { canonicalAmounts } from '#apiserver/kinds/pod-defaults.ts'
import type { CertificateSigningRequest, LimitRange, Namespace, Node, ResourceQuota } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { userFields } from '../auth/user-fields.ts'
import { emptyOf } from '../schemas/field-types.ts'
import { finalizerErrors } from '../validation/field-checks.ts'
import { validateLimitRange, validateResourceQuota, validateResourceQuotaUpdate } from '../validation/quota.ts'
import { priorityClassRow } from './priority-class.ts'
import { ALL_VERBS, keepStatus, own, plainRow, proxy, rowWithStatus } from './row-parts.ts'

/** The one kind that has finalizers in its spec, and that says in its status that it is being deleted. */
const namespaceRow = plainRow<Namespace>(resources.namespaces, {
  verbs: ALL_VERBS.filter((verb) => verb !== 'deletecollection'),
  subresources: [own(resources.namespaces, 'finalize', ['update']), own(resources.namespaces, 'status')],
  // Every namespace carries its name as a label, so that selectors can name it.
  applyDefaults(draft) {
    const { name, labels } = draft.metadata ?? {}
    if (name) draft.metadata = { ...draft.metadata, labels: { ...labels, 'kubernetes.io/metadata.name': name } }
  },
  // "kubernetes" keeps a deleted namespace until the namespace controller has emptied it.
  prepareForCreate(draft) {
    const { finalizers = [] } = draft.spec ?? {}
    draft.spec = { finalizers: finalizers.includes('kubernetes') ? finalizers : [...finalizers, 'kubernetes'] }
    draft.status = { phase: 'Active' }
  },
  prepareForUpdate(draft, old) {
    keepStatus(draft, old)
    Object.assign(draft, { spec: old.spec })
  },
  validateCreate: ({ spec }) => finalizerErrors(spec?.finalizers ?? [], 'spec.finalizers'),
  nameFormat: 'dns-label',
  selectableFields: ({ status }) => ({ 'status.phase': status?.phase ?? '' }),
  otherFinalizers: ({ spec }) => spec?.finalizers ?? [],
  markDeleting(draft) {
    draft.status = { ...draft.status, phase: 'Terminating' }
  },
  returnsDeletedObject: true,
})

const nodeRow = plainRow<Node>(resources.nodes, {
  subresources: [proxy('NodeProxyOptions'), own(resources.nodes, 'status')],
  storagePrefix: 'minions',
  applyDefaults(draft) {
    const { status } = draft
    draft.spec ??= {}
    const { spec } = draft
    if (spec.podCIDR && !spec.podCIDRs?.length) spec.podCIDRs = [spec.podCIDR]
    if (spec.podCIDRs?.[0]) spec.podCIDR ??= spec.podCIDRs[0]
    // All of the capacity can be allocated, unless the kubelet says otherwise.
    if (status?.capacity) status.allocatable ??= { ...status.capacity }
    // Clients may rely on `nodeInfo` and `daemonEndpoints`, even before a kubelet has filled them in.
    draft.status = { ...emptyOf('io.k8s.api.core.v1.NodeStatus'), ...status }
  },
  prepareForUpdate: keepStatus,
  selectableFields: ({ spec }) => ({ 'spec.unschedulable': String(spec?.unschedulable ?? false) }),
})

const limitRangeRow = plainRow<LimitRange>(resources.limitRanges, {
  // For containers: without a default limit, it is the maximum. Without a default request, it is the default limit, or the
  // minimum.
  applyDefaults({ spec }) {
    for (const item of spec?.limits ?? []) {
      for (const field of ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const) {
        const amounts = item[field]
        if (amounts) item[field] = canonicalAmounts(amounts)
      }
      if (item.type !== 'Container') continue
      const limits = { ...item.max, ...item.default }
      const requests = { ...item.min, ...limits, ...item.defaultRequest }
      if (Object.keys(limits).length > 0) item.default = limits
      if (Object.keys(requests).length > 0) item.defaultRequest = requests
    }
  },
  validate: validateLimitRange,
  allowCreateOnUpdate: true,
})

const resourceQuotaRow = rowWithStatus<ResourceQuota>(resources.resourceQuotas, {
  applyDefaults({ spec, status }) {
    if (spec?.hard) spec.hard = canonicalAmounts(spec.hard)
    if (status?.hard) status.hard = canonicalAmounts(status.hard)
    if (status?.used) status.used = canonicalAmounts(status.used)
  },
  validate: validateResourceQuota,
  validateUpdate: validateResourceQuotaUpdate,
  returnsDeletedObject: true,
})

const { certificateSigningRequests } = resources

const signingRequestRow = rowWithStatus<CertificateSigningRequest>(certificateSigningRequests, {
  subresources: [own(certificateSigningRequests, 'approval'), own(certificateSigningRequests, 'status')],
  nameFormat: 'path-segment',
  // Signers trust these fields about the user. So the server sets them, and not the client.
  prepareForCreate(draft, by) {
    const { username: _username, uid: _uid, groups: _groups, extra: _extra, ...asked } = draft.spec ?? {}
    Object.assign(draft, { spec: { ...asked, ...(by && userFields(by)) }, status: {} })
  },
  // The spec is immutable: the signer must sign the approved request.
  prepareForUpdate: (draft, { spec, status }) => Object.assign(draft, { spec, status }),
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec?.signerName ?? '' }),
})

export const clusterRows: readonly KindRow[] = [
  namespaceRow,
  nodeRow,
  limitRangeRow,
  resourceQuotaRow,
  priorityClassRow,
  signingRequestRow,
  plainRow(resources.leases, { allowCreateOnUpdate: true, allowUnconditionalUpdate: false }),
  plainRow(resources.runtimeClasses, { allowCreateOnUpdate: true, allowUnconditionalUpdate: false }),
  // Stored only: this server takes all requests as they come.
  ...[resources.flowSchemas, resources.priorityLevelConfigurations].map((resource) =>
    rowWithStatus(resource, { nameFormat: 'path-segment', hasGeneration: true }),
  ),
]
