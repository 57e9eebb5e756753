/** Describes a pod, and the pod template of a workload. */
import { humanDuration, selectorText } from '#apiserver/given/tables/columns.ts'
import type { Pod, PodSpec, PodTemplateSpec, Toleration, Volume } from '#kit/api/objects.ts'
import type { Kubectl } from '../kubectl.ts'
import { taintText } from '../taint.ts'
import { amounts, containers } from './containers.ts'
import { anyFields } from './generic.ts'
import {
  annotations,
  controlledBy,
  fields,
  indent,
  type Lines,
  labels,
  list,
  NONE,
  names,
  pairs,
  section,
  time,
} from './text.ts'

export function describePod({ metadata = {}, spec, status = {} }: Pod, { io }: Kubectl): Lines {
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata
  const isTerminating = deletionTimestamp && status.phase !== 'Succeeded' && status.phase !== 'Failed'
  return [
    names(metadata),
    fields({
      Priority: spec?.priority,
      'Priority Class Name': spec?.priorityClassName,
      'Service Account': spec?.serviceAccountName,
    }),
    fields({
      Node: spec?.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : NONE,
      'Start Time': time(status.startTime),
    }),
    labels(metadata),
    isTerminating
      ? fields({
          Status:
            'Terminating (lasts ' +
            `${humanDuration(Math.abs(io.cluster.clock.now() - Date.parse(deletionTimestamp)))})`,
          'Termination Grace Period': `${deletionGracePeriodSeconds}s`,
        })
      : fields({ Status: status.phase }),
    fields({ Reason: status.reason, Message: status.message, IP: status.podIP ?? '' }),
    section(
      'IPs',
      status.podIPs?.map(({ ip }) => `IP:\t${ip}`),
    ),
    controlledBy(metadata),
    fields({ NominatedNodeName: status.nominatedNodeName }),
    spec?.resources &&
      section('Resources', amounts('Limits', spec.resources.limits), amounts('Requests', spec.resources.requests)),
    containers('Init Containers', spec?.initContainers, status.initContainerStatuses),
    containers('Containers', spec?.containers, status.containerStatuses),
    status.conditions &&
      section(
        'Conditions',
        'Type\tStatus',
        status.conditions.map((each) => `${each.type} \t${each.status} `),
      ),
    section(
      'Volumes',
      spec?.volumes?.map((each) => [`${each.name}:`, indent(volume(each))]),
    ),
    fields({ 'QoS Class': status.qosClass }),
    placement(spec),
    spreadConstraints(spec),
  ]
}

export function podTemplate({ metadata, spec }: PodTemplateSpec = {}): Lines {
  return section(
    'Pod Template',
    list('Labels', pairs(metadata?.labels)),
    metadata?.annotations && annotations(metadata.annotations),
    fields({ 'Service Account': spec?.serviceAccountName }),
    containers('Init Containers', spec?.initContainers, [], ' '),
    containers('Containers', spec?.containers, [], ' '),
    spec?.volumes
      ? ['Volumes:', spec.volumes.map((each) => [` ${each.name}:`, indent(volume(each))])]
      : section('Volumes'),
    spreadConstraints(spec),
    fields({ 'Priority Class Name': spec?.priorityClassName }),
    placement(spec),
  )
}

function placement(spec: PodSpec | undefined): Lines {
  const tolerations = spec?.tolerations?.toSorted((a, b) => (a.key ?? '').localeCompare(b.key ?? ''))
  return [list('Node-Selectors', pairs(spec?.nodeSelector)), list('Tolerations', tolerations?.map(toleration))]
}

function toleration(each: Toleration): string {
  const seconds = each.tolerationSeconds === undefined ? '' : ` for ${each.tolerationSeconds}s`
  return `${taintText(each)}${each.operator === 'Exists' ? ' op=Exists' : ''}${seconds}`.trim()
}

function spreadConstraints(spec: PodSpec | undefined): Lines {
  const lines = spec?.topologySpreadConstraints?.map(
    (each) =>
      `${each.topologyKey}:${each.whenUnsatisfiable} when max skew ${each.maxSkew} is exceeded for selector ` +
      `${selectorText(each.labelSelector)}`,
  )
  return lines && list('Topology Spread Constraints', lines)
}

function volume({ name: _, ...source }: Volume): Lines {
  const { emptyDir, hostPath, configMap, secret, persistentVolumeClaim: claim, projected } = source
  const optional = String((configMap ?? secret)?.optional ?? false)
  if (emptyDir)
    return fields({
      Type: "EmptyDir (a temporary directory that shares a pod's lifetime)",
      Medium: emptyDir.medium ?? '',
      SizeLimit: emptyDir.sizeLimit ?? '<unset>',
    })
  if (hostPath)
    return fields({
      Type: 'HostPath (bare host directory volume)',
      Path: hostPath.path,
      HostPathType: hostPath.type ?? '',
    })
  if (configMap)
    return fields({ Type: 'ConfigMap (a volume populated by a ConfigMap)', Name: configMap.name, Optional: optional })
  if (secret)
    return fields({
      Type: 'Secret (a volume populated by a Secret)',
      SecretName: secret.secretName,
      Optional: optional,
    })
  if (claim)
    return fields({
      Type: 'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
      ClaimName: claim.claimName,
      ReadOnly: claim.readOnly ?? false,
    })
  if (!projected) return anyFields(source)
  return [
    'Type:\tProjected (a volume that contains injected data from multiple sources)',
    projected.sources?.map((each) => [
      fields({
        TokenExpirationSeconds: each.serviceAccountToken?.expirationSeconds,
        DownwardAPI: each.downwardAPI && true,
      }),
      each.configMap && fields({ ConfigMapName: each.configMap.name, Optional: each.configMap.optional ?? false }),
      each.secret && fields({ SecretName: each.secret.name, Optional: each.secret.optional ?? false }),
    ]),
  ]
}
