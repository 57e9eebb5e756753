/** Parts of the objects that the small controllers write. These functions only fill in fields. */
import type { EndpointSlice, OwnerReference, Pod, Service, Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'

/** An entry for `metadata.ownerReferences`. It says that `owner` controls the object. */
export function referenceTo(kind: Resource, owner: Stored<object>): OwnerReference {
  const { name, uid } = owner.metadata
  return { apiVersion: apiVersionOf(kind), kind: kind.kind, name, uid, controller: true }
}

/** A slice without endpoints and ports. It has the name of the Service, and the Service is its owner. */
export function emptySliceOf(service: Stored<Service>): EndpointSlice {
  const { namespace, name } = service.metadata
  const labels = {
    'kubernetes.io/service-name': name,
    'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
  }
  const ownerReferences = [referenceTo(resources.services, service)]
  return { metadata: { namespace, name, labels, ownerReferences }, addressType: 'IPv4', endpoints: [] }
}

/**
 * The `ports` of a slice: for each port of the Service, the number on which its pods listen.
 * A `targetPort` is that number, or the name of a port of the pods. A name that no pod has is left out.
 */
export function portsOf(service: Service, pods: readonly Pod[]): NonNullable<EndpointSlice['ports']> {
  const podPorts = pods.flatMap(({ spec }) => spec?.containers ?? []).flatMap(({ ports = [] }) => ports)
  return (service.spec?.ports ?? []).flatMap(({ name = '', protocol, targetPort: target }) => {
    const port = typeof target === 'number' ? target : podPorts.find((each) => each.name === target)?.containerPort
    return port === undefined ? [] : [{ name, protocol, port }]
  })
}
