/**
 * Judges the shop by what its customers see. The player chooses all names, so the shop is found by its image. Nothing
 * was hidden from the player, so each problem may say all that the check sees.
 */
import type { ConfigMap, Deployment, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { lossWithoutGracePeriod } from '#shop/traffic.ts'
import { shortName } from '#simulation/images/images.ts'
import { demand, type IncidentStage, Unsolved } from '../incident.ts'
import { demandCommand, demandTraffic, isReady, waitUntil } from '../parts/demands.ts'
import type { Customers } from './customers.ts'
import { describeBudget, describeObstacle, describeWayToPods, type Place, shopPods, targetOf } from './obstacles.ts'
import { IMAGE, type Shop, START_SECONDS } from './shop.ts'

/** As long as a Deployment waits for progress by default. */
const FIRST_POD_MINUTES = 10
/** A rollout that makes no progress fails earlier, at its own deadline. */
const ROLLOUT_MINUTES = 60
const DRAIN_FLAGS = '--ignore-daemonsets --delete-emptydir-data --force --timeout=300s'

export async function check(stage: IncidentStage, shop: Shop, customers: Customers): Promise<void> {
  const place = demandManifest(stage, shop)
  // The player may have tried a drain.
  for (const { name } of stage.cluster.nodes) await stage.attempt(`kubectl uncordon ${name}`)
  await demandRollout(stage, place, 'The shop does not become ready.')
  if (stage.rules >= 3) demandNoOldPassword(stage, shop)
  // Without a probe, pods count as ready while they still load.
  await stage.cluster.run(START_SECONDS * 1000)
  await demandTraffic(stage, 3_000, 'From the internet', await describeWayToPods(stage, place))

  const { firstCurrency, secondCurrency } = shop
  const { hasOpened, lostInChange } = customers
  const currencyOfOldPods = demandCurrency(stage, place, shop, hasOpened)
  const beganMs = stage.cluster.elapsedMs
  await demandRelease(stage, place)
  const releaseMs = stage.cluster.elapsedMs - beganMs
  const currencyOfNewPods = demandCurrency(stage, place, shop, hasOpened)
  for (const { name } of stage.cluster.nodes) await demandDrain(stage, place, name)
  await demandFaultyRelease(stage, place, shop, releaseMs)

  demand(
    currencyOfOldPods === secondCurrency && currencyOfNewPods === secondCurrency,
    `The first half is done: the shop is open, and two releases and three drains have lost no customer. After ` +
      'each drain, the check waited for the shop to recover. Real drains wait only for a PodDisruptionBudget. Now ' +
      `your colleague writes: "Thank you! One more request: please change the prices from ${firstCurrency} to ` +
      `${secondCurrency}, and lose no customer."`,
  )
  demand(
    lostInChange === 0,
    `${lostInChange} requests failed while the currency changed. Go back to ${firstCurrency} until the shop serves ` +
      'it, and change it again. The old pods must serve until new ones are ready.',
  )
}

function demandManifest({ cluster }: IncidentStage, shop: Shop): Place {
  const containersOf = ({ spec }: Deployment) => spec?.template.spec?.containers ?? []
  const nameOf = ({ metadata }: Stored<Deployment | ConfigMap>) =>
    `${metadata.name} in the namespace ${metadata.namespace}`
  const all = cluster.list<Deployment>(resources.deployments)
  const [deployment, second] = all.filter((each) => containersOf(each).some(({ image }) => shortName(image) === IMAGE))
  const images = all.flatMap(containersOf).map(({ image }) => image)
  const seen = images.length > 0 ? `Their images are: ${images.join(', ')}.` : 'Write one, and apply your file.'
  demand(deployment, `No Deployment runs the image ${IMAGE}. ${seen}`)
  if (second)
    demand(false, `Two Deployments run the shop: ${nameOf(deployment)}, and ${nameOf(second)}. Delete the spare one.`)
  const { namespace = '', name } = deployment.metadata
  demand(
    !/^(default$|kube-)/.test(namespace),
    `The shop runs in the namespace ${namespace}, which is not its own. Delete it there, and give each of its ` +
      'objects a new namespace in metadata.namespace.',
  )

  // The password must be in no field, not even in an annotation.
  for (const resource of [resources.deployments, resources.configMaps]) {
    const found = cluster.list<ConfigMap>(resource).find((each) => JSON.stringify(each).includes(shop.password))
    if (found) demand(false, `The password stands in the ${resource.kind} ${nameOf(found)}. It belongs in a Secret.`)
  }
  const currencies = [shop.firstCurrency, shop.secondCurrency]
  const variable = containersOf(deployment)
    .flatMap(({ env = [] }) => env)
    .find(({ name, value = '' }) => name === 'CURRENCY' && currencies.includes(value))
  demand(!variable, `The currency ${variable?.value} stands in the Deployment. A setting belongs in a ConfigMap.`)
  const loss = lossWithoutGracePeriod(deployment)
  if (loss) throw new Unsolved(loss)
  return { namespace, name }
}

/** A Deployment keeps its earlier templates in ReplicaSets, where everybody who may list them can read them. */
function demandNoOldPassword({ cluster }: IncidentStage, { password }: Shop): void {
  const found = cluster.list(resources.replicaSets).find((each) => JSON.stringify(each).includes(password))
  const { name, namespace } = found?.metadata ?? {}
  demand(
    !found,
    `The password still stands in the ReplicaSet ${name}, which keeps an earlier version of the Deployment. Remove ` +
      `it with: kubectl delete replicaset ${name} -n ${namespace}`,
  )
}

/** All pods must show the first currency, or the second once the player has begun to change it. Returns which. */
function demandCurrency(stage: IncidentStage, place: Place, shop: Shop, hasOpened: boolean): string {
  const { firstCurrency, secondCurrency, currencyByPod } = shop
  const podWithout = (currency: string) =>
    shopPods(stage, place).find(({ metadata }) => currencyByPod.get(metadata.uid) !== currency)
  const hasBegun = podWithout(firstCurrency) || objectWith(stage, place, secondCurrency)
  const wanted = hasOpened && hasBegun ? secondCurrency : firstCurrency
  const pod = podWithout(wanted)
  if (!pod) return wanted
  const source = objectWith(stage, place, wanted)
  const seen = `The pod ${pod.metadata.name} shows prices in "${currencyByPod.get(pod.metadata.uid)}"`
  demand(source, `${seen}. The shop must ${wanted === firstCurrency ? 'open with' : 'change to'} ${wanted}.`)
  demand(
    false,
    `${seen}, although the ${source} has ${wanted}. When does a container read its settings, and from where?`,
  )
}

async function demandRelease(stage: IncidentStage, place: Place): Promise<void> {
  const release = async () => {
    await demandCommand(stage, `kubectl rollout restart ${targetOf(place)}`, 'A release cannot begin')
    await demandRollout(stage, place, 'A release does not finish.')
    await stage.cluster.run(3_000)
  }
  const advice =
    'A new pod may get customers only when it can serve them, and old pods must serve until then. Look at the ' +
    "container's readinessProbe, and at the Deployment's strategy."
  await demandTraffic(stage, release, 'In a release', advice)
}

/** It lasts as long as a good release has taken, so no delay of a probe can outlast it. */
async function demandFaultyRelease(stage: IncidentStage, place: Place, shop: Shop, releaseMs: number): Promise<void> {
  const release = async () => {
    shop.isReleaseFaulty = true
    await demandCommand(stage, `kubectl rollout restart ${targetOf(place)}`, 'A release cannot begin')
    await stage.cluster.run(releaseMs)
  }
  const advice =
    'Its pods never finish loading, so neither an open port nor a delay shows that they can serve. Let the ' +
    'readinessProbe ask for /healthz.'
  await demandTraffic(stage, release, 'In a faulty release', advice)
}

async function demandDrain(stage: IncidentStage, place: Place, node: string): Promise<void> {
  const pods = shopPods(stage, place)
  const count = pods.filter(({ spec }) => spec?.nodeName === node).length
  const seen = `That node had ${count} of the shop's ${pods.length} pods.`
  const drain = async () => {
    const { ok, output } = await stage.attempt(`kubectl drain ${node} ${DRAIN_FLAGS}`)
    const refusal = output.split('\n').findLast((line) => line.includes('evicting pods/')) ?? output
    if (!ok) {
      const areAllReady = shopPods(stage, place).every(isReady)
      const obstacle = areAllReady ? describeBudget(stage, place) : await describeObstacle(stage, place)
      throw new Unsolved(`The drain of ${node} does not finish. ${seen} ${obstacle ?? refusal}`)
    }
    await stage.attempt(`kubectl uncordon ${node}`)
    await demandRollout(stage, place, `After the drain of ${node}, the shop does not recover.`)
  }
  await demandTraffic(
    stage,
    drain,
    `In the drain of ${node}`,
    `${seen} Pods on other nodes must serve until they are replaced.`,
  )
}

async function demandRollout(stage: IncidentStage, place: Place, problem: string): Promise<void> {
  // The controllers need a moment to notice a change.
  await stage.cluster.run(2_000)
  const hasBegun = await waitUntil(stage, () => shopPods(stage, place).some(isReady), FIRST_POD_MINUTES * 60_000)
  let limit = `No pod is ready after ${FIRST_POD_MINUTES} minutes.`
  if (hasBegun) {
    const { ok, output } = await stage.attempt(
      `kubectl rollout status ${targetOf(place)} --timeout=${ROLLOUT_MINUTES}m`,
    )
    if (ok) return
    limit = output.includes('progress deadline')
      ? 'It has made no progress for its progressDeadlineSeconds.'
      : `The check waits for at most ${ROLLOUT_MINUTES} minutes.`
  }
  demand(false, `${problem} ${limit} ${await describeObstacle(stage, place)}`)
}

/** Names a ConfigMap or Secret that has this value: "ConfigMap shop". */
function objectWith({ cluster }: IncidentStage, { namespace }: Place, value: string): string | undefined {
  const find = (resource: Resource, stored: string) => {
    const found = cluster
      .list<ConfigMap>(resource, namespace)
      .find(({ data = {} }) => Object.values(data).some((each) => each.trim() === stored))
    return found && `${resource.kind} ${found.metadata.name}`
  }
  return find(resources.configMaps, value) ?? find(resources.secrets, Buffer.from(value).toString('base64'))
}
