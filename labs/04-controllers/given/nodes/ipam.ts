/**
 * Gives each node without one a range of addresses for its pods, `spec.podCIDR`. The kubelets of this kit bring theirs, because the
 * routes between the nodes are made before they start. Given.
 *
 * Source: kubernetes `pkg/controller/nodeipam/ipam/range_allocator.go`.
 */
import { formatIp, parseCidr } from '#kit/api/ip-address.ts'
import type { Node } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { note } from '../writes.ts'

export interface NodeRanges {
  /** All pods of the cluster: "10.244.0.0/16". Upstream: `--cluster-cidr` */
  readonly clusterCidr: string
  /** The size of a node's range: 24 for 256 addresses. Upstream: `--node-cidr-mask-size` */
  readonly maskSize: number
  /** The range of the other address family, in a dual-stack cluster. */
  readonly second?: NodeRanges | undefined
}

export function startNodeIpamController(context: ControllerContext, ranges: NodeRanges): Controller {
  const nodes = context.informers.of('nodes')
  /** Node → the ranges that it got here. Its cache may not show it yet when the next node comes. */
  const given = new Map<string, readonly string[]>()

  const controller = createController(context, 'node-controller', [nodes], async (name) => {
    const node = nodes.get(name)
    if (!node || node.spec?.podCIDR) return undefined
    const taken = [...takenBy(nodes.list()), ...[...given.values()].flat()]
    const wanted = ranges.second ? [ranges, ranges.second] : [ranges]
    const podCIDRs =
      given.get(name) ?? wanted.map((each) => nextPodRange(each, taken)).filter((each) => each !== undefined)
    const isComplete = podCIDRs.length === wanted.length
    if (isComplete) given.set(name, podCIDRs)
    if (isComplete) return [assign(name, podCIDRs)]
    return [note(node, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`)]
  })
  nodes.subscribe(({ type, object }) => {
    if (type === 'deleted') given.delete(object.metadata.name)
    else controller.loop.enqueue(object.metadata.name)
  })
  return controller
}

/** The ranges of the nodes' pods, and the nodes' own addresses: in this kit, they are in the cluster's range, too. */
function takenBy(nodes: readonly Node[]): string[] {
  return nodes.flatMap(({ spec, status }) => [
    ...(spec?.podCIDRs ?? []),
    ...(status?.addresses ?? []).flatMap(({ type, address }) => (type === 'InternalIP' ? [address] : [])),
  ])
}

/** The first range of the cluster that contains nothing of `taken`; undefined if there is none. */
export function nextPodRange({ clusterCidr, maskSize }: NodeRanges, taken: readonly string[]): string | undefined {
  const cluster = parseCidr(clusterCidr)
  if (!cluster) return undefined
  const { family, first: start, last: end } = cluster
  const size = 1n << BigInt((family === 'IPv4' ? 32 : 128) - maskSize)
  const busy = taken.flatMap((each) => parseCidr(each) ?? []).filter((range) => range.family === family)
  let first = start
  while (first <= end) {
    const hit = busy.find((one) => one.first < first + size && one.last >= first)
    if (!hit) return `${formatIp({ family, number: first })}/${maskSize}`
    first += ((hit.last - first) / size + 1n) * size
  }
  return undefined
}

function assign(name: string, podCIDRs: readonly string[]): Action {
  const patch = { spec: { podCIDR: podCIDRs[0], podCIDRs } }
  return { do: 'patch', resource: 'nodes', name, type: 'application/strategic-merge-patch+json', patch }
}
