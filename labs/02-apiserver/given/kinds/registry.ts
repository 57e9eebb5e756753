/**
 * The table of the core's kinds. Handlers, discovery and storage are the same for all kinds. The differences are in the rows.
 * Each is in the file of its kind, with the defaults and checks that it names. To add a kind, add a row.
 *
 * The order is that of discovery: clients prefer the first group, and the first version of a group. Source: kubernetes
 * `pkg/registry` (a strategy and a storage per kind), kube-aggregator `pkg/apiserver` (priorities of groups).
 */
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { autoscalingRows } from './autoscaler.ts'
import { certificateRows } from './certificates.ts'
import { clusterRows } from './cluster.ts'
import { configRows } from './config.ts'
import { eventRows } from './event.ts'
import { batchRows } from './job.ts'
import { networkRows, serviceRow } from './network.ts'
import { podRow, podTemplateRow } from './pod.ts'
import { rbacRows } from './rbac.ts'
import { plainRow, virtualRow } from './row-parts.ts'
import { storedOnlyRows } from './stored-only.ts'
import { storageRows } from './volumes.ts'
import { daemonSetRow, disruptionBudgetRow, replicaRows, statefulSetRow } from './workloads.ts'

/**
 * Kinds that are stored nowhere (virtual-kinds/ answers for them): questions that are asked by creating an object, whose answer
 * is its status; and what the core group keeps for clients of the first years, another way to bind a pod, and the state of the
 * components.
 */
const review = (group: string, kind: string, namespaced = false) => virtualRow({ group, kind, namespaced }, ['create'])

const virtualRows: readonly KindRow[] = [
  virtualRow({ group: '', kind: 'Binding', namespaced: true }, ['create']),
  virtualRow({ group: '', kind: 'ComponentStatus', plural: 'componentstatuses', shortNames: ['cs'] }, ['get', 'list']),
  review('authentication.k8s.io', 'SelfSubjectReview'),
  review('authentication.k8s.io', 'TokenReview'),
  review('authorization.k8s.io', 'LocalSubjectAccessReview', true),
  review('authorization.k8s.io', 'SelfSubjectAccessReview'),
  review('authorization.k8s.io', 'SelfSubjectRulesReview'),
  review('authorization.k8s.io', 'SubjectAccessReview'),
]

const coreKinds: readonly KindRow[] = [
  ...autoscalingRows,
  ...batchRows,
  ...certificateRows,
  ...clusterRows,
  ...configRows,
  plainRow(resources.controllerRevisions),
  daemonSetRow,
  disruptionBudgetRow,
  ...eventRows,
  ...networkRows,
  podRow,
  podTemplateRow,
  ...rbacRows,
  ...replicaRows,
  serviceRow,
  statefulSetRow,
  ...storageRows,
  ...storedOnlyRows,
  ...virtualRows,
]

/** Clients prefer the group with the higher number. Groups that are not listed here come last, and get no APIService. */
export const GROUP_PRIORITIES: Readonly<Record<string, number>> = {
  '': 18_000,
  'apiregistration.k8s.io': 17_900,
  apps: 17_800,
  'events.k8s.io': 17_750,
  'authentication.k8s.io': 17_700,
  'authorization.k8s.io': 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  'certificates.k8s.io': 17_300,
  'networking.k8s.io': 17_200,
  policy: 17_100,
  'rbac.authorization.k8s.io': 17_000,
  'storage.k8s.io': 16_800,
  'admissionregistration.k8s.io': 16_700,
  'apiextensions.k8s.io': 16_700,
  'scheduling.k8s.io': 16_600,
  'coordination.k8s.io': 16_500,
  'node.k8s.io': 16_300,
  'discovery.k8s.io': 16_200,
  'resource.k8s.io': 16_200,
  'flowcontrol.apiserver.k8s.io': 16_100,
  'storagemigration.k8s.io': 15_800,
  'metrics.k8s.io': 100,
}

/** The kinds of the core, and those that extensions add. */
export function withKindsOf(extensions: readonly { readonly kinds?: readonly KindRow[] }[]): readonly KindRow[] {
  const priorityOf = ({ resource: { group } }: KindRow) => GROUP_PRIORITIES[group] ?? 0
  return [...coreKinds, ...extensions.flatMap(({ kinds = [] }) => kinds)].toSorted(
    (a, b) => priorityOf(b) - priorityOf(a) || a.resource.group.localeCompare(b.resource.group),
  )
}
