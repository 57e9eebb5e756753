/** What a packet's way means for the client who has sent it. */
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Walk } from '#simulators/packet-walk.ts'
import { type Connection, NO_RULE, type ProxyWorld, REFUSED } from '../../../../labs/06-kube-proxy/tests/small-world.ts'

export interface Fate {
  /** The address of a pod, which may be gone, or one of the two other ends. */
  readonly end: string
  /** A packet is `served` only by a ready pod of its Service, at the right port. `harmless` is neither good nor bad. */
  readonly outcome: 'served' | 'harmless' | 'lost' | 'misled'
  /** For the timeline: "reaches 10.244.1.2:8080". */
  readonly sentence: string
  /** For the picture, if the packet is lost or misled. */
  readonly caption?: string
}

export function serviceNameOf({ metadata }: EndpointSlice): string | undefined {
  return metadata?.labels?.['kubernetes.io/service-name']
}

export function fateOf(world: ProxyWorld, connection: Connection, walk: Walk): Fate {
  const { destination, port = 80 } = connection
  if (walk.outcome === 'rejected') return { end: REFUSED, outcome: 'harmless', sentence: 'is refused' }
  if (walk.outcome === 'dropped' || walk.destination === destination) {
    const caption = `No machine has the address ${destination}.`
    return { end: NO_RULE, outcome: 'lost', sentence: 'reaches nobody', caption }
  }
  const end = walk.destination
  const sentence = `reaches ${end}:${walk.port}`
  const endpointIn = ({ endpoints }: EndpointSlice) => endpoints?.find(({ addresses }) => addresses[0] === end)
  const slices = world.list<EndpointSlice>(resources.endpointSlices).filter(endpointIn)
  if (slices.length === 0) {
    return { end, outcome: 'lost', sentence: `goes to ${end}, where no pod is`, caption: 'A rule still leads here.' }
  }
  const service = world.list<Service>(resources.services).find(({ spec }) => spec?.clusterIP === destination)
  if (!service) return { end, outcome: 'harmless', sentence }

  const misled = (caption: string): Fate => ({ end, outcome: 'misled', sentence, caption })
  const slice = slices.find((each) => serviceNameOf(each) === service.metadata.name)
  if (!slice) return misled(`These packets were meant for ${service.metadata.name}.`)
  if (endpointIn(slice)!.conditions?.ready === false) return misled('It gets connections all the same.')
  const name = service.spec?.ports?.find((each) => each.port === port)?.name ?? ''
  const wanted = slice.ports?.find((each) => (each.name ?? '') === name)?.port
  if (walk.port !== wanted) return misled(`These packets were meant for its port ${wanted}.`)
  if (walk.source === end) return misled('It is called from its own address, and its answer gets lost.')
  return { end, outcome: 'served', sentence }
}
