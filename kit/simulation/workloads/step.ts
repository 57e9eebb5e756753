/** A step of a scenario is something that a user does, or a fault. It becomes moves only when it is played. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { type Resource, resourcePath, resources } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'
import type { SimulatedCluster } from '../cluster.ts'
import type { Move } from '../moves.ts'
import { type Manifest, podSpecOf } from './apps/manifest.ts'

export interface StepContext {
  readonly cluster: SimulatedCluster
  /** Each step has its own, so it makes the same choices when other steps are left out. */
  readonly random: Random
  /** Of the scenario's applications. */
  readonly manifests: readonly Manifest[]
}

export interface Command {
  /** A kubectl command, or a sentence about a fault. */
  readonly text: string
  readonly moves: readonly Move[]
}

/** Returns nothing if the cluster has nothing that the step could act on. */
export type Step = (context: StepContext) => Command | Command[] | undefined

export interface Target {
  readonly resource: Resource
  readonly object: { readonly metadata: { readonly name: string; readonly namespace?: string | undefined } }
}

export function pickAny<T>(random: Random, items: readonly T[]): T | undefined {
  return items.length > 0 ? random.pick(items) : undefined
}

/** Picks an application first, so that the choice changes little when other applications are left out. */
export function pickPod({
  cluster,
  random,
  manifests,
}: StepContext): { resource: Resource; object: Stored<Pod> } | undefined {
  const all = cluster.list<Pod>(resources.pods)
  const app = pickAny(random, manifests.filter(podSpecOf))?.object.metadata.name ?? ''
  const own = all.filter(({ metadata }) => metadata.name.startsWith(app))
  const object = pickAny(random, own.length > 0 ? own : all)
  return object && { resource: resources.pods, object }
}

/** As kubectl takes it: "deployment/shop -n team". */
export function argumentOf({ resource, object: { metadata } }: Target): string {
  const isDefault = !metadata.namespace || metadata.namespace === 'default'
  return `${resource.singular}/${metadata.name}${isDefault ? '' : ` -n ${metadata.namespace}`}`
}

export const pathOf = ({ resource, object }: Target) => resourcePath(resource, object.metadata)

/** "deployment-shop-in-team.yaml" */
export const fileOf = (target: Target) => `${argumentOf(target).replace('/', '-').replace(' -n ', '-in-')}.yaml`

export function create(manifest: Manifest): Command {
  const path = resourcePath(manifest.resource, { namespace: manifest.object.metadata.namespace })
  return {
    text: `kubectl create -f ${fileOf(manifest)}`,
    moves: [{ type: 'request', method: 'POST', path, body: manifest.object }],
  }
}

/** @param text a shorter command with the same effect */
export function patch(target: Target, body: object, text?: string): Command {
  const contentType = 'application/strategic-merge-patch+json'
  return {
    text: text ?? `kubectl patch ${argumentOf(target)} -p '${JSON.stringify(body)}'`,
    moves: [{ type: 'request', method: 'PATCH', path: pathOf(target), body, contentType }],
  }
}

export function remove(target: Target, body: object, flags = ''): Command {
  const text = `kubectl delete ${argumentOf(target)} --wait=false --context=simulation ${flags}`.trimEnd()
  return { text, moves: [{ type: 'request', method: 'DELETE', path: pathOf(target), body }] }
}

/** Any one of the pod's containers ends. */
export function exitContainer({ metadata, spec }: Stored<Pod>, random: Random): Command {
  const { name, namespace = '' } = metadata
  const exitCode = random.pick([0, 1, 137])
  const container = random.pick([...spec!.containers, ...(spec!.initContainers ?? [])]).name
  return {
    text: `# the container ${container} of ${name} exits with code ${exitCode}`,
    moves: [{ type: 'exit-container', namespace, pod: name, container, exitCode }],
  }
}

export function wait(ms: number): Command {
  return { text: `sleep ${ms / 1000}`, moves: [{ type: 'wait', ms }] }
}
