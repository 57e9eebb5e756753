/**
 * Endpoints, the older API: one object per Service, with one subset for each set of ports.
 *
 * Source: kubernetes `pkg/controller/endpoint/endpoints_controller.go` (syncService), `pkg/api/v1/endpoints/util.go`
 * (RepackSubsets).
 */

import { isReady } from '#controllers/given/pods.ts'
import type { EndpointSubset, Pod, Service, Stored } from '#kit/api/objects.ts'
import { endpointPorts } from './pod-endpoint.ts'

/**
 * One subset for each set of ports on which pods listen (`endpointPorts`). Ready pods are in `addresses`, others in
 * `notReadyAddresses`. An address has the type `EndpointAddress`: `ip`, `nodeName` and `targetRef`.
 *
 * - Terminating pods are left out. With `publishNotReadyAddresses`, all pods are in `addresses`, also terminating ones.
 * - If the Service has ports, a pod that has none of them is left out. If it has no ports at all, the subset
 *   has no `ports`.
 * - Empty lists are left out, and so is the name of a port if it is "".
 * - Both lists of addresses are sorted by `ip`, and subsets by the JSON of their ports.
 *
 * @param pods the pods that the Service selects, from `selectedPods`
 *
 * @written 4.7 Create the subsets of an Endpoints object
 */
export function endpointSubsets(service: Service, pods: readonly Stored<Pod>[]): EndpointSubset[] {
  const publishAll = service.spec?.publishNotReadyAddresses === true
  const subsets = new Map<string, Required<EndpointSubset>>()
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp && !publishAll) continue
    const ports = endpointPorts(service, pod).map(({ name, port = 0, ...rest }) => ({
      ...(name && { name }),
      port,
      ...rest,
    }))
    if (ports.length === 0 && (service.spec?.ports ?? []).length > 0) continue
    const key = JSON.stringify(ports)
    const subset = subsets.get(key) ?? { addresses: [], notReadyAddresses: [], ports }
    subsets.set(key, subset)
    const { namespace, name, uid } = pod.metadata
    const targetRef = { kind: 'Pod', ...(namespace && { namespace }), name, uid }
    const list = publishAll || isReady(pod) ? subset.addresses : subset.notReadyAddresses
    list.push({ ip: pod.status?.podIP ?? '', ...(pod.spec?.nodeName && { nodeName: pod.spec.nodeName }), targetRef })
  }
  const byKey = [...subsets].sort(([one], [other]) => (one < other ? -1 : 1))
  return byKey.map(([, { addresses, notReadyAddresses, ports }]) => ({
    ...(addresses.length > 0 && { addresses: addresses.sort(byIp) }),
    ...(notReadyAddresses.length > 0 && { notReadyAddresses: notReadyAddresses.sort(byIp) }),
    ...(ports.length > 0 && { ports }),
  }))
}

function byIp(one: { ip: string }, other: { ip: string }): number {
  return one.ip < other.ip ? -1 : 1
}
