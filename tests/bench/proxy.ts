/**
 * kube-proxy in both modes: how long it takes to write the rules of many Services, and one change among them. Beside it, the bare
 * `iptables-restore` and `nft -f` get the same texts. Each writes into a network namespace of its own, never into the machine's.
 */
import { spawnSync } from 'node:child_process'
import type { EndpointSlice, Service, Stored } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { mergeRules } from '#kit/contracts/proxy-rules.ts'
import { nodePortsRule } from '#proxy/given/base-rules.ts'
import { Fragments } from '#proxy/given/fragments.ts'
import { KernelRules } from '#proxy/given/kernel-rules.ts'
import { KernelTable } from '#proxy/given/nftables/kernel-table.ts'
import { type NodeTable, nodeTable } from '#proxy/given/nftables/table.ts'
import { type Fragment, rulesOfNode, rulesPerService } from '#proxy/given/rules.ts'
import { ServiceStates } from '#proxy/given/service-states.ts'
import { hasTool } from '#testing/tools.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'

const ENDPOINTS_EACH = 3
const CONFIG = { clusterCidr: '10.244.0.0/16' }

/** How kube-proxy writes in this mode, and the bare program. */
interface Mode {
  readonly name: string
  readonly program: readonly string[]
  /** @param write gives a text to the program */
  create(run: Run, write: (text: string) => Promise<void>): Sync
}
/** Runs a program in the network namespace, and returns its output. */
type Run = (command: readonly string[], input?: string) => string
type Sync = (states: ServiceStates) => Promise<void>

const MODES: readonly Mode[] = [
  {
    name: 'iptables',
    program: ['iptables-restore', '--noflush'],
    create(run, restore) {
      const save = async () => run(['iptables-save', '-t', 'nat']) + run(['iptables-save', '-t', 'filter'])
      const kernel = new KernelRules({ save, restore, onReset: () => () => {} }, systemClock, silentLog)
      const rules = new Fragments<Fragment>()
      rules.set('', rulesOfNode())
      rules.set('~', nodePortsRule())
      return async (states) => {
        for (const [key, state] of states.update(undefined)) {
          const perPort = state ? rulesPerService(state.ports, state.endpoints, CONFIG, () => {}) : []
          rules.set(key, mergeRules(...perPort.map((port) => port.rules)))
        }
        await kernel.apply(rules)
      }
    },
  },
  {
    name: 'nftables',
    program: ['nft', '-f', '-'],
    create(run, apply) {
      const list = async () => run(['nft', 'list', 'table', 'ip', 'kube-proxy'])
      const kernel = new KernelTable(
        { list: () => list().catch(() => undefined), apply },
        CONFIG,
        systemClock,
        silentLog,
      )
      const tables = new Fragments<NodeTable>()
      return async (states) => {
        for (const [key, state] of states.update(undefined))
          tables.set(key, state && nodeTable(state.ports, state.endpoints, CONFIG))
        await kernel.apply(tables)
      }
    },
  },
]

export const proxy: Benchmark = {
  name: 'proxy',
  labs: [6],
  about: `Rules for many Services with ${ENDPOINTS_EACH} endpoints each, written into a node's network stack`,

  async run(context) {
    if (!hasTool('iptables') || !hasTool('nft') || process.getuid?.() !== 0)
      return context.note('Not measured: it needs iptables, nftables and root, who can create network namespaces.')
    for (const size of context.quick ? [1_000] : [1_000, 10_000])
      for (const mode of MODES) {
        const title = `${size.toLocaleString('en')} Services, ${mode.name}`
        await context.row(title, () => measure(context, mode, size, title))
      }
  },
}

async function measure(context: BenchContext, mode: Mode, size: number, title: string): Promise<void> {
  const states = new ServiceStates('node-1', () => {})
  for (let number = 0; number < size; number++) {
    states.serviceHandlers.added?.(serviceNumber(number))
    states.sliceHandlers.added?.(sliceNumber(number, ENDPOINTS_EACH))
  }
  const run = createNamespace(context)
  const runBare = createNamespace(context)
  let texts: string[] = []
  const sync = mode.create(run, async (text) => {
    texts.push(text)
    run(mode.program, text)
  })
  for (let number = 0; number <= (context.quick ? 3 : 9); number++) {
    context.signal.throwIfAborted()
    // The smallest step of a rollout: one Service loses one endpoint.
    if (number > 0) states.sliceHandlers.added?.(sliceNumber(number, ENDPOINTS_EACH - 1))
    const what = `${title}: ${number === 0 ? 'all Services' : 'one change'}`
    texts = []
    const startMs = performance.now()
    await sync(states)
    const writtenMs = performance.now()
    for (const text of texts) runBare(mode.program, text)
    context.measured({ what, unit: 'ms', value: writtenMs - startMs })
    const by = `bare ${mode.program[0]}`
    context.measured({ what, unit: 'ms', value: performance.now() - writtenMs, by })
  }
}

let namespaces = 0

/** A network namespace that has only our rules. */
function createNamespace(context: BenchContext): Run {
  const name = `bm-bench-${process.pid}-${++namespaces}`
  execute(['ip', 'netns', 'add', name])
  context.cleanup(() => execute(['ip', 'netns', 'delete', name]))
  return (command, input) => execute(['ip', 'netns', 'exec', name, ...command], input)
}

function execute([program = '', ...args]: readonly string[], input = ''): string {
  const result = spawnSync(program, args, { input, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY })
  if (result.status !== 0) throw result.error ?? new Error(`${args.join(' ')}: ${result.stderr}`)
  return result.stdout
}

/** One in ten also answers on a node port. */
function serviceNumber(number: number): Stored<Service> {
  const isNodePort = number % 10 === 0
  return {
    metadata: metadataOf(`service-${number}`),
    spec: {
      type: isNodePort ? 'NodePort' : 'ClusterIP',
      clusterIP: `10.${96 + (number >> 16)}.${(number >> 8) & 255}.${number & 255}`,
      ports: [{ name: 'http', port: 80, protocol: 'TCP', ...(isNodePort && { nodePort: 30_000 + number / 10 }) }],
    },
  }
}

function sliceNumber(number: number, endpoints: number): Stored<EndpointSlice> {
  return {
    metadata: { ...metadataOf(`service-${number}-x`), labels: { 'kubernetes.io/service-name': `service-${number}` } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints: Array.from({ length: endpoints }, (_, at) => ({
      addresses: [addressOf(number * ENDPOINTS_EACH + at)],
      nodeName: `node-${at + 1}`,
      conditions: { ready: true },
    })),
  }
}

const metadataOf = (name: string) => ({
  name,
  namespace: 'default',
  uid: name,
  resourceVersion: '1',
  creationTimestamp: '',
})

function addressOf(number: number): string {
  return `10.${244 + (number >> 16)}.${(number >> 8) & 255}.${number & 255}`
}
