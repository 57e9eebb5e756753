/** What can happen to the shop. Each fault cleans up after itself, so that the learner can try it again. */
import { maxUnavailableOf } from '#controllers/given/small/make-room.ts'
import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { counted } from '#kit/counted.ts'
import { CUSTOMERS_PER_SECOND } from '#shop/images.ts'
import { lossWithoutGracePeriod } from '#shop/traffic.ts'
import { SHOP, shopImage } from '../../../kit/examples/shop/releases.ts'
import { eventually, hasReadyPods, isOpen, isReady, podsOf, pointToUnready, runsVersion } from './conditions.ts'
import { describeFailure, percentServed, STALE_RULES_MS, USUAL_PER_SECOND } from './customers.ts'
import type { World } from './exercise.ts'

const RUSH_PER_SECOND = 4 * CUSTOMERS_PER_SECOND
export const RUSH_MS = 30_000
/** Right designs can be slow: one etcd needs more than a second for each write. A fault ends as soon as the shop is well. */
const RECOVERY_MS = 300_000
/** Our other components recover within this time, and a scheduler that cannot do so makes more and more dead pods. */
const NIGHT_MS = 90_000
/** The proxy picks pods at random, so one of them can have bad luck. */
const NEARLY_ALL_PERCENT = 95

export async function rush(world: World): Promise<string | undefined> {
  const { cluster, customers } = world
  const beganMs = cluster.elapsedMs
  world.announce(`a rush: ${RUSH_PER_SECOND} customers a second`)
  customers.perSecond = RUSH_PER_SECOND
  await world.wait(RUSH_MS)
  customers.perSecond = USUAL_PER_SECOND
  const visits = customers.since(beganMs)
  const percent = percentServed(visits)
  if (percent >= NEARLY_ALL_PERCENT) return undefined
  const seen = `For the others, ${describeFailure(visits.findLast(({ ok }) => !ok)!)}.${pointToUnready(podsOf(world))}`
  return `In the rush, ${percent} % of the customers were served. ${seen}`
}

export async function crash(world: World): Promise<string | undefined> {
  const pod = podsOf(world)[0]?.metadata.name
  if (!pod) return 'The shop has no pod.'
  world.announce('a container crashes')
  await world.cluster.play({ type: 'exit-container', namespace: 'default', pod, exitCode: 1 })
  await world.wait(5_000)
  return eventually(world, RECOVERY_MS, () => isOpen(world, 1))
}

/** The node with the most pods of the shop loses its power. The shop must recover before the node comes back. */
export async function deadNode(world: World, timeoutMs = RECOVERY_MS): Promise<string | undefined> {
  const { cluster } = world
  const podsOn = (node: string) => podsOf(world).filter(({ spec }) => spec?.nodeName === node).length
  const node = cluster.nodes.map(({ name }) => name).sort((a, b) => podsOn(b) - podsOn(a))[0]!
  world.announce(`${node} loses its power`)
  await cluster.play({ type: 'power-off', node })
  const stranded = () => (podsOn(node) > 0 ? `The shop still has pods on ${node}, which is dead.` : undefined)
  const missing = await eventually(world, timeoutMs, () => stranded() ?? isOpen(world, 1))
  await world.wait(10_000)
  world.announce(`${node} is back`)
  await cluster.play({ type: 'restore-node', node })
  await world.wait(5_000)
  return missing
}

/** As `deadNode`, but some customers must be served all the time, and the learner may not help. */
export async function deadNodeWithoutOutage(world: World): Promise<string | undefined> {
  const { userWrites } = world.history
  const earlierWrites = userWrites.length
  const servingNodes = new Set(
    podsOf(world)
      .filter(isReady)
      .map(({ spec }) => spec?.nodeName),
  )
  const played = deadNode(world, NIGHT_MS)
  await world.wait(10_000)
  const wasDown = servingNodes.size < 2 || percentServed(world.customers.recent(9_000)) === 0
  const missing = await played
  if (wasDown) return 'When the node died, the shop served nobody.'
  // A pod that only looks around, such as one with curl, is no help.
  const help = userWrites
    .slice(earlierWrites)
    .find(({ resource, name }) => resource !== 'pods' || name.startsWith('shop-'))
  return help ? `You changed ${help.resource}/${help.name} in the night. Try it again, and only watch.` : missing
}

