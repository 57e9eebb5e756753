import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import { counted } from '#kit/counted.ts'
import { topologySpreadFilter } from '#scheduler/filters/topology-spread.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { inNamespace, nodeInfo, pod } from '../fixtures.ts'

const REPLICAS = 6
const ZONES = ['zone a', 'zone b', 'zone c']
const SHOP = { app: 'shop' }
const BY_ZONE: TopologySpreadConstraint = {
  maxSkew: 1,
  topologyKey: 'zone',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: SHOP },
}
const BY_HOST = { ...BY_ZONE, topologyKey: 'kubernetes.io/hostname' }

interface Machine {
  readonly zone?: string
  readonly disk?: string
  readonly isFull?: boolean
  readonly pods?: readonly Pod[]
}

const A = { zone: 'zone a' }
const B = { zone: 'zone b' }
const C = { zone: 'zone c' }

const newPod = (constraints = [BY_ZONE], labels = SHOP) =>
  pod('new', { topologySpreadConstraints: constraints, nodeSelector: { disk: 'ssd' } }, labels)

export const demo: FigureDemo = {
  about:
    'The shop starts 6 pods, with a maxSkew of 1 over three zones. Zone a has the largest nodes, so the scores prefer it, and then zone b.',
  lanes: ZONES,
  tests: ['the pods of each domain are counted', 'a domain is compared with', 'no domain may have more than maxSkew'],
  play(show) {
    const machines = [A, A, B, C]
    const zones = place(newPod(), machines).map((at) => machines[at]!.zone)
    let risk = ''
    let worstSkew = 0
    for (const last of zones.keys()) {
      const counts = ZONES.map((zone) => countOf(zone, zones.slice(0, last + 1)))
      const cells = counts.map((count) => '● '.repeat(count).trim() || 'none')
      const most = Math.max(...counts)
      const skew = most - Math.min(...counts)
      show({ cells, harm: skew > BY_ZONE.maxSkew })
      worstSkew = Math.max(worstSkew, skew)
      if (skew === worstSkew) {
        const lost = most === last + 1 ? 'all its' : `${most} of its ${last + 1}`
        risk = `If ${ZONES[counts.indexOf(most)]} fails, the shop loses ${lost} pods.`
      }
    }
    if (zones.length === REPLICAS) {
      return worstSkew > BY_ZONE.maxSkew
        ? risk
        : 'The pods are spread evenly, so the shop survives the loss of any zone.'
    }
    show({ text: 'Every node is refused for the next pod.', harm: true })
    return `All zones have room, but the shop is left with ${counted(REPLICAS - zones.length, 'Pending pod')}.`
  },
}

interface Cluster {
  readonly what: string
  readonly machines: readonly Machine[]
  readonly template?: Pod
  /** How many of the new pods the manifest allows to run, and how many of them on one node. */
  readonly running: number
  readonly mostOnNode: number
}

const oldPod = pod('old', {}, SHOP)
const terminating = { ...oldPod, metadata: { ...oldPod.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } }
const CLUSTERS: readonly Cluster[] = [
  {
    what: "the shop's node selector excludes zone c",
    machines: [A, B, { ...C, disk: 'hdd' }],
    running: 6,
    mostOnNode: 3,
  },
  { what: 'the first node has no zone', machines: [{}, A, B], running: 6, mostOnNode: 3 },
  {
    what: 'zone c has only unrelated or terminating pods',
    machines: [A, B, { ...C, pods: [pod('search'), inNamespace('test', oldPod), terminating] }],
    running: 6,
    mostOnNode: 2,
  },
  {
    what: 'zone c is full, and maxSkew is 2',
    machines: [A, B, { ...C, isFull: true }],
    template: newPod([{ ...BY_ZONE, maxSkew: 2 }]),
    running: 4,
    mostOnNode: 2,
  },
  {
    what: 'two zones exist, and minDomains is 3',
    machines: [A, B],
    template: newPod([{ ...BY_ZONE, minDomains: 3 }]),
    running: 2,
    mostOnNode: 1,
  },
  {
    what: 'two zones exist, and minDomains is 2',
    machines: [A, B],
    template: newPod([{ ...BY_ZONE, minDomains: 2 }]),
    running: 6,
    mostOnNode: 3,
  },
  {
    what: 'the shop also spreads over hosts, and one host has no zone',
    machines: [A, A, B, B, {}],
    template: newPod([BY_ZONE, BY_HOST]),
    running: 6,
    mostOnNode: 2,
  },
  {
    what: 'zone b is full, and the new pods do not match the labelSelector',
    machines: [
      { ...A, pods: [oldPod] },
      { ...B, isFull: true },
    ],
    template: newPod([BY_ZONE], { app: 'invoices' }),
    running: 6,
    mostOnNode: 6,
  },
]

export const unevenClusters: FigureDemo = {
  about: 'The shop starts 6 pods, with a maxSkew of 1 over zones. Each row is a different cluster.',
  lanes: ['the cluster', 'new pods on each node', 'Pending'],
  tests: [
    'the pods of each domain are counted',
    'no domain may have more than maxSkew',
    'the new pod counts only if',
    'all constraints must hold',
    'a node counts only if it has the labels',
    'nodes that the pod cannot use do not count',
    'with fewer domains than minDomains',
  ],
  play: (show) => showRows(show, CLUSTERS.map(spread), 'The shop is spread as its manifest demands in each cluster.'),
}

function spread({ what, machines, template = newPod(), running, mostOnNode }: Cluster): Row {
  const placed = place(template, machines)
  const counts = machines.map((_, at) => countOf(at, placed))
  const cells = [what, counts.join(', '), String(REPLICAS - placed.length)]
  const most = Math.max(...counts)
  if (placed.some((at) => !machines[at]!.zone))
    return { cells, damage: 'A pod of the shop lands on a node that has no zone label.' }
  if (placed.length < running)
    return {
      cells,
      damage: `The shop has ${counted(running - placed.length, 'Pending pod')} that its constraints would allow to run.`,
    }
  if (most > mostOnNode)
    return {
      cells,
      damage: `One node gets ${most} of the shop's pods, although the constraints allow only ${mostOnNode}.`,
    }
  return { cells }
}

/** Puts each replica on the first feasible machine, and returns the positions of these machines. */
function place(template: Pod, machines: readonly Machine[]): number[] {
  const placed: number[] = []
  while (placed.length < REPLICAS) {
    const nodes = machines.map(({ zone, disk = 'ssd', pods = [] }, at) => {
      const added = placed.filter((each) => each === at).map(() => template)
      return nodeInfo(`node-${at + 1}`, { labels: { disk, ...(zone && { zone }) } }, { pods: [...pods, ...added] })
    })
    const check = topologySpreadFilter.forPod(template, nodes)
    const chosen = machines.findIndex(
      ({ isFull, disk = 'ssd' }, at) => !isFull && disk === 'ssd' && check(nodes[at]!).fits,
    )
    if (chosen < 0) break
    placed.push(chosen)
  }
  return placed
}

function countOf<T>(wanted: T, all: readonly T[]): number {
  return all.filter((each) => each === wanted).length
}
