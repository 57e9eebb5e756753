/**
 * HorizontalPodAutoscalers have two versions. autoscaling/v1 knows only the CPU usage. The other fields of v2 are in an
 * annotation, so that clients of the older version do not delete them.
 *
 * Source: kubernetes `pkg/apis/autoscaling/v2/defaults.go`, `pkg/apis/autoscaling/v1/conversion.go`.
 */
import { isMap } from '#apiserver/patch/merge-patch.ts'
import type {
  ApiObject,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerV1,
  MetricSpec,
  MetricStatus,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { own, rowWithStatus } from './row-parts.ts'

const REST = 'autoscaling.alpha.kubernetes.io/rest'
const DEFAULT_UTILIZATION = 80

type Spec = NonNullable<HorizontalPodAutoscaler['spec']>
type Condition = NonNullable<NonNullable<HorizontalPodAutoscaler['status']>['conditions']>[number]

const storedRow = rowWithStatus<HorizontalPodAutoscaler>(resources.horizontalPodAutoscalers, {
  emptyStatus: { desiredReplicas: 0, currentMetrics: null },
  applyDefaults: applyAutoscalerDefaults,
  hasGeneration: true,
})

const olderVersion = { ...resources.horizontalPodAutoscalers, version: 'v1' }

/** The version that is stored comes first: clients prefer it. */
export const autoscalingRows: readonly KindRow[] = [
  storedRow,
  {
    ...storedRow,
    resource: olderVersion,
    subresources: [own(olderVersion, 'status')],
    conversion: { toStorage: autoscalerToStorage, fromStorage: autoscalerFromStorage },
  },
]

/** Between one pod and the maximum, at 80 % of the requested processor time; fast up, slowly down. */
function applyAutoscalerDefaults({ spec }: HorizontalPodAutoscaler): void {
  if (!spec) return
  if (!spec.metrics?.length) spec.metrics = [cpuMetric(DEFAULT_UTILIZATION)]
  if (spec.behavior) spec.behavior = behaviorWithDefaults(spec.behavior)
}

function behaviorWithDefaults({ scaleUp, scaleDown }: NonNullable<Spec['behavior']>): NonNullable<Spec['behavior']> {
  const percent = { type: 'Percent', value: 100, periodSeconds: 15 }
  return {
    scaleUp: {
      stabilizationWindowSeconds: 0,
      selectPolicy: 'Max',
      policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, percent],
      ...scaleUp,
    },
    scaleDown: { selectPolicy: 'Max', policies: [percent], ...scaleDown },
  }
}

/** From v1, as clients write it, to v2. */
export function autoscalerToStorage(object: ApiObject): ApiObject {
  const { spec: sent, status: sentStatus, ...rest } = object as HorizontalPodAutoscalerV1
  const { targetCPUUtilizationPercentage: cpu, ...spec } = sent ?? {
    scaleTargetRef: { kind: '', name: '' },
    maxReplicas: 0,
  }
  const { currentCPUUtilizationPercentage: currentCpu, ...status } = sentStatus ?? {}
  const { [REST]: beyond, ...annotations } = rest.metadata?.annotations ?? {}
  const { metrics = [], currentMetrics = [], behavior, conditions } = parsed(beyond)
  const allMetrics = [...(cpu === undefined ? [] : [cpuMetric(cpu)]), ...metrics]
  const allCurrent = [...(currentCpu === undefined ? [] : [cpuStatus(currentCpu)]), ...currentMetrics]
  return {
    ...rest,
    apiVersion: 'autoscaling/v2',
    metadata: withAnnotations(rest.metadata ?? {}, annotations),
    spec: definedOnly({ ...spec, metrics: orNull(allMetrics) ?? undefined, behavior }),
    ...(sentStatus && { status: definedOnly({ ...status, currentMetrics: orNull(allCurrent), conditions }) }),
  }
}

/** Converts the stored version, v2, to v1. */
export function autoscalerFromStorage(object: ApiObject): ApiObject {
  const { spec: stored, status: storedStatus, ...rest } = object as HorizontalPodAutoscaler
  const { metrics = [], behavior, ...spec } = stored ?? { scaleTargetRef: { kind: '', name: '' }, maxReplicas: 0 }
  const { currentMetrics, conditions, ...status } = storedStatus ?? { desiredReplicas: 0 }
  const cpu = metrics.find(isCpuUtilization)
  const currentCpu = (currentMetrics ?? []).find(isCpuStatus)
  const beyond: Beyond = {
    metrics: metrics.filter((metric) => metric !== cpu),
    currentMetrics: (currentMetrics ?? []).filter((metric) => metric !== currentCpu),
    behavior,
    conditions,
  }
  const entries = Object.entries(beyond).filter(([, value]) => (Array.isArray(value) ? value.length > 0 : value))
  const annotations = {
    ...rest.metadata?.annotations,
    ...(entries.length > 0 && { [REST]: JSON.stringify(Object.fromEntries(entries)) }),
  }
  const target = cpu?.resource?.target.averageUtilization
  const current = currentCpu?.resource?.current.averageUtilization
  return {
    ...rest,
    apiVersion: 'autoscaling/v1',
    metadata: withAnnotations(rest.metadata ?? {}, annotations),
    spec: definedOnly({ ...spec, targetCPUUtilizationPercentage: target }),
    status: definedOnly({ currentReplicas: 0, ...status, currentCPUUtilizationPercentage: current }),
  }
}

/** Fields that v1 does not have. */
interface Beyond {
  metrics?: MetricSpec[] | undefined
  currentMetrics?: MetricStatus[] | undefined
  behavior?: Spec['behavior'] | undefined
  conditions?: Condition[] | undefined
}

/** The content of the annotation. Users may have changed it; if it is not valid, it is ignored. */
function parsed(annotation: string | undefined): Beyond {
  try {
    const value: unknown = JSON.parse(annotation ?? '{}')
    if (!isMap(value)) return {}
    const { metrics, currentMetrics, behavior, conditions } = value
    return {
      metrics: objectsOf<MetricSpec>(metrics),
      currentMetrics: objectsOf<MetricStatus>(currentMetrics),
      behavior: isMap(behavior) ? behavior : undefined,
      conditions: Array.isArray(conditions) ? objectsOf<Condition>(conditions) : undefined,
    }
  } catch {
    return {}
  }
}

function objectsOf<T extends object>(list: unknown): T[] {
  return Array.isArray(list) ? (list.filter(isMap) as unknown as T[]) : []
}

function withAnnotations(metadata: NonNullable<ApiObject['metadata']>, annotations: Record<string, string>) {
  const { annotations: _before, ...rest } = metadata
  return { ...rest, ...(Object.keys(annotations).length > 0 && { annotations }) }
}

function orNull<T>(list: readonly T[]): readonly T[] | null {
  return list.length > 0 ? list : null
}

function cpuMetric(averageUtilization: number): MetricSpec {
  return { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } }
}

function cpuStatus(averageUtilization: number): MetricStatus {
  return { type: 'Resource', resource: { name: 'cpu', current: { averageUtilization } } }
}

function isCpuUtilization({ resource }: MetricSpec): boolean {
  return resource?.name === 'cpu' && resource.target?.averageUtilization !== undefined
}

function isCpuStatus({ resource }: MetricStatus): boolean {
  return resource?.name === 'cpu' && resource.current?.averageUtilization !== undefined
}
