/** What goals are made of. Each demand returns a sentence about what is missing, or undefined if it is met. */
import type { Deployment, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { shopImage } from '../examples/shop/releases.ts'
import { describeFailure, percentServed } from './customers.ts'
import type { World } from './exercise.ts'

/** A shop counts as open when it has served everybody for this long. */
const STEADY_MS = 3_000

/** The pods of the Deployment with this name, unless they are being deleted. */
export function podsOf({ cluster }: World, deployment = 'shop'): Stored<Pod>[] {
  const isOwned = ({ metadata }: Stored<object>, owners: readonly (Stored<object> | undefined)[]) =>
    owners.some((owner) => owner && metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
  const owner = cluster.get(resources.deployments, deployment)
  const sets = cluster.list(resources.replicaSets).filter((set) => isOwned(set, [owner]))
  return cluster.list<Pod>(resources.pods).filter((pod) => isOwned(pod, sets) && !pod.metadata.deletionTimestamp)
}

export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
}

/** The Deployment asks for at least so many pods, and has exactly those that it asks for, all of them ready. */
export function hasReadyPods(world: World, atLeast: number, deployment = 'shop'): string | undefined {
  const stored = world.cluster.get<Deployment>(resources.deployments, deployment)
  if (!stored) return `There is no Deployment with the name ${deployment}.`
  const wanted = stored.spec?.replicas ?? 1
  if (wanted < atLeast) return `The Deployment ${deployment} asks for ${countPods(wanted)}.`
  const pods = podsOf(world, deployment)
  const ready = pods.filter(isReady).length
  if (ready < wanted) return `${ready} of ${countPods(wanted)} ${ready === 1 ? 'is' : 'are'} ready.`
  return pods.length > wanted ? `There are ${countPods(pods.length)}, and ${wanted} should be left.` : undefined
}

export function servesAll({ customers }: World): string | undefined {
  const visits = customers.recent(STEADY_MS)
  const failed = visits.findLast(({ ok }) => !ok)
  if (visits.length === 0) return 'No customer has come yet.'
  if (!failed) return undefined
  const percent = percentServed(visits)
  if (percent === 0) return `No customer is served: ${describeFailure(failed)}.`
  return `${percent} % of the customers are served. For the others, ${describeFailure(failed)}.`
}

export function runsVersion(world: World, version: number): string | undefined {
  const others = podsOf(world).filter(({ spec }) => spec?.containers[0]?.image !== shopImage(version))
  if (others.length === 0) return undefined
  return `${countPods(others.length)} ${others.length === 1 ? 'has' : 'have'} another image than ${shopImage(version)}.`
}

/** The shop has its pods, and serves everybody. */
export function isOpen(world: World, atLeast = 3): string | undefined {
  return hasReadyPods(world, atLeast) ?? servesAll(world)
}

/** Lets time pass until the demand is met. Resolves with what is still missing after the timeout. */
export async function eventually(
  world: World,
  timeoutMs: number,
  demand: () => string | undefined,
): Promise<string | undefined> {
  const endMs = world.cluster.elapsedMs + timeoutMs
  while (demand() !== undefined && world.cluster.elapsedMs < endMs) await world.wait(1_000)
  return demand()
}

function countPods(count: number): string {
  return `${count} pod${count === 1 ? '' : 's'}`
}
