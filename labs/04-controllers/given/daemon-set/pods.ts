/**
 * The pods of a DaemonSet: each is made for one node. Given. Source: kubernetes `pkg/controller/daemon/util/daemonset_util.go`.
 */
import { controllerReference } from '#controllers/claims.ts'
import type { DaemonSet, Pod, PodSpec, Stored, Toleration } from '#kit/api/objects.ts'

/** Whether the node is one that the pods ask for, by name, node selector and required node affinity. */
export { matchesNode } from '#kit/api/node-affinity.ts'

export const REVISION_HASH = 'controller-revision-hash'

/** Daemon pods tolerate these taints, because they may be needed to repair the node. */
const ALWAYS_TOLERATED = [
  ['not-ready', 'NoExecute'],
  ['unreachable', 'NoExecute'],
  ['disk-pressure', 'NoSchedule'],
  ['memory-pressure', 'NoSchedule'],
  ['pid-pressure', 'NoSchedule'],
  ['unschedulable', 'NoSchedule'],
] as const

/** The tolerations of the pods: those of the template, and some that every pod of a DaemonSet has. */
export function daemonTolerations({ spec }: DaemonSet): Toleration[] {
  const { tolerations = [], hostNetwork } = spec?.template.spec ?? {}
  const always = hostNetwork ? [...ALWAYS_TOLERATED, ['network-unavailable', 'NoSchedule'] as const] : ALWAYS_TOLERATED
  const added = always.map(([name, effect]) => ({ key: `node.kubernetes.io/${name}`, operator: 'Exists', effect }))
  // One of these replaces the same toleration of the template, so the template cannot give it an end.
  const isSame = (one: Toleration, other: Toleration) =>
    one.key === other.key && one.effect === other.effect && one.operator === other.operator
  const own = tolerations.map((one) => added.find((other) => isSame(one, other)) ?? one)
  return [...own, ...added.filter((one) => !own.includes(one))]
}

/** The node for which the pod was made. The scheduler writes `spec.nodeName` a moment later. */
export function nodeOfPod({ spec }: Pod): string {
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return spec?.nodeName ?? required?.nodeSelectorTerms[0]?.matchFields?.[0]?.values?.[0] ?? ''
}

export function daemonPod(daemonSet: Stored<DaemonSet>, nodeName: string, revisionHash: string): Pod {
  const { metadata, spec } = daemonSet.spec?.template ?? {}
  const { name, namespace, annotations } = daemonSet.metadata
  const generation = annotations?.['deprecated.daemonset.template.generation']
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [nodeName] }]
  const required = { nodeSelectorTerms: [{ matchFields }] }
  const nodeAffinity = { ...spec?.affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: required }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: {
        ...metadata?.labels,
        [REVISION_HASH]: revisionHash,
        ...(generation && { 'pod-template-generation': generation }),
      },
      ...(metadata?.annotations && { annotations: metadata.annotations }),
      ownerReferences: [controllerReference(daemonSet)],
    },
    spec: {
      ...(spec as PodSpec),
      affinity: { ...spec?.affinity, nodeAffinity },
      tolerations: daemonTolerations(daemonSet),
    },
  }
}
