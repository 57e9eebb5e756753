/** Pods and nodes in the scheduler's picture: as they are, or as the scheduler has been told. */

import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Amounts, allocatableOf, requestedBy } from '#scheduler/given/small/amounts.ts'
import type { SchedulerWorld } from '../../../../labs/03-scheduler/tests/small-world.ts'
import type { Box, Chip } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'
import { describeWait, misplacedPod } from './blame.ts'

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
/** With more nodes, they stand in several columns. */
const NODES_IN_A_COLUMN = 3

export function drawObjects(world: SchedulerWorld, view: 'true' | 'told', showsRoom: boolean): Box[] {
  const objects = view === 'true' ? world : world.told
  // The pod that came last to a node is the one that hangs over its edge.
  const pods = objects.list<Pod>(resources.pods).sort((a, b) => versionOf(a) - versionOf(b))
  const jsonOfPod = jsonFinder(world, resources.pods)
  const jsonOfNode = jsonFinder(world, resources.nodes)
  const blamedId = view === 'true' ? world.judge.problem?.about?.id : undefined
  const chipOf = (pod: Stored<Pod>, measure: Measure | undefined): Chip => ({
    ...drawPod(pod),
    ...(!showsRoom && isTooLarge(pod, objects.list<Node>(resources.nodes)) && { note: 'fits no node' }),
    ...(pod.metadata.uid === blamedId && { state: 'wrong' }),
    size: measure && !hasEnded(pod) ? requestedBy([pod])[measure.field] / measure.unit || undefined : undefined,
    json: jsonOfPod(pod),
  })
  // A verdict about a node is about its share of the pods.
  const isUneven = objects.list(resources.nodes).some(({ metadata }) => metadata.name === blamedId)
  const fairShare = pods.length / objects.list(resources.nodes).length
  const nodes = objects.list<Node>(resources.nodes).map((node): Box => {
    const own = pods.filter(({ spec }) => spec?.nodeName === node.metadata.name)
    const room = showsRoom ? roomOf(node, own) : undefined
    const hasMisplaced = misplacedPod(world)?.spec?.nodeName === node.metadata.name
    const isCrowded = isUneven && own.length > fairShare
    const chips = own.map((pod) => chipOf(pod, room?.capacity ? room.measure : undefined))
    const isWrong = isCrowded || (view === 'true' && hasMisplaced)
    const words = [
      !isReady(node) && 'not ready',
      node.spec?.unschedulable && 'cordoned',
      textOf(node.metadata.labels),
      room?.text,
    ]
    return {
      id: view === 'true' ? node.metadata.name : undefined,
      title: node.metadata.name,
      note: isUneven ? `${own.length} of all ${pods.length} pods` : words.filter(Boolean).join(' · '),
      look: 'node',
      state: !isReady(node) ? 'off' : isWrong ? 'wrong' : undefined,
      capacity: room?.capacity,
      chips: chips.map((chip, at) => (isCrowded && at >= fairShare ? { ...chip, state: 'wrong' } : chip)),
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
  const caption = view === 'true' ? describeWait(world) : undefined
  return [
    { title: 'waiting pods', chips: waiting, caption, state: caption ? 'wrong' : undefined },
    ...(nodes.length > 0 ? inColumns(nodes) : [{ title: 'no nodes' }]),
  ]
}

function inColumns(nodes: Box[]): Box[] {
  if (nodes.length <= NODES_IN_A_COLUMN) return nodes
  const columns = [0, 1, 2].map((column) => ({ boxes: nodes.filter((_, at) => at % 3 === column) }))
  return [{ isRow: true, boxes: columns }]
}

function drawPod({ metadata, spec, status }: Stored<Pod>): Chip {
  // A small pod has room only for its number.
  const chip = { id: metadata.uid, label: metadata.name.replace(/^pod-/, '') }
  const note = spec?.schedulerName === 'default-scheduler' ? textOf(spec.nodeSelector) : spec?.schedulerName
  if (hasEnded({ status })) return { ...chip, note: status?.phase, state: 'done' }
  if (metadata.deletionTimestamp) return { ...chip, note: 'being deleted', state: 'leaving' }
  return { ...chip, note, state: spec?.nodeName ? 'ready' : 'waiting' }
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

/** Such a pod waits although the nodes are empty. */
function isTooLarge(pod: Pod, nodes: readonly Node[]): boolean {
  const { cpuMillicores } = requestedBy([pod])
  return nodes.length > 0 && nodes.every((node) => allocatableOf(node).cpuMillicores < cpuMillicores)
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
