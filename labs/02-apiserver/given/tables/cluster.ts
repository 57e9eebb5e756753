/**
 * Configuration, access, and the kinds for administrators, in one line.
 *
 * Source: kubernetes `pkg/printers/internalversion/printers.go`; kube-aggregator `pkg/registry/apiservice/etcd` (columns of
 * APIServices); metrics-server `pkg/api/table.go`.
 */
import type {
  ApiObject,
  CertificateSigningRequest,
  ComponentStatus,
  ConfigMap,
  CoreEvent,
  CustomResourceDefinition,
  FlowSchema,
  PodCertificateRequest,
  PriorityLevelConfiguration,
  ResourceQuota,
  Secret,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '#kit/api/objects.ts'
import { addQuantities, formatQuantity, parseQuantity } from '#kit/api/quantity.ts'
import { isTrue } from '../kinds/conditions.ts'
import { eventToStorage } from '../kinds/event.ts'
import {
  age,
  ageColumn,
  column,
  type FilledColumn,
  humanDuration,
  labelsText,
  NONE,
  nameColumn,
  namedPrinter,
  type Printer,
  printerAfter,
  printerOf,
  selectorText,
  UNSET,
  wideColumn,
} from './columns.ts'

interface ApiService extends ApiObject {
  spec?: { service?: { namespace?: string; name?: string } }
  status?: { conditions?: { type: string; status: string; reason?: string }[] }
}

interface Binding extends ApiObject {
  readonly roleRef?: { readonly kind: string; readonly name: string }
  readonly subjects?: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[]
}

const bindingPrinter = printerOf<Binding>(
  nameColumn,
  column('Role', 'The granted role.', ({ roleRef }) => `${roleRef?.kind}/${roleRef?.name}`),
  ageColumn,
  subjectColumn('Users', 'Users with the role.', 'User'),
  subjectColumn('Groups', 'Groups with the role.', 'Group'),
  subjectColumn('ServiceAccounts', 'Service accounts with the role.', 'ServiceAccount'),
)

function subjectColumn(name: string, description: string, wanted: string): FilledColumn<Binding> {
  return wideColumn(name, description, ({ subjects = [] }) =>
    subjects
      .filter(({ kind }) => kind === wanted)
      .map((subject) => (wanted === 'ServiceAccount' ? `${subject.namespace}/${subject.name}` : subject.name))
      .join(', '),
  )
}

const webhookPrinter = namedPrinter(column('Webhooks', 'The number of webhooks.', 'webhooks.length', 0, 'integer'))

const policyPrinter = (rules: 'Mutations' | 'Validations') =>
  namedPrinter<ValidatingAdmissionPolicy>(
    column(rules, 'The number of rules.', `spec.${rules.toLowerCase()}.length`, 0, 'integer'),
    column('ParamKind', 'The kind of its parameters.', ({ spec }) =>
      spec?.paramKind ? `${spec.paramKind.apiVersion}/${spec.paramKind.kind}` : UNSET,
    ),
  )

const policyBindingPrinter = namedPrinter<ValidatingAdmissionPolicyBinding>(
  column('PolicyName', 'The bound policy.', 'spec.policyName'),
  column('ParamRef', 'Its parameters.', ({ spec }) => {
    const { name, namespace, selector } = spec?.paramRef ?? {}
    if (name) return `${namespace || '*'}/${name}`
    return selector ? selectorText(selector) : UNSET
  }),
)

const definitionPrinter = printerOf<CustomResourceDefinition>(
  nameColumn,
  column('Scope', 'Cluster or Namespaced.', 'spec.scope'),
  column('Versions', 'The versions that are served.', ({ spec }) =>
    (spec?.versions ?? [])
      .filter(({ served }) => served)
      .map(({ name, storage }) => (storage ? `${name}(storage)` : name))
      .sort()
      .join(','),
  ),
  column('Created At', 'When the object was created.', 'metadata.creationTimestamp', null, 'date'),
  wideColumn('Group', 'The API group of the kind.', 'spec.group'),
  wideColumn('Kind', 'The name of the kind.', 'spec.names.kind'),
  wideColumn('ShortNames', 'Its short names for kubectl.', ({ spec }) => spec?.names?.shortNames?.join(',')),
  {
    ...wideColumn('Established', 'Whether the kind is served.', (definition) => isTrue(definition, 'Established')),
    type: 'boolean',
  },
)

function signingStatus({ status }: CertificateSigningRequest): string {
  const has = (wanted: string) => status?.conditions?.some(({ type }) => type === wanted) ?? false
  const decision = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending'
  return [decision, ...(has('Failed') ? ['Failed'] : []), ...(status?.certificate ? ['Issued'] : [])].join(',')
}

/** "cpu: 1/2, memory: 0/4Gi" */
function quotaText({ status }: ResourceQuota, isShown: (name: string) => boolean): string {
  return Object.keys(status?.hard ?? {})
    .filter(isShown)
    .sort()
    .map((name) => `${name}: ${status?.used?.[name] ?? '0'}/${status?.hard?.[name]}`)
    .join(', ')
}

interface Usage {
  readonly cpu: string
  readonly memory: string
}

/** NodeMetrics have figures of their own, PodMetrics those of their containers together. */
interface Metrics extends ApiObject {
  readonly window?: string
  readonly usage?: Usage
  readonly containers?: readonly { readonly usage: Usage }[]
}

const metricsPrinter = printerOf<Metrics>(
  nameColumn,
  column('CPU', 'Cores used, on average over the window.', (metrics) => total(metrics, 'cpu')),
  column('Memory', 'Memory in use at the end of the window.', (metrics) => total(metrics, 'memory')),
  column('Window', 'Time over which CPU use was measured.', 'window'),
)

function total({ usage, containers = [] }: Metrics, resource: keyof Usage): string {
  const amounts = (usage ? [{ usage }] : containers).map((one) => parseQuantity(one.usage[resource]))
  return formatQuantity(amounts.reduce(addQuantities, parseQuantity('0')))
}

/** For both forms of events: that of events.k8s.io names the same things differently. */
const coreEventPrinter = printerOf<CoreEvent>(
  column('Last Seen', 'Time since the last occurrence.', (event, nowMs) =>
    age(event.series ? event.series.lastObservedTime : event.lastTimestamp || firstSeen(event), nowMs),
  ),
  column('Type', 'Normal or Warning.', 'type'),
  column('Reason', 'The reason in one word, for programs.', 'reason'),
  column('Object', 'The object concerned.', ({ involvedObject }) => {
    const { kind = '', name } = involvedObject ?? {}
    return name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase()
  }),
  wideColumn('Subobject', 'The part of the object concerned.', 'involvedObject.fieldPath'),
  wideColumn('Source', 'The reporting component.', sourceText),
  column('Message', 'A description for people.', ({ message }) => (message ?? '').trim()),
  wideColumn('First Seen', 'Time since the first occurrence.', (event, nowMs) => age(firstSeen(event), nowMs)),
  // An event that was reported once has no count in the newer form.
  wideColumn('Count', 'The number of occurrences.', ({ series, count }) => series?.count ?? (count || 1)),
  { ...nameColumn, priority: 1 },
)

function firstSeen({ firstTimestamp, eventTime }: CoreEvent): string | undefined {
  return firstTimestamp ?? eventTime
}
/** "kubelet, node-1" */
function sourceText(event: CoreEvent): string {
  const component = event.source?.component || event.reportingComponent || ''
  const instance = event.source?.host || event.reportingInstance
  return instance ? `${component}, ${instance}` : component
}

export const clusterPrinters: Readonly<Record<string, Printer<never>>> = {
  'v1/ComponentStatus': printerOf<ComponentStatus>(
    nameColumn,
    column(
      'Status',
      'Whether the component is healthy.',
      (component) => ({ True: 'Healthy', False: 'Unhealthy' })[healthOf(component)?.status ?? ''] ?? 'Unknown',
    ),
    column(
      'Message',
      'The answer of the component, or the reason for an unknown state.',
      (component) => healthOf(component)?.message,
    ),
    column('Error', 'The error of the health check.', (component) => healthOf(component)?.error),
  ),
  'v1/ConfigMap': namedPrinter<ConfigMap>(
    column('Data', 'How many entries there are.', ({ data, binaryData }) => sizeOf(data) + sizeOf(binaryData)),
  ),
  'v1/Event': coreEventPrinter,
  'v1/Namespace': namedPrinter(column('Status', 'Active, or Terminating during deletion.', 'status.phase')),
  'v1/ResourceQuota': namedPrinter<ResourceQuota>(
    column('Request', 'Used and allowed amounts of requests.', (quota) =>
      quotaText(quota, (name) => !name.startsWith('limits.')),
    ),
    column('Limit', 'Used and allowed amounts of limits.', (quota) =>
      quotaText(quota, (name) => name.startsWith('limits.')),
    ),
  ),
  'v1/Secret': namedPrinter<Secret>(
    column('Type', 'What the secret is for.', 'type'),
    column('Data', 'How many entries there are.', ({ data }) => sizeOf(data)),
  ),
  'v1/ServiceAccount': namedPrinter(),
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicy': policyPrinter('Mutations'),
  'admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding': policyBindingPrinter,
  'admissionregistration.k8s.io/v1/MutatingWebhookConfiguration': webhookPrinter,
  'admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy': policyPrinter('Validations'),
  'admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding': policyBindingPrinter,
  'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration': webhookPrinter,
  'apiextensions.k8s.io/v1/CustomResourceDefinition': definitionPrinter,
  'apiregistration.k8s.io/v1/APIService': namedPrinter<ApiService>(
    column('Service', 'The Service of the extension server, or Local.', ({ spec }) =>
      spec?.service ? `${spec.service.namespace}/${spec.service.name}` : 'Local',
    ),
    column('Available', 'Whether the server is available.', ({ status }) => {
      const available = status?.conditions?.find(({ type }) => type === 'Available')
      if (!available || available.status === 'True') return available?.status ?? 'Unknown'
      return `${available.status} (${available.reason ?? ''})`
    }),
  ),
  'certificates.k8s.io/v1/CertificateSigningRequest': printerOf<CertificateSigningRequest>(
    nameColumn,
    ageColumn,
    column('SignerName', 'The requested signer.', 'spec.signerName', NONE),
    column('Requestor', 'The user who created the request.', 'spec.username'),
    column('RequestedDuration', 'The requested validity.', ({ spec }) =>
      spec?.expirationSeconds === undefined ? NONE : humanDuration(spec.expirationSeconds * 1000),
    ),
    column('Condition', 'Whether it is approved, denied or issued.', signingStatus),
  ),
  'certificates.k8s.io/v1/ClusterTrustBundle': printerOf(
    nameColumn,
    column('SignerName', 'The signer whose roots these are.', 'spec.signerName', NONE),
  ),
  'certificates.k8s.io/v1/PodCertificateRequest': printerOf<PodCertificateRequest>(
    nameColumn,
    column('PodName', 'The pod that gets the certificate.', 'spec.podName'),
    column('ServiceAccountName', 'The service account of the pod.', 'spec.serviceAccountName'),
    column('NodeName', 'The node whose kubelet asks.', 'spec.nodeName'),
    column('SignerName', 'The requested signer.', 'spec.signerName'),
    column('State', 'Pending, Issued, Denied or Failed.', ({ status }) => status?.conditions?.at(-1)?.type, 'Pending'),
    column('UnverifiedUserAnnotations', "What the pod's author tells the signer.", ({ spec }) =>
      labelsText(spec?.unverifiedUserAnnotations),
    ),
  ),
  'coordination.k8s.io/v1/Lease': namedPrinter(column('Holder', 'The holder of the lease.', 'spec.holderIdentity')),
  'events.k8s.io/v1/Event': printerAfter(
    (event: ApiObject) => eventToStorage(event) as unknown as CoreEvent,
    coreEventPrinter,
  ),
  'flowcontrol.apiserver.k8s.io/v1/FlowSchema': printerOf<FlowSchema>(
    nameColumn,
    column('PriorityLevel', 'The priority level of its requests.', 'spec.priorityLevelConfiguration.name'),
    column('MatchingPrecedence', 'If several match, the lowest value wins.', 'spec.matchingPrecedence', 0),
    column('DistinguisherMethod', 'How requests are divided into flows.', 'spec.distinguisherMethod.type', NONE),
    ageColumn,
    column(
      'MissingPL',
      'Whether its priority level is missing.',
      ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ),
  'flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration': namedPrinter<PriorityLevelConfiguration>(
    column('Type', 'Exempt or Limited.', 'spec.type'),
    column(
      'NominalConcurrencyShares',
      'Its share of concurrent requests.',
      ({ spec }) => (spec?.limited ?? spec?.exempt)?.nominalConcurrencyShares ?? NONE,
    ),
    column('Queues', 'The number of queues.', 'spec.limited.limitResponse.queuing.queues', NONE),
    column('HandSize', 'The number of queues for each flow.', 'spec.limited.limitResponse.queuing.handSize', NONE),
    column(
      'QueueLengthLimit',
      'The maximum number of requests in a queue.',
      'spec.limited.limitResponse.queuing.queueLengthLimit',
      NONE,
    ),
  ),
  'metrics.k8s.io/v1beta1/NodeMetrics': metricsPrinter,
  'metrics.k8s.io/v1beta1/PodMetrics': metricsPrinter,
  'node.k8s.io/v1/RuntimeClass': namedPrinter(column('Handler', 'The handler of the container runtime.', 'handler')),
  'rbac.authorization.k8s.io/v1/ClusterRoleBinding': bindingPrinter,
  'rbac.authorization.k8s.io/v1/RoleBinding': bindingPrinter,
  'scheduling.k8s.io/v1/PriorityClass': printerOf(
    nameColumn,
    column('Value', 'The priority.', 'value', 0, 'integer'),
    column('Global-Default', 'Whether this is the class of pods that name none.', 'globalDefault', false, 'boolean'),
    ageColumn,
    column('PreemptionPolicy', 'Whether its pods may preempt others.', 'preemptionPolicy'),
  ),
}

const healthOf = ({ conditions }: ComponentStatus) => conditions?.find(({ type }) => type === 'Healthy')

const sizeOf = (entries: object | undefined) => Object.keys(entries ?? {}).length
