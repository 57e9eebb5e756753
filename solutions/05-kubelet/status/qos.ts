/**
 * The quality of service (QoS) class: which pods are killed first when the node runs out of memory. It depends only on
 * requests and limits.
 *
 * Source: kubernetes `pkg/apis/core/v1/helper/qos/qos.go`.
 */
import type { Container, Pod } from '#kit/api/objects.ts'
import { parseQuantity, quantityValue } from '#kit/api/quantity.ts'
import { containersInStartOrder } from '#kubelet/given/sync/pod-containers.ts'
import { hasOwnResources } from '#kubelet/given/sync/pod-resources.ts'

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort'

const RESOURCES = ['cpu', 'memory'] as const

/**
 * The pod's QoS class. Init containers count like all others, and only `cpu` and `memory` count.
 *
 * - `BestEffort`: no container has a request or a limit above zero.
 * - `Guaranteed`: every container has a limit above zero for both, and its requests equal its limits. A missing request
 *   equals the limit, but a request of zero does not.
 * - `Burstable`: all other pods.
 *
 * `amount` below gives equal texts for equal amounts ("1" and "1000m"). It gives undefined both for a missing amount and
 * for zero.
 *
 * @lab 5.6 Find the QoS class
 */
export function qosClass(pod: Pod): QosClass {
  // If the pod has resources of its own, they decide, as if the pod were a single container.
  const containers = hasOwnResources(pod) ? [{ name: '', resources: pod.spec?.resources }] : containersInStartOrder(pod)
  const amounts = containers.flatMap((container) =>
    RESOURCES.map((resource) => {
      const limit = amount(container, 'limits', resource)
      const hasRequest = container.resources?.requests?.[resource] !== undefined
      return { limit, request: hasRequest ? amount(container, 'requests', resource) : limit }
    }),
  )
  if (amounts.every(({ limit, request }) => limit === undefined && request === undefined)) return 'BestEffort'
  const guaranteed = amounts.every(({ limit, request }) => limit !== undefined && limit === request)
  return guaranteed ? 'Guaranteed' : 'Burstable'
}

/** A request or limit in one unit, so that equal amounts are equal texts. Undefined when it is missing or zero. */
function amount(container: Container, kind: 'limits' | 'requests', resource: string): string | undefined {
  const quantity = container.resources?.[kind]?.[resource]
  return quantity === undefined || quantityValue(quantity) === 0 ? undefined : String(parseQuantity(quantity).nanos)
}
