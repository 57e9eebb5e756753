/** What the scenes wait for. Each function whose name begins with "why" says what is still wrong, if anything is. */

import type { EndpointSlice, Node, Pod, ReplicaSet, Service, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { ControllersWorld } from './world.ts'

export const SERVICE_LABEL = 'kubernetes.io/service-name'

export function whyWrongPods(world: ControllersWorld, set: Stored<ReplicaSet>): Finding | undefined {
  const areNew = world.podsOf(set).some(({ spec }) => !spec?.nodeName)
  return whyWrongCount(world, set) ?? (areNew ? `The pods of ${objectKey(set)} are too new to run.` : undefined)
}

export function whyWrongCount(world: ControllersWorld, set: Stored<ReplicaSet>): Finding | undefined {
  const count = world.podsOf(set).length
  const wanted = set.spec!.replicas
  if (count === wanted) return undefined
  const wantedPods = wanted === 1 ? '1 active pod' : `${wanted} active pods`
  return about(set.metadata.uid, `The ReplicaSet ${objectKey(set)} wants ${wantedPods}, and has ${count}.`)
}

export function whyWrongStatus(world: ControllersWorld, key: string): Finding | undefined {
  const set = world.get<ReplicaSet>(resources.replicaSets, key)!
  const { replicas = 0, readyReplicas = 0 } = set.status ?? {}
  const active = world.podsOf(set).length
  const ready = world.podsOf(set).filter(isReady).length
  if (replicas === active && readyReplicas === ready) return undefined
  const says = `The status of ${key} has replicas ${replicas} and readyReplicas ${readyReplicas}.`
  return about(`${set.metadata.uid}/status`, `${says} There are ${active} active pods, and ${ready} of them are ready.`)
}

export function whyWrongSlices(world: ControllersWorld, service: Stored<Service>): Finding | undefined {
  if (!service.spec?.selector) return undefined
  const { name, uid } = service.metadata
  const slices = slicesOf(world, service)
  const these = `The EndpointSlices with the label ${SERVICE_LABEL}=${name}`
  if (slices.some(({ addressType }) => addressType !== 'IPv4')) return about(uid, `${these} need the addressType IPv4.`)
  const isOwned = slices.every((slice) => controllerOf(slice)?.uid === uid)
  if (!isOwned) return about(uid, `${these} need their Service as their controlling owner.`)
  const found = listOf(slices.flatMap(targetsInSlice))
  const wanted = listOf(targetsOfService(world, service))
  if (found === wanted) return undefined
  const key = objectKey(service)
  return slices.length === 0
    ? about(uid, `No EndpointSlice in the namespace of ${key} has the label ${SERVICE_LABEL}=${name}.`)
    : about(uid, `The slices of ${key} lead to ${found}. Its active, ready pods are at ${wanted}.`)
}

/** The targets that the slices of a Service lack, and those that they should not have. */
export function wrongTargets(world: ControllersWorld, service: Stored<Service>): string[] {
  const found = slicesOf(world, service).flatMap(targetsInSlice)
  const wanted = targetsOfService(world, service)
  return [
    ...wanted.filter((target) => !found.includes(target)).map((target) => `missing ${target}`),
    ...found.filter((target) => !wanted.includes(target)).map((target) => `surplus ${target}`),
  ]
}

export function whyNotEvacuated(world: ControllersWorld, name: string): Finding | undefined {
  const ready = readyOf(world.get<Node>(resources.nodes, name))
  const uid = world.uidOf(resources.nodes, name)
  if (ready !== 'Unknown')
    return about(uid, `${name} is dead, and its condition Ready is ${ready}. It should be Unknown.`)
  const stranded = world.list<Pod>(resources.pods).find((pod) => pod.spec?.nodeName === name && isActive(pod))
  return stranded && about(uid, `The pod ${objectKey(stranded)} is on the dead ${name}, and is not being deleted.`)
}

export function isActive({ metadata, status }: Pod): boolean {
  return !metadata?.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'
}

export function isReady(object: Pod | Node | undefined): boolean {
  return readyOf(object) === 'True'
}

export function readyOf(object: Pod | Node | undefined): string {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'missing'
}

function slicesOf(world: ControllersWorld, { metadata: { namespace, name } }: Stored<Service>) {
  return world
    .list<EndpointSlice>(resources.endpointSlices)
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_LABEL] === name)
}

/** Where the traffic of the Service should go. */
function targetsOfService(world: ControllersWorld, { metadata: { namespace }, spec }: Stored<Service>): string[] {
  const pods = world
    .list<Pod>(resources.pods)
    .filter(({ metadata }) => metadata.namespace === namespace && matchesLabels(spec!.selector!, metadata.labels))
    .filter((pod) => isActive(pod) && isReady(pod))
  return pods.flatMap((pod) => {
    const podPorts = pod.spec!.containers.flatMap(({ ports = [] }) => ports)
    return spec!.ports!.map(({ name, protocol, targetPort }) => {
      const port = podPorts.find((each) => each.name === targetPort)?.containerPort ?? targetPort
      return describeTarget(pod.status?.podIP, port, protocol, name)
    })
  })
}

/** Where a proxy that reads the slice sends the traffic. */
function targetsInSlice({ endpoints, ports }: EndpointSlice): string[] {
  const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
  return ready.flatMap(({ addresses }) =>
    (ports ?? []).map(({ name, protocol, port }) => describeTarget(addresses?.[0], port, protocol, name)),
  )
}

/** For example: 10.244.1.2:8080/TCP as "web" */
function describeTarget(ip: unknown, port: unknown, protocol = 'TCP', name = ''): string {
  return `${ip}:${port}/${protocol}${name && ` as "${name}"`}`
}

function listOf(targets: string[]): string {
  return targets.toSorted().join(', ') || 'nothing'
}
