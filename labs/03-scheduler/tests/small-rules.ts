/** Whether a pod may be bound to a node, by what the scheduler can have seen. */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'

const MEASURES = [
  ['cpu', cpuMillicores, (millicores: number) => `${millicores}m`],
  ['memory', memoryBytes, (bytes: number) => `${bytes / 2 ** 20}Mi`],
] as const

export class BindingRules {
  readonly #world: FakeCluster
  /** By the name of a node: its earlier versions, and when each one was replaced. */
  readonly #oldNodes = new Map<string, { node: Node; untilMs: number }[]>()
  /** By the uid of a pod: when it got its node, and the start of the scheduler's process that has bound it, if any. */
  readonly #placements = new Map<string, { atMs: number; binderStartMs: number | undefined }>()

  constructor(world: FakeCluster) {
    this.#world = world
    world.onChange<Node>(resources.nodes, ({ before }) => {
      if (!before) return
      const { name } = before.metadata
      this.#oldNodes.set(name, [...(this.#oldNodes.get(name) ?? []), { node: before, untilMs: world.elapsedMs }])
    })
    world.onChange<Pod>(resources.pods, ({ isYours, before, after }) => {
      if (!after?.spec?.nodeName || before?.spec?.nodeName) return
      const binderStartMs = isYours ? world.sight.startBefore(world.server.presentWriteSentMs) : undefined
      this.#placements.set(after.metadata.uid, { atMs: world.elapsedMs, binderStartMs })
    })
  }

  /** Judges the binding that the API server is carrying out. */
  whyWrong(pod: Stored<Pod>, nodeName: string): string | undefined {
    const { sight, server } = this.#world
    const oldestMs = sight.oldestViewMs(server.presentWriteSentMs)
    const startMs = sight.startBefore(server.presentWriteSentMs)
    const known = podsOn(this.#world, nodeName).filter(({ metadata }) => {
      const { atMs, binderStartMs } = this.#placements.get(metadata.uid)!
      return atMs <= oldestMs || binderStartMs === startMs
    })
    const problem = whyNotFitting(pod, this.#world.get<Node>(resources.nodes, nodeName), known)
    const views = (this.#oldNodes.get(nodeName) ?? []).filter(({ untilMs }) => untilMs > oldestMs)
    return views.some(({ node }) => !whyNotFitting(pod, node, known)) ? undefined : problem
  }
}

/** The pods that take room on a node. */
export function podsOn(world: FakeCluster, nodeName: string): Stored<Pod>[] {
  return world
    .list<Pod>(resources.pods)
    .filter(({ spec, status }) => spec?.nodeName === nodeName && !/Succeeded|Failed/.test(status?.phase ?? ''))
}

/** @param neighbours the pods on the node, with or without this one */
export function whyNotFitting(
  pod: Stored<Pod>,
  node: Node | undefined,
  neighbours: readonly Stored<Pod>[],
): string | undefined {
  const { schedulerName, nodeSelector = {} } = pod.spec!
  if (schedulerName !== 'default-scheduler') return `its schedulerName is ${schedulerName}`
  if (!node) return 'there is no such node'
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')?.status
  if (ready !== 'True') return `the node's condition Ready is ${ready ?? 'missing'}`
  if (node.spec?.unschedulable) return 'the node is unschedulable'
  if (!matchesLabels(nodeSelector, node.metadata?.labels)) return `its nodeSelector is ${JSON.stringify(nodeSelector)}`

  const all = [...neighbours.filter(({ metadata }) => metadata.uid !== pod.metadata.uid), pod]
  const names = all.map(({ metadata }) => metadata.name).join(', ')
  const allocatable = node.status!.allocatable!
  if (all.length > Number(allocatable.pods))
    return `the node has room for ${allocatable.pods} pods, and now has ${names}`
  for (const [resource, parse, unit] of MEASURES) {
    const containers = all.flatMap(({ spec }) => spec!.containers)
    const sum = containers.reduce((total, { resources }) => total + parse(resources?.requests?.[resource] ?? '0'), 0)
    if (sum <= parse(allocatable[resource]!)) continue
    return `the node has ${resource} ${allocatable[resource]}, and its pods (${names}) now request ${unit(sum)}`
  }
  return undefined
}
