/** The situations in which kube-scheduler was recorded: some nodes with their pods, one new pod, and the decision. */
import type { Node, Pod } from '#kit/api/objects.ts'

export const DECISIONS = 'kube-scheduler-decisions.jsonl'

export interface Situation {
  readonly id: string
  readonly nodes: readonly Node[]
  readonly existing: readonly Pod[]
  readonly pod: Pod
  readonly upstream: Decision
}

export interface Decision {
  readonly node?: string
  readonly unschedulable?: string
  /** Absent when fewer than two nodes were feasible. */
  readonly weightedScores?: Scores
}

/** By node, then by plugin. */
export type Scores = Readonly<Record<string, Readonly<Record<string, number>>>>
