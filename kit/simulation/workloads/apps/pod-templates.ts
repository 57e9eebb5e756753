/** Random pods for the workloads: with or without probes, init containers, sidecars, tolerations and a slow stop. */
import type { Container, PodSpec, PodTemplateSpec, Probe, Toleration } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'
import { type Manifest, manifest } from './manifest.ts'

export const IMAGE = 'brain-and-muscle/demo:1'
/** The taints that the user sets on nodes. */
export const MAINTENANCE = { key: 'maintenance' }
export const DEDICATED = { key: 'dedicated', value: 'gold' }
export const BRIEF_TOLERATION = { ...MAINTENANCE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 }
/** The labels of nodes. One node has no generation. */
export const ZONE = 'topology.kubernetes.io/zone'
export const HOST = 'kubernetes.io/hostname'
export const GENERATION = 'generation'
/** Every cluster has this namespace. */
export const OTHER_NAMESPACE = 'kube-public'

const TOLERATIONS: readonly (readonly Toleration[])[] = [
  [],
  [],
  [],
  [{ ...MAINTENANCE, operator: 'Exists' }],
  [{ ...MAINTENANCE, operator: 'Exists', effect: 'NoSchedule' }],
  [MAINTENANCE, DEDICATED],
  [{ ...DEDICATED, value: 'silver' }],
  [{ key: DEDICATED.key, operator: 'Exists' }],
  [{ operator: 'Exists' }],
  [BRIEF_TOLERATION],
  [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }],
]

export const shell = (script: string) => ['sh', '-c', script]

/** A probe that always gives the same answer. */
export function probe(command: 'true' | 'false', initialDelaySeconds = 0): Probe {
  return { exec: { command: [command] }, initialDelaySeconds, periodSeconds: 10 }
}

export function selectorOf(app: string): { matchLabels: { app: string } } {
  return { matchLabels: { app } }
}

/** A pod without an owner, which is only there for other pods to meet. Its label `app` is its name. */
export function plainPod(name: string, spec: Partial<PodSpec> = {}, namespace?: string): Manifest {
  const metadata = { labels: { app: name } }
  const containers = [{ name: 'main', image: IMAGE }]
  return manifest(resources.pods, name, { metadata, spec: { containers, ...spec } }, namespace)
}

/** The spec of a Deployment, a ReplicaSet or a StatefulSet. */
export function replicated(
  random: Random,
  app: string,
  spec: Partial<PodSpec> = {},
  container: Partial<Container> = {},
) {
  return {
    replicas: 2 + random.below(3),
    selector: selectorOf(app),
    template: serverTemplate(random, app, spec, container),
  }
}

/** Pods that run until they are deleted. */
export function serverTemplate(
  random: Random,
  app: string,
  spec: Partial<PodSpec> = {},
  container: Partial<Container> = {},
): PodTemplateSpec {
  const main: Partial<Container> = {
    ports: [{ name: 'http', containerPort: 8080 }],
    // A shell ignores SIGTERM, so this container uses its whole grace period.
    ...(random.chance(0.4) && { command: shell('sleep 1000000') }),
    ...(random.chance(0.4) && { readinessProbe: probe('true', random.pick([0, 3])) }),
    ...(random.chance(0.15) && { livenessProbe: probe('true') }),
    ...(random.chance(0.15) && { startupProbe: probe('true', 2) }),
    ...(random.chance(0.25) && {
      lifecycle: { preStop: { exec: { command: shell(`sleep ${random.pick([2, 8])}`) } } },
    }),
  }
  return podTemplate(random, app, spec, { ...main, ...container })
}

/** @param spec its containers come after the main one */
export function podTemplate(
  random: Random,
  app: string,
  { containers = [], ...spec }: Partial<PodSpec>,
  container: Partial<Container>,
): PodTemplateSpec {
  const usual = { image: IMAGE, resources: { requests: { cpu: '100m' } } }
  const setup = { ...usual, name: 'setup', command: shell('sleep 2') }
  const migrate = { ...usual, name: 'migrate', command: shell('sleep 1') }
  const sidecar = { ...usual, name: 'sidecar', restartPolicy: 'Always' }
  const slowSidecar = { ...sidecar, startupProbe: probe('true', 3) }
  const stubbornSidecar = { ...sidecar, name: 'logs', command: shell('sleep 1000000') }
  const initContainers = random.pick<Container[]>([
    [],
    [],
    [],
    [],
    [],
    [],
    [],
    [setup],
    [setup, migrate],
    [sidecar],
    [setup, sidecar],
    [slowSidecar, setup],
    [sidecar, stubbornSidecar],
  ])
  return {
    metadata: { labels: { app }, annotations: { version: '1' } },
    spec: {
      containers: [{ name: 'main', ...usual, ...container }, ...containers],
      terminationGracePeriodSeconds: random.pick([1, 5, 30]),
      initContainers,
      tolerations: [...random.pick(TOLERATIONS)],
      ...spec,
    },
  }
}
