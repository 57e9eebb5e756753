/**
 * The scheduler's picture: the API server with pods and nodes, the learner's scheduler, and the wires between them.
 *
 * A lesson can also show the `room` on the nodes, the count of `lists`, and what the scheduler was `told`.
 */
import type { Box, Chip, Picture, Wire } from '#course/lessons/picture.ts'
import { apiWires, jsonFinder } from '#course/lessons/picture-parts.ts'
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Amounts, allocatableOf, requestedBy } from '#scheduler/given/small/amounts.ts'
import { SERVER, YOU } from '#simulation/judge/messages.ts'
import type { SchedulerWorld } from '../../tests/small-world.ts'

interface Measure {
  readonly field: keyof Amounts
  /** So much of the field has the size 1 in the picture. */
  readonly unit: number
  readonly one: string
  readonly many: string
}

const CPU: Measure = { field: 'cpuMillicores', unit: 1_000, one: 'CPU', many: 'CPUs' }
const MEMORY: Measure = { field: 'memoryBytes', unit: 2 ** 30, one: 'GiB', many: 'GiB' }
const PLACES: Measure = { field: 'pods', unit: 1, one: 'pod', many: 'pods' }
/** A node with more room than this is not drawn to scale. */
const MAX_CAPACITY = 8
/** With more nodes, they stand in two columns. */
const NODES_IN_A_COLUMN = 2

export function draw(world: SchedulerWorld, shows: readonly string[]): Picture {
  const showsRoom = shows.includes('room')
  const showsTold = shows.includes('told')
  const server: Box = {
    id: SERVER,
    title: 'API server',
    note: 'what is true',
    look: 'brain',
    grow: showsTold || shows.includes('lists') ? 1.15 : 2.6,
    boxes: drawObjects(world, 'true', showsRoom),
  }
  const { thrown, problem } = world.judge
  const scheduler: Box = {
    id: YOU,
    title: 'Your scheduler',
    note: showsTold ? 'what it has been told' : undefined,
    look: 'yours',
    grow: showsTold || shows.includes('lists') ? 1.15 : 0.8,
    state: problem && thrown ? 'wrong' : undefined,
    caption: problem && thrown ? 'It has thrown an error.' : undefined,
    boxes: [
      ...(showsTold ? drawObjects(world, 'told', showsRoom) : []),
      ...(shows.includes('lists') ? drawLists(world) : []),
    ],
  }
  const [toYou, toServer] = apiWires(world)
  return [server, toYou, withWrongBinding(world, toServer), scheduler]
}

function drawObjects(world: SchedulerWorld, view: 'true' | 'told', showsRoom: boolean): Box[] {
  const objects = view === 'true' ? world : world.told
  // The pod that came last to a node is the one that hangs over its edge.
  const pods = objects.list<Pod>(resources.pods).sort((a, b) => versionOf(a) - versionOf(b))
  const jsonOfPod = jsonFinder(world, resources.pods)
  const jsonOfNode = jsonFinder(world, resources.nodes)
  const chipOf = (pod: Stored<Pod>, measure: Measure | undefined): Chip => ({
    ...drawPod(pod),
    ...(view === 'true' && isBlamed(world, pod) && { state: 'wrong' }),
    size: measure && !hasEnded(pod) ? requestedBy([pod])[measure.field] / measure.unit || undefined : undefined,
    json: jsonOfPod(pod),
  })
  const nodes = objects.list<Node>(resources.nodes).map((node): Box => {
    const own = pods.filter(({ spec }) => spec?.nodeName === node.metadata.name)
    const room = showsRoom ? roomOf(node, own) : undefined
    const isWrong = view === 'true' && own.some(({ metadata }) => metadata.uid === world.misplacedUid)
    const words = [!isReady(node) && 'not ready', node.spec?.unschedulable && 'cordoned', labelsOf(node), room?.text]
    return {
      title: node.metadata.name,
      note: words.filter(Boolean).join(' · '),
      look: 'node',
      state: !isReady(node) ? 'off' : isWrong ? 'wrong' : undefined,
      capacity: room?.capacity,
      chips: own.map((pod) => chipOf(pod, room?.capacity ? room.measure : undefined)),
      json: jsonOfNode(node),
    }
  })
  const unknownNames = new Set(pods.flatMap(({ spec }) => spec?.nodeName ?? []))
  for (const { title } of nodes) unknownNames.delete(title!)
  for (const name of unknownNames) {
    const chips = pods.filter(({ spec }) => spec?.nodeName === name).map((pod) => chipOf(pod, undefined))
    nodes.push({ title: name, note: view === 'true' ? 'no such node' : 'unknown', look: 'plain', state: 'off', chips })
  }
  const waiting = pods.filter(({ spec }) => !spec?.nodeName).map((pod) => chipOf(pod, showsRoom ? CPU : undefined))
  return [{ title: 'waiting pods', chips: waiting }, ...(nodes.length > 0 ? inColumns(nodes) : [{ title: 'no nodes' }])]
}

