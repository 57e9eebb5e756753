/** What goals are made of. Each condition returns a sentence about what is missing, or undefined if it is met. */
import { isTrue } from '#apiserver/given/kinds/conditions.ts'
import { summarizePod } from '#apiserver/given/tables/pods.ts'
import { controllerOf, type Deployment, type Pod, type Service, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { requestedBy } from '#scheduler/given/small/amounts.ts'
import { shortName } from '#simulation/images/images.ts'
import { SHOP, SHOP_RELEASES, shopImage } from '../../../kit/examples/shop/releases.ts'
import type { World } from './exercise.ts'
import { obstacleOnKubernetes } from './unenforced.ts'

const NEEDED_MILLICORES = 500
const NO_ROOM =
  'No node has room for what a new pod requests, and the old pods keep their room until it is ready. Request less than ' +
  "is free (kubectl describe nodes), or let old pods go first: raise the Deployment's strategy.rollingUpdate.maxUnavailable."

/** The pods of the Deployment with this name, unless they are being deleted. */
export function podsOf({ cluster }: World, deployment = 'shop'): Stored<Pod>[] {
  const isOwned = ({ metadata }: Stored<object>, owners: readonly (Stored<object> | undefined)[]) =>
    owners.some((owner) => owner && metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
  const owner = cluster.get(resources.deployments, deployment)
  const sets = cluster.list(resources.replicaSets).filter((set) => isOwned(set, [owner]))
  return cluster.list<Pod>(resources.pods).filter((pod) => isOwned(pod, sets) && !pod.metadata.deletionTimestamp)
}

export function isReady(pod: Pod): boolean {
  return isTrue(pod, 'Ready')
}

/** The Deployment asks for at least so many pods, and has exactly those that it asks for, all of them ready. */
export function hasReadyPods(world: World, atLeast: number, deployment = 'shop'): string | undefined {
  const stored = world.cluster.get<Deployment>(resources.deployments, deployment)
  if (!stored) return describeMissing(world, deployment)
  const wanted = stored.spec?.replicas ?? 1
  if (wanted < atLeast) return `The Deployment ${deployment} asks for ${countPods(wanted)}.`
  const obstacle = obstacleOnKubernetes(stored)
  if (obstacle) return obstacle
  const pods = podsOf(world, deployment)
  const ready = pods.filter(isReady).length
  if (ready < wanted)
    return `${ready} of ${countPods(wanted)} ${ready === 1 ? 'is' : 'are'} ready.${pointToUnready(pods)}`
  if (pods.length === wanted) return undefined
  return `There are ${countPods(pods.length)}, and ${wanted} should be left.${pointToUnready(pods)}`
}

/** Returns all pods that run a release of the shop, also those that its Deployment does not own. */
export function podsWithShopImage({ cluster }: World): Stored<Pod>[] {
  const images = SHOP_RELEASES.map(({ version }) => shopImage(version))
  return cluster
    .list<Pod>(resources.pods)
    .filter(
      ({ metadata, spec }) => !metadata.deletionTimestamp && images.includes(shortName(spec?.containers[0]?.image)),
    )
}

/** A goal that names a number of pods adds this to `isOpen`, which allows more. */
export function hasAtMost(world: World, count: number): string | undefined {
  const own = podsOf(world)
  if (own.length > count) return `The shop has ${countPods(own.length)}, and should have ${count}.`
  const stray = podsWithShopImage(world).find((pod) => !own.includes(pod))
  return stray && `The pod ${stray.metadata.name} also runs the shop, and does not belong to the Deployment shop.`
}

function servesAll({ customers }: World): string | undefined {
  const { areAllServed, sentence } = customers.summary()
  return areAllServed ? undefined : sentence
}

export function runsVersion(world: World, version: number): string | undefined {
  const others = podsOf(world).filter(({ spec }) => shortName(spec?.containers[0]?.image) !== shopImage(version))
  if (others.length === 0) return asksForVersion(world, version)
  const count = `${countPods(others.length)} ${others.length === 1 ? 'has' : 'have'}`
  return `${count} another image than ${shopImage(version)}.${pointToUnready(podsOf(world))}`
}

/** A rollout that is paused, or whose new pod was just deleted, has only old pods. */
function asksForVersion({ cluster }: World, version: number): string | undefined {
  const template = cluster.get<Deployment>(resources.deployments, SHOP.name)?.spec?.template
  const image = shortName(template?.spec?.containers[0]?.image)
  return !template || image === shopImage(version) ? undefined : `The Deployment shop asks for the image ${image}.`
}

/** The shop has its pods, and serves everybody. */
export function isOpen(world: World, atLeast = 3): string | undefined {
  return hasReadyPods(world, atLeast) ?? servesAll(world)
}

/** As `isOpen`, for lessons in which the learner writes the Service. It says where to look if customers do not get through. */
export function isReachable(world: World, atLeast = 3): string | undefined {
  const service = world.cluster.get<Service>(resources.services, SHOP.name)
  if (service?.spec?.clusterIP === 'None')
    return 'With clusterIP: None, the Service has no address. Delete the Service, and apply it without that line.'
  const way = service
    ? 'Check the selector and the ports: kubectl describe service shop'
    : 'Try: kubectl get services -A'
  const unserved = servesAll(world)
  return hasReadyPods(world, atLeast) ?? (unserved && `${unserved} ${way}`)
}

export function requestsEnough(world: World, memoryMebibytes = 0): string | undefined {
  const requests = podsOf(world).map((pod) => requestedBy([pod]))
  if (requests.some(({ cpuMillicores }) => cpuMillicores < NEEDED_MILLICORES))
    return 'The pods run, but they request less than half a CPU. A busy neighbour could starve them.'
  if (requests.some(({ memoryBytes }) => memoryBytes < memoryMebibytes * 2 ** 20))
    return `The pods run, but they request less than ${memoryMebibytes}Mi of memory. A full node could evict them.`
  return undefined
}

/** Lets time pass until the condition is met. Resolves with what is still missing after the timeout. */
export async function eventually(
  world: World,
  timeoutMs: number,
  condition: () => string | undefined,
): Promise<string | undefined> {
  const endMs = world.cluster.elapsedMs + timeoutMs
  while (condition() !== undefined && world.cluster.elapsedMs < endMs) await world.wait(1_000)
  return condition()
}

/** The end of a message: a pod that is not ready, and the command that shows why. It is empty if all are ready. */
export function pointToUnready(pods: readonly Stored<Pod>[]): string {
  const pod = pods.find((each) => !isReady(each))
  if (!pod) return ''
  if (pods.some((each) => waitsForOldPods(each, pods))) return ` ${NO_ROOM}`
  const { status } = summarizePod(pod)
  // If a probe has stopped the container, only the Events say so.
  const canBeStopped = pod.spec?.containers.some(({ livenessProbe, startupProbe }) => livenessProbe ?? startupProbe)
  const command = ['CrashLoopBackOff', 'Error'].includes(status) && !canBeStopped ? 'logs' : 'describe pod'
  const state = status === 'Running' ? 'runs, but is not ready' : `has the status ${status}`
  return ` One pod ${state}. See why: kubectl ${command} ${pod.metadata.name}`
}

function waitsForOldPods(pod: Stored<Pod>, pods: readonly Stored<Pod>[]): boolean {
  const isOld = (other: Stored<Pod>) =>
    controllerOf(other)?.uid !== controllerOf(pod)?.uid &&
    other.metadata.creationTimestamp < pod.metadata.creationTimestamp
  const lacksRoom = pod.status?.conditions?.some(({ message }) => message?.includes('Insufficient')) ?? false
  return lacksRoom && pods.filter(isReady).some(isOld)
}

function describeMissing({ cluster }: World, name: string): string {
  const other = cluster.list(resources.deployments).find(({ metadata }) => metadata.name === name)?.metadata.namespace
  if (!other) return `There is no Deployment with the name ${name}.`
  return `The Deployment ${name} is in the namespace ${other}, and belongs in ${SHOP.namespace}. Leave its namespace out.`
}

function countPods(count: number): string {
  return `${count} pod${count === 1 ? '' : 's'}`
}
