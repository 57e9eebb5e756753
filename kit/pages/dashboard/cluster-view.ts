/**
 * The dashboard's view of a cluster, as plain data: the server makes it, the page draws it.
 */

import type { Program } from '#cluster/components/components.ts'
import type { MemberReport } from '#kit/etcd-api/member-report.ts'
import type { Mark, Outage, Overview, OverviewComponent } from '../picture/overview.ts'

export interface ClusterView extends Overview {
  readonly name: string
  /** Why the API server does not answer. Nodes and pods are then as they were last seen. */
  readonly problem?: string | undefined
  /** The command that starts the cluster again. Only a stopped cluster has it. */
  readonly stopped?: { readonly startCommand: string } | undefined
  /** One for each lab in which our code runs, because the learner's has not passed its tests. */
  readonly notices?: readonly { readonly title: string; readonly text: string }[] | undefined
  readonly components: readonly ComponentView[]
  /** The newest Events, and the beginnings and ends of outages, oldest first. */
  readonly marks: readonly Mark[]
  readonly outages: readonly Outage[]
}

/** `unknown`: another machine runs it, so only its Lease can be seen. */
export type Health = 'healthy' | 'unhealthy' | 'unknown'

export interface ComponentView extends OverviewComponent {
  readonly program: Program
  readonly health: Health
  readonly restarts: number
  /** Whether it is a process of this machine. */
  readonly canBeKilled: boolean
  /** It runs on another machine, so its log cannot be read. */
  readonly isRemote?: true
  /** Only a member of etcd that answers has this. */
  readonly raft?: MemberReport
}
