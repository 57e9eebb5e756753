/** `kubectl top`: what the kubelets have measured, from the metrics API. */
import type { ApiObject, Node } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { alignTabs } from '../columns.ts'
import { fail, type Program } from '../program.ts'
import { command, type Kubectl } from './kubectl.ts'

type Usage = { readonly cpu: string; readonly memory: string }
type Metrics = ApiObject & { readonly usage: Usage; readonly containers: readonly { name: string; usage: Usage }[] }
interface Row {
  readonly cells: readonly unknown[]
  readonly cpu: number
  readonly memory: number
}

const FLAGS = 'l|selector= sort-by= no-headers'

export const TOP: Record<string, Program> = {
  'node|nodes|no': command({ usage: '[NODE]', flags: FLAGS, run: topNodes }),
  'pod|pods|po': command({ usage: '[POD]', flags: `${FLAGS} A|all-namespaces containers`, run: topPods }),
}

async function topNodes(kubectl: Kubectl): Promise<void> {
  const [name] = kubectl.args.words
  const nodes = await kubectl.list<Node>(resources.nodes, '', {
    labelSelector: kubectl.args.get('selector'),
    fieldSelector: name && `metadata.name=${name}`,
  })
  const measured = new Map((await metricsOf(kubectl, 'nodes')).map(({ metadata, usage }) => [metadata?.name, usage]))
  const rows = nodes.map((node) => nodeRow(node, measured.get(node.metadata?.name)))
  print(kubectl, ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], rows)
}

function nodeRow({ metadata, status }: Node, usage: Usage | undefined): Row {
  if (!usage) return { cpu: 0, memory: 0, cells: [metadata?.name, ...Array(4).fill('<unknown>')] }
  const used = sum([usage])
  const whole = sum([status?.allocatable as Usage])
  const [cpu, memory] = amounts(used)
  const share = (of: 'cpu' | 'memory') => `${Math.floor((100 * used[of]) / whole[of])}%`
  return { ...used, cells: [metadata?.name, cpu, share('cpu'), memory, share('memory')] }
}

async function topPods(kubectl: Kubectl): Promise<void> {
  const { args, namespace } = kubectl
  const inAll = args.has('all-namespaces')
  const byContainer = args.has('containers')
  const rows: Row[] = []
  for (const { metadata, containers } of await metricsOf(kubectl, inAll ? 'pods' : `namespaces/${namespace}/pods`)) {
    const names = inAll ? [metadata?.namespace, metadata?.name] : [metadata?.name]
    if (byContainer) rows.push(...containers.map(({ name, usage }) => usageRow([...names, name], [usage])))
    else
      rows.push(
        usageRow(
          names,
          containers.map(({ usage }) => usage),
        ),
      )
  }
  const header = ['NAME', 'CPU(cores)', 'MEMORY(bytes)']
  if (byContainer) header.unshift('POD')
  if (inAll) header.unshift('NAMESPACE')
  print(kubectl, header, rows)
}

function usageRow(names: readonly unknown[], usages: readonly Usage[]): Row {
  const used = sum(usages)
  return { ...used, cells: [...names, ...amounts(used)] }
}

async function metricsOf(kubectl: Kubectl, place: string): Promise<Metrics[]> {
  const path = `/apis/metrics.k8s.io/v1beta1/${[place, ...kubectl.args.words.slice(0, 1)].join('/')}`
  const answer = await kubectl.request<Metrics & { items?: Metrics[] }>('GET', path, {
    query: { labelSelector: kubectl.args.get('selector') },
  })
  return answer.items ?? [answer]
}

function sum(usages: readonly Usage[]): Omit<Row, 'cells'> {
  return {
    cpu: usages.reduce((total, { cpu }) => total + cpuMillicores(cpu), 0),
    memory: usages.reduce((total, { memory }) => total + memoryBytes(memory), 0),
  }
}

function amounts({ cpu, memory }: Omit<Row, 'cells'>): string[] {
  return [`${cpu}m`, `${Math.floor(memory / 2 ** 20)}Mi`]
}

function print({ args, io }: Kubectl, header: readonly string[], rows: Row[]): void {
  const by = args.get('sort-by')
  if (by !== undefined && by !== 'cpu' && by !== 'memory') fail('--sort-by accepts only cpu or memory')
  if (rows.length === 0) fail('metrics not available yet')
  const lines = rows.sort((a, b) => (by ? b[by] - a[by] : 0)).map(({ cells }) => cells)
  io.out(
    alignTabs(
      (args.has('no-headers') ? lines : [header, ...lines]).map((cells) => `${cells.join('\t')}\t\n`).join(''),
      3,
      6,
    ),
  )
}
