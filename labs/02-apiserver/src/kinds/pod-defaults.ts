/**
 * The defaults of pods.
 *
 * A user writes a name and an image. The server fills in all other important fields when it stores the pod, so nobody
 * who reads the pod has to know the defaults. If a later version of the server has other defaults, the old pods keep
 * theirs.
 *
 * Guarantee: a default never changes a field that the user has set. Applying defaults twice gives the same result as
 * applying them once.
 *
 * Source: kubernetes `pkg/apis/core/v1/defaults.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { ApiObject, Container, EnvVar, Pod, PodSpec, PodTemplateSpec, Probe } from '#kit/api/objects.ts'
import { canonicalQuantity, isQuantity } from '#kit/api/quantity.ts'

type Volume = NonNullable<PodSpec['volumes']>[number]
type ContainerPort = NonNullable<Container['ports']>[number]

/** `rw-r--r--`, the mode of files in a ConfigMap or Secret volume. */
const FILE_MODE = 0o644

/** The defaults of a pod: those of its spec, and some that a pod template does not get. */
export function applyPodDefaults(draft: ApiObject): void {
  const pod = draft as Pod
  if (!pod.spec) return
  const spec = podSpecWithDefaults(pod.spec)
  pod.spec = { ...spec, enableServiceLinks: spec.enableServiceLinks ?? true }
  for (const list of ['containers', 'initContainers'] as const) {
    const containers = spec[list]?.map(requestWhatIsLimited)
    if (containers) pod.spec[list] = spec.hostNetwork ? containers.map(withHostPorts) : containers
  }
}

/**
 * The spec of a pod or of a pod template, with its defaults: `restartPolicy` Always, `dnsPolicy` ClusterFirst,
 * `terminationGracePeriodSeconds` 30, `schedulerName` default-scheduler, and an empty `securityContext`. Every
 * container, also an init or ephemeral one, and every volume gets its own defaults. Must not change `spec`.
 *
 * A default only fills in a missing field. Whatever the user has set stays exactly as it is, at every depth.
 *
 * `serviceAccountName` has an older name, `serviceAccount`: readers find the same value in both, and the new name wins.
 * No port gets a `hostPort` here, because a template would keep it after `hostNetwork` is turned off.
 *
 * @written 2.4 Add the defaults of a pod's spec
 */
export function podSpecWithDefaults(spec: PodSpec): PodSpec {
  const account = spec.serviceAccountName || spec.serviceAccount
  const filled: PodSpec = {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    terminationGracePeriodSeconds: 30,
    schedulerName: 'default-scheduler',
    securityContext: {},
    ...spec,
  }
  if (account) Object.assign(filled, { serviceAccountName: account, serviceAccount: account })
  if (spec.containers) filled.containers = spec.containers.map(containerWithDefaults)
  if (spec.initContainers) filled.initContainers = spec.initContainers.map(containerWithDefaults)
  if (spec.ephemeralContainers)
    filled.ephemeralContainers = spec.ephemeralContainers.map(containerWithDefaults) as never
  if (spec.volumes) filled.volumes = spec.volumes.map(volumeWithDefaults)
  return filled
}

/**
 * A container with its defaults: `imagePullPolicy` (`defaultPullPolicy`), `terminationMessagePath`
 * /dev/termination-log, `terminationMessagePolicy` File, and empty `resources`. Limits and requests get their standard
 * form (`canonicalAmounts`).
 *
 * The parts of a container have defaults, too. A port gets the `protocol` TCP, the `valueFrom.fieldRef` of an env
 * variable gets the `apiVersion` v1, and each of the three probes gets its own defaults (`probeWithDefaults`). Must not
 * change `container`.
 *
 * @written 2.4 Add the defaults of a container
 */
