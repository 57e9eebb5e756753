/**
 * A `hostPort` is a port of the node itself. Only one pod can use it, for each address and protocol.
 *
 * Source: kube-scheduler `plugins/nodeports`, `framework/types.go` (HostPortInfo).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { FilterPlugin, FilterResult, HostPort, NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS } from '#scheduler/given/filters/filter-result.ts'
import { hostPortsOf } from '#scheduler/given/node-info.ts'

export const nodePortsFilter: FilterPlugin = {
  name: 'NodePorts',
  // Most pods want no port of the node. For them, there is nothing to ask.
  forPod: (pod) => (hostPortsOf(pod).length === 0 ? () => FITS : (node) => hasFreePorts(pod, node)),
}

/**
 * Whether the node can give the pod all of its host ports (`hostPortsOf`). The reason if not: "node(s) didn't have free
 * ports for the requested pod ports".
 *
 * @lab 3.3 Check that the host ports are free
 */
export function hasFreePorts(pod: Pod, node: NodeInfo): FilterResult {
  throw new NotImplemented(
    '3.3',
    'hasFreePorts',
    'Check that the host ports are free',
    'labs/03-scheduler/src/filters/ports.ts',
  )
}

/**
 * Whether one packet could be meant for both ports, so that they cannot be on the same node. A packet has one protocol,
 * and goes to one address and port number. `hostIP: "0.0.0.0"` receives on all addresses of the node.
 *
 * @lab 3.3 Decide whether two host ports collide
 */
export function portsCollide(a: HostPort, b: HostPort): boolean {
  throw new NotImplemented(
    '3.3',
    'portsCollide',
    'Decide whether two host ports collide',
    'labs/03-scheduler/src/filters/ports.ts',
  )
}
