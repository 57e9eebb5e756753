/**
 * The capacity of the machine, and the part that pods may request.
 *
 * Source: kubernetes `pkg/kubelet/nodestatus/setters.go` (MachineInfo); "Reserve compute resources for system daemons".
 */
import type { Node, NodeStatus } from '#kit/api/objects.ts'

/** The default of `--max-pods`. */
export const MAX_PODS = 110
/** The memory that is reserved: with less free memory, upstream's kubelet evicts pods. */
const RESERVED_MEMORY_BYTES = 100 * 1024 * 1024
/** The same for the disk, as a fraction; a 32-bit float, because upstream's is. */
const RESERVED_DISK = Math.fround(0.1)

/** The resources of a machine that pods share. */
export interface Hardware {
  readonly cpus: number
  readonly memoryBytes: number
  readonly diskBytes: number
}

export function nodeResources({
  cpus,
  memoryBytes,
  diskBytes,
}: Hardware): Pick<NodeStatus, 'capacity' | 'allocatable'> {
  const kibibytes = (bytes: number) => `${Math.floor(bytes / 1024)}Ki`
  const fixed = { cpu: String(cpus), 'hugepages-1Gi': '0', 'hugepages-2Mi': '0', pods: String(MAX_PODS) }
  return {
    capacity: { ...fixed, memory: kibibytes(memoryBytes), 'ephemeral-storage': kibibytes(diskBytes) },
    allocatable: {
      ...fixed,
      memory: kibibytes(memoryBytes - RESERVED_MEMORY_BYTES),
      'ephemeral-storage': String(diskBytes - Math.floor(diskBytes * RESERVED_DISK)),
    },
  }
}

type Resources = Pick<NodeStatus, 'capacity' | 'allocatable'>

/**
 * Others may add resources to the capacity of a node, such as licences or devices. They stay, and pods may request all of them.
 *
 * Source: "Advertise Extended Resources for a Node"; kubernetes `pkg/kubelet/nodestatus/setters.go` (MachineInfo).
 */
export function withResourcesOfOthers(own: Resources, current: Resources = {}): Resources {
  const others = Object.entries(current.capacity ?? {}).filter(([name]) => !(name in (own.capacity ?? {})))
  const added = Object.fromEntries(others)
  return { capacity: { ...own.capacity, ...added }, allocatable: { ...own.allocatable, ...added } }
}

/** The node gets no more pods than this. Those that it has already are not affected. */
export function withMaxPods(node: Node, maxPods = MAX_PODS): Node {
  if (maxPods === MAX_PODS) return node
  const pods = String(maxPods)
  const capacity = { ...node.status?.capacity, pods }
  const allocatable = { ...node.status?.allocatable, pods }
  return { ...node, status: { ...node.status, capacity, allocatable } }
}
