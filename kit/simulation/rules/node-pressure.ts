/** Rules for a node that is short of memory: which pod its kubelet evicts, and how long it reports the pressure. */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { isActive, priorityOf } from './pod-state.ts'
import { type EndRule, type Evidence, EXCUSED, nameOf, problem, type WriteOf, type WriteRule } from './rule.ts'

/** The priority of the class system-cluster-critical. */
const CRITICAL = 2_000_000_000
/** An evicted pod has stopped, and says so, within this time. */
const EVICTION_MS = 10_000
/** The default of --eviction-pressure-transition-period. */
const TRANSITION_MS = 300_000
/** The kubelet writes this into the status of a pod that it evicts. The group is the memory that the pod was using. */
const EVICTION_MESSAGE = /low on resource: memory\..* was using (\w+),/

function isEviction({ before, after, by }: WriteOf<Pod>): boolean {
  const isEvicted = (pod: Pod | undefined) => EVICTION_MESSAGE.test(pod?.status?.message ?? '')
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
  async check(write, evidence) {
    const victim = write.after!
    if (priorityOf(victim) >= CRITICAL) return `${nameOf(victim)} was evicted, although it is critical`
    if (evidence.faults.wasHit(write.by)) return EXCUSED

    const candidates = otherCandidates(victim, evidence)
    const node = evidence.cluster.nodes.find(({ name }) => name === victim.spec?.nodeName)!
    const { containers } = await node.runtime.usage()
    const usedBytesOf = ({ metadata }: Stored<Pod>) => {
      const own = containers.filter(({ labels }) => labels[criLabels.podUid] === metadata.uid)
      return sum(own.map(({ workingSetBytes }) => workingSetBytes))
    }
    const victimStanding = standingOf(victim, usedBytesAtEviction(victim))
    const skipped = candidates.find((pod) => goesBefore(standingOf(pod, usedBytesOf(pod)), victimStanding))
    return skipped && `${nameOf(victim)} was evicted before ${nameOf(skipped)}`
  },
}

/** The pods that the kubelet could have evicted instead. One that has only just started may have missed the decision. */
function otherCandidates(victim: Stored<Pod>, { cluster, history }: Evidence): Stored<Pod>[] {
  const decidedAtMs = cluster.clock.now() - EVICTION_MS
  const ranAtDecision = ({ status }: Pod) =>
    status?.containerStatuses?.every(({ state }) => Date.parse(state?.running?.startedAt ?? '') < decidedAtMs)
  const pods = [...history.ofKind('Pod').values()] as Stored<Pod>[]
  return pods
    .filter(({ spec, metadata }) => spec?.nodeName === victim.spec?.nodeName && metadata.uid !== victim.metadata.uid)
    .filter((pod) => isActive(pod) && ranAtDecision(pod) && priorityOf(pod) < CRITICAL)
}

/** The containers of an evicted pod have stopped, so only the kubelet's message still knows their memory. */
function usedBytesAtEviction(victim: Pod): number {
  const [, amount] = EVICTION_MESSAGE.exec(victim.status!.message!)!
  return memoryBytes(amount!)
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)

/** What decides a pod's place in the order of evictions. */
interface Standing {
  readonly priority: number
  /** How much more memory the pod uses than it requests. */
  readonly excessBytes: number
}

function standingOf(pod: Pod, usedBytes: number): Standing {
  const requests = pod.spec!.containers.map(({ resources }) => memoryBytes(resources?.requests?.memory ?? 0))
  return { priority: priorityOf(pod), excessBytes: usedBytes - sum(requests) }
}

/** Whether the first pod must be evicted before the other one. */
function goesBefore(one: Standing, other: Standing): boolean {
  const exceedsRequest = ({ excessBytes }: Standing) => excessBytes > 0
  if (exceedsRequest(one) !== exceedsRequest(other)) return exceedsRequest(one)
  if (one.priority !== other.priority) return one.priority < other.priority
  return one.excessBytes > other.excessBytes
}

export const pressureLasts: EndRule = {
  name: 'pressure-lasts',
  statement: 'A node reports memory pressure for five minutes after an eviction',
  exception: 'The rule does not judge a kubelet that has had a fault since then. A restart makes it forget.',
  keptBy: ['05-kubelet/eviction.ts#hasPressure'],
  part: { resources: ['nodes'], components: ['kubelet'], quietMs: 5_000 },
  *check({ cluster, history, faults }) {
    // The pod's status and the node's can be written up to EVICTION_MS apart. So the period is shorter at both ends.
    const fromMs = cluster.elapsedMs - TRANSITION_MS + EVICTION_MS
    const untilMs = cluster.elapsedMs - EVICTION_MS
    const evictions = history
      .since(fromMs)
      .filter((write) => write.resource === 'pods' && isEviction(write as WriteOf<Pod>))
      .filter(({ by, atMs }) => atMs < untilMs && !faults.wasHit(by, atMs - EVICTION_MS))
    for (const node of cluster.list<Node>(resources.nodes)) {
      const eviction = evictions.find(({ by }) => by === `kubelet-${node.metadata.name}`)
      const pressure = node.status?.conditions?.find(({ type }) => type === 'MemoryPressure')
      if (eviction && pressure?.status === 'False') {
        yield problem(node, `reports no memory pressure, although it has just evicted ${eviction.name}`)
      }
    }
  },
}
