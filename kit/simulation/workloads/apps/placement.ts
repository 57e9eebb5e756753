/** Applications that give the scheduler something to decide. */
import type { Affinity } from 'kubernetes-types/core/v1.js'
import type { NodeSelectorTerm, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type App, manifest } from './manifest.ts'
import { service } from './network.ts'
import {
  GENERATION,
  HOST,
  IMAGE,
  OTHER_NAMESPACE,
  plainPod,
  replicated,
  selectorOf,
  shell,
  ZONE,
} from './pod-templates.ts'

export const LICENCE = 'example.com/licence'

const required = <T>(terms: T) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const preferred = <T>(term: T) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, ...term }] })
const where = (key: string, operator: string, value: string) => ({
  matchExpressions: [{ key, operator, values: [value] }],
})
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

/** Pods that choose their nodes by labels. */
export const picky: App = (random) => {
  const nodeSelectorTerms = random.pick<NodeSelectorTerm[]>([
    [where(ZONE, random.pick(['In', 'NotIn']), 'a')],
    [where(GENERATION, 'NotIn', '9')],
    [where(GENERATION, 'Gt', '9')],
    [where(GENERATION, 'Lt', '10')],
    [where(ZONE, 'In', 'a'), where(GENERATION, 'In', '10')],
    [where(ZONE, 'In', 'a'), {}],
  ])
  const affinity = { nodeAffinity: required({ nodeSelectorTerms }) }
  const placement = { affinity, ...(random.chance(0.4) && { nodeSelector: { [ZONE]: 'b' } }) }
  return [manifest(resources.deployments, 'picky', { spec: replicated(random, 'picky', placement) })]
}

/** Pods that choose their nodes by the pods there. Their friend can have a namesake in another namespace. */
export const api: App = (random) => {
  const spread = {
    ...near(random.pick(['api', 'api', 'api', 'friend']), random.pick([ZONE, HOST, GENERATION])),
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
  }
  const placement = random.pick<Partial<PodSpec>>([
    { topologySpreadConstraints: [spread] },
    { topologySpreadConstraints: [spread], nodeSelector: { [ZONE]: 'b' } },
    { topologySpreadConstraints: [GENERATION, ZONE].map((topologyKey) => ({ ...spread, topologyKey })) },
    { affinity: { podAffinity: required([near(random.pick(['api', 'friend']))]) } },
    { affinity: { podAffinity: required([near('api', ZONE), near('friend')]) } },
    { affinity: { podAntiAffinity: required([near('friend'), near(random.pick(['api', 'web']))]) } },
    {},
  ])
  const unfriendly = { affinity: { podAntiAffinity: required([near('api'), near('cache')]) } }
  const namespaces = ['default', OTHER_NAMESPACE].filter(() => random.chance(0.7))
  return [
    ...namespaces.map((namespace) => plainPod('friend', random.chance(0.4) ? unfriendly : {}, namespace)),
    manifest(resources.deployments, 'api', { spec: replicated(random, 'api', placement) }),
  ]
}

/** A pod that fits anywhere, and prefers some nodes. */
export const guest: App = (random) => {
  const podAffinityTerm = near('host')
  const affinity = random.pick<Affinity>([
    { nodeAffinity: preferred({ preference: where(ZONE, 'In', 'a') }) },
    { podAffinity: preferred({ podAffinityTerm }) },
    { podAntiAffinity: preferred({ podAffinityTerm }) },
  ])
  return [plainPod('host'), plainPod('guest', { affinity })]
}

/** Its pods wait until a node has enough of an extended resource. */
export const licensed: App = (random) => {
  const container = { resources: { limits: { [LICENCE]: random.pick(['1', '2', '5']) } } }
  return [manifest(resources.replicaSets, 'licensed', { spec: replicated(random, 'licensed', {}, container) })]
}

/** Large pods, of which two fill a node exactly, small ones that matter less, and others that preempt them. */
export const crowd: App = (random, nodeBytes) => {
  const memory = (eighths: number) => ({ memory: `${Math.floor((nodeBytes * eighths) / 8)}` })
  const eighths = (count: number) => ({ resources: { requests: memory(count) } })
  const setup = (count: number) => ({ name: 'setup', image: IMAGE, command: shell('sleep 1'), ...eighths(count) })
  const sidecar = (count: number) => ({ name: 'sidecar', image: IMAGE, restartPolicy: 'Always', ...eighths(count) })
  const [spec, main] = random.pick<[Partial<PodSpec>, number]>([
    [{ initContainers: [] }, 4],
    [{ initContainers: [] }, 2],
    [{ initContainers: [setup(4)] }, 2],
    [{ initContainers: [sidecar(1), setup(3)] }, 1],
    [{ initContainers: [setup(4), sidecar(1)] }, 1],
    [{ initContainers: [setup(2)], runtimeClassName: 'heavy' }, 1],
  ])
  const filler = { ...replicated(random, 'filler', spec, eighths(main)), selector: { app: 'filler' } }
  const spare = replicated(random, 'spare', { priorityClassName: 'spare', initContainers: [] }, eighths(1))
  const urgent = replicated(random, 'urgent', { priorityClassName: 'urgent' }, eighths(random.pick([4, 5, 6])))
  return [
    manifest(resources.priorityClasses, 'urgent', { value: 1000 }),
    manifest(resources.priorityClasses, 'spare', { value: -10 }),
    manifest(resources.runtimeClasses, 'heavy', { handler: 'runc', overhead: { podFixed: memory(2) } }),
    manifest(resources.replicationControllers, 'filler', { spec: { ...filler, replicas: 3 + random.below(4) } }),
    manifest(resources.replicaSets, 'spare', { spec: { ...spare, replicas: random.pick([0, 3]) } }),
    manifest(resources.replicaSets, 'urgent', { spec: { ...urgent, replicas: 1 + random.below(2) } }),
  ]
}
