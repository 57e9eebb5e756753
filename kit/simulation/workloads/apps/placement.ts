/** Applications that give the scheduler something to decide. */
import type { Container, NodeSelectorTerm, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type App, manifest } from './manifest.ts'
import { service } from './network.ts'
import { GENERATION, HOST, IMAGE, replicated, selectorOf, shell, ZONE } from './pod-templates.ts'

const required = <T>(terms: T) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const near = (app: string, topologyKey = HOST) => ({ labelSelector: selectorOf(app), topologyKey })

/** At most one pod on each node. */
export const cache: App = (random) => {
  const ports = [
    ...(random.chance(0.5) ? [{ containerPort: 9090, hostPort: 9121 }] : []),
    { name: 'http', containerPort: 8080, hostPort: 6379 },
  ]
  const avoided = [near('cache'), ...(random.chance(0.5) ? [near(random.pick(['web', 'api', 'db']))] : [])]
  const apart = random.chance(0.5)
    ? replicated(random, 'cache', { affinity: { podAntiAffinity: required(avoided) } })
    : replicated(random, 'cache', {}, { ports })
  return [
    manifest(resources.deployments, 'cache', { spec: { ...apart, strategy: { type: 'Recreate' } } }),
    service(random, 'cache', 6379),
  ]
}

/** Pods that choose their nodes. */
export const api: App = (random) => {
  const where = (key: string, operator: string, value: string) => ({
    matchExpressions: [{ key, operator, values: [value] }],
  })
  const nodeSelectorTerms = random.pick<NodeSelectorTerm[]>([
    [where(ZONE, random.pick(['In', 'NotIn']), 'a')],
    [where(GENERATION, 'NotIn', '9')],
    [where(GENERATION, 'Gt', '9')],
    [where(GENERATION, 'Lt', '10')],
    [where(ZONE, 'In', 'a'), where(GENERATION, 'In', '10')],
  ])
  const nodeAffinity = required({ nodeSelectorTerms })
  const spread = {
    ...near('api', random.pick([ZONE, HOST, GENERATION])),
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
  }
  const nodeSelector = { [ZONE]: 'b' }
  const placement = random.pick<Partial<PodSpec>>([
    { topologySpreadConstraints: [spread] },
    { topologySpreadConstraints: [spread], nodeSelector },
    { topologySpreadConstraints: [ZONE, GENERATION].map((topologyKey) => ({ ...spread, topologyKey })) },
    { affinity: { nodeAffinity } },
    { affinity: { nodeAffinity } },
    { affinity: { nodeAffinity }, nodeSelector },
    { affinity: { podAffinity: required([near(random.pick(['api', 'api', 'web', 'db']))]) } },
    { affinity: { podAffinity: required([near('api', ZONE), near(random.pick(['api', 'web']))]) } },
    { affinity: { podAntiAffinity: required([near(random.pick(['web', 'agent', 'twin']))]) } },
  ])
  return [manifest(resources.deployments, 'api', { spec: replicated(random, 'api', placement) })]
}

/** Large pods, of which two fill a node exactly, and others that preempt them. */
export const crowd: App = (random, nodeBytes) => {
  const eighths = (count: number) => ({ resources: { requests: { memory: `${Math.floor((nodeBytes * count) / 8)}` } } })
  const setup = (count: number) => ({ name: 'setup', image: IMAGE, command: shell('sleep 1'), ...eighths(count) })
  const sidecar = (count: number) => ({ name: 'sidecar', image: IMAGE, restartPolicy: 'Always', ...eighths(count) })
  const [initContainers, main] = random.pick<[Container[], number]>([
    [[], 4],
    [[setup(4)], 2],
    [[sidecar(1), setup(3)], 1],
    [[setup(4), sidecar(1)], 1],
  ])
  const filler = { ...replicated(random, 'filler', { initContainers }, eighths(main)), selector: { app: 'filler' } }
  const urgent = replicated(random, 'urgent', { priorityClassName: 'urgent' }, eighths(random.pick([4, 5])))
  return [
    manifest(resources.priorityClasses, 'urgent', { value: 1000 }),
    manifest(resources.replicationControllers, 'filler', { spec: { ...filler, replicas: 3 + random.below(4) } }),
    manifest(resources.replicaSets, 'urgent', { spec: { ...urgent, replicas: 1 + random.below(2) } }),
  ]
}
