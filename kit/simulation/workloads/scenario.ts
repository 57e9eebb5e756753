/**
 * A scenario is a random day in the life of a cluster: applications, what users do to them, and faults. The seed
 * decides all.
 *
 * Each seed leaves most kinds of steps out, so that the others come often and meet each other (swarm testing).
 * Some steps go to an application that is made for them, such as an update to a StatefulSet with a partition.
 */
import { type CronJob, controllerOf, type Node, type Pod } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import { some } from '../faults/swarm.ts'
import type { ClusterOptions } from '../parts.ts'
import { DELIVERY_MS } from '../rules/fault-log.ts'
import type { Violation } from '../rules/rule.ts'
import { type RuleWatcher, watchRules } from '../rules/watch-rules.ts'
import type { WriteCounts } from '../rules/write-counts.ts'
import { APPS } from './apps/all-apps.ts'
import { HUNGRY_IMAGES } from './apps/hungry.ts'
import { type Manifest, podSpecOf } from './apps/manifest.ts'
import { BRIEF_TOLERATION, GENERATION, ZONE } from './apps/pod-templates.ts'
import { PROBED_IMAGES } from './apps/servers.ts'
import { FAULT_STEPS, restartLeader } from './fault-steps.ts'
import { MACHINE, NODE_PROGRAMS, sendDatagrams } from './nodes.ts'
import { type Command, create, patch, remove, type Step, wait } from './step.ts'
import { labelNode, removeTaint, USER_STEPS } from './user-steps.ts'

const RANDOM_STEPS = 25
/** Raft and leader election take most of a run's processor time, so few seeds have them. */
const SHARE_WITH_RAFT = 0.05
const ELECTION_EVERY_SEEDS = 5
const SHARE_WITHOUT_FAULTS = 0.2
/** A scenario takes these shares of all applications, and of all kinds of steps. */
const SHARE_OF_APPS = 0.16
const SHARE_OF_USER_STEPS = 0.4
const SHARE_OF_FAULT_STEPS = 0.25
/** In a scenario with faults, a step is a fault with this probability. */
const FAULT_CHANCE = 0.3
/** A step of the user is one of an application's own with this probability. */
const OWN_STEP_CHANCE = 0.5
const FIRST_WAITS_MS = [5, 200, 3_000, 20_000, 20_000]
/** Pods leave a failed node only after five minutes, so some scenarios wait that long before their faults end. */
const LAST_WAITS_MS = [0, 0, 0, 0, 0, 0, 70_000, 70_000, 70_000, 370_000]
/** The rules accept a decision that overlooks the changes of the last second. After this time, they no longer do. */
const SEEN_MS = DELIVERY_MS + 200
const AFTER_CREATION_MS = [100, SEEN_MS, SEEN_MS]
const AFTER_HEALING_MS = 20_000
const WAITS_MS = [5, 30, 200, 1_000, 1_000, 3_000, 10_000, 30_000]
const NODE_LABELS = [{ [ZONE]: 'a', [GENERATION]: '9' }, { [ZONE]: 'b', [GENERATION]: '10' }, { [ZONE]: 'b' }]

export interface PlayedCommand extends Command {
  readonly atMs: number
  /** The status code, if the API server refused the first request. */
  readonly refusal?: number
}

export interface Run {
  readonly seed: number
  readonly options: ClusterOptions
  /** The numbers of the steps that were played. */
  readonly steps: readonly number[]
  readonly commands: readonly PlayedCommand[]
  readonly manifests: readonly Manifest[]
  readonly counts: WriteCounts
  /** The run ends at its first violation. */
  readonly violation: Violation | undefined
  /** The cluster has stopped. Its journal can still be read. */
  readonly cluster: SimulatedCluster
}

