/**
 * A scenario is a random day in the life of a cluster: applications, what users do to them, and faults. The seed decides all.
 *
 * Each seed leaves most kinds of steps out, so that the others come often and meet each other (swarm testing).
 */
import { type CronJob, controllerOf, type Node, type Pod } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { createRandom, type Random } from '#testing/simulators/random.ts'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import type { ClusterOptions } from '../parts.ts'
import type { Violation } from '../rules/rule.ts'
import { type RuleWatcher, watchRules } from '../rules/watch-rules.ts'
import { APPS } from './apps/all-apps.ts'
import type { Manifest } from './apps/manifest.ts'
import { BRIEF_TOLERATION, GENERATION, ZONE } from './apps/pod-templates.ts'
import { MOODY_IMAGES } from './apps/servers.ts'
import { FAULT_STEPS } from './fault-steps.ts'
import { type Command, create, patch, remove, type Step, wait } from './step.ts'
import { labelNode, removeTaint, USER_STEPS } from './user-steps.ts'

const RANDOM_STEPS = 25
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
  /** The first one. */
  readonly violation: Violation | undefined
  /** It has stopped. Its journal can still be read. */
  readonly cluster: SimulatedCluster
}

/** @param only the numbers of the steps to play. Default: all */
export async function playScenario(seed: number, only?: readonly number[]): Promise<Run> {
  const random = createRandom(seed)
  // Raft and leader election take most of a run's processor time, so few seeds have them.
  const etcd = random.chance(0.05) ? 'raft' : 'quick'
  const options: ClusterOptions = {
    seed,
    nodes: NODE_LABELS.length,
    etcd,
    leaderElection: seed % 5 === 0,
    images: MOODY_IMAGES,
  }
  const cluster = await createCluster(options)
  const rules = watchRules(cluster)
  const stopRecording = cluster.recordUnhandledRejections()
  const { manifests, plan } = planScenario(random, cluster)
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
  return { seed, options, steps, commands, manifests, violation, cluster }
}

function planScenario(random: Random, cluster: SimulatedCluster): { manifests: Manifest[]; plan: Step[] } {
  const [node] = cluster.list<Node>(resources.nodes)
  const apps = some(random, APPS, 0.2)
  const manifests = apps.flatMap((app) => app(random, memoryBytes(node?.status?.allocatable?.memory ?? 1)))
  const userSteps = some(random, Object.values(USER_STEPS), 0.4)
  const faults = random.chance(0.2) ? [] : some(random, Object.values(FAULT_STEPS), 0.25)
  const pause: Step = (context) => wait(context.random.pick(WAITS_MS))
  const nextStep = () => random.pick(faults.length > 0 && random.chance(0.3) ? faults : userSteps)
  const plan: Step[] = [
    () => cluster.nodes.map(({ name }, index) => labelNode(name, NODE_LABELS[index]!)),
    ...manifests.map((manifest) => () => [create(manifest), wait(100)]),
    (context) => wait(context.random.pick([5, 200, 3_000, 20_000, 20_000])),
    ...Array.from({ length: RANDOM_STEPS }, () => [nextStep(), pause]).flat(),
    // Pods leave a failed node only after five minutes.
    (context) => wait(context.random.pick([0, 0, 0, 0, 0, 0, 70_000, 70_000, 70_000, 370_000])),
  ]
  return { manifests, plan }
}

/** At least one. */
function some<T>(random: Random, items: readonly T[], share: number): T[] {
  const certain = random.pick(items)
  return items.filter((item) => random.chance(share) || item === certain)
}

/** Ends all faults and CronJobs, and waits until the cluster has settled. */
async function finish(
  cluster: SimulatedCluster,
  rules: RuleWatcher,
  manifests: readonly Manifest[],
  play: (command: Command) => Promise<void>,
): Promise<Violation | undefined> {
  await play({ text: '# all faults end', moves: [{ type: 'heal' }, { type: 'wait', ms: 20_000 }] })
  for (const object of cluster.list<CronJob>(resources.cronJobs)) {
    await play(patch({ resource: resources.cronJobs, object }, { spec: { suspend: true } }))
  }
  // Without its Job, nobody limits the restarts of a pod that fails.
  for (const object of cluster.list<Pod>(resources.pods)) {
    const isOrphan = object.metadata.labels?.['job-name'] && !controllerOf(object)
    if (isOrphan && object.spec?.restartPolicy === 'OnFailure')
      await play(remove({ resource: resources.pods, object }, {}))
  }
  // Pods that tolerate a taint for some seconds are placed on its node and evicted for ever, as in Kubernetes.
  const hasGuests = JSON.stringify(manifests).includes(JSON.stringify(BRIEF_TOLERATION))
  for (const node of cluster.list<Node>(resources.nodes)) {
    const isTainted = node.spec?.taints?.some(
      ({ key, effect }) => key === BRIEF_TOLERATION.key && effect === 'NoExecute',
    )
    if (isTainted && hasGuests) await play(removeTaint(node, BRIEF_TOLERATION.key))
  }
  return (await rules.settle())[0]
}
