/** Services with their slices, and the way of a client's requests through them to the pods. */

import { controllerOf, type EndpointSlice, type Pod, type Service, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { isActive, isReady, whyWrongSlices } from '../../../../labs/04-controllers/tests/small/checks.ts'
import type { Box, Chip, Picture, Wire } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'
import { drawPods, labelsText, nameOf, type View } from './view.ts'

const CLIENT = 'client'
const SERVICES = 'Services'
const PODS = 'pods'

/** @param calledAddress the client calls this address of a pod, instead of a Service */
export function drawTraffic(view: View, calledAddress: string | undefined): Picture {
  const pods = view.objects.list<Pod>(resources.pods)
  const podsBox: Box = {
    id: PODS,
    title: 'Pods',
    look: 'plain',
    grow: 1.5,
    boxes: drawPods(view, pods).map((chip, at) => ({
      title: [pods[at]!.status?.podIP ?? 'no address', labelsText(pods[at]!.metadata.labels)].join(' · '),
      chips: [chip],
    })),
  }
  const client: Box = { id: CLIENT, title: 'A client', look: 'plain', grow: 0.6 }
  if (calledAddress) {
    const request = requestTo(view, undefined, calledAddress)
    return [{ ...client, caption: `It calls ${calledAddress}.` }, wireOf(CLIENT, [request]), podsBox]
  }
  const requests = view.objects.list<Service>(resources.services).flatMap((service) => {
    const endpoints = slicesOf(view, service.metadata.uid).flatMap(({ endpoints }) => endpoints ?? [])
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false)
    return ready.map(({ addresses }) => requestTo(view, service, addresses?.[0]))
  })
  return [
    { ...client, caption: 'It calls the Service.' },
    { from: CLIENT, to: SERVICES, grow: 0.3 },
    { id: SERVICES, look: 'plain', grow: 1.7, boxes: drawServices(view) },
    wireOf(SERVICES, requests),
    podsBox,
  ]
}

export function drawServices(view: View): Box[] {
  const services = view.objects.list<Service>(resources.services)
  const slices = view.objects.list<EndpointSlice>(resources.endpointSlices)
  const jsonOf = jsonFinder(view.world, resources.services)
  const boxes = services.map((service): Box => {
    const own = slicesOf(view, service.metadata.uid)
    const selector = labelsText(service.spec?.selector)
    const caption = view.blames ? complaintAbout(view, service) : undefined
    return {
      id: view.isTrue ? service.metadata.uid : undefined,
      title: `Service ${nameOf(service)}`,
      note: selector ? `selects ${selector}` : 'no selector',
      look: 'brain',
      state: caption ? 'wrong' : undefined,
      caption,
      boxes: own.length > 0 ? own.map((slice) => drawSlice(view, slice, service)) : [{ title: 'no slice' }],
      json: jsonOf(service),
    }
  })
  const others = slices.filter((slice) => !services.some(({ metadata }) => metadata.uid === controllerOf(slice)?.uid))
  return [...boxes, ...others.map((slice) => drawSlice(view, slice, undefined))]
}

function complaintAbout(view: View, service: Stored<Service>): string | undefined {
  const hasSlice = slicesOf(view, service.metadata.uid).length > 0
  if (!labelsText(service.spec?.selector)) return hasSlice ? 'It should have been left alone.' : undefined
  if (!whyWrongSlices(view.world, service)) return undefined
  return hasSlice ? 'Its slice does not match its ready pods.' : 'Without a slice, requests go nowhere.'
}

function drawSlice(view: View, slice: Stored<EndpointSlice>, service: Stored<Service> | undefined): Box {
  const isOrphan = !service && controllerOf(slice)?.kind === 'Service'
  const chips = (slice.endpoints ?? []).map(({ addresses, conditions }, at): Chip => {
    const chip = { id: `${slice.metadata.uid}-${at}`, label: addresses?.[0] ?? 'no address' }
    if (conditions?.ready === false) return { ...chip, note: 'not ready', state: 'done' }
    return service ? { ...chip, state: requestTo(view, service, addresses?.[0]).state } : chip
  })
  return {
    title: `slice ${nameOf(slice)}`,
    note: isOrphan ? `its Service is ${view.isTrue ? 'deleted' : 'not in the cache'}` : undefined,
    look: 'plain',
    state: isOrphan && view.blames ? 'wrong' : undefined,
    chips,
    json: jsonFinder(view.world, resources.endpointSlices)(slice),
  }
}

/** What becomes of the requests that are sent to this address. */
function requestTo(view: View, service: Stored<Service> | undefined, address: string | undefined): Chip {
  const pod = view.objects.list<Pod>(resources.pods).find(({ status }) => address && status?.podIP === address)
  const chip = { id: `request-${service?.metadata.uid}-${address}`, label: `to ${pod ? nameOf(pod) : address}` }
  const note = troubleWith(pod, service)
  return note ? { ...chip, note, state: view.blames ? 'wrong' : 'failing' } : { ...chip, state: 'ready' }
}

function troubleWith(pod: Stored<Pod> | undefined, service: Stored<Service> | undefined): string | undefined {
  if (!pod) return 'no such pod'
  if (!isActive(pod) || !isReady(pod)) return 'no answer'
  if (!service) return undefined
  const selector = service.spec?.selector ?? {}
  const isSelected = labelsText(selector) && matchesLabels(selector, pod.metadata.labels)
  return isSelected && pod.metadata.namespace === service.metadata.namespace ? undefined : 'wrong pod'
}

function wireOf(from: string, requests: readonly Chip[]): Wire {
  if (requests.length === 0) return { from, to: PODS, label: 'no request arrives', state: 'cut', grow: 1.3 }
  return { from, to: PODS, label: 'requests', messages: requests, grow: 1.3 }
}

function slicesOf({ objects }: View, serviceUid: string): Stored<EndpointSlice>[] {
  return objects.list<EndpointSlice>(resources.endpointSlices).filter((each) => controllerOf(each)?.uid === serviceUid)
}
