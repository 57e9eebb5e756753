/** Fields that the small API server stores, and that no small component acts on. Who writes one gets a warning. */
import type { ApiObject, Deployment, Node, Pod, ReplicaSet, Service } from '#kit/api/objects.ts'

const OF_POD = [
  'volumes',
  'initContainers',
  'affinity',
  'topologySpreadConstraints',
  'priorityClassName',
  'schedulingGates',
  'securityContext',
  'hostNetwork',
  'hostAliases',
  'activeDeadlineSeconds',
  'readinessGates',
  'imagePullSecrets',
]
const OF_CONTAINER = ['livenessProbe', 'startupProbe', 'lifecycle', 'volumeMounts', 'envFrom', 'securityContext']
/** No old ReplicaSet is ever removed. */
const DEFAULT_HISTORY = 10

export function fieldsWithoutEffect(object: ApiObject): string[] {
  const fields = setAmong(object.metadata, ['finalizers']).map((field) => `metadata.${field}`)
  if (object.kind === 'Pod') return [...fields, ...ofPod(object as Pod, 'spec')]
  if (object.kind === 'ReplicaSet')
    return [...fields, ...ofPod((object as ReplicaSet).spec?.template ?? {}, 'spec.template.spec')]
  if (object.kind === 'Deployment') return [...fields, ...ofDeployment(object as Deployment)]
  if (object.kind === 'Node')
    return [...fields, ...setAmong((object as Node).spec, ['taints']).map(() => 'spec.taints')]
  if (object.kind !== 'Service') return fields
  const { type = 'ClusterIP', sessionAffinity, externalIPs } = (object as Service).spec ?? {}
  return [
    ...fields,
    ...(type === 'ClusterIP' ? [] : [`spec.type ${type}`]),
    ...(sessionAffinity === 'ClientIP' ? ['spec.sessionAffinity'] : []),
    ...(externalIPs?.length ? ['spec.externalIPs'] : []),
  ]
}

/** The small controller always rolls with one extra pod. The default limits, 25% each, get no warning. */
function ofDeployment({ spec }: Deployment): string[] {
  const { maxSurge, maxUnavailable } = spec?.strategy?.rollingUpdate ?? {}
  const isUsual = ['25% 25%', '1 0'].includes(`${maxSurge} ${maxUnavailable}`)
  const fields = [
    ...setAmong(spec, ['paused', 'minReadySeconds']),
    ...(isUsual ? [] : ['strategy']),
    ...(spec?.revisionHistoryLimit === DEFAULT_HISTORY ? [] : ['revisionHistoryLimit']),
  ]
  return [...fields.map((field) => `spec.${field}`), ...ofPod(spec?.template ?? {}, 'spec.template.spec')]
}

function ofPod({ spec }: Pick<Pod, 'spec'>, path: string): string[] {
  const ofContainers = (spec?.containers ?? []).flatMap((container, at) =>
    [
      ...setAmong(container, OF_CONTAINER),
      ...(container.readinessProbe && !container.readinessProbe.tcpSocket ? ['readinessProbe'] : []),
      ...setAmong(container.readinessProbe?.tcpSocket, ['host']).map((field) => `readinessProbe.tcpSocket.${field}`),
      ...setAmong(container.resources, ['limits']).map((field) => `resources.${field}`),
      ...(container.env?.some(({ valueFrom }) => valueFrom) ? ['env.valueFrom'] : []),
      ...(container.ports?.some(({ hostPort }) => hostPort) ? ['ports.hostPort'] : []),
    ].map((field) => `containers[${at}].${field}`),
  )
  return [...setAmong(spec, OF_POD), ...ofContainers].map((field) => `${path}.${field}`)
}

/** An empty map or list is not set: defaults leave such. */
function setAmong(part: object | undefined, fields: readonly string[]): string[] {
  return Object.entries(part ?? {})
    .filter(([field, value]) => fields.includes(field) && value)
    .filter(([, value]) => typeof value !== 'object' || Object.keys(value).length > 0)
    .map(([field]) => field)
}
