/** Describes the kinds that own pods, and those that scale and protect them. */
import { humanDuration, selectorText } from '#apiserver/given/tables/columns.ts'
import type {
  ApiObject,
  DaemonSet,
  Deployment,
  HorizontalPodAutoscaler,
  Job,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  StatefulSet,
} from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Kubectl } from '../kubectl.ts'
import { podSelectorOf } from '../select.ts'
import { anyFields } from './generic.ts'
import { podTemplate } from './pod.ts'
import { controlledBy, fields, indent, type Lines, labels, NONE, names, pairs, rows, section, time } from './text.ts'

const REVISION = 'deployment.kubernetes.io/revision'

export async function describeDeployment(deployment: Deployment, kubectl: Kubectl): Promise<Lines> {
  const { metadata, spec, status = {} } = deployment
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status
  const rolling = spec?.strategy?.rollingUpdate
  const sets = await ownedBy<ReplicaSet>(deployment, resources.replicaSets, kubectl)
  const setsText = (areNew: boolean) =>
    sets
      .filter((set) => (set.metadata?.annotations?.[REVISION] === metadata?.annotations?.[REVISION]) === areNew)
      .map((set) => `${set.metadata?.name} (${set.status?.replicas}/${set.spec?.replicas} replicas created)`)
      .join(', ') || NONE
  return [
    names(metadata),
    fields({ CreationTimestamp: time(metadata?.creationTimestamp) }),
    labels(metadata),
    fields({
      Selector: selectorText(spec?.selector),
      Replicas:
        `${spec?.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ` +
        `${availableReplicas} available | ${unavailableReplicas} unavailable`,
      StrategyType: spec?.strategy?.type,
      MinReadySeconds: spec?.minReadySeconds ?? 0,
      RollingUpdateStrategy: rolling && `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`,
    }),
    podTemplate(spec?.template),
    conditions(status.conditions),
    fields({ OldReplicaSets: setsText(false), NewReplicaSet: setsText(true) }),
  ]
}

export async function describeReplicaSet(set: ReplicaSet, kubectl: Kubectl): Promise<Lines> {
  const { metadata, spec, status } = set
  return [
    [names(metadata), fields({ Selector: selectorText(spec?.selector) }), labels(metadata), controlledBy(metadata)],
    fields({ Replicas: `${status?.replicas} current / ${spec?.replicas} desired` }),
    [await podsStatus(set, kubectl), podTemplate(spec?.template), conditions(status?.conditions)],
  ]
}

export async function describeStatefulSet(set: StatefulSet, kubectl: Kubectl): Promise<Lines> {
  const { metadata, spec, status } = set
  const rolling = spec?.updateStrategy?.rollingUpdate
  const retention = spec?.persistentVolumeClaimRetentionPolicy
  const claims = spec?.volumeClaimTemplates?.map((claim) => [
    fields({ Name: claim.metadata?.name, StorageClass: claim.spec?.storageClassName ?? '' }),
    labels(claim.metadata),
    fields({
      Capacity: claim.spec?.resources?.requests?.storage,
      'Access Modes': `[${claim.spec?.accessModes?.join(' ')}]`,
    }),
  ])
  return [
    [
      names(metadata),
      fields({ CreationTimestamp: time(metadata?.creationTimestamp), Selector: selectorText(spec?.selector) }),
      labels(metadata),
    ],
    fields({
      'Service Name': spec?.serviceName || undefined,
      'Pod Management Policy': spec?.podManagementPolicy,
      Replicas: `${spec?.replicas} desired | ${status?.replicas} total`,
      'Update Strategy': spec?.updateStrategy?.type,
    }),
    indent(fields({ Partition: rolling?.partition, MaxUnavailable: rolling?.maxUnavailable })),
    retention &&
      section(
        'Persistent Volume Claim Retention Policy',
        fields({ WhenDeleted: retention.whenDeleted, WhenScaled: retention.whenScaled }),
      ),
    [await podsStatus(set, kubectl), podTemplate(spec?.template), section('Volume Claims', claims)],
  ]
}

export async function describeDaemonSet(set: DaemonSet, kubectl: Kubectl): Promise<Lines> {
  const { metadata, spec, status } = set
  return [
    fields({
      Name: metadata?.name,
      Namespace: metadata?.namespace,
      Selector: selectorText(spec?.selector),
      'Node-Selector': pairs(spec?.template.spec?.nodeSelector).join(',') || NONE,
    }),
    labels(metadata),
    `Desired Number of Nodes Scheduled: ${status?.desiredNumberScheduled}`,
    `Current Number of Nodes Scheduled: ${status?.currentNumberScheduled}`,
    `Number of Nodes Scheduled with Up-to-date Pods: ${status?.updatedNumberScheduled ?? 0}`,
    `Number of Nodes Scheduled with Available Pods: ${status?.numberAvailable ?? 0}`,
    `Number of Nodes Misscheduled: ${status?.numberMisscheduled}`,
    [await podsStatus(set, kubectl), podTemplate(spec?.template)],
  ]
}