function inColumns(nodes: Box[]): Box[] {
  if (nodes.length <= NODES_IN_A_COLUMN) return nodes
  const half = Math.ceil(nodes.length / 2)
  return [{ isRow: true, boxes: [{ boxes: nodes.slice(0, half) }, { boxes: nodes.slice(half) }] }]
}

function drawPod({ metadata, spec, status }: Stored<Pod>): Chip {
  const chip = { id: metadata.uid, label: metadata.name }
  const note = spec?.schedulerName === 'default-scheduler' ? textOf(spec.nodeSelector) : spec?.schedulerName
  if (hasEnded({ status })) return { ...chip, note: status?.phase, state: 'done' }
  if (metadata.deletionTimestamp) return { ...chip, note: 'being deleted', state: 'leaving' }
  return { ...chip, note, state: spec?.nodeName ? 'ready' : 'waiting' }
}

/** Whether the verdict is about this pod: it is on the wrong node, or it has waited for too long. */
function isBlamed({ judge, misplacedUid }: SchedulerWorld, { metadata }: Stored<Pod>): boolean {
  if (misplacedUid) return metadata.uid === misplacedUid
  return judge.problem?.message.includes(`The pod ${metadata.name} `) ?? false
}

/** The request that has broken a rule stays on the wire. */
function withWrongBinding(world: SchedulerWorld, wire: Wire): Wire {
  const pod = world.list<Pod>(resources.pods).find(({ metadata }) => metadata.uid === world.misplacedUid)
  if (!pod) return wire
  const label = `bind ${pod.metadata.name} to ${pod.spec?.nodeName}`
  return { ...wire, messages: [{ id: 'wrong-binding', label, state: 'wrong' }, ...(wire.messages ?? [])] }
}

/** Of CPU, memory and places for pods, the one that is fullest. */
function roomOf(node: Node, pods: readonly Pod[]): { measure: Measure; text: string; capacity: number | undefined } {
  const needed = requestedBy(pods.filter((pod) => !hasEnded(pod)))
  const available = allocatableOf(node)
  const shareOf = ({ field }: Measure) => needed[field] / available[field]
  const measure = [CPU, MEMORY, PLACES].reduce((fullest, each) => (shareOf(each) > shareOf(fullest) ? each : fullest))
  const capacity = available[measure.field] / measure.unit
  return {
    measure,
    text: `${needed[measure.field] / measure.unit} of ${capacity} ${capacity === 1 ? measure.one : measure.many}`,
    capacity: capacity <= MAX_CAPACITY ? capacity : undefined,
  }
}

/** A chip for each list, so that polling piles them up. */
function drawLists({ requests, judge }: SchedulerWorld): Box[] {
  const lists = requests.filter(({ verb }) => verb === 'list')
  const isBlamed = judge.problem?.message.includes(' lists ')
  const chips = lists.map(
    ({ resource }, at): Chip => ({
      id: `list-${at}`,
      label: `all ${resource?.plural}`,
      state: isBlamed ? 'wrong' : undefined,
    }),
  )
  return [{ title: 'whole lists that it has asked for', look: 'plain', state: isBlamed ? 'wrong' : undefined, chips }]
}

function labelsOf({ metadata }: Node): string {
  return textOf(metadata?.labels)
}

function textOf(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map((label) => label.join('='))
    .join(' ')
}

function versionOf({ metadata }: Stored<Pod>): number {
  return Number(metadata.resourceVersion)
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}
