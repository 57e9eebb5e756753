/**
 * The quality of service (QoS) class: which pods are killed first when the node runs out of memory. It depends only on
 * requests and limits.
 *
 * Source: kubernetes `pkg/apis/core/v1/helper/qos/qos.go`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Container, Pod } from '#kit/api/objects.ts'
import { parseQuantity, quantityValue } from '#kit/api/quantity.ts'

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
  throw new NotImplemented('5.6', 'qosClass', 'Find the QoS class', 'labs/05-kubelet/src/status/qos.ts')
}

/** A request or limit in one unit, so that equal amounts are equal texts. Undefined when it is missing or zero. */
function amount(container: Container, kind: 'limits' | 'requests', resource: string): string | undefined {
  const quantity = container.resources?.[kind]?.[resource]
  return quantity === undefined || quantityValue(quantity) === 0 ? undefined : String(parseQuantity(quantity).nanos)
}
