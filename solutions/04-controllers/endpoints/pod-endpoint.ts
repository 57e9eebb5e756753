/**
 * One pod behind one Service: on which ports it listens, and whether it should get traffic.
 *
 * Source: kubernetes `staging/src/k8s.io/endpointslice/utils.go` (podToEndpoint, getEndpointPorts),
 * `pkg/api/v1/pod/util.go` (FindPort), KEP-1672 (terminating endpoints).
 */

import { isFinished, isReady } from '#controllers/given/pods.ts'
import type { Endpoint, EndpointPort, Pod, Service, ServicePort, Stored } from '#kit/api/objects.ts'
import { matchesLabels } from '#kit/api/selectors.ts'

/** The pods that the Service selects, if they have an address and are not finished. Given. */
export function selectedPods(service: Service, pods: readonly Stored<Pod>[]): readonly Stored<Pod>[] {
  const { selector } = service.spec ?? {}
  if (!selector || Object.keys(selector).length === 0) return []
  return pods.filter((pod) => matchesLabels(selector, pod.metadata.labels) && pod.status?.podIP && !isFinished(pod))
}

/**
 * The port number of the pod to which a port of the Service leads, or undefined if the pod has no such port.
 *
 *   targetPort: 8080                8080
 *   no targetPort, port: 80         80
 *   targetPort: "http"              the containerPort with the name "http", in any container of the pod
 *
 * The protocol of the named port must be the same, too; without `protocol` it is TCP. Different pods may have different
 * numbers for one name.
 *
 * @lab 4.7 Find the port of the pod
 */
export function targetPort(port: ServicePort, pod: Pod): number | undefined {
  const { targetPort: target = port.port, protocol = 'TCP' } = port
  if (typeof target === 'number') return target
  const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])]
  return containers
    .flatMap(({ ports }) => ports ?? [])
    .find((candidate) => candidate.name === target && (candidate.protocol ?? 'TCP') === protocol)?.containerPort
}

/** The ports of the Service with their numbers in this pod. Ports that the pod does not have are left out. Given. */
export function endpointPorts(service: Service, pod: Pod): EndpointPort[] {
  return (service.spec?.ports ?? []).flatMap((port) => {
    const number = targetPort(port, pod)
    if (number === undefined) return []
    const { name = '', protocol = 'TCP', appProtocol } = port
    return [{ name, protocol, port: number, ...(appProtocol && { appProtocol }) }]
  })
}

/**
 * The pod as an entry in an EndpointSlice: its address, its node, a reference to it (kind, namespace, name, uid), and
 * three conditions:
 *
 * - `serving`: the pod is ready.
 * - `terminating`: the pod is being deleted.
 * - `ready`: the pod should get traffic, because it is serving and not terminating. For a Service with
 *   `publishNotReadyAddresses`, always true.
 *
 * @written 4.7 Describe a pod as an endpoint
 */
export function podEndpoint(service: Service, pod: Stored<Pod>): Endpoint {
  const serving = isReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = service.spec?.publishNotReadyAddresses === true || (serving && !terminating)
  const { namespace, name, uid } = pod.metadata
  return {
    addresses: [pod.status?.podIP ?? ''],
    conditions: { ready, serving, terminating },
    ...(pod.spec?.nodeName && { nodeName: pod.spec.nodeName }),
    targetRef: { kind: 'Pod', ...(namespace && { namespace }), name, uid },
  }
}
