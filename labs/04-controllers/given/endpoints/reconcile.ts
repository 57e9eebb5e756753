/**
 * One look at a Service: the wanted EndpointSlices and Endpoints object. Given; its parts are written in
 * step 4.7.
 *
 * Guarantee: a Service without selector (such as `kubernetes`, whose endpoints the API server writes) is left alone.
 * Source: kubernetes `pkg/controller/endpointslice/endpointslice_controller.go`,
 * `pkg/controller/endpoint/endpoints_controller.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import { controllerReference } from '#controllers/claims.ts'
import { type PortGroup, packSlices, recycle } from '#controllers/endpoints/pack.ts'
import { endpointPorts, podEndpoint, selectedPods } from '#controllers/endpoints/pod-endpoint.ts'
import { endpointSubsets } from '#controllers/endpoints/subsets.ts'
import { familyOf } from '#kit/api/ip-address.ts'
import type { Endpoint, EndpointSlice, EndpointSubset, Endpoints, Pod, Service, Stored } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Action, Decision } from '#kit/contracts/controllers.ts'
import { lastingContainers } from '../pods.ts'
import { deletion } from '../writes.ts'
import { withTriggerTime } from './trigger-times.ts'

export const SERVICE_NAME = 'kubernetes.io/service-name'
export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by'
export const OUR_NAME = 'endpointslice-controller.k8s.io'
const HEADLESS = 'service.kubernetes.io/headless'

export interface EndpointSliceWorld {
  readonly service: Stored<Service>
  /** Of the Service's namespace. */
  readonly pods: readonly Stored<Pod>[]
  /** Of this Service and ours. */
  readonly slices: readonly Stored<EndpointSlice>[]
  /**
   * Slices of an earlier Service of this name, which was deleted with `--cascade=orphan`. Their endpoints are out of
   * date.
   */
  readonly orphans?: readonly Stored<EndpointSlice>[]
  /** The zone of each node that has one, by the node's name. */
  readonly zones?: ReadonlyMap<string, string>
  /** When the earliest of the changes happened that made us look; undefined: not known. */
  readonly triggerTime?: string | undefined
}

export function reconcileEndpointSlices(world: EndpointSliceWorld): Decision {
  const { service, slices, orphans = [] } = world
  if (!selects(service)) return { actions: [] }
  const families = familiesOf(service)
  const others = [...slices.filter(({ addressType }) => !families.includes(addressType)), ...orphans]
  return { actions: [...families.flatMap((family) => reconcileFamily(world, family)), ...others.map(remove)] }
}

/** A slice has addresses of one family, and cannot change it. */
function reconcileFamily(world: EndpointSliceWorld, addressType: string): Action[] {
  const { service, pods, zones, triggerTime } = world
  const slices = world.slices.filter((slice) => slice.addressType === addressType).map(withLists)
  const selected = withAddressOf(addressType, selectedPods(service, pods)).map(withSidecarsAsContainers)
  const labels = { ...serviceLabels(service), [SERVICE_NAME]: service.metadata.name, [MANAGED_BY]: OUR_NAME }
  const plan = recycle(packSlices(portGroups(service, selected, zones), slices))
  // We compare by name, because a plan may contain copies of the slices.
  const planned = new Set(
    [...plan.update.map(({ slice }) => slice), ...plan.delete].map(({ metadata }) => metadata.name),
  )
  const relabelled = slices.filter(
    ({ metadata }) => !planned.has(metadata.name) && !isDeepStrictEqual(metadata.labels, labels),
  )
  const { namespace, name } = service.metadata
  const metadata = { generateName: `${name}-`, namespace, ownerReferences: [controllerReference(service)] }
  const labelled = (slice: EndpointSlice) => withTriggerTime({ ...slice.metadata, labels }, triggerTime)
  const as = <T extends EndpointSlice>(slice: T, { ports, endpoints }: PortGroup) =>
    ({ ...slice, metadata: labelled(slice), ports, endpoints }) as unknown as T
  const update = (object: EndpointSlice): Action => ({ do: 'update', resource: 'endpointSlices', object })
  return [
    ...plan.create.map((content): Action => {
      const object = as({ metadata, addressType, endpoints: [] }, content)
      return { do: 'create', resource: 'endpointSlices', object }
    }),
    ...plan.update.map(({ slice, content }) => update(as(slice as EndpointSlice, content))),
    ...relabelled.map((slice) => update({ ...slice, metadata: labelled(slice as EndpointSlice) })),
    ...plan.delete.map(remove),
  ]
}

const remove = (slice: Stored<EndpointSlice>) => deletion('endpointSlices', slice)

function familiesOf({ spec }: Service): readonly string[] {
  return spec?.ipFamilies?.length ? spec.ipFamilies : ['IPv4']
}

/** The pods with their address of this family as `podIP`; those that have none are left out. */
function withAddressOf(family: string, pods: readonly Stored<Pod>[]): Stored<Pod>[] {
  return pods.flatMap((pod) => {
    const { podIP = '', podIPs = [] } = pod.status ?? {}
    if (familyOf(podIP) === family) return [pod]
    const address = podIPs.find(({ ip = '' }) => familyOf(ip) === family)?.ip
    return address ? [{ ...pod, status: { ...pod.status, podIP: address } }] : []
  })
}

