import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
import { counted } from '#kit/counted.ts'
import { FITS, unschedulable } from '#scheduler/given/filters/filter-result.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { pickCandidate, selectVictims } from '#scheduler/preemption.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { container, node, pod } from '../fixtures.ts'

interface Tenant {
  readonly name: string
  readonly priority: number
  readonly cpus: number
}

interface Cluster {
  /** The pods of each node. They use all its CPUs. */
  readonly nodes: readonly (readonly Tenant[])[]
  /** How many evictions each budget of the pods named db-… allows. */
  readonly budgets?: readonly number[]
  /** Less important pods can make room in place of this one. */
  readonly precious?: string
}

const tenant = (name: string, priority: number, cpus: number): Tenant => ({ name, priority, cpus })
const cpusOf = (tenants: readonly Tenant[]) => tenants.reduce((sum, { cpus }) => sum + cpus, 0)
const namesOf = (tenants: readonly Tenant[]) => tenants.map(({ name }) => name).join(' and ') || 'no pod'
const SHOP = tenant('shop', 10, 3)
const LANES = ['pods (priority, CPUs)', 'evicted']

export const demo: FigureDemo = {
  about:
    'A node with 6 CPUs is full. Its pods are search, report and mail, from the highest priority to the lowest. A pod of the shop outranks them all, and needs 3 CPUs.',
  lanes: [],
  scale: 6,
  tests: ['no more pods are evicted than necessary', 'a small pod stays if a large one must go anyway'],
  play(show) {
    const tenants = [tenant('search', 5, 2), tenant('report', 3, 3), tenant('mail', 1, 1)]
    const cluster = { nodes: [tenants], precious: 'search' }
    const victims = preempt(cluster)
    const after = tenants.filter((each) => !victims.includes(each))
    if (cpusOf(victims) >= SHOP.cpus) after.push(SHOP)
    const bar = (label: string, pods: readonly Tenant[]) => ({
      label,
      parts: pods.map(({ name, cpus }) => ({ amount: cpus, text: name })),
      limit: cpusOf(tenants),
    })
    const rows = [
      { bars: [bar('before', tenants)] },
      { text: `The scheduler evicts ${namesOf(victims)}.`, damage: damageOf(cluster, victims) },
      { bars: [bar('after', after)] },
    ]
    return showRows(show, rows, `The shop's pod runs, and only the pod ${namesOf(victims)} was evicted.`)
  },
}

export const fullNodes: FigureDemo = {
  about: 'A pod of the shop has the priority 10, and needs 3 CPUs. Each row is a different full node.',
  lanes: LANES,
  tests: [
    'only pods with a lower priority are victims',
    'no pod is evicted if the new pod does not fit even then',
    'no more pods are evicted than necessary',
  ],
  play(show) {
    const clusters = [
      { nodes: [[tenant('payment', 10, 3)]] },
      { nodes: [[tenant('payment', 20, 3), tenant('mail', 1, 1)]] },
      { nodes: [[tenant('mail', 1, 2), tenant('search', 5, 3), tenant('report', 3, 1)]], precious: 'search' },
    ]
    return showRows(show, clusters.map(rowOf), 'Only the least important pods go, and only if that helps the shop.')
  },
}

export const guardedDatabase: FigureDemo = {
  about:
    "A pod of the shop has the priority 10, and needs 3 CPUs. All nodes are full, and budgets guard the database's pods.",
  lanes: LANES,
  tests: [
    'a budget allows a number of evictions',
    'a budget counts only the pods',
    'a pod with two budgets',
    'pods that a budget guards are spared first',
  ],
  play(show) {
    const database = tenant('db-1', 1, 3)
    const search = tenant('search', 5, 3)
    const clusters = [
      { nodes: [[database, search]], budgets: [0] },
      { nodes: [[database, search]], budgets: [1], precious: 'search' },
      { nodes: [[database, search]], budgets: [1, 0] },
      { nodes: [[tenant('db-1', 1, 2), tenant('db-2', 1, 1)], [search]], budgets: [1] },
      { nodes: [[database, tenant('mail', 2, 3)], [search]], budgets: [0], precious: 'search' },
      { nodes: [[database]], budgets: [0] },
    ]
    return showRows(show, clusters.map(rowOf), "The shop's pod runs, and a budget is violated only as a last resort.")
  },
}

