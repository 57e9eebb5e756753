/**
 * The environment of a container: the Services of the cluster, then `envFrom`, then `env`. Later variables replace
 * earlier ones, and `$(NAME)` is replaced by an earlier variable.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_pods.go` (makeEnvironmentVariables), `pkg/kubelet/envvars/envvars.go`,
 * `third_party/forked/golang/expansion/expand.go`.
 */
import { isUtf8 } from 'node:buffer'
import type { ConfigMap, Container, EnvVar, NodeStatus, Pod, Secret, Service } from '#kit/api/objects.ts'
import { type AllAddresses, onlyThisAddress } from '../node/dual-stack.ts'
import { ContainerConfigError } from './config-error.ts'
import { valueInEnvFile } from './env-files.ts'
import { resourceField } from './resource-field.ts'

export interface EnvironmentSources {
  /** Undefined when it does not exist. */
  configMap(namespace: string, name: string): Promise<ConfigMap | undefined>
  secret(namespace: string, name: string): Promise<Secret | undefined>
  services(): readonly Service[]
  /** Absent until the pod's volumes are there. */
  envFile?(volumeName: string, path: string): Promise<string>
  readonly podIp: string
  readonly hostIp: string
  /** Absent: pod and node have one each. */
  readonly allAddresses?: AllAddresses
  readonly nodeName: string
  /** The resources of the node for pods. */
  readonly allocatable?: NodeStatus['allocatable']
}

/**
 * @param warn is told about values of Secrets that are not text. Container runtimes take variables as JSON, which carries only text, so such
 *   bytes reach the container changed.
 */
export async function containerEnvironment(
  pod: Pod,
  container: Container,
  sources: EnvironmentSources,
  warn: (message: string) => void = () => {},
): Promise<Record<string, string>> {
  const namespace = pod.metadata?.namespace ?? 'default'
  const environment = serviceLinks(sources.services(), pod.spec?.enableServiceLinks === false ? undefined : namespace)

  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const values = configMapRef
      ? await dataOf(sources, 'configMap', namespace, configMapRef)
      : secretRef
        ? textsOf(await dataOf(sources, 'secret', namespace, secretRef), `${namespace}/${secretRef.name}`, warn)
        : {}
    for (const [key, value] of Object.entries(values)) environment[prefix + key] = value
  }
  for (const variable of container.env ?? []) {
    const value = await variableValue(pod, container, variable, sources, environment, warn)
    if (value !== undefined) environment[variable.name] = value
  }
  return environment
}

/**
 * `$(NAME)` becomes NAME's value; unknown names stay as they are; `$$` is one dollar. References do not nest: a name
 * is everything up to the first `)`.
 */
export function expand(text: string, environment: Readonly<Record<string, string>>): string {
  // The pattern also matches an unclosed reference. Otherwise, each `$(` would search the rest of the text again.
  return text.replace(/\$(?:\$|\(([^)]*)\)?)/g, (match, name?: string) => {
    if (name === undefined || !match.endsWith(')')) return match.replaceAll('$$', '$')
    return environment[name] ?? match
  })
}

/** `WEB_SERVICE_HOST` and the like, for the Services of the namespace, if there is one, and always for the API server's own. */
function serviceLinks(services: readonly Service[], namespace: string | undefined): Record<string, string> {
  const links: Record<string, string> = {}
  for (const { metadata, spec } of services) {
    const isApiServer = metadata?.namespace === 'default' && metadata.name === 'kubernetes'
    if (
      (!isApiServer && (!namespace || metadata?.namespace !== namespace)) ||
      !spec?.clusterIP ||
      spec.clusterIP === 'None'
    )
      continue
    const name = (metadata?.name ?? '').toUpperCase().replaceAll('-', '_')
    const ports = spec.ports ?? []
    links[`${name}_SERVICE_HOST`] = spec.clusterIP
    links[`${name}_SERVICE_PORT`] = String(ports[0]?.port ?? '')
    for (const [position, { name: portName, port, protocol = 'TCP' }] of ports.entries()) {
      if (portName) links[`${name}_SERVICE_PORT_${portName.toUpperCase().replaceAll('-', '_')}`] = String(port)
      const url = `${protocol.toLowerCase()}://${spec.clusterIP}:${port}`
      const link = `${name}_PORT_${port}_${protocol}`
      if (position === 0) links[`${name}_PORT`] = url
      links[link] = url
      links[`${link}_PROTO`] = protocol.toLowerCase()
      links[`${link}_PORT`] = String(port)
      links[`${link}_ADDR`] = spec.clusterIP
    }
  }
  return links
}