/** `packSlices` expects lists, but upstream's API server sends `null` for an empty one. */
function withLists(slice: Stored<EndpointSlice>): Stored<EndpointSlice> {
  return { ...slice, endpoints: slice.endpoints ?? [], ports: slice.ports ?? [] }
}

/** Moves the sidecars to `spec.containers`, so that `targetPort` finds their ports, and none of other init containers. */
function withSidecarsAsContainers(pod: Stored<Pod>): Stored<Pod> {
  if (!pod.spec?.initContainers) return pod
  return { ...pod, spec: { ...pod.spec, containers: lastingContainers(pod), initContainers: [] } }
}

export interface EndpointsWorld {
  readonly service: Stored<Service>
  readonly pods: readonly Stored<Pod>[]
  readonly endpoints: Stored<Endpoints> | undefined
  readonly triggerTime?: string | undefined
}

export function reconcileEndpoints({ service, pods, endpoints, triggerTime }: EndpointsWorld): Decision {
  if (!selects(service)) return { actions: [] }
  // Only the slices have endpoints of both families.
  const selected = withAddressOf(familiesOf(service)[0] ?? '', selectedPods(service, pods)).map(
    withSidecarsAsContainers,
  )
  const subsets = withHostnames(endpointSubsets(service, selected), service, selected)
  const { namespace, name } = service.metadata
  const labels = { ...serviceLabels(service), 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' }
  if (endpoints && isSameJson(endpoints.subsets ?? [], subsets)) {
    if (isDeepStrictEqual(endpoints.metadata.labels ?? {}, labels)) return { actions: [] }
  }
  const known = { ...endpoints?.metadata, name, namespace, labels }
  const metadata = withTriggerTime(known, triggerTime)
  const object: Endpoints = { apiVersion: 'v1', kind: 'Endpoints', metadata, ...(subsets.length > 0 && { subsets }) }
  return { actions: [{ do: endpoints ? 'update' : 'create', resource: 'endpoints', object }] }
}

function selects({ spec, metadata }: Stored<Service>): boolean {
  const selector = spec?.selector ?? {}
  return Object.keys(selector).length > 0 && spec?.type !== 'ExternalName' && !metadata.deletionTimestamp
}

/** Pods by the set of ports on which they answer; one group without endpoints when there are no pods. */
function portGroups(service: Service, pods: readonly Stored<Pod>[], zones?: ReadonlyMap<string, string>): PortGroup[] {
  const groups = new Map<string, { ports: PortGroup['ports']; endpoints: PortGroup['endpoints'][number][] }>()
  for (const pod of pods) {
    const ports = endpointPorts(service, pod)
    const key = JSON.stringify(ports)
    const group = groups.get(key) ?? { ports, endpoints: [] }
    groups.set(key, group)
    const endpoint = { ...podEndpoint(service, pod), ...hostnameIn(service, pod) }
    group.endpoints.push({ ...endpoint, ...topologyOf(service, endpoint, zones) })
  }
  return groups.size > 0 ? [...groups.values()] : [{ ports: [], endpoints: [] }]
}

/**
 * With any `trafficDistribution`, a hint tells every kube-proxy that this endpoint is for its own zone (KEP-4444). With
 * `PreferSameNode`, another hint says that it is for its own node (KEP-3015).
 */
function topologyOf({ spec }: Service, { nodeName, conditions }: Endpoint, zones?: ReadonlyMap<string, string>) {
  const zone = zones?.get(nodeName ?? '')
  const hints = {
    ...(zone && { forZones: [{ name: zone }] }),
    ...(nodeName && spec?.trafficDistribution === 'PreferSameNode' && { forNodes: [{ name: nodeName }] }),
  }
  const isHinted = spec?.trafficDistribution && conditions?.ready && Object.keys(hints).length > 0
  return { ...(zone && { zone }), ...(isHinted && { hints }) }
}

/** A pod whose `subdomain` is the name of the Service has a DNS name of its own there, such as those of a StatefulSet. */
function hostnameIn(service: Service, pod: Pod | undefined): { hostname?: string } {
  const { hostname, subdomain } = pod?.spec ?? {}
  return hostname && subdomain === service.metadata?.name ? { hostname } : {}
}

function withHostnames(subsets: readonly EndpointSubset[], service: Stored<Service>, pods: readonly Stored<Pod>[]) {
  const podByUid = new Map(pods.map((pod) => [pod.metadata.uid, pod]))
  const named = (address: NonNullable<EndpointSubset['addresses']>[number]) => ({
    ...address,
    ...hostnameIn(service, podByUid.get(address.targetRef?.uid ?? '')),
  })
  return subsets.map(({ addresses, notReadyAddresses, ...subset }) => ({
    ...(addresses && { addresses: addresses.map(named) }),
    ...(notReadyAddresses && { notReadyAddresses: notReadyAddresses.map(named) }),
    ...subset,
  }))
}

function serviceLabels(service: Stored<Service>): Record<string, string> {
  return { ...service.metadata.labels, ...(service.spec?.clusterIP === 'None' && { [HEADLESS]: '' }) }
}
