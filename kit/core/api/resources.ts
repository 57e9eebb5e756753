/**
 * The resources that the kit knows: how a kind is named in paths. The API server's registry builds its rows on these,
 * the client builds its URLs from them.
 */
export interface Resource {
  /** "" for the core group. */
  readonly group: string
  readonly version: string
  readonly kind: string
  /** As in paths: "pods". */
  readonly plural: string
  readonly singular: string
  readonly namespaced: boolean
  readonly shortNames: readonly string[]
  /** Such as "all", for `kubectl get all`. */
  readonly categories: readonly string[]
}

function resource(
  groupVersion: string,
  kind: string,
  scope: 'namespaced' | 'cluster',
  shortNames: readonly string[] = [],
  categories: readonly string[] = [],
): Resource {
  const [version = '', group = ''] = groupVersion.split('/').reverse()
  const singular = kind.toLowerCase()
  const plural = pluralOf(singular)
  return { group, version, kind, plural, singular, namespaced: scope === 'namespaced', shortNames, categories }
}

/**
 * The resource of a kind that a CustomResourceDefinition adds: `customResource('example.com/v1', 'Website')`.
 *
 * @param others what differs from a namespaced kind with a regular plural
 */
export function customResource(
  apiVersion: string,
  kind: string,
  others: Partial<Pick<Resource, 'plural' | 'namespaced'>> = {},
): Resource {
  return { ...resource(apiVersion, kind, 'namespaced'), ...others }
}

/** The regular plural of English: policies, gateways, sandboxes. */
function pluralOf(singular: string): string {
  if (singular === 'endpoints') return singular
  if (/(s|x|z|ch|sh)$/.test(singular)) return `${singular}es`
  return /[^aeiou]y$/.test(singular) ? `${singular.slice(0, -1)}ies` : `${singular}s`
}

function admission(kind: string): Resource {
  return resource('admissionregistration.k8s.io/v1', kind, 'cluster', [], ['api-extensions'])
}

