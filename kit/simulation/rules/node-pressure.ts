/** Rules for a node that is short of memory: which pod its kubelet evicts, and how long it reports the pressure. */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { isActive, priorityOf } from './pod-state.ts'
import { type EndRule, EXCUSED, nameOf, problem, type WriteOf, type WriteRule } from './rule.ts'

/** The priority of the class system-cluster-critical. */
const CRITICAL = 2_000_000_000
/** An evicted pod has stopped, and says so, within this time. */
const EVICTION_MS = 10_000
/** The default of --eviction-pressure-transition-period. */
const TRANSITION_MS = 300_000
const USED_MEMORY = /low on resource: memory\..* was using (\w+),/

function isEviction({ before, after, by }: WriteOf<Pod>): boolean {
  const isEvicted = (pod: Pod | undefined) => USED_MEMORY.test(pod?.status?.message ?? '')
  return by.startsWith('kubelet') && !isEvicted(before) && isEvicted(after)
}

export const evictionOrder: WriteRule<Pod> = {
  name: 'eviction-order',
  statement:
    'A kubelet evicts first the pods that use more memory than they request, of these the less important, ' +
    'and of these the one with the most excess; never a critical pod',
  exception: 'The rule does not judge a kubelet after a fault, and leaves out pods that have only just started.',
  keptBy: ['05-kubelet/eviction.ts#evictionOrder'],
  resource: 'pods',
  appliesTo: isEviction,
  async check(write, { cluster, history, faults }) {
    const victim = write.after!
    if (priorityOf(victim) >= CRITICAL) return `${nameOf(victim)} was evicted, although it is critical`
    if (faults.wasHit(write.by)) return EXCUSED
    const startedBeforeMs = cluster.clock.now() - EVICTION_MS
    const hasRun = ({ status }: Pod) =>
      status?.containerStatuses?.every(({ state }) => Date.parse(state?.running?.startedAt ?? '') < startedBeforeMs)
    const others = ([...history.ofKind('Pod').values()] as Stored<Pod>[])
      .filter(({ spec, metadata }) => spec?.nodeName === victim.spec?.nodeName && metadata.uid !== victim.metadata.uid)
      .filter((pod) => isActive(pod) && hasRun(pod) && priorityOf(pod) < CRITICAL)
    const { containers } = await cluster.nodes.find(({ name }) => name === victim.spec?.nodeName)!.runtime.usage()
    const usedBy = ({ metadata }: Stored<Pod>) =>
      sum(
        containers.filter(({ labels }) => labels[criLabels.podUid] === metadata.uid).map((one) => one.workingSetBytes),
      )
    const own = standingOf(victim, memoryBytes(USED_MEMORY.exec(victim.status!.message!)![1]!))
    const first = others.find((pod) => goesBefore(standingOf(pod, usedBy(pod)), own))
    return first && `${nameOf(victim)} was evicted before ${nameOf(first)}`
  },
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)

interface Standing {
  readonly priority: number
  /** How much more memory the pod uses than it requests. */
  readonly excessBytes: number
}

function standingOf(pod: Pod, usedBytes: number): Standing {
  const requests = pod.spec!.containers.map(({ resources }) => memoryBytes(resources?.requests?.memory ?? 0))
  return { priority: priorityOf(pod), excessBytes: usedBytes - sum(requests) }
}

function goesBefore(one: Standing, other: Standing): boolean {
  if (one.excessBytes > 0 !== other.excessBytes > 0) return one.excessBytes > 0
  return one.priority === other.priority ? one.excessBytes > other.excessBytes : one.priority < other.priority
}

export const pressureLasts: EndRule = {
  name: 'pressure-lasts',
  statement: 'A node reports memory pressure for five minutes after an eviction',
  exception: 'The rule does not judge a kubelet that has had a fault since then. A restart makes it forget.',
  keptBy: ['05-kubelet/eviction.ts#hasPressure'],
  part: { resources: ['nodes'], components: ['kubelet'], quietMs: 5_000 },
  *check({ cluster, history, faults }) {
    const evictions = history
      .since(cluster.elapsedMs - TRANSITION_MS + EVICTION_MS)
      .filter((write) => write.resource === 'pods' && isEviction(write as WriteOf<Pod>))
      .filter(({ by, atMs }) => atMs < cluster.elapsedMs - EVICTION_MS && !faults.wasHit(by, atMs - EVICTION_MS))
    for (const node of cluster.list<Node>(resources.nodes)) {
      const eviction = evictions.find(({ by }) => by === `kubelet-${node.metadata.name}`)
      const pressure = node.status?.conditions?.find(({ type }) => type === 'MemoryPressure')
      if (eviction && pressure?.status === 'False') {
        yield problem(node, `reports no memory pressure, although it has just evicted ${eviction.name}`)
      }
    }
  },
}
