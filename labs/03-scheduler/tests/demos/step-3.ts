import type { FilterResult, HostPort } from '#kit/contracts/scheduling.ts'
import { hasFreePorts } from '#scheduler/filters/ports.ts'
import { fitsResources } from '#scheduler/filters/resources.ts'
import type { Bar, FigureDemo, Show } from '#testing/demo.ts'
import { container, GIB, nodeInfo, pod, reasonsOf } from '../fixtures.ts'

const LANES = ['pod', 'it requests', 'the filter says']

interface Candidate {
  readonly name: string
  readonly wants: string
  readonly canRun: boolean
  readonly result: FilterResult
}

export const demo: FigureDemo = {
  about: 'One node has lost a CPU, and another is half full. The filter judges four pods, each on its own.',
  lanes: LANES,
  tests: ['does not request cannot be insufficient', 'extended resources such as GPUs', 'up to the last millicore'],
  play(show) {
    const allocatable = { cpu: 3000, memory: 8 * GIB, pods: 110 }
    const node = nodeInfo('node-1', {}, { allocatable, requested: { cpu: 4000, memory: 2 * GIB } })
    const healthy = nodeInfo('node-2', {}, { requested: { memory: 4 * GIB } })
    show({ text: 'node-1 has 3 CPUs, and its pods request 4. It has 6 GiB free.' })
    const first = judge(show, [
      { name: 'shop', wants: 'half a CPU', canRun: false, result: fitsResources({ cpu: 500 }, node) },
      { name: 'mailer', wants: '1 GiB, 0 CPUs', canRun: true, result: fitsResources({ cpu: 0, memory: GIB }, node) },
    ])
    show({ text: 'On node-2, pods request 4 of 8 GiB. It has no GPU.' })
    const second = judge(show, [
      { name: 'search', wants: '4 GiB', canRun: true, result: fitsResources({ memory: 4 * GIB }, healthy) },
      { name: 'photos', wants: '1 GPU', canRun: false, result: fitsResources({ 'example.com/gpu': 1 }, healthy) },
    ])
    return outcomeOf([...first, ...second])
  },
}

export const unusedGpus: FigureDemo = {
  about: 'A node has 2 GPUs, which no pod has requested yet, and half of its 8 GiB are free. It has no FPGA.',
  lanes: LANES,
  tests: ['extended resources such as GPUs', 'up to the last millicore'],
  play(show) {
    const allocatable = { memory: 8 * GIB, 'example.com/gpu': 2, pods: 110 }
    const node = nodeInfo('node-3', {}, { allocatable, requested: { memory: 4 * GIB } })
    const mistakes = judge(show, [
      { name: 'photos', wants: '2 GPUs', canRun: true, result: fitsResources({ 'example.com/gpu': 2 }, node) },
      { name: 'videos', wants: '3 GPUs', canRun: false, result: fitsResources({ 'example.com/gpu': 3 }, node) },
      { name: 'search', wants: '5 GiB', canRun: false, result: fitsResources({ memory: 5 * GIB }, node) },
      { name: 'prices', wants: '1 FPGA', canRun: false, result: fitsResources({ 'example.com/fpga': 1 }, node) },
    ])
    return outcomeOf(mistakes)
  },
}

/** In millicores. The usage is an assumption of this demo: a scheduler never learns it. */
const TENANTS = [
  { name: 'search', requests: 2000, atMidnight: 100, atNoon: 1900 },
  { name: 'database', requests: 1200, atMidnight: 100, atNoon: 1200 },
  { name: 'shop', requests: 700, atMidnight: 100, atNoon: 700 },
]

