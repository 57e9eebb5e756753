import type { FilterResult, HostPort } from '#kit/contracts/scheduling.ts'
import { hasFreePorts } from '#scheduler/filters/ports.ts'
import { fitsResources } from '#scheduler/filters/resources.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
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
    show({ text: 'On node-1, pods request 4 of 3 CPUs, and 2 of 8 GiB.' })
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
