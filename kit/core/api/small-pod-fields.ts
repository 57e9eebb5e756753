/**
 * The fields of a pod that no small component acts on.
 *
 * A pod can do without some of them. Without the others, it would lack its data, its settings or its isolation, or it
 * would run in a forbidden place. The small API server refuses those. The big one accepts them, so there the pod waits.
 * In the big cluster, it also waits for all other fields that the small kubelet would ignore.
 */
import type { Container, Pod, PodSpec } from './objects.ts'

const OF_POD = [
  'volumes',
  'initContainers',
  'topologySpreadConstraints',
  'priorityClassName',
  'schedulingGates',
  'securityContext',
  'hostNetwork',
  'hostAliases',
  'activeDeadlineSeconds',
  'readinessGates',
  'imagePullSecrets',
  'hostname',
  'hostnameOverride',
  'subdomain',
  'shareProcessNamespace',
  'hostPID',
  'hostIPC',
  'runtimeClassName',
  'dnsConfig',
  'resourceClaims',
  'overhead',
  'resources',
]
const OF_CONTAINER = ['lifecycle', 'volumeMounts', 'envFrom', 'securityContext', 'restartPolicy', 'restartPolicyRules']
const PROBES = ['startupProbe', 'readinessProbe', 'livenessProbe'] as const
const NEEDS_BIG_KUBELET =
  /\.(volumes|volumeMounts|initContainers|envFrom|valueFrom|securityContext|runtimeClassName|hostUsers|hostNetwork|resources|restartPolicy)$/
const NEEDS_BIG_SCHEDULER = /\.(schedulingGates|required\w+|whenUnsatisfiable)$/
/** Other components obey these fields, and limits get an Event. So the small kubelet holds back no pod for them. */
const NOT_FOR_KUBELET =
  /^spec\.(affinity|topologySpreadConstraints|priorityClassName|schedulingGates|overhead|resourceClaims|subdomain)\b|\.limits$/
const DEFAULT_TERMINATION_PATH = '/dev/termination-log'
/** Admission gives each pod a volume with the token of its service account, whether the pod uses it or not. */
const TOKEN_VOLUME = 'kube-api-access-'

/** @param field one of `ignoredFieldsOf` */
export function isNeeded(field: string): boolean {
  return NEEDS_BIG_KUBELET.test(field) || NEEDS_BIG_SCHEDULER.test(field)
}

/** The first field for which this pod needs the big kubelet, such as `spec.volumes`. */
export function needOfBigKubelet(pod: Pod): string | undefined {
  return ignoredFieldsOf(withoutToken(pod.spec), 'spec').find((field) => NEEDS_BIG_KUBELET.test(field))
}

/** All fields that the pod's author has set, that only a kubelet obeys, and that the small one ignores, except limits. */
export function ignoredByKubelet({ metadata, spec }: Pod): string[] {
  // The controller of a StatefulSet sets `hostname` to the pod's name, which is the default.
  const hostname = spec?.hostname === metadata?.name ? undefined : spec?.hostname
  const shared = ignoredFieldsOf(withoutToken(spec && { ...spec, hostname }), 'spec')
  const ofPod = [
    ...setAmong(spec, ['setHostnameAsFQDN', 'automountServiceAccountToken']),
    ...((spec?.dnsPolicy ?? 'ClusterFirst') === 'ClusterFirst' ? [] : ['dnsPolicy']),
  ]
  const ofContainers = (spec?.containers ?? []).flatMap((container, at) => {
    const { terminationMessagePath = DEFAULT_TERMINATION_PATH, terminationMessagePolicy = 'File' } = container
    const fields = [
      ...setAmong(container, ['stdin', 'tty']),
      ...(terminationMessagePath === DEFAULT_TERMINATION_PATH ? [] : ['terminationMessagePath']),
      ...(terminationMessagePolicy === 'File' ? [] : ['terminationMessagePolicy']),
      ...fieldsWithReferences(container),
    ]
    return fields.map((field) => `containers[${at}].${field}`)
  })
  return [
    ...shared.filter((field) => !NOT_FOR_KUBELET.test(field)),
    ...[...ofPod, ...ofContainers].map((field) => `spec.${field}`),
  ]
}

