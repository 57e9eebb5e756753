/**
 * The defaults of a pod's own `resources` (KEP-2837). They follow from those of its containers, so they are set after
 * admission, in which a LimitRange may add some.
 *
 * Source: kubernetes `pkg/api/pod/util.go` (DefaultPodLevelResources).
 */
import type { Pod } from '#kit/api/objects.ts'
import { largerAmounts, onlyNamed } from '#kit/counting/amounts.ts'
import { isPodLevel, sumOfContainers } from '../validation/rules/pod-resources.ts'
import { isHugePages } from '../validation/rules/resources.ts'
import { qosClass } from './pod.ts'

/**
 * Changes a new pod that has some resources of its own, and its QoS class. A missing request is the sum of the containers'
 * requests, or otherwise the pod's limit. A missing limit is the sum of their limits, if each of them has one.
 */
export function completePodResources(pod: Pod): void {
  const { spec } = pod
  const { requests: ownRequests = {}, limits: ownLimits = {} } = spec?.resources ?? {}
  if (!spec || Object.keys({ ...ownRequests, ...ownLimits }).length === 0) return
  const limited = sumOfContainers(spec, 'limits')
  const pages = Object.keys(limited).filter((name) => isHugePages(name) && !(name in ownRequests))
  const givenLimits = { ...onlyNamed(limited, pages), ...ownLimits }
  const limitedByPod = onlyNamed(givenLimits, Object.keys(givenLimits).filter(isPodLevel))
  const requests = {
    ...limitedByPod,
    ...onlyNamed(sumOfContainers(spec, 'requests'), ['cpu', 'memory']),
    ...ownRequests,
  }

  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])]
  const limitedByAll = Object.keys(requests).filter((name) => containers.every((one) => one.resources?.limits?.[name]))
  const limits = { ...onlyNamed(largerAmounts(limited, requests), limitedByAll), ...givenLimits }
  spec.resources = { ...spec.resources, ...(Object.keys(limits).length > 0 && { limits }), requests }
  Object.assign(pod, { status: { ...pod.status, qosClass: qosClass(spec) } })
}
