/** What a learner can do to the cluster of the finale, with one letter each. */
import { readFileSync } from 'node:fs'
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import type { ClusterLayout } from '#cluster/network/layout.ts'
import { CLUSTER_LABEL } from '#cluster/network/network.ts'
import { demandRunning, killComponent, startComponent, stopComponent } from '#cluster/operations/control-component.ts'
import { switchNodeOff, switchNodeOn } from '#cluster/operations/node-power.ts'
import type { Container, Deployment, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { SHOP, SHOP_RELEASES, shopImage } from '../../kit/examples/shop/releases.ts'
import { TOLERATION_SECONDS } from './shop-manifest.ts'

export interface Finale {
  readonly directory: ClusterDirectory
  readonly layout: ClusterLayout
  readonly client: ApiClient
}

export interface Experiment {
  readonly title: string
  /** What happens then, in lines. */
  readonly effect: readonly string[]
  /** Where the big components differ from the small ones. */
  readonly effectInLabs?: readonly string[]
  /** The functions of the labs that do its work, in the order of the story. Many others run in the background. */
  readonly functions: readonly string[]
  /** Returns the command that does the same. */
  run(finale: Finale): Promise<string>
}

/** The way of a new pod, in the form of `Experiment.functions`. All first tasks of labs 3 to 6 are on it. */
export const FUNCTIONS_OF_NEW_POD: readonly string[] = [
  'reconcileReplicaSet',
  'claim',
  'schedulePod',
  'fitsResources',
  'pickNode',
  'computePodActions',
  'decideStart',
  'balancingRules',
  'changesBetween',
]

/** The relay is in the other node. */
const VICTIM = 'node-2'
export const API_SERVER = 'kube-apiserver'

export const EXPERIMENTS: ReadonlyMap<string, Experiment> = new Map(
  Object.entries({
    p: {
      title: 'Delete a pod',
      effect: ['The Service drops it at once, and a new pod answers a few seconds later.'],
      functions: ['decideDeletion', ...FUNCTIONS_OF_NEW_POD],
      run: deletePod,
    },
    c: {
      title: 'Crash a container',
      effect: ['A few requests may fail. The kubelet starts the container again, in the same pod.'],
      functions: ['lifecycleEvents', 'decideStart', 'Backoff.next', 'shouldRestart', 'computePodActions'],
      run: crashContainer,
    },
    e: {
      title: "Kill etcd's leader",
      effect: ['The members elect a leader at once. The page notices nothing, because its requests do not need etcd.'],
      effectInLabs: [
        'The members elect a leader within seconds. The page notices nothing, because its requests do not need etcd.',
      ],
      functions: ['becomeCandidate', 'decideVote', 'tallyVotes'],
      run: killLeader,
    },
    n: {
      title: `Switch ${VICTIM} off, or on again`,
      effect: [
        'Requests for its pods fail at once, and go on failing: a silent node may only be slow.',
        'After about 40 seconds without a heartbeat, the controllers give it up, and its pods are replaced.',
      ],
      effectInLabs: [
        'Requests for its pods fail at once, and go on failing: a silent node may only be slow.',
        'After about 50 seconds without a heartbeat, it is NotReady, and the Service drops its pods.',
        `They are replaced ${TOLERATION_SECONDS} seconds later, because the finale shortens the usual five minutes.`,
      ],
      functions: ['wantedTaints', 'evictionTimeMs', ...FUNCTIONS_OF_NEW_POD],
      run: switchNode,
    },
    o: {
      title: 'Stop the API server, or start it again',
      effect: [
        'The page notices nothing during this outage, but kubectl fails, and no kubelet can send a heartbeat.',
        'Wait for 40 seconds or more, and type o again. The nodes are healthy, so all pods must stay.',
      ],
      functions: ['observeHeartbeat'],
      run: switchApiServer,
    },
    r: {
      title: 'Roll out a new version',
      effect: [
        'The Deployment replaces one pod after the other. Watch the versions, and the count of failures.',
        `While ${VICTIM} is off, the other node may be full. Then the new pods stay Pending until you type n again.`,
      ],
      functions: ['newReplicaSetSize', 'oldReplicaSetSizes', ...FUNCTIONS_OF_NEW_POD, 'decideDeletion'],
      run: rollOut,
    },
  }),
)

async function deletePod({ client }: Finale): Promise<string> {
  const { items } = await client.list<Pod>(resources.pods, { namespace: SHOP.namespace })
  const name = items.find(({ metadata }) => !metadata.deletionTimestamp)?.metadata.name
  if (!name) throw new Error('There is no pod to delete.')
  await client.delete(resources.pods, { namespace: SHOP.namespace, name })
  return `kubectl delete pod ${name}`
}

async function crashContainer({ layout }: Finale): Promise<string> {
  const docker = createEngineClient()
  const labels = { [CLUSTER_LABEL]: layout.dockerName!, [criLabels.podNamespace]: SHOP.namespace }
  const containers = await connectDocker(docker).listContainers(labels)
  const victim = containers.find(({ State, Labels }) => State === 'running' && Labels[criLabels.containerName])
  if (!victim) throw new Error('No container of the shop is running.')
  await docker.getContainer(victim.Id).kill()
  return `docker kill ${victim.Id.slice(0, 12)}`
}

/** Each member logs who leads. The highest term is the present one. */
async function killLeader({ directory, layout }: Finale): Promise<string> {
  const logs = layout.etcdMembers.map(({ name }) => readFileSync(directory.logFile(name), 'utf8')).join('')
  const news = [...logs.matchAll(/ (etcd-\d) is (?:the leader of|leader in) term (\d+)/g)]
  const leader = news.toSorted((a, b) => Number(b[2]) - Number(a[2]))[0]?.[1]
  if (!leader) throw new Error('No member has logged a leader yet.')
  await killComponent(directory, leader)
  return `npm run cluster -- kill ${leader}${nameFlag(directory.name)}`
}

/** The first release follows the last one. A release gets the variable that it needs. */
async function rollOut({ client }: Finale): Promise<string> {
  const { spec } = await client.get<Deployment>(resources.deployments, SHOP)
  const containers = spec?.template.spec?.containers ?? []
  const releaseOf = ({ image }: Container) => SHOP_RELEASES.findIndex(({ version }) => shopImage(version) === image)
  const container = containers.find((each) => releaseOf(each) >= 0) ?? containers[0]!
  const { version, needsVariable } = SHOP_RELEASES[(releaseOf(container) + 1) % SHOP_RELEASES.length]!
  const lacksVariable = needsVariable && !container.env?.some(({ name }) => name === needsVariable)
  const env = lacksVariable ? [{ name: needsVariable, value: 'EUR' }] : undefined
  const changed = { name: container.name, image: shopImage(version), env }
  const patch = { spec: { template: { spec: { containers: [changed] } } } }
  await client.patch(resources.deployments, SHOP, 'application/strategic-merge-patch+json', patch)
  const setImage = `kubectl set image deployment/${SHOP.name} ${container.name}=${changed.image}`
  return lacksVariable ? `kubectl set env deployment/${SHOP.name} ${needsVariable}=EUR; ${setImage}` : setImage
}

async function switchNode({ directory }: Finale): Promise<string> {
  const { nodesOff = [] } = await demandRunning(directory)
  const isOff = nodesOff.includes(VICTIM)
  await (isOff ? switchNodeOn(directory, VICTIM) : switchNodeOff(directory, VICTIM))
  return `npm run cluster -- ${isOff ? 'start' : 'stop'} ${VICTIM}${nameFlag(directory.name)}`
}

async function switchApiServer({ directory }: Finale): Promise<string> {
  const { components } = await demandRunning(directory)
  const isStopped = components[API_SERVER]?.stopped
  await (isStopped ? startComponent(directory, API_SERVER) : stopComponent(directory, API_SERVER))
  return `npm run cluster -- ${isStopped ? 'start' : 'stop'} ${API_SERVER}${nameFlag(directory.name)}`
}