async function variableValue(
  pod: Pod,
  container: Container,
  { value, valueFrom }: EnvVar,
  sources: EnvironmentSources,
  environment: Readonly<Record<string, string>>,
  warn: (message: string) => void,
): Promise<string | undefined> {
  const namespace = pod.metadata?.namespace ?? 'default'
  if (valueFrom?.fieldRef) return podField(pod, valueFrom.fieldRef.fieldPath, sources)
  if (valueFrom?.resourceFieldRef) return resourceField(container, valueFrom.resourceFieldRef, sources.allocatable, pod)
  if (valueFrom?.fileKeyRef) {
    if (!sources.envFile) return undefined
    const { volumeName, path, key, optional } = valueFrom.fileKeyRef
    const found = valueInEnvFile(await sources.envFile(volumeName, path), key)
    if (found || optional) return found || undefined
    throw new ContainerConfigError(`environment variable key "${key}" not found in file "${path}"`)
  }
  if (valueFrom?.configMapKeyRef) {
    const reference = valueFrom.configMapKeyRef
    return pick(
      await dataOf(sources, 'configMap', namespace, reference),
      reference,
      `ConfigMap ${namespace}/${reference.name}`,
    )
  }
  if (valueFrom?.secretKeyRef) {
    const reference = valueFrom.secretKeyRef
    const secret = `${namespace}/${reference.name}`
    const value = pick(await dataOf(sources, 'secret', namespace, reference), reference, `Secret ${secret}`)
    return value === undefined ? undefined : textsOf({ [reference.key]: value }, secret, warn)[reference.key]
  }
  return expand(value ?? '', environment)
}

function pick(
  values: Readonly<Record<string, string>>,
  { key, optional }: { key: string; optional?: boolean },
  owner: string,
): string | undefined {
  const value = values[key]
  if (value === undefined && !optional) throw new ContainerConfigError(`couldn't find key ${key} in ${owner}`)
  return value
}

interface Reference {
  readonly name?: string
  readonly optional?: boolean
}

async function dataOf(
  sources: EnvironmentSources,
  kind: 'configMap' | 'secret',
  namespace: string,
  { name = '', optional }: Reference,
): Promise<Record<string, string>> {
  const found = await sources[kind](namespace, name)
  if (!found && !optional) throw new ContainerConfigError(`${kind.toLowerCase()} "${name}" not found`)
  return found?.data ?? {}
}

/** @param values in Base64 */
function textsOf(values: Readonly<Record<string, string>>, secret: string, warn: (message: string) => void) {
  const texts = Object.entries(values).map(([key, value]) => {
    const bytes = Buffer.from(value, 'base64')
    if (!isUtf8(bytes)) {
      warn(
        `Key ${JSON.stringify(key)} of Secret ${secret} is not UTF-8 text, and an environment variable would change it. Use a volume.`,
      )
    }
    return [key, bytes.toString('utf8')]
  })
  return Object.fromEntries(texts) as Record<string, string>
}

/** The downward API: "metadata.name", "metadata.labels['app']", "status.podIP", … */
export function podField(
  pod: Pod,
  path: string,
  sources: Pick<EnvironmentSources, 'podIp' | 'hostIp' | 'allAddresses' | 'nodeName'>,
): string {
  const { metadata, spec } = pod
  const { podIp, hostIp, allAddresses = onlyThisAddress } = sources
  const keyed = /^metadata\.(labels|annotations)\['([^']+)'\]$/.exec(path)
  if (keyed) return metadata?.[keyed[1] as 'labels' | 'annotations']?.[keyed[2]!] ?? ''
  const fields: Record<string, string | undefined> = {
    'metadata.name': metadata?.name,
    'metadata.namespace': metadata?.namespace,
    'metadata.uid': metadata?.uid,
    'metadata.labels': keyValueLines(metadata?.labels),
    'metadata.annotations': keyValueLines(metadata?.annotations),
    'spec.nodeName': spec?.nodeName ?? sources.nodeName,
    'spec.serviceAccountName': spec?.serviceAccountName ?? 'default',
    'status.podIP': podIp,
    'status.podIPs': allAddresses(podIp).join(','),
    'status.hostIP': hostIp,
    'status.hostIPs': allAddresses(hostIp).join(','),
  }
  if (!(path in fields)) throw new ContainerConfigError(`unsupported fieldPath: ${path}`)
  return fields[path] ?? ''
}

function keyValueLines(values: Readonly<Record<string, string>> = {}): string {
  return Object.entries(values)
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort()
    .join('\n')
}
