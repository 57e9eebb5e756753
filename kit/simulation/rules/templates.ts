/**
 * Whether a pod was made from a template. A pod is no exact copy, because its controller, the API server and the
 * scheduler add to it. So the two are compared without those additions.
 */
import { type Container, controllerOf, type Pod, type PodSpec, type Toleration } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'

type Template = Pick<Pod, 'metadata' | 'spec'>

/** These fields of a pod are filled in if its template does not have them. */
const FILLED_IN: readonly (keyof PodSpec)[] = [
  'enableServiceLinks',
  'hostname',
  'nodeName',
  'preemptionPolicy',
  'priority',
  'serviceAccount',
  'serviceAccountName',
  'subdomain',
]
const DEFAULT_TOLERATION_SECONDS = 300

/**
 * @param pod a pod, or the template of a ReplicaSet. It may have more labels than the template, because controllers
 *   and users add some.
 */
export function hasTemplate(pod: Template, template: Template | undefined): boolean {
  if (!pod.spec || !template?.spec) return false
  const labels = Object.entries(template.metadata?.labels ?? {})
  const filledIn = FILLED_IN.filter((field) => template.spec![field] === undefined)
  const comparable = (spec: PodSpec) => {
    const fields = Object.entries(withoutAdditions(spec, pod))
    return Object.fromEntries(fields.filter(([field]) => !filledIn.includes(field as keyof PodSpec)))
  }
  return (
    labels.every(([key, value]) => pod.metadata?.labels?.[key] === value) &&
    isSameJson(pod.metadata?.annotations ?? {}, template.metadata?.annotations ?? {}) &&
    isSameJson(comparable(pod.spec), comparable(template.spec))
  )
}

function withoutAdditions(spec: PodSpec, pod: Template): PodSpec {
  const { affinity = {}, containers, initContainers = [], tolerations = [], volumes = [] } = spec
  const { requiredDuringSchedulingIgnoredDuringExecution: _ownNode, ...nodeAffinity } = affinity.nodeAffinity ?? {}
  const isDaemon = controllerOf(pod)?.kind === 'DaemonSet'
  const isOwnClaim = (claimName = '') => claimName.endsWith(`-${pod.metadata?.name}`)
  return {
    ...spec,
    // A DaemonSet replaces the required node affinity by the name of the pod's node.
    affinity: isDaemon ? { ...affinity, nodeAffinity } : affinity,
    containers: containers.map(comparableContainer),
    initContainers: initContainers.map(comparableContainer),
    tolerations: tolerations.filter((toleration) => !isBuiltIn(toleration, isDaemon)),
    volumes: volumes.filter((volume) => !isToken(volume) && !isOwnClaim(volume.persistentVolumeClaim?.claimName)),
  }
}

/** In a pod, a missing request is as large as its limit. */
function comparableContainer({ resources = {}, volumeMounts = [], ...container }: Container): Container {
  return {
    ...container,
    resources: { ...resources, requests: { ...resources.limits, ...resources.requests } },
    volumeMounts: volumeMounts.filter((mount) => !isToken(mount)),
  }
}

/** A DaemonSet also replaces its template's tolerations for the taints of Kubernetes. */
function isBuiltIn({ key = '', tolerationSeconds }: Toleration, isDaemon: boolean): boolean {
  return key.startsWith('node.kubernetes.io/') && (isDaemon || tolerationSeconds === DEFAULT_TOLERATION_SECONDS)
}

function isToken({ name }: { readonly name: string }): boolean {
  return name.startsWith('kube-api-access-')
}