export function describeJob({ metadata, spec, status = {} }: Job): Lines {
  const { startTime, completionTime, active = 0, ready = 0, succeeded = 0, failed = 0 } = status
  return [
    [names(metadata), fields({ Selector: selectorText(spec?.selector) }), labels(metadata), controlledBy(metadata)],
    fields({
      Parallelism: spec?.parallelism,
      Completions: spec?.completions ?? '<unset>',
      'Completion Mode': spec?.completionMode,
      Suspend: spec?.suspend,
      'Backoff Limit': spec?.backoffLimit,
      'Start Time': time(startTime),
      'Completed At': time(completionTime),
      Duration: startTime && completionTime && humanDuration(Date.parse(completionTime) - Date.parse(startTime)),
      'Active Deadline Seconds': spec?.activeDeadlineSeconds && `${spec.activeDeadlineSeconds}s`,
      'Pods Statuses': `${active} Active (${ready} Ready) / ${succeeded} Succeeded / ${failed} Failed`,
    }),
    podTemplate(spec?.template),
  ]
}

export function describeAutoscaler({ metadata, spec, status }: HorizontalPodAutoscaler): Lines {
  const metrics = spec?.metrics?.map((metric, at) => {
    if (!metric.resource) return anyFields(metric)
    const { name, target } = metric.resource
    const now = status?.currentMetrics?.[at]?.resource?.current
    if (target.averageValue)
      return `resource ${name} on pods:\t${now?.averageValue ?? '<unknown>'} / ${target.averageValue}`
    const used =
      now?.averageUtilization === undefined ? '<unknown>' : `${now.averageUtilization}% (${now.averageValue})`
    return `resource ${name} on pods  (as a percentage of request):\t${used} / ${target.averageUtilization}%`
  })
  const { kind, name } = spec!.scaleTargetRef
  return [
    [names(metadata), labels(metadata)],
    fields({
      CreationTimestamp: time(metadata?.creationTimestamp),
      Reference: `${kind}/${name}`,
      Metrics: '( current / target )',
    }),
    indent(metrics),
    fields({
      'Min replicas': spec?.minReplicas,
      'Max replicas': spec?.maxReplicas,
      [`${kind} pods`]: `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas} desired`,
    }),
    status?.conditions &&
      section(
        'Conditions',
        rows(
          'Type\tStatus\tReason\tMessage',
          status.conditions.map((each) => [each.type, each.status, each.reason, each.message]),
        ),
      ),
  ]
}

export function describeBudget({ metadata, spec, status }: PodDisruptionBudget): Lines {
  return [
    names(metadata),
    fields({
      'Min available': spec?.minAvailable,
      'Max unavailable': spec?.maxUnavailable,
      Selector: selectorText(spec?.selector),
    }),
    section(
      'Status',
      indent(
        fields({
          'Allowed disruptions': status?.disruptionsAllowed,
          Current: status?.currentHealthy,
          Desired: status?.desiredHealthy,
          Total: status?.expectedPods,
        }),
      ),
    ),
  ]
}

function conditions(all: readonly { type: string; status: string; reason?: string }[] | undefined): Lines {
  return (
    all &&
    section(
      'Conditions',
      rows(
        'Type\tStatus\tReason',
        all.map(({ type, status, reason }) => [`${type} `, status, reason]),
      ),
    )
  )
}

async function podsStatus(owner: object, kubectl: Kubectl): Promise<string> {
  const pods = await ownedBy<Pod>(owner, resources.pods, kubectl)
  const count = (phase: string) => pods.filter(({ status }) => status?.phase === phase).length
  return (
    `Pods Status:\t${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ` +
    `${count('Failed')} Failed`
  )
}

async function ownedBy<T extends Pick<ApiObject, 'metadata'>>(
  owner: object,
  resource: Resource,
  kubectl: Kubectl,
): Promise<T[]> {
  const { namespace, uid } = (owner as ApiObject).metadata!
  const all = await kubectl.list<T>(resource, namespace, { labelSelector: podSelectorOf(owner as ApiObject) })
  return all.filter(({ metadata }) => metadata?.ownerReferences?.some((reference) => reference.uid === uid))
}