function rowOf(cluster: Cluster): Row {
  const { nodes, budgets = [] } = cluster
  const victims = preempt(cluster)
  const pods = nodes.map((tenants) =>
    tenants.map(({ name, priority, cpus }) => `${name} (${priority}, ${cpus})`).join(', '),
  )
  const facts = [
    pods.join('; on another node '),
    ...budgets.map((allowed) => `a budget allows ${counted(allowed, 'eviction')}`),
  ]
  return { cells: [facts.join('; '), namesOf(victims)], damage: damageOf(cluster, victims) }
}

function damageOf({ nodes, budgets = [], precious }: Cluster, victims: readonly Tenant[]): string | undefined {
  const isLower = ({ priority }: Tenant) => priority < SHOP.priority
  const canMakeRoom = (mayGo: (each: Tenant) => boolean) =>
    nodes.some((pods) => cpusOf(pods.filter(mayGo)) >= SHOP.cpus)
  if (victims.length === 0) {
    return canMakeRoom(isLower) ? "The shop's pod stays Pending, while less important pods fill the node." : undefined
  }
  const wronged = victims.find((each) => !isLower(each))
  if (wronged) {
    return `The pod ${wronged.name} has the priority ${wronged.priority}, and was evicted. The shop may only preempt pods below ${SHOP.priority}.`
  }
  const spareCpus = cpusOf(victims) - SHOP.cpus
  if (spareCpus < 0) return `The scheduler evicts ${namesOf(victims)}, and the shop's pod still does not fit.`
  const needless = victims.findLast(({ cpus }) => cpus <= spareCpus)
  if (needless) return `The pod ${needless.name} was evicted for nothing: it fits beside the shop's pod.`
  const lost = victims.filter(isDatabase).length
  if (lost > Math.min(...budgets) && canMakeRoom((each) => !isDatabase(each))) {
    return `The database loses ${counted(lost, 'pod')} in violation of its disruption budget, although another pod could have made room.`
  }
  if (victims.some(({ name }) => name === precious))
    return `The pod ${precious} was evicted, although less important pods could have made room.`
  return undefined
}

function preempt({ nodes, budgets = [] }: Cluster): Tenant[] {
  const among = (pods: readonly Pod[]) =>
    nodes.flat().filter(({ name }) => pods.some(({ metadata }) => metadata?.name === name))
  const candidates = nodes.flatMap((tenants, at) => {
    const info = createNodeInfo(node(`node-${at + 1}`, { cpu: `${cpusOf(tenants)}` }), tenants.map(podOf))
    const found = selectVictims(podOf(SHOP), info, budgets.map(budgetOf), ({ requested }) =>
      (requested.cpu ?? 0) / 1000 + SHOP.cpus <= cpusOf(tenants) ? FITS : unschedulable('Insufficient cpu'),
    )
    return found ?? []
  })
  return candidates.length === 0 ? [] : among(pickCandidate(candidates).victims)
}

function isDatabase({ name }: Tenant): boolean {
  return name.startsWith('db-')
}

function podOf(each: Tenant): Pod {
  const { name, priority, cpus } = each
  return pod(name, { priority, containers: [container({ cpu: `${cpus}` })] }, { app: isDatabase(each) ? 'db' : name })
}

function budgetOf(disruptionsAllowed: number, at: number): PodDisruptionBudget {
  return {
    metadata: { name: `budget-${at}`, namespace: 'default', uid: `uid-of-budget-${at}` },
    spec: { selector: { matchLabels: { app: 'db' } } },
    status: { disruptionsAllowed, currentHealthy: 3, desiredHealthy: 3 - disruptionsAllowed, expectedPods: 3 },
  }
}