export const idleNode: FigureDemo = {
  about: "At midnight, a node's pods request 3.9 of its 4 CPUs, and use almost nothing. A new pod requests half a CPU.",
  lanes: [],
  scale: 4500,
  tests: ['up to the last millicore'],
  play(show) {
    const newPod = { amount: 500, text: 'new' }
    const requested = TENANTS.map(({ name, requests }) => ({ amount: requests, text: name }))
    const sumOf = (parts: Bar['parts']) => parts.reduce((sum, { amount }) => sum + amount, 0)
    const bar = (label: string, parts: Bar['parts']) => ({
      label: `${label}: ${sumOf(parts) / 1000}`,
      parts,
      limit: 4000,
    })
    const midnight = TENANTS.map(({ atMidnight }) => ({ amount: atMidnight }))
    const noon = TENANTS.map(({ name, atNoon }) => ({ amount: atNoon, text: name }))
    show({ text: "What the pods use of the node's 4 CPUs", bars: [bar('at midnight', midnight), bar('at noon', noon)] })

    const result = fitsResources(
      { cpu: newPod.amount },
      nodeInfo('node-1', {}, { requested: { cpu: sumOf(requested) } }),
    )
    const bars = [bar('all day', requested), bar('one pod more', [...requested, newPod])]
    show({ text: 'What they request, which is all that the scheduler sees', bars, harm: result.fits })
    if (result.fits) return 'The new pod is accepted, so the node will be short of CPU at noon.'
    return `The new pod is refused, even at midnight: ${reasonsOf(result)}.`
  },
}

export const hostPorts: FigureDemo = {
  about: 'A pod on the node uses the host port 53/UDP on 127.0.0.1. The filter judges three more, each on its own.',
  lanes: LANES,
  tests: ['two host ports collide if', 'is free if only its number is in use'],
  play(show) {
    const node = nodeInfo('node-1', {}, { usedPorts: [{ hostPort: 53, protocol: 'UDP', hostIP: '127.0.0.1' }] })
    const asksFor = (protocol: HostPort['protocol'], hostIP: string) => {
      const ports = [{ containerPort: 53, hostPort: 53, protocol, hostIP }]
      const result = hasFreePorts(pod('dns', { containers: [{ ...container(), ports }] }), node)
      return { wants: `53/${protocol} on ${hostIP}`, result }
    }
    const mistakes = judge(show, [
      { name: 'dns-1', canRun: true, ...asksFor('TCP', '0.0.0.0') },
      { name: 'dns-2', canRun: false, ...asksFor('UDP', '0.0.0.0') },
      { name: 'dns-3', canRun: true, ...asksFor('UDP', '10.0.0.1') },
    ])
    return outcomeOf(mistakes)
  },
}

export const twoShortages: FigureDemo = {
  about: "The shop's pod is Pending, because the only node is full. You add what the filter says is missing.",
  lanes: LANES,
  tests: ['every missing resource is named'],
  play(show) {
    const node = nodeInfo('node-1', {}, { requested: { cpu: 4000, memory: 8 * GIB } })
    const reasons = reasonsOf(fitsResources({ cpu: 500, memory: GIB }, node))
    const unnamed = ['cpu', 'memory'].find((resource) => !reasons.includes(resource))
    show({ text: 'On node-1, pods request 4 of 4 CPUs, and 8 of 8 GiB.' })
    show({ cells: ['shop', 'half a CPU, 1 GiB', reasons], harm: unnamed !== undefined })
    return unnamed ? `The shop still cannot run: nobody told you that ${unnamed} is missing.` : 'The shop can run now.'
  },
}

export const podLimit: FigureDemo = {
  about: 'Two nodes have plenty of CPU, and may each run 3 pods. The filter judges the same small pod on both.',
  lanes: LANES,
  tests: ['allowed to run one more pod'],
  play(show) {
    const mistakes = [2, 3].flatMap((count) => {
      const pods = Array.from({ length: count }, (_, index) => pod(`web-${index}`))
      const node = nodeInfo(`node-${count}`, {}, { allocatable: { cpu: 4000, pods: 3 }, pods })
      show({ text: `${node.name} runs ${count} of at most 3 pods.` })
      return judge(show, [
        { name: 'shop', wants: 'half a CPU', canRun: count < 3, result: fitsResources({ cpu: 500 }, node) },
      ])
    })
    return outcomeOf(mistakes)
  },
}

/** Shows a row for each pod, and returns a sentence for each wrong answer. */
function judge(show: Show, candidates: readonly Candidate[]): string[] {
  return candidates.flatMap(({ name, wants, canRun, result }) => {
    const harm = result.fits !== canRun
    show({ cells: [name, wants, reasonsOf(result)], harm })
    if (!harm) return []
    return `The ${name} pod is ${canRun ? 'refused by a node that could' : 'sent to a node that cannot'} run it.`
  })
}

function outcomeOf(mistakes: readonly string[]): string {
  return mistakes.join(' ') || 'The filter accepts exactly the pods that the node can run.'
}
