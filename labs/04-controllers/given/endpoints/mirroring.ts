/**
 * Endpoints that a user wrote, for a Service without a selector, are copied into EndpointSlices: kube-proxy reads only
 * those.
 *
 * Source: kubernetes `pkg/controller/endpointslicemirroring`.
 */
import { isDeepStrictEqual } from 'node:util'
import { controllerReference } from '#controllers/claims.ts'
import { familyOf } from '#kit/api/ip-address.ts'
import { type EndpointSlice, type Endpoints, objectKey, type Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { deletion } from '../writes.ts'
import { LEADER_ANNOTATION } from './controllers.ts'
import { MANAGED_BY, SERVICE_NAME } from './reconcile.ts'

const OUR_NAME = 'endpointslicemirroring-controller.k8s.io'
const SKIP = 'endpointslice.kubernetes.io/skip-mirror'

type Subset = NonNullable<Endpoints['subsets']>[number]
type Content = Pick<EndpointSlice, 'ports' | 'endpoints'>

export function startMirroringController(context: ControllerContext): Controller {
  const [services, endpoints, slices] = context.informers.all('services', 'endpoints', 'endpointSlices')
  const needs = [services, endpoints, slices]
  const controller = createController(context, 'endpointslicemirroring-controller', needs, async (key) => {
    const service = services.get(key)
    const source = endpoints.get(key)
    const isMirrored = service && source && !service.spec?.selector && !isSkipped(source)
    const namespace = key.slice(0, key.indexOf('/'))
    const present = slices.byIndex('byNamespace', namespace).filter((slice) => isOurs(slice) && keyOf(slice) === key)
    return mirror(isMirrored ? source : undefined, present)
  })
  const { enqueue } = controller.loop
  services.subscribe(({ object }) => enqueue(objectKey(object)))
  endpoints.subscribe(({ object }) => enqueue(objectKey(object)))
  // Also when one appears: two may have been created before the cache showed the first, and one of them must go.
  slices.subscribe(({ object }) => {
    if (isOurs(object)) enqueue(keyOf(object))
  })
  return controller
}

function isSkipped({ metadata: { labels, annotations } }: Stored<Endpoints>): boolean {
  return labels?.[SKIP] === 'true' || annotations?.[LEADER_ANNOTATION] !== undefined
}

const isOurs = ({ metadata }: Stored<EndpointSlice>) => metadata.labels?.[MANAGED_BY] === OUR_NAME
const keyOf = ({ metadata }: Stored<EndpointSlice>) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME]}`

/**
 * One slice for each subset and address family. Existing slices are used again.
 *
 * @param source undefined when nothing is to be mirrored
 */
export function mirror(source: Stored<Endpoints> | undefined, present: readonly Stored<EndpointSlice>[]): Action[] {
  return ['IPv4', 'IPv6'].flatMap((addressType) => {
    const contents = (source?.subsets ?? []).map((subset) => contentOf(subset, addressType))
    const wanted = contents.filter(({ endpoints }) => endpoints.length > 0)
    const slices = present.filter((slice) => slice.addressType === addressType)
    const surplus = slices.slice(wanted.length).map((slice) => deletion('endpointSlices', slice))
    return [...surplus, ...wanted.flatMap((content, at) => mirrorSlice(source!, content, addressType, slices[at]))]
  })
}

function mirrorSlice(
  source: Stored<Endpoints>,
  content: Content,
  addressType: string,
  old: Stored<EndpointSlice> | undefined,
): Action[] {
  const { namespace, name } = source.metadata
  const labels = { ...source.metadata.labels, [SERVICE_NAME]: name, [MANAGED_BY]: OUR_NAME }
  if (!old) {
    const ownerReferences = [controllerReference({ ...source, apiVersion: 'v1', kind: 'Endpoints' })]
    const metadata = { generateName: `${name}-`, namespace, labels, ownerReferences }
    const object: EndpointSlice = { metadata, addressType, ...content }
    return [{ do: 'create', resource: 'endpointSlices', object }]
  }
  const isSame = isDeepStrictEqual(
    [old.ports, old.endpoints, old.metadata.labels],
    [content.ports, content.endpoints, labels],
  )
  const object = { ...old, metadata: { ...old.metadata, labels }, ...content }
  return isSame ? [] : [{ do: 'update', resource: 'endpointSlices', object }]
}

function contentOf({ addresses = [], notReadyAddresses = [], ports = [] }: Subset, family: string): Content {
  const isOfFamily = ({ ip }: { ip: string }) => familyOf(ip) === family
  const endpointOf = (ready: boolean) => (address: NonNullable<Subset['addresses']>[number]) => {
    const { ip, hostname, nodeName, targetRef } = address
    const facts = { ...(hostname && { hostname }), ...(nodeName && { nodeName }), ...(targetRef && { targetRef }) }
    return { addresses: [ip], conditions: { ready }, ...facts }
  }
  return {
    ports,
    endpoints: [
      ...addresses.filter(isOfFamily).map(endpointOf(true)),
      ...notReadyAddresses.filter(isOfFamily).map(endpointOf(false)),
    ],
  }
}
