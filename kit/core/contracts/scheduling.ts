/**
 * The types that the scheduler's parts share: what a node offers, what a plugin may answer, what a decision contains. All of
 * it is plain data, except the two plugin types.
 *
 * Source: kube-scheduler `pkg/scheduler/framework/types.go`, `interface.go`.
 */
import type { Node, Pod } from '../api/objects.ts'

/** Amounts by resource name: `cpu` in millicores, memory and storage in bytes, everything else (pods, GPUs) as a count. */
export type ResourceAmounts = Readonly<Record<string, number>>

/** A port of the node itself that a container uses. `hostIP` "0.0.0.0" stands for all addresses of the node. */
export interface HostPort {
  readonly hostIP: string
  readonly protocol: string
  readonly hostPort: number
}

/** A node and the pods on it, with the sums that filters and scores need. */
export interface NodeInfo {
  readonly name: string
  readonly node: Node
  /** Pods on this node, including assumed ones (their binding is not confirmed yet). */
  readonly pods: readonly Pod[]
  /** Those of `pods` that have affinity or anti-affinity to other pods. */
  readonly podsWithAffinity: readonly Pod[]
  /** What the node can give to pods. `allocatable.pods` is the number of pods that it may run. */
  readonly allocatable: ResourceAmounts
  /** The sum of what the pods on this node request. */
  readonly requested: ResourceAmounts
  /**
   * As `requested`, but a container without requests counts with default amounts. Only scores use it; filters use
   * `requested`.
   */
  readonly requestedForScoring: ResourceAmounts
  readonly usedPorts: readonly HostPort[]
}

/** A pod in the scheduling queue, with what the queue remembers about it. */
export interface QueuedPod {
  readonly pod: Pod
  /** The number of attempts to schedule it. `pop` counts the attempt that it starts. */
  readonly attempts: number
  /** When the pod was added, or when its last attempt failed. Milliseconds since the Unix epoch. */
  readonly sinceMs: number
  /** For the queue's own use: what `pop` puts here, `retryLater` gets back. 0 for a pod that was never popped. */
  readonly movesSeen: number
}

/**
 * Whether the pod may run on the node. If not: the reasons, in kube-scheduler's words, and whether evicting other pods could
 * help.
 */
export type FilterResult =
  | { readonly fits: true }
  | { readonly fits: false; readonly reasons: readonly string[]; readonly evictionMayHelp: boolean }

/** A rule for nodes. Each plugin has its own file; the registry lists them in order. */
export interface FilterPlugin {
  readonly name: string
  /**
   * Returns the rule for this pod, as a function that checks one node. That function is fast. `forPod` itself may be slow:
   * it gets all nodes of the cluster, and may look at each pod on them.
   */
  forPod(pod: Pod, nodes: readonly NodeInfo[]): (node: NodeInfo) => FilterResult
}

/** A preference among the feasible nodes. */
export interface ScorePlugin {
  readonly name: string
  /**
   * Returns one score from 0 to 100 for each feasible node, in the same order; or `undefined` if the plugin has no opinion
   * about this pod.
   */
  score(pod: Pod, feasible: readonly NodeInfo[], all: readonly NodeInfo[]): readonly number[] | undefined
}

/** A score plugin with its weight: its scores are multiplied by it. */
export interface WeightedScore {
  readonly plugin: ScorePlugin
  readonly weight: number
}

/** A node that a filter rejected. */
export interface NodeRejection {
  readonly node: string
  /** The first filter that rejected the node; later filters did not run. */
  readonly plugin: string
  readonly reasons: readonly string[]
  readonly evictionMayHelp: boolean
}

/** The weighted scores of the feasible nodes: `byPlugin[name][i]` and `totals[i]` belong to `nodes[i]`. */
export interface ScoreCard {
  readonly nodes: readonly string[]
  readonly byPlugin: Readonly<Record<string, readonly number[]>>
  readonly totals: readonly number[]
}

/** The result of one scheduling cycle. */
export type SchedulingDecision =
  | {
      readonly scheduled: true
      readonly nodeName: string
      /** Absent if only one node was feasible: then scores are not needed. */
      readonly scores?: ScoreCard | undefined
    }
  | {
      readonly scheduled: false
      /** Why no node fits, as `kubectl describe pod` shows it. Upstream: FitError. */
      readonly message: string
      readonly rejections: readonly NodeRejection[]
    }
