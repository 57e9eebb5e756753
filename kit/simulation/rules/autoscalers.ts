/** The rule for HorizontalPodAutoscalers: the replicas of their Deployment follow the load, within their limits. */
import type { Deployment, HorizontalPodAutoscaler } from '#kit/api/objects.ts'
import { cpuMillicores } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { CONTAINER_USAGE } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { isSidecar } from './pod-state.ts'
import { type EndRule, problem } from './rule.ts'

/** The default of --horizontal-pod-autoscaler-tolerance. */
const TOLERANCE = 0.1

export const replicasFollowLoad: EndRule = {
  name: 'replicas-follow-load',
  statement: 'An autoscaled Deployment has the replicas that its load asks for, within minReplicas and maxReplicas',
  exception:
    'Zero replicas switch the autoscaler off. The rule knows only the load for one target of CPU utilization, ' +
    'for a behavior that disables no direction, and for pods with only one autoscaler. ' +
    'Otherwise, it judges only the limits.',
  keptBy: [
    '04-controllers/workloads/autoscaler.ts#proposedReplicas',
    '04-controllers/workloads/autoscaler.ts#stabilized',
    '04-controllers/workloads/autoscaler.ts#withinLimits',
  ],
  *check({ cluster }) {
    const autoscalers = cluster.list<HorizontalPodAutoscaler>(resources.horizontalPodAutoscalers)
    for (const { metadata, spec, status } of autoscalers) {
      const { scaleTargetRef, minReplicas = 1, maxReplicas, metrics = [], behavior } = spec!
      const deployment = cluster.get<Deployment>(resources.deployments, scaleTargetRef.name, metadata.namespace)
      const replicas = deployment?.spec?.replicas
      if (scaleTargetRef.kind !== 'Deployment' || !deployment || !replicas) continue
      const { readyReplicas, replicas: existing } = deployment.status ?? {}
      // Pods that are not ready have no load that could be measured.
      const isMeasured = readyReplicas === replicas && existing === replicas && metrics.length === 1
      const isRestricted = [behavior?.scaleUp, behavior?.scaleDown].some((rules) => rules?.selectPolicy === 'Disabled')
      const isAlone = autoscalers.filter((each) => each.metadata.namespace === metadata.namespace).length === 1
      const isAmbiguous = !isAlone && status?.conditions?.some(({ reason }) => reason === 'AmbiguousSelector')
      const ratios = isMeasured && !isRestricted && !isAmbiguous ? loadRatios(deployment, metrics[0]?.resource) : [1]
      const allowed = ratios.map((ratio) => {
        const wanted = Math.abs(ratio - 1) > TOLERANCE ? Math.ceil(replicas * ratio) : replicas
        return Math.min(maxReplicas, Math.max(minReplicas, wanted))
      })
      if (allowed.includes(replicas)) continue
      yield problem(deployment, `has ${replicas} replicas, and should be scaled to ${allowed[0]}`)
    }
  },
}

type Metric = { readonly name: string; readonly target: { readonly averageUtilization?: number | undefined } }

/**
 * The load of a pod divided by its target: with a whole percent as in Kubernetes, and with the exact usage. Both are
 * right. The ratio is 1 for a metric or a pod that this rule does not know.
 */
function loadRatios({ spec }: Deployment, metric: Metric | undefined): number[] {
  const hasSidecar = spec?.template.spec?.initContainers?.some(isSidecar)
  const [container, another] = spec?.template.spec?.containers ?? []
  const request = container?.resources?.requests?.cpu
  const percent = metric?.target.averageUtilization
  if (metric?.name !== 'cpu' || !percent || !request || another || hasSidecar) return [1]
  const utilization = (100 * CONTAINER_USAGE.cpuMillicores) / cpuMillicores(request)
  return [Math.floor(utilization) / percent, utilization / percent]
}