export const resources = {
  namespaces: resource('v1', 'Namespace', 'cluster', ['ns']),
  nodes: resource('v1', 'Node', 'cluster', ['no']),
  pods: resource('v1', 'Pod', 'namespaced', ['po'], ['all']),
  services: resource('v1', 'Service', 'namespaced', ['svc'], ['all']),
  endpoints: resource('v1', 'Endpoints', 'namespaced', ['ep']),
  configMaps: resource('v1', 'ConfigMap', 'namespaced', ['cm']),
  secrets: resource('v1', 'Secret', 'namespaced'),
  serviceAccounts: resource('v1', 'ServiceAccount', 'namespaced', ['sa']),
  coreEvents: resource('v1', 'Event', 'namespaced', ['ev']),
  replicationControllers: resource('v1', 'ReplicationController', 'namespaced', ['rc'], ['all']),
  deployments: resource('apps/v1', 'Deployment', 'namespaced', ['deploy'], ['all']),
  replicaSets: resource('apps/v1', 'ReplicaSet', 'namespaced', ['rs'], ['all']),
  endpointSlices: resource('discovery.k8s.io/v1', 'EndpointSlice', 'namespaced'),
  leases: resource('coordination.k8s.io/v1', 'Lease', 'namespaced'),
  events: resource('events.k8s.io/v1', 'Event', 'namespaced', ['ev']),
  limitRanges: resource('v1', 'LimitRange', 'namespaced', ['limits']),
  persistentVolumeClaims: resource('v1', 'PersistentVolumeClaim', 'namespaced', ['pvc']),
  persistentVolumes: resource('v1', 'PersistentVolume', 'cluster', ['pv']),
  podTemplates: resource('v1', 'PodTemplate', 'namespaced'),
  resourceQuotas: resource('v1', 'ResourceQuota', 'namespaced', ['quota']),
  controllerRevisions: resource('apps/v1', 'ControllerRevision', 'namespaced'),
  daemonSets: resource('apps/v1', 'DaemonSet', 'namespaced', ['ds'], ['all']),
  statefulSets: resource('apps/v1', 'StatefulSet', 'namespaced', ['sts'], ['all']),
  jobs: resource('batch/v1', 'Job', 'namespaced', [], ['all']),
  cronJobs: resource('batch/v1', 'CronJob', 'namespaced', ['cj'], ['all']),
  horizontalPodAutoscalers: resource('autoscaling/v2', 'HorizontalPodAutoscaler', 'namespaced', ['hpa'], ['all']),
  podDisruptionBudgets: resource('policy/v1', 'PodDisruptionBudget', 'namespaced', ['pdb']),
  ingresses: resource('networking.k8s.io/v1', 'Ingress', 'namespaced', ['ing']),
  ingressClasses: resource('networking.k8s.io/v1', 'IngressClass', 'cluster'),
  networkPolicies: resource('networking.k8s.io/v1', 'NetworkPolicy', 'namespaced', ['netpol']),
  ipAddresses: resource('networking.k8s.io/v1', 'IPAddress', 'cluster', ['ip']),
  serviceCidrs: resource('networking.k8s.io/v1', 'ServiceCIDR', 'cluster'),
  priorityClasses: resource('scheduling.k8s.io/v1', 'PriorityClass', 'cluster', ['pc']),
  storageClasses: resource('storage.k8s.io/v1', 'StorageClass', 'cluster', ['sc']),
  csiDrivers: resource('storage.k8s.io/v1', 'CSIDriver', 'cluster'),
  csiNodes: resource('storage.k8s.io/v1', 'CSINode', 'cluster'),
  csiStorageCapacities: resource('storage.k8s.io/v1', 'CSIStorageCapacity', 'namespaced'),
  volumeAttachments: resource('storage.k8s.io/v1', 'VolumeAttachment', 'cluster'),
  volumeAttributesClasses: resource('storage.k8s.io/v1', 'VolumeAttributesClass', 'cluster', ['vac']),
  storageVersionMigrations: resource('storagemigration.k8s.io/v1', 'StorageVersionMigration', 'cluster'),
  deviceClasses: resource('resource.k8s.io/v1', 'DeviceClass', 'cluster'),
  deviceTaintRules: resource('resource.k8s.io/v1', 'DeviceTaintRule', 'cluster'),
  resourceClaims: resource('resource.k8s.io/v1', 'ResourceClaim', 'namespaced'),
  resourceClaimTemplates: resource('resource.k8s.io/v1', 'ResourceClaimTemplate', 'namespaced'),
  resourceSlices: resource('resource.k8s.io/v1', 'ResourceSlice', 'cluster'),
  runtimeClasses: resource('node.k8s.io/v1', 'RuntimeClass', 'cluster'),
  certificateSigningRequests: resource('certificates.k8s.io/v1', 'CertificateSigningRequest', 'cluster', ['csr']),
  clusterTrustBundles: resource('certificates.k8s.io/v1', 'ClusterTrustBundle', 'cluster'),
  podCertificateRequests: resource('certificates.k8s.io/v1', 'PodCertificateRequest', 'namespaced'),
  customResourceDefinitions: resource(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'cluster',
    ['crd', 'crds'],
    ['api-extensions'],
  ),
  apiServices: resource('apiregistration.k8s.io/v1', 'APIService', 'cluster', [], ['api-extensions']),
  mutatingAdmissionPolicies: admission('MutatingAdmissionPolicy'),
  mutatingAdmissionPolicyBindings: admission('MutatingAdmissionPolicyBinding'),
  mutatingWebhookConfigurations: admission('MutatingWebhookConfiguration'),
  validatingWebhookConfigurations: admission('ValidatingWebhookConfiguration'),
  validatingAdmissionPolicies: admission('ValidatingAdmissionPolicy'),
  validatingAdmissionPolicyBindings: admission('ValidatingAdmissionPolicyBinding'),
  flowSchemas: resource('flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', 'cluster'),
  priorityLevelConfigurations: resource('flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', 'cluster'),
  roles: resource('rbac.authorization.k8s.io/v1', 'Role', 'namespaced'),
  roleBindings: resource('rbac.authorization.k8s.io/v1', 'RoleBinding', 'namespaced'),
  clusterRoles: resource('rbac.authorization.k8s.io/v1', 'ClusterRole', 'cluster'),
  clusterRoleBindings: resource('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'cluster'),
} as const satisfies Record<string, Resource>

/** "v1", "apps/v1": what `apiVersion` says. */
export function apiVersionOf({ group, version }: Pick<Resource, 'group' | 'version'>): string {
  return group ? `${group}/${version}` : version
}

/** "/api/v1/namespaces/default/pods/web-1/status". Without a namespace: across all namespaces. */
export function resourcePath(
  resource: Pick<Resource, 'group' | 'version' | 'plural'>,
  {
    namespace,
    name,
    subresource,
  }: { namespace?: string | undefined; name?: string | undefined; subresource?: string | undefined } = {},
): string {
  const parts = [resource.group ? `/apis/${resource.group}/${resource.version}` : `/api/${resource.version}`]
  if (namespace) parts.push('namespaces', encodeURIComponent(namespace))
  parts.push(resource.plural)
  if (name) parts.push(encodeURIComponent(name))
  if (subresource) parts.push(subresource)
  return parts.join('/')
}