/** A colleague releases version 2, which needs some seconds to start. */
export async function release(world: World): Promise<string | undefined> {
  const { cluster } = world
  const deployment = cluster.get<Deployment>(resources.deployments, 'shop')
  if (!deployment) return 'There is no Deployment with the name shop.'
  const beganMs = cluster.elapsedMs
  const [container, ...others] = deployment.spec!.template.spec!.containers
  const template = {
    // This changes the template also if the shop has version 2 already.
    metadata: { annotations: { release: String(beganMs) } },
    spec: { containers: [{ ...container, image: shopImage(2) }, ...others] },
  }
  const oldPods = new Set(podsOf(world).map(({ metadata }) => metadata.uid))
  const unfinished = (mayBeLeft: number) =>
    podsOf(world).filter(({ metadata }) => oldPods.has(metadata.uid)).length > mayBeLeft
      ? `The release has not finished.${pointToUnready(podsOf(world))}`
      : undefined
  world.announce('version 2 is released')
  await changeShop(world, { template })
  // As in Kubernetes, a release may take any time while it makes progress.
  for (let left = oldPods.size - 1; left >= 0; left--) {
    const stalled = await eventually(world, RECOVERY_MS, () => unfinished(left))
    if (stalled) return stalled
  }
  const missing = await eventually(world, RECOVERY_MS, () => runsVersion(world, 2) ?? isOpen(world, 1))
  if (missing) return missing
  const lost = lostInRelease(world, beganMs)
  const hasProbe = container?.readinessProbe ?? container?.startupProbe
  return lost && !hasProbe ? `${lost} Without a readinessProbe, a new pod gets customers before it listens.` : lost
}

/** Stops components just after one more pod was asked for. The pod must come, and the customers must not notice. */
export async function outage(world: World, text: string, components: readonly string[]): Promise<string | undefined> {
  const { cluster } = world
  const beganMs = cluster.elapsedMs
  const replicas = cluster.get<Deployment>(resources.deployments, 'shop')?.spec?.replicas ?? 1
  await changeShop(world, { replicas: replicas + 1 })
  world.announce(text)
  for (const component of components) await cluster.play({ type: 'stop', component })
  await world.wait(20_000)
  for (const component of components) await cluster.play({ type: 'start', component })
  await world.wait(10_000)
  const missing = await eventually(world, RECOVERY_MS, () => hasReadyPods(world, replicas + 1))
  const lost = lostCustomers(world, beganMs, 'during the outage')
  await changeShop(world, { replicas })
  // The next outage must not meet rules that still lead to the extra pod.
  const isEnding = () => cluster.list(resources.pods).some(({ metadata }) => metadata.deletionTimestamp)
  await eventually(world, RECOVERY_MS, () => (isEnding() ? 'A pod is ending.' : hasReadyPods(world, replicas)))
  await world.wait(STALE_RULES_MS)
  return missing ?? lost
}

/** The small cluster rolls carefully. A manifest that would lose customers on a real one must fail all the same. */
export function lostInRelease(world: World, sinceMs: number): string | undefined {
  const deployment: Deployment = world.cluster.get<Deployment>(resources.deployments, SHOP.name) ?? {}
  const endsAll = maxUnavailableOf(deployment) >= (deployment.spec?.replicas ?? 1)
  const warning = 'With this strategy, real Kubernetes ends all old pods at once, and loses customers. Leave it out.'
  return lostCustomers(world, sinceMs, 'during the release') ?? (endsAll ? warning : lossWithoutGracePeriod(deployment))
}

export function lostCustomers({ customers }: World, sinceMs: number, when: string): string | undefined {
  const losses = customers.losses.filter(({ atMs }) => atMs > sinceMs)
  const last = losses.at(-1)
  const count = Math.ceil(losses.reduce((sum, loss) => sum + loss.customers, 0))
  return last && `${counted(count, 'customer')} ${count === 1 ? 'was' : 'were'} lost ${when}: ${describeFailure(last)}.`
}

function changeShop({ cluster }: World, spec: object): Promise<unknown> {
  return cluster.client.patch(resources.deployments, SHOP, 'application/merge-patch+json', { spec })
}
