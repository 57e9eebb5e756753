/**
 * Fields that no small component acts on. The small API server refuses those without which a pod would lack its data,
 * its settings or its isolation, or would run in a forbidden place. It stores the others with a warning.
 */
import type { ApiObject, Deployment, Node, Pod, ReplicaSet, Service } from '#kit/api/objects.ts'
import { ignoredFieldsOf, isNeeded, setAmong } from '#kit/api/small-pod-fields.ts'

/** No old ReplicaSet is ever removed. */
const DEFAULT_HISTORY = 10

/** Limits have one effect: a container that requests nothing of a resource requests its limit. */
export function warningsAbout(object: ApiObject): string[] {
  return fieldsWithoutEffect(object).map((field) => {
    if (field.endsWith('.limits'))
      return `${field} are not enforced in the small cluster. They only count as requests if there are none`
    if (field === 'spec.taints')
      return `${field} evict no pod in the small cluster, and tolerations have no effect there`
    const exception = /Recreate$|maxUnavailable$/.test(field) ? ', unless a new pod fits on no node' : ''
    return `${field} has no effect in the small cluster${exception}`
  })
}

/**
 * The first such field that a write adds. A stored object may have one already, and its controller must still be able to
 * write what it owns.
 */
export function refusedField(object: ApiObject, old?: ApiObject): string | undefined {
  if (object.metadata?.ownerReferences?.length) return undefined
  const stored = old ? fieldsWithoutEffect(old) : []
  return fieldsWithoutEffect(object).find((field) => isNeeded(field) && !stored.includes(field))
}

function fieldsWithoutEffect(object: ApiObject): string[] {
  const fields = setAmong(object.metadata, ['finalizers']).map((field) => `metadata.${field}`)
  if (object.kind === 'Pod') return [...fields, ...ignoredFieldsOf((object as Pod).spec, 'spec')]
  if (object.kind === 'ReplicaSet')
    return [...fields, ...ignoredFieldsOf((object as ReplicaSet).spec?.template?.spec, 'spec.template.spec')]
  if (object.kind === 'Deployment') return [...fields, ...ofDeployment(object as Deployment)]
  if (object.kind === 'Node')
    return [...fields, ...setAmong((object as Node).spec, ['taints']).map(() => 'spec.taints')]
  if (object.kind !== 'Service') return fields
  const { spec } = object as Service
  const { type = 'ClusterIP', sessionAffinity, internalTrafficPolicy } = spec ?? {}
  return [
    ...fields,
    ...(type === 'ClusterIP' ? [] : [`spec.type ${type}`]),
    ...(sessionAffinity === 'ClientIP' ? ['spec.sessionAffinity'] : []),
    ...(internalTrafficPolicy === 'Local' ? ['spec.internalTrafficPolicy'] : []),
    ...setAmong(spec, ['externalIPs', 'publishNotReadyAddresses', 'trafficDistribution']).map(
      (field) => `spec.${field}`,
    ),
  ]
}

/** The small controller rolls with one extra pod. The default limits, 25% each, get no warning. */
function ofDeployment({ spec }: Deployment): string[] {
  const { maxSurge = 1, maxUnavailable = 0 } = spec?.strategy?.rollingUpdate ?? {}
  const fields = [
    ...setAmong(spec, ['paused', 'minReadySeconds']),
    ...(spec?.strategy?.type === 'Recreate' ? ['strategy.type Recreate'] : []),
    ...(['25%', 1].includes(maxSurge) ? [] : ['strategy.rollingUpdate.maxSurge']),
    ...(['25%', '0%', 0].includes(maxUnavailable) ? [] : ['strategy.rollingUpdate.maxUnavailable']),
    ...(spec?.revisionHistoryLimit === DEFAULT_HISTORY ? [] : ['revisionHistoryLimit']),
  ]
  return [...fields.map((field) => `spec.${field}`), ...ignoredFieldsOf(spec?.template?.spec, 'spec.template.spec')]
}
