/** The random stage of step 5.15: pods come and go, and containers exit, while the API server and the runtime fail. */
import { type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { apiFaults } from '#simulation/judge/api-faults.ts'
import { type Change, type Fault, playFaults } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import { readyOf } from './checks.ts'
import { debtsOf, debtsWithoutApiServer } from './debts.ts'
import { statusProblem } from './rules.ts'
import { RUNTIME_CALLS } from './runtime.ts'
import { EARLY_RESTART_MS, type KubeletWorld, REACTION_MS } from './world.ts'

/** There are few names, so that they are used again. */
const PODS = ['web', 'shop/web', 'job']
const IMAGES = [['demo'], ['demo'], ['stubborn'], ['stubborn'], ['stubborn', 'demo'], ['crashing'], ['missing']]
const POLICIES = ['Always', 'Always', 'OnFailure', 'Never']
/** Around 31, a pause that is computed with a shift overflows. */
const EARLIER_CRASHES = [30, 31, 50]

export async function playRandomStage(world: KubeletWorld): Promise<void> {
  const { random, judge } = world
  world.admitPods()
  world.onChange<Pod>(resources.pods, (change) => {
    const problem = change.isYours && statusProblem(world, change)
    if (problem) judge.report(problem)
  })
  putPod(world, random, 'web')
  if (random.chance(0.3)) world.addCrashLoop('old', random.pick(EARLIER_CRASHES))
  world.start()
  const kinds = [resources.pods, resources.nodes, resources.leases]
  const ofApiServer = apiFaults(world, { reads: kinds, watches: [resources.pods], writes: kinds })
  const { down, 'crashes after writes': crashes, ...leaveItRunning } = ofApiServer
  await playFaults(judge, {
    faults: { ...ofApiServer, ...faultsOfMachine(world) },
    changes: { ...changesOfPods(world), ...changesOfNode(world) },
    beatMs: 1_000,
    restMs: EARLY_RESTART_MS + REACTION_MS,
    debts: () => debtsOf(world),
    firmDebts: { despite: Object.keys(leaveItRunning), debts: () => debtsWithoutApiServer(world) },
  })
}

function faultsOfMachine(world: KubeletWorld): Record<string, Fault> {
  const { runtime } = world
  return {
    'failed calls': {
      longestMs: 600_000,
      begin(random) {
        const calls = random.chance(0.4) ? RUNTIME_CALLS : [random.pick(RUNTIME_CALLS)]
        const moment = random.pick(['before', 'after'] as const)
        const share = random.pick([1, 0.3])
        runtime.fails = (call, when) => when === moment && calls.includes(call) && random.chance(share)
        const which = `${share === 1 ? 'all' : 'some'} calls of ${calls.length > 1 ? 'the runtime' : calls[0]}`
        return {
          text: `${which} fail, ${moment} they have done their work`,
          end() {
            runtime.fails = () => false
          },
        }
      },
    },
    'crashes after calls': {
      longestMs: 120_000,
      begin(random) {
        const share = random.pick([1, 0.3])
        runtime.onChange = () => random.chance(share) && world.crash()
        return {
          text: `your kubelet is killed after ${share === 1 ? 'all' : 'some'} changes in the runtime`,
          end() {
            runtime.onChange = () => {}
          },
        }
      },
    },
    reboot: {
      longestMs: 60_000,
      begin() {
        if (!world.isRunning) return undefined
        world.kill()
        world.reboot()
        return { text: 'the machine has no power', end: () => world.start() }
      },
    },
  }
}

function changesOfPods(world: KubeletWorld): Record<string, Change> {
  /** @param change returns what it has done */
  const changePod = (change: (pod: Stored<Pod>, random: Random, repetition: number) => string | undefined): Change => ({
    make(random, repetition) {
      const pods = world.list<Pod>(resources.pods).filter(({ metadata }) => metadata.name !== 'old')
      return pods.length > 0 ? change(random.pick(pods), random, repetition) : undefined
    },
  })

  return {
    'new pod': { isAlwaysOn: true, make: (random) => putPod(world, random, random.pick(PODS)) },
    deletion: changePod((pod, random) => {
      const graceSeconds = pod.metadata.deletionTimestamp ? 0 : random.pick([0, 5, 30, 3_600, 3_600, 3_600])
      world.deletePod(pod, graceSeconds)
      const how = graceSeconds === 0 ? 'by force' : `with a grace period of ${graceSeconds} s`
      return `the pod ${nameOf(pod)} is deleted ${how}`
    }),
    exit: changePod((pod, random) => {
      const { name } = random.pick(pod.spec!.containers)
      if (world.runsOf(pod.metadata.uid, name).at(-1)?.state !== 'running') return undefined
      const exitCode = random.below(2)
      world.exit(pod, exitCode, name)
      return `the container "${name}" of the pod ${nameOf(pod)} exits with the code ${exitCode}`
    }),
    'mark of a controller': changePod((pod) => {
      if (readyOf(pod) !== 'True') return undefined
      const conditions = [{ type: 'Ready', status: 'False' }]
      world.change<Pod>(resources.pods, objectKey(pod), ({ status }) => Object.assign(status!, { conditions }))
      return `a controller marks the pod ${nameOf(pod)} as not ready`
    }),
    label: {
      ...changePod((pod, _, repetition) => {
        const labels = { round: String(repetition) }
        world.change<Pod>(resources.pods, objectKey(pod), ({ metadata }) => Object.assign(metadata, { labels }))
        return `the pod ${nameOf(pod)} gets a new label`
      }),
      canBeSteady: true,
    },
  }
}

function changesOfNode(world: KubeletWorld): Record<string, Change> {
  const { name } = world.machine
  return {
    node: {
      make(random) {
        if (!world.get<Node>(resources.nodes, name)?.status?.conditions) return undefined
        if (random.chance(0.6)) {
          world.markNodeUnknown()
          return 'a controller marks the Node as Unknown'
        }
        world.change<Node>(resources.nodes, name, (node) => {
          node.spec = { ...node.spec, unschedulable: !node.spec?.unschedulable }
        })
        return "a user changes the Node's spec.unschedulable"
      },
    },
  }
}

/** A pod with this name is first removed by force. */
function putPod(world: KubeletWorld, random: Random, key: string): string {
  const old = world.get<Pod>(resources.pods, key)
  if (old) world.deletePod(old, 0)
  const images = random.pick(IMAGES)
  const restartPolicy = random.pick(POLICIES)
  const nodeName = random.chance(0.1) ? 'node-2' : world.machine.name
  world.addPod(key, images, { restartPolicy, nodeName })
  const what = old ? 'is deleted by force, and created again' : 'is created'
  return `the pod ${key} ${what} on ${nodeName}, with the restartPolicy ${restartPolicy}`
}

function nameOf(pod: Stored<Pod>): string {
  return objectKey(pod).replace(/^default\//, '')
}
