/**
 * The arguments of plugins that can be set in `pluginConfig`.
 *
 * Source: Kubernetes documentation "kube-scheduler Configuration (v1)"; `pkg/scheduler/apis/config/v1/defaults.go`.
 */
import { anything, checkSettings, type Known, oneOf, wholeNumber } from './settings.ts'

export interface PluginArgs {
  readonly DefaultPreemption: {
    /** The search for victims ends when candidates are found on this part of the nodes … */
    readonly minCandidateNodesPercentage: number
    /** … but on at least this many. */
    readonly minCandidateNodesAbsolute: number
  }
  readonly NodeResourcesFit: { readonly scoringStrategy: { readonly type: 'LeastAllocated' | 'MostAllocated' } }
  /** `System` spreads the pods of a workload by default. `List` does not, because its list must be empty here. */
  readonly PodTopologySpread: { readonly defaultingType: 'System' | 'List' }
  readonly VolumeBinding: { readonly bindTimeoutSeconds: number }
}

export const DEFAULT_ARGS: PluginArgs = {
  DefaultPreemption: { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 100 },
  NodeResourcesFit: { scoringStrategy: { type: 'LeastAllocated' } },
  PodTopologySpread: { defaultingType: 'System' },
  VolumeBinding: { bindTimeoutSeconds: 600 },
}

const CPU_AND_MEMORY = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
]

const KNOWN: Readonly<Record<string, Known>> = {
  DefaultPreemption: {
    minCandidateNodesPercentage: wholeNumber(0, 100),
    minCandidateNodesAbsolute: wholeNumber(0, Number.MAX_SAFE_INTEGER),
  },
  InterPodAffinity: { hardPodAffinityWeight: 1, ignorePreferredTermsOfExistingPods: false },
  NodeAffinity: {},
  NodeResourcesBalancedAllocation: { resources: CPU_AND_MEMORY },
  NodeResourcesFit: { scoringStrategy: anything },
  PodTopologySpread: { defaultingType: oneOf('System', 'List'), defaultConstraints: [] },
  VolumeBinding: { bindTimeoutSeconds: wholeNumber(0, 1_000_000) },
}
const SCORING_STRATEGY: Known = { type: oneOf('LeastAllocated', 'MostAllocated'), resources: CPU_AND_MEMORY }

/** @param entries of `pluginConfig` */
export function readPluginArgs(entries: readonly unknown[], path: string): PluginArgs {
  const all: Record<string, object> = { ...DEFAULT_ARGS }
  const seen = new Set<string>()
  for (const [position, entry] of entries.entries()) {
    const where = `${path}[${position}]`
    const { name = '', args } = checkSettings<{ name: string; args: object }>(entry, where, {
      name: oneOf(...Object.keys(KNOWN)),
      args: anything,
    })
    if (!name || seen.has(name)) throw new Error(`${where}.name: must be set and unique`)
    seen.add(name)
    const known = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: `${name}Args`, ...KNOWN[name] }
    const given = checkSettings<{ scoringStrategy: object }>(args, `${where}.args`, known)
    checkSettings(given.scoringStrategy, `${where}.args.scoringStrategy`, SCORING_STRATEGY)
    all[name] = { ...all[name], ...given }
  }
  return all as unknown as PluginArgs
}
