/** The objects that most applications consist of. All have the label `app`, and a server on the port of `app()`. */
import { dump } from 'js-yaml'
import type { Container, DeploymentSpec, PodSpec, Probe, ServiceSpec } from '#kit/api/objects.ts'
import { WRITING_SCHEMA } from '#kit/upstream-yaml.ts'
import { PORT } from '#shop/app.ts'

export interface WorkloadOptions {
  /** Default: 2. */
  readonly replicas?: number
  readonly namespace?: string
  readonly env?: Readonly<Record<string, string>>
  /** These are laid over the defaults. */
  readonly container?: Partial<Container>
  readonly pod?: Partial<PodSpec>
  readonly spec?: Partial<DeploymentSpec>
}

export function deployment(name: string, image: string, options: WorkloadOptions = {}): object {
  const { replicas = 2, namespace, spec } = options
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace, labels: { app: name } },
    spec: { replicas, selector: { matchLabels: { app: name } }, template: podTemplate(name, image, options), ...spec },
  }
}

export function podTemplate(name: string, image: string, { env, container, pod }: WorkloadOptions = {}) {
  const defaults: Container = {
    name,
    image,
    ports: [{ name: 'http', containerPort: PORT }],
    ...(env && { env: Object.entries(env).map(([key, value]) => ({ name: key, value })) }),
    readinessProbe: httpProbe({ initialDelaySeconds: 2, periodSeconds: 5 }),
    resources: { requests: { cpu: '100m', memory: '64Mi' } },
  }
  return { metadata: { labels: { app: name } }, spec: { containers: [{ ...defaults, ...container }], ...pod } }
}

export function httpProbe(probe: Probe = {}, path = '/healthz', port = PORT): Probe {
  return { httpGet: { path, port }, ...probe }
}

export function service(name: string, spec: ServiceSpec = {}, namespace?: string): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace },
    spec: { selector: { app: name }, ports: [{ port: 80, targetPort: PORT }], ...spec },
  }
}

export function namespaceNamed(name: string, labels?: Record<string, string>): object {
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } }
}

export function configMap(name: string, data: Record<string, string>, namespace?: string): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data }
}

/**
 * A command that changes one field of an object. Without a value, it removes the field. The patch is written as YAML,
 * because Windows PowerShell would drop the double quotes of JSON.
 */
export function patchCommand(object: string, path: string, value?: unknown): string {
  const change = value === undefined ? { op: 'remove', path } : { op: 'add', path, value }
  const patch = dump([change], { schema: WRITING_SCHEMA, flowLevel: 0, lineWidth: -1, noRefs: true }).trim()
  return `kubectl patch ${object} --type=json -p "${patch}"`
}

/** Paths for `patchCommand`, in a workload. */
export const POD = '/spec/template/spec'
export const CONTAINER = `${POD}/containers/0`
