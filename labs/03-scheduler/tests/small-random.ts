/** The random stage of step 3.13: pods come and go on two or three nodes that are nearly full, and the nodes change. */
import { type Binding, type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { apiFaults } from '#simulation/judge/api-faults.ts'
import { about } from '#simulation/judge/finding.ts'
import { type Change, type Debt, type Fault, playFaults } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import { podsOn, whyNotFitting } from './small-rules.ts'
import { REACTION_MS, type SchedulerWorld } from './small-world.ts'

const NODES = ['node-1', 'node-2', 'node-3']
/** There are few names, so that they are used again. */
const PODS = ['a', 'b', 'c', 'd', 'e', 'f', 'shop/a', 'shop/b']
const ZONES = ['east', 'west']
const REQUESTS: readonly Record<string, string>[] = [
  { cpu: '1' },
  { cpu: '1' },
  { cpu: '2' },
  { cpu: '500m', memory: '3Gi' },
]

export async function playRandomStage(world: SchedulerWorld): Promise<void> {
  world.admitPods()
  world.sight.delayMs = REACTION_MS
  for (const name of NODES.slice(0, 2)) addNode(world, name, world.random)
  for (const key of PODS) world.addPod(key, [world.random.pick(REQUESTS)])
  const tried = recordBindings(world)
  world.start()
  await playFaults(world.judge, {
    faults: {
      ...apiFaults(world, { reads: [resources.pods, resources.nodes], writes: [resources.pods] }),
      'refused pod': refusedPod(world),
      'changed target': changedTarget(world, tried),
    },
    changes: { ...changesOfPods(world), ...changesOfNodes(world) },
    beatMs: 1_000,
    restMs: REACTION_MS,
    debts: () => debtsOf(world, tried),
  })
}

/** An admission webhook does this. */
function refusedPod(world: SchedulerWorld): Fault {
  return {
    longestMs: 600_000,
    begin(random) {
      const name = random.pick(PODS.slice(0, 2))
      world.server.refuses = (request) => request.subresource === 'binding' && request.name === name
      return {
        text: `the API server refuses all bindings of pods named ${name}`,
        end() {
          world.server.refuses = () => false
        },
      }
    },
  }
}

/** The node changes while a binding to it is lost. */
function changedTarget(world: SchedulerWorld, tried: readonly TriedBinding[]): Fault {
  return {
    longestMs: 600_000,
    begin(random) {
      const changed = new Set<string>()
      const end = world.addMishaps(({ subresource }) => {
        if (subresource !== 'binding') return undefined
        const { node } = tried.at(-1)!
        if (!changed.has(node) && world.get(resources.nodes, node)) {
          changed.add(node)
          world.judge.note(editNode(world, node, random.pick(Object.values(NODE_EDITS)), random))
        }
        return { type: 'lost request' }
      })
      return { text: 'all bindings are lost on their way, and their nodes change', end }
    },
  }
}

function changesOfPods(world: SchedulerWorld): Record<string, Change> {
  const pickPod = (random: Random, isFit: (pod: Stored<Pod>) => boolean = () => true) => {
    const pods = world.list<Pod>(resources.pods).filter(isFit)
    return pods.length > 0 ? nameOf(random.pick(pods)) : undefined
  }
  const isRunning = ({ spec, status }: Pod) => Boolean(spec?.nodeName) && !/Succeeded|Failed/.test(status?.phase ?? '')

  function putPod(random: Random, key: string, nodeName?: string): string {
    const isReplaced = world.get(resources.pods, key) !== undefined
    if (isReplaced) world.removePod(key)
    const requests = random.pick(REQUESTS)
    const zone = !nodeName && random.chance(0.3) && random.pick(ZONES)
    const schedulerName = random.chance(0.1) ? 'other-scheduler' : 'default-scheduler'
    world.addPod(key, [requests], {
      schedulerName,
      ...(nodeName && { nodeName }),
      ...(zone && { nodeSelector: { zone } }),
    })
    const wishes = `${requests.cpu} CPU${zone ? ` in the zone ${zone}` : ''}`
    return `the pod ${key} is ${isReplaced ? 'replaced by a new one' : 'created'}, for ${wishes}`
  }

  return {
    'new pods': {
      isAlwaysOn: true,
      make(random) {
        const keys = new Set(Array.from({ length: 3 }, () => random.pick(PODS)))
        return [...keys].map((key) => putPod(random, key)).join('; ')
      },
    },
    'empty node': {
      isAlwaysOn: true,
      make(random) {
        const node = random.pick(NODES.slice(0, 2))
        const pods = podsOn(world, node)
        for (const pod of pods) world.removePod(objectKey(pod))
        return pods.length > 0 ? `all pods on ${node} are removed` : undefined
      },
    },
    'pod with a node': {
      make(random) {
        const node = random.pick(NODES)
        return `${putPod(random, random.pick(PODS), node)}, and has the nodeName ${node}`
      },
    },
    'removed pod': {
      make(random) {
        const key = pickPod(random)
        if (key) world.removePod(key)
        return key && `the pod ${key} is removed`
      },
    },
    'deleted pod': {
      make(random) {
        const key = pickPod(random, isRunning)
        if (key) world.delete(resources.pods, key, { gracePeriodSeconds: 3_600 })
        return key && `the deletion of the pod ${key} begins`
      },
    },
    'new phase': {
      make(random) {
        const key = pickPod(random, isRunning)
        const phase = random.pick(['Running', 'Succeeded', 'Failed'])
        if (key) world.change<Pod>(resources.pods, key, ({ status }) => Object.assign(status!, { phase }))
        return key && `the pod ${key} gets the phase ${phase}`
      },
    },
    'label of a pod': {
      canBeSteady: true,
      make(random, repetition) {
        const key = pickPod(random)
        const labels = { round: String(repetition) }
        if (key) world.change<Pod>(resources.pods, key, ({ metadata }) => Object.assign(metadata, { labels }))
        return key && `the pod ${key} gets a new label`
      },
    },
  }
}

/** Changes the node, and returns what it has done. */
type NodeEdit = (node: Stored<Node>, random: Random) => string

const NODE_EDITS: Readonly<Record<string, NodeEdit>> = {
  cordon(node) {
    node.spec = { ...node.spec, unschedulable: !node.spec?.unschedulable }
    return node.spec.unschedulable ? 'becomes unschedulable' : 'is schedulable again'
  },
  readiness({ status }, random) {
    const ready = status!.conditions!.find(({ type }) => type === 'Ready')!
    ready.status = ready.status === 'True' ? random.pick(['False', 'Unknown']) : 'True'
    return `gets the condition Ready: ${ready.status}`
  },
  zone({ metadata }) {
    const zone = ZONES.find((each) => each !== metadata.labels?.zone)!
    metadata.labels = { ...metadata.labels, zone }
    return `moves to the zone ${zone}`
  },
  allocatable({ status }) {
    const cpu = status!.allocatable!.cpu === '2' ? '3' : '2'
    status!.allocatable = { ...status!.allocatable, cpu }
    return `now has ${cpu} CPUs`
  },
}

const relabel: NodeEdit = ({ metadata }) => {
  metadata.labels = { ...metadata.labels, version: metadata.resourceVersion }
  return 'gets a new label'
}

function editNode(world: SchedulerWorld, name: string, edit: NodeEdit, random: Random): string {
  let text = ''
  world.change<Node>(resources.nodes, name, (node) => {
    text = `${name} ${edit(node, random)}`
  })
  return text
}

function changesOfNodes(world: SchedulerWorld): Record<string, Change> {
  const changeOf = (edit: NodeEdit): Change => ({
    make(random) {
      const nodes = world.list<Node>(resources.nodes)
      return nodes.length > 0 ? editNode(world, random.pick(nodes).metadata.name, edit, random) : undefined
    },
  })

  return {
    ...Object.fromEntries(Object.entries(NODE_EDITS).map(([name, edit]) => [name, changeOf(edit)])),
    'label of a node': { ...changeOf(relabel), canBeSteady: true },
    membership: {
      make(random) {
        const name = random.pick(NODES)
        const isThere = world.get(resources.nodes, name) !== undefined
        if (isThere) world.delete(resources.nodes, name)
        else addNode(world, name, random)
        return `${name} ${isThere ? 'is deleted' : 'joins the cluster'}`
      },
    },
  }
}

function addNode(world: SchedulerWorld, name: string, random: Random): void {
  const allocatable = { cpu: random.pick(['2', '3']), memory: '4Gi', pods: random.pick(['2', '110']) }
  world.addNode(name, allocatable, { metadata: { labels: { zone: random.pick(ZONES) } } })
}

interface TriedBinding {
  readonly uid: string
  readonly node: string
}

/** The returned list grows with each binding that the scheduler sends. */
function recordBindings(world: SchedulerWorld): TriedBinding[] {
  const tried: TriedBinding[] = []
  world.onSend(({ subresource, namespace, name }, { body }) => {
    if (subresource !== 'binding') return
    const binding = body as Binding | undefined
    const uid = binding?.metadata?.uid ?? world.uidOf(resources.pods, `${namespace}/${name}`)
    tried.push({ uid, node: String(binding?.target?.name) })
  })
  return tried
}

/** Each pod that fits somewhere must get a node. A scheduler may keep room for a pod wherever it has tried to bind it. */
function* debtsOf(world: SchedulerWorld, tried: readonly TriedBinding[]): Iterable<Debt> {
  const waiting = world.list<Pod>(resources.pods).filter(({ spec }) => !spec?.nodeName)
  for (const node of world.list<Node>(resources.nodes)) {
    const { name } = node.metadata
    const placed = podsOn(world, name)
    const isExpected = ({ metadata }: Stored<Pod>) =>
      tried.some((each) => each.uid === metadata.uid && each.node === name)
    for (const pod of waiting) {
      if (whyNotFitting(pod, node, placed) || whyNotFitting(pod, node, [...placed, ...waiting.filter(isExpected)]))
        continue
      const finding = about(pod.metadata.uid, `The pod ${nameOf(pod)} has no node, although it fits on ${name}.`)
      yield { key: `${pod.metadata.uid} on ${name}`, finding, withinMs: REACTION_MS }
    }
  }
}

function nameOf(pod: Stored<Pod>): string {
  return objectKey(pod).replace(/^default\//, '')
}
