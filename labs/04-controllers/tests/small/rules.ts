/** What controllers must never do, in any scene. Each function judges one write, and says what is wrong with it. */
import { hasFields } from '#kit/api/has-fields.ts'
import type { Node, Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Change } from '#simulation/judge/fake-cluster.ts'
import { isActive, isReady } from './checks.ts'
import type { ControllersWorld } from './world.ts'

export function podProblem(world: ControllersWorld, { before, after }: Change<Pod>): string | undefined {
  if (!before) return creationProblem(world, after!)
  const mayStillRun = before.spec?.nodeName && isActive({ status: before.status })
  if (!after && mayStillRun) {
    const removed = `You have removed the pod ${objectKey(before)} at once.`
    return `${removed} Its containers may still run: only its kubelet may do that.`
  }
  const beginsDeletion = !before.metadata.deletionTimestamp && (!after || after.metadata.deletionTimestamp)
  return beginsDeletion ? deletionProblem(world, before) : undefined
}

export function nodeProblem(world: ControllersWorld, { before, after }: Change<Node>): string | undefined {
  if (!before || !isReady(before) || isReady(after)) return undefined
  const { name } = before.metadata
  return world.mayBeDead(name) ? undefined : `You have given up ${name}, but ${describeSilence(world, name)}.`
}

function creationProblem(world: ControllersWorld, pod: Stored<Pod>): string | undefined {
  const created = `You have created the pod ${objectKey(pod)}`
  const owner = controllerOf(pod)
  if (!owner?.uid) return `${created} without an owner reference that has a uid and controller: true.`
  const set = replicaSetOf(world, pod)
  // The cache may still have had the ReplicaSet.
  if (!set) return undefined
  const key = objectKey(set)
  const reference = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: set.metadata.name }
  if (!hasFields(owner, reference)) return `${created}, but its owner reference lacks ${JSON.stringify(reference)}.`
  if (pod.metadata.namespace !== set.metadata.namespace) return `${created} for ${key}, in another namespace.`
  const versions = world.past.versionsOf(set)
  const lacks = versions.map((version) => missingPartOfTemplate(pod, version))
  if (lacks.every(Boolean)) return `${created}, but it lacks ${lacks[0]} of the template.`
  // No controller can stop a request that is on its way. It deletes the surplus afterwards.
  if (world.past.isLate) return undefined
  const count = world.podsOf(set).length
  if (count - world.surprises.missed(set, 'gain') <= Math.max(...versions.map(wantedBy))) return undefined
  return `${created}. Now ${key} has ${count} active pods, and wants ${wantedBy(set)}.`
}

function missingPartOfTemplate(pod: Stored<Pod>, set: ReplicaSet): string | undefined {
  const { metadata, spec } = set.spec!.template!
  // Admission adds its tolerations after those of the template.
  const tolerations = pod.spec?.tolerations?.slice(0, spec?.tolerations?.length)
  if (!hasFields(pod.metadata, { labels: metadata?.labels }) || !hasFields({ ...pod.spec, tolerations }, spec)) {
    return 'the labels or the spec'
  }
  return hasFields(pod.metadata.annotations ?? {}, metadata?.annotations ?? {}) ? undefined : 'the annotations'
}

function deletionProblem(world: ControllersWorld, pod: Stored<Pod>): string | undefined {
  const node = pod.spec?.nodeName
  if (!isActive(pod) || (node && world.mayBeDead(node))) return undefined
  const deleted = `You have deleted the pod ${objectKey(pod)}`
  // Controllers that never read a heartbeat cannot have taken the node for dead.
  const readsHeartbeats = world.requests.some(({ resource }) => resource === resources.leases)
  const alive = node && readsHeartbeats ? ` Its node is ${node}, and ${describeSilence(world, node)}.` : ''
  const owner = controllerOf(pod)
  if (!owner) return `${deleted}, which belongs to no ReplicaSet.${alive}`
  if (owner.kind !== 'ReplicaSet') return `${deleted}. Its owner is the ${owner.kind} ${owner.name}, which exists.`
  const set = replicaSetOf(world, pod)
  if (!set) return undefined
  const count = world.podsOf(set).length
  const leastWanted = Math.min(...world.past.versionsOf(set).map(wantedBy))
  if (world.past.isLate || count + world.surprises.missed(set, 'loss') >= leastWanted) return undefined
  const wanted = wantedBy(set)
  const pods = wanted === 1 ? '1 active pod' : `${wanted} active pods`
  return `${deleted}. Its owner ${objectKey(set)} exists, wants ${pods}, and now has ${count}.${alive}`
}

function replicaSetOf(world: ControllersWorld, pod: Stored<Pod>): Stored<ReplicaSet> | undefined {
  return world.list<ReplicaSet>(resources.replicaSets).find(({ metadata }) => metadata.uid === controllerOf(pod)?.uid)
}

function wantedBy({ spec }: ReplicaSet): number {
  return spec!.replicas!
}

function describeSilence({ kubelets, elapsedMs }: ControllersWorld, node: string): string {
  if (kubelets.areCutOff) return 'its kubelet has had no chance to reach the API server'
  const silenceMs = kubelets.silenceMs(node)
  const sinceOutageMs = elapsedMs - (kubelets.reconnectedMs ?? -Infinity)
  if (sinceOutageMs > silenceMs) return `it has been silent for only ${secondsOf(silenceMs)}`
  return `its kubelet could not reach the API server until ${secondsOf(Math.max(sinceOutageMs, 1_000))} ago`
}

function secondsOf(ms: number): string {
  const seconds = Math.round(ms / 1000)
  return `${seconds} ${seconds === 1 ? 'second' : 'seconds'}`
}