/** @param only the numbers of the steps to play. Default: all */
export async function playScenario(seed: number, only?: readonly number[]): Promise<Run> {
  const random = createRandom(seed)
  const etcd = random.chance(SHARE_WITH_RAFT) ? 'raft' : 'quick'
  const options: ClusterOptions = {
    seed,
    nodes: NODE_LABELS.length,
    etcd,
    leaderElection: seed % ELECTION_EVERY_SEEDS === 0,
    machine: MACHINE,
    components: NODE_PROGRAMS,
    images: { ...PROBED_IMAGES, ...HUNGRY_IMAGES },
  }
  const cluster = await createCluster(options)
  const rules = watchRules(cluster)
  const stopRecording = cluster.recordUnhandledRejections()
  const { manifests, plan } = planScenario(random, cluster, options)
  const commands: PlayedCommand[] = []
  const steps: number[] = []
  let violation: Violation | undefined

  async function play(command: Command): Promise<void> {
    const atMs = cluster.elapsedMs
    const codes: number[] = []
    for (const move of command.moves) codes.push((await cluster.play(move))?.code ?? 0)
    commands.push({ ...command, atMs, ...(codes[0]! >= 400 && { refusal: codes[0] }) })
  }

  try {
    for (const [number, step] of plan.entries()) {
      const context = { cluster, manifests, random: createRandom(random.below(2 ** 32)) }
      if (only && !only.includes(number)) continue
      steps.push(number)
      for (const command of [step(context) ?? []].flat()) await play(command)
      sendDatagrams(cluster)
      await rules.checkSettledParts()
      if (rules.violations().length > 0) break
    }
    violation = rules.violations()[0] ?? (await finish(cluster, rules, manifests, play))
  } finally {
    await stopRecording()
    violation ??= rules.violations()[0]
    rules.stop()
    await cluster.stop()
  }
  return { seed, options, steps, commands, manifests, counts: rules.counts, violation, cluster }
}

function planScenario(
  random: Random,
  cluster: SimulatedCluster,
  { leaderElection }: ClusterOptions,
): { manifests: Manifest[]; plan: Step[] } {
  const [node] = cluster.list<Node>(resources.nodes)
  const manifests: Manifest[] = []
  const ownSteps: Step[] = []
  for (const { app, steps } of some(random, APPS, SHARE_OF_APPS)) {
    const own = app(random, memoryBytes(node?.status?.allocatable?.memory ?? 1))
    manifests.push(...own)
    for (const name of steps) ownSteps.push((context) => USER_STEPS[name]({ ...context, manifests: own }))
  }
  const userSteps = some<Step>(random, Object.values(USER_STEPS), SHARE_OF_USER_STEPS)
  const faults = random.chance(SHARE_WITHOUT_FAULTS)
    ? []
    : some(random, Object.values(FAULT_STEPS), SHARE_OF_FAULT_STEPS)
  const pause: Step = (context) => wait(context.random.pick(WAITS_MS))
  function nextStep(): Step {
    if (faults.length > 0 && random.chance(FAULT_CHANCE)) return random.pick(faults)
    return random.pick(random.chance(OWN_STEP_CHANCE) ? ownSteps : userSteps)
  }
  const afterCreationMs = random.pick(AFTER_CREATION_MS)
  const plan: Step[] = [
    () => [...cluster.nodes.map(({ name }, index) => labelNode(name, NODE_LABELS[index]!)), wait(SEEN_MS)],
    ...manifests.map((manifest) => () => [create(manifest), wait(afterCreationMs)]),
    (context) => wait(context.random.pick(FIRST_WAITS_MS)),
    ...Array.from({ length: RANDOM_STEPS }, () => [nextStep(), pause]).flat(),
    ...(leaderElection ? [restartLeader] : []),
    (context) => wait(context.random.pick(LAST_WAITS_MS)),
  ]
  return { manifests, plan }
}

/** Ends all faults and CronJobs, and waits until the cluster has settled. */
async function finish(
  cluster: SimulatedCluster,
  rules: RuleWatcher,
  manifests: readonly Manifest[],
  play: (command: Command) => Promise<void>,
): Promise<Violation | undefined> {
  await play({ text: '# all faults end', moves: [{ type: 'heal' }, { type: 'wait', ms: AFTER_HEALING_MS }] })
  for (const object of cluster.list<CronJob>(resources.cronJobs)) {
    await play(patch({ resource: resources.cronJobs, object }, { spec: { suspend: true } }))
  }
  // Without its Job, nobody limits the restarts of a pod that fails.
  for (const object of cluster.list<Pod>(resources.pods)) {
    const isOrphan = object.metadata.labels?.['job-name'] && !controllerOf(object)
    if (!isOrphan || object.spec?.restartPolicy !== 'OnFailure') continue
    await play(remove({ resource: resources.pods, object }, {}))
  }
  // Pods that tolerate a taint for some seconds are placed on its node and evicted for ever, as in Kubernetes.
  const hasBriefToleration = manifests.some((manifest) => podSpecOf(manifest)?.tolerations?.includes(BRIEF_TOLERATION))
  for (const node of cluster.list<Node>(resources.nodes)) {
    const isTainted = node.spec?.taints?.some(
      ({ key, effect }) => key === BRIEF_TOLERATION.key && effect === 'NoExecute',
    )
    if (isTainted && hasBriefToleration) await play(removeTaint(node, BRIEF_TOLERATION.key))
  }
  return (await rules.settle())[0]
}