export function containerWithDefaults(container: Container): Container {
  const { ports, env, livenessProbe, readinessProbe, startupProbe } = container
  const { limits, requests } = container.resources ?? {}
  const envOf = (variable: EnvVar): EnvVar => {
    const { fieldRef } = variable.valueFrom ?? {}
    if (!fieldRef) return variable
    return { ...variable, valueFrom: { ...variable.valueFrom, fieldRef: { apiVersion: 'v1', ...fieldRef } } }
  }
  const resources = { ...container.resources }
  if (limits) resources.limits = canonicalAmounts(limits)
  if (requests) resources.requests = canonicalAmounts(requests)
  const filled: Container = {
    imagePullPolicy: defaultPullPolicy(container.image ?? ''),
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    ...container,
    resources,
  }
  if (ports) filled.ports = ports.map((port) => ({ protocol: 'TCP', ...port }))
  if (env) filled.env = env.map(envOf)
  if (livenessProbe) filled.livenessProbe = probeWithDefaults(livenessProbe)
  if (readinessProbe) filled.readinessProbe = probeWithDefaults(readinessProbe)
  if (startupProbe) filled.startupProbe = probeWithDefaults(startupProbe)
  return filled
}

/**
 * "Always" if the image has the tag `latest`, so that a node must not trust its copy. Otherwise "IfNotPresent".
 *
 * A name has the form `[HOST[:PORT]/]PATH[:TAG][@DIGEST]`, and a path may have slashes. By convention, the tag `latest`
 * moves to each new image, and other tags never move. A name with neither a tag nor a digest means `latest`. A digest,
 * such as `sha256:0123`, is computed from the content of the image. If a name has both, only its tag counts here.
 *
 * @lab 2.4 Choose the pull policy
 */
export function defaultPullPolicy(image: string): 'Always' | 'IfNotPresent' {
  throw new NotImplemented(
    '2.4',
    'defaultPullPolicy',
    'Choose the pull policy',
    'labs/02-apiserver/src/kinds/pod-defaults.ts',
  )
}

/**
 * A probe with its defaults: `timeoutSeconds` 1, `periodSeconds` 10, `successThreshold` 1, `failureThreshold` 3. If it
 * has an `httpGet`, that has `path` "/" and `scheme` HTTP. Must not change `probe`.
 *
 * @written 2.4 Add the defaults of a probe
 */
export function probeWithDefaults(probe: Probe): Probe {
  return {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
    ...probe,
    ...(probe.httpGet && { httpGet: { path: '/', scheme: 'HTTP', ...probe.httpGet } }),
  }
}

/** A volume with only a name is an `emptyDir`. Files of ConfigMaps and Secrets get the mode `rw-r--r--`. */
export function volumeWithDefaults(volume: Volume): Volume {
  const readable = <T extends object>(source: T) => ({ defaultMode: FILE_MODE, ...source })
  if (Object.keys(volume).length === 1) return { ...volume, emptyDir: {} }
  const { configMap, secret, downwardAPI, projected, hostPath } = volume
  const filled = { ...volume }
  if (configMap) filled.configMap = readable(configMap)
  if (secret) filled.secret = readable(secret)
  if (downwardAPI) filled.downwardAPI = readable(downwardAPI)
  if (projected) filled.projected = readable(projected)
  if (hostPath) filled.hostPath = { type: '', ...hostPath }
  return filled
}

/** In the network of the host, a container port is a port of the host, and the scheduler must know that. */
function withHostPorts(container: Container): Container {
  const onHost = (port: ContainerPort) => ({ hostPort: port.containerPort, ...port })
  return container.ports ? { ...container, ports: container.ports.map(onHost) } : container
}

/** A container with a limit but no request for a resource requests the limit. */
function requestWhatIsLimited(container: Container): Container {
  const { resources } = container
  if (!resources?.limits) return container
  return { ...container, resources: { ...resources, requests: { ...resources.limits, ...resources.requests } } }
}

/**
 * Each quantity in its standard form: "1000m" becomes "1". A string that is not a quantity stays as it is, so that
 * validation can find it.
 */
export function canonicalAmounts(amounts: Readonly<Record<string, string>>): Record<string, string> {
  const entries = Object.entries(amounts).map(([name, text]) => [
    name,
    isQuantity(text) ? canonicalQuantity(text) : text,
  ])
  return Object.fromEntries(entries)
}

/** A pod template with the defaults of its spec. */
export function templateWithDefaults({ metadata = {}, spec, ...rest }: PodTemplateSpec): PodTemplateSpec {
  const template = { metadata, ...rest }
  return spec ? { ...template, spec: podSpecWithDefaults(spec) } : template
}

/** Init, app and ephemeral containers. */
export function allContainers(spec: PodSpec): Container[] {
  return [...(spec.initContainers ?? []), ...(spec.containers ?? []), ...(spec.ephemeralContainers ?? [])]
}