/** The first field for which this pod needs the big scheduler. A claim counts, because its volume may be on one node. */
export function needOfBigScheduler({ spec }: Pod): string | undefined {
  const claimAt = spec?.volumes?.findIndex((volume) => volume.persistentVolumeClaim || volume.ephemeral) ?? -1
  if (claimAt !== -1) return `spec.volumes[${claimAt}]`
  const [request] = setAmong(spec, ['resources', 'resourceClaims'])
  if (request) return `spec.${request}`
  return ignoredFieldsOf(spec, 'spec').find((field) => NEEDS_BIG_SCHEDULER.test(field))
}

/** @param path of the spec in its object. Each returned field begins with it */
export function ignoredFieldsOf(spec: PodSpec | undefined, path: string): string[] {
  const ofContainers = (spec?.containers ?? []).flatMap((container, at) =>
    ofContainer(container).map((field) => `containers[${at}].${field}`),
  )
  const ofAffinity = Object.entries(spec?.affinity ?? {}).flatMap(([kind, terms]) =>
    setAmong(terms, Object.keys(terms ?? {})).map((field) => `affinity.${kind}.${field}`),
  )
  const ofSpreading = (spec?.topologySpreadConstraints ?? []).flatMap(({ whenUnsatisfiable }, at) =>
    whenUnsatisfiable === 'DoNotSchedule' ? [`topologySpreadConstraints[${at}].whenUnsatisfiable`] : [],
  )
  const ofUsers = spec?.hostUsers === false ? ['hostUsers'] : []
  const fields = [...setAmong(spec, OF_POD), ...ofAffinity, ...ofSpreading, ...ofUsers, ...ofContainers]
  return fields.map((field) => `${path}.${field}`)
}

/** An empty map or list is not set, because defaulting leaves such values. */
export function setAmong(part: object | undefined, fields: readonly string[]): string[] {
  return Object.entries(part ?? {})
    .filter(([field, value]) => fields.includes(field) && value)
    .filter(([, value]) => typeof value !== 'object' || Object.keys(value).length > 0)
    .map(([field]) => field)
}

function ofContainer(container: Container): string[] {
  const { resources, env = [], ports = [] } = container
  const ofProbes = PROBES.flatMap((probe) => [
    ...setAmong(container[probe], ['terminationGracePeriodSeconds']).map((field) => `${probe}.${field}`),
    ...(container[probe]?.httpGet?.host ? [`${probe}.httpGet.host`] : []),
    ...(container[probe]?.tcpSocket?.host ? [`${probe}.tcpSocket.host`] : []),
  ])
  return [
    ...setAmong(container, OF_CONTAINER),
    ...ofProbes,
    ...setAmong(resources, ['limits']).map((field) => `resources.${field}`),
    ...env.flatMap(({ valueFrom }, at) => (valueFrom ? [`env[${at}].valueFrom`] : [])),
    ...ports.flatMap(({ hostPort }, at) => (hostPort ? [`ports[${at}].hostPort`] : [])),
  ]
}

/** The big kubelet replaces `$(NAME)` with a variable of the container. Any other `$(…)` is left to the shell. */
function fieldsWithReferences({ command = [], args = [], env = [] }: Container): string[] {
  const names = new Set(env.map(({ name }) => name))
  const hasReference = (text: string) => [...text.matchAll(/\$\(([^$()]+)\)/g)].some(([, name]) => names.has(name!))
  const texts = { command, args, env: env.map(({ value = '' }) => value) }
  return Object.entries(texts).flatMap(([field, values]) => (values.some(hasReference) ? `${field} with $(…)` : []))
}

function withoutToken(spec: PodSpec | undefined): PodSpec | undefined {
  const isOwn = ({ name }: { readonly name: string }) => !name.startsWith(TOKEN_VOLUME)
  if (!spec) return undefined
  return {
    ...spec,
    volumes: spec.volumes?.filter(isOwn),
    containers: spec.containers.map((each) => ({ ...each, volumeMounts: each.volumeMounts?.filter(isOwn) })),
  }
}
