/**
 * Looks for a node on which evicting pods would make room for a pod. Nothing is evicted yet.
 *
 * Source: kube-scheduler `framework/preemption/preemption.go` (Preempt, DryRunPreemption).
 */
import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
import type { FilterResult, NodeInfo, NodeRejection } from '#kit/contracts/scheduling.ts'
import { summarize } from '#scheduler/fit-error.ts'
import { hasPodAffinity } from '#scheduler/pod-affinity-terms.ts'
import { type Candidate, pickCandidate, selectVictims, whyNotEligible } from '#scheduler/preemption.ts'
import { DEFAULT_ARGS, type PluginArgs } from '../configuration/plugin-args.ts'
import { FITS } from '../filters/filter-result.ts'
import { createNodeInfo } from '../node-info.ts'
import { FILTERS } from '../registry.ts'
import { dependsOnOtherPods } from '../relevance.ts'
import { compareImportance, priorityOf } from './importance.ts'

const NO_VICTIMS = 'No preemption victims found for incoming pod'
const NOT_HELPFUL = 'Preemption is not helpful for scheduling'

export interface PreemptionRequest {
  readonly pod: Pod
  readonly nodes: readonly NodeInfo[]
  /** Why each of the nodes is not feasible. */
  readonly rejections: readonly NodeRejection[]
  readonly budgets: readonly PodDisruptionBudget[]
  /** The node on which the pod has preempted others before. */
  readonly nominatedNodeName: string | undefined
  readonly args?: PluginArgs['DefaultPreemption']
}

export interface PreemptionResult {
  readonly candidate: Candidate | undefined
  /** Why the pod is not scheduled now, as `kubectl describe pod` shows it. */
  readonly message: string
  /** The pod has preempted others, and still waits for them to terminate. */
  readonly isWaiting: boolean
}

export function findCandidate(request: PreemptionRequest): PreemptionResult {
  const { pod, nodes, rejections, budgets, nominatedNodeName, args = DEFAULT_ARGS.DefaultPreemption } = request
  const message = summarize(rejections.map(({ reasons }) => reasons))
  const potential = new Set(rejections.filter(({ evictionMayHelp }) => evictionMayHelp).map(({ node }) => node))
  const nominated = nodes.find(({ name }) => name === nominatedNodeName && potential.has(name))
  const reason = whyNotEligible(pod, nominated)
  if (reason !== undefined) {
    return { candidate: undefined, message: `${message} preemption: ${reason}`, isWaiting: nominated !== undefined }
  }

  const check = filterChangedNode(pod, nodes)
  const share = Math.floor((potential.size * args.minCandidateNodesPercentage) / 100)
  const enough = Math.max(args.minCandidateNodesAbsolute, share, 1)
  const candidates: Candidate[] = []
  const verdicts: (readonly string[])[] = []
  for (const node of nodes) {
    // Budgets are used up in the order of the pods, so the most important one must be the first.
    const sorted = { ...node, pods: node.pods.toSorted(compareImportance) }
    const candidate = potential.has(node.name) ? selectVictims(pod, sorted, budgets, check) : undefined
    if (candidate) candidates.push(candidate)
    else verdicts.push(potential.has(node.name) ? whyNoCandidate(pod, node, check) : [NOT_HELPFUL])
    if (candidates.length >= enough && candidates.some(({ violations }) => violations === 0)) break
  }
  const candidate = candidates.length > 0 ? pickCandidate(candidates) : undefined
  const outcome = candidate ? placementOf(candidate) : summarize(verdicts)
  return { candidate, message: `${message} preemption: ${outcome}`, isWaiting: false }
}

function placementOf({ nodeName, victims }: Candidate): string {
  return `found a potential placement for pod on node ${nodeName}, preempting ${victims.length} victims`
}

/** If there are less important pods, the reasons are those for which the new pod does not fit even without them. */
function whyNoCandidate(pod: Pod, node: NodeInfo, check: (node: NodeInfo) => FilterResult): readonly string[] {
  const staying = node.pods.filter((other) => priorityOf(other) >= priorityOf(pod))
  if (staying.length === node.pods.length) return [NO_VICTIMS]
  const result = check(createNodeInfo(node.node, staying))
  return result.fits ? [NO_VICTIMS] : result.reasons
}

/** Runs the filters on a node that has other pods than in `nodes`. */
function filterChangedNode(pod: Pod, nodes: readonly NodeInfo[]): (changed: NodeInfo) => FilterResult {
  // Most pods depend on others only through the anti-affinity of those: then the other nodes need not be counted each time.
  const counting = dependsOnOtherPods(pod) ? nodes : nodes.filter(({ pods }) => pods.some(hasPodAffinity))
  return (changed) => {
    const all = [...counting.filter(({ name }) => name !== changed.name), changed]
    for (const plugin of FILTERS) {
      const result = plugin.forPod(pod, all)(changed)
      if (!result.fits) return result
    }
    return FITS
  }
}
