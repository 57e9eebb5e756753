/**
 * The node's two objects in the API server. The Node says what the machine has, how to reach it, and whether it is
 * healthy: the scheduler and the API server rely on it. The Lease is the heartbeat: it is tiny, and says only that the
 * node is alive.
 *
 * Source: kubernetes `pkg/kubelet/kubelet_node_status.go`, `pkg/kubelet/nodestatus/setters.go`, component-helpers
 * `apimachinery/lease`; KEP-589 (node leases).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Lease, Node, NodeCondition, Stored } from '#kit/api/objects.ts'
import { nodeResources } from '#kubelet/given/node/node-resources.ts'

/** Facts about the machine. */
export interface Machine {
  /** The node's name. */
  readonly name: string
  readonly ip: string
  /** Addresses for this node's pods. */
  readonly podCidr: string
  /** Where the API server reaches the kubelet, at the node's address. */
  readonly kubeletPort: number
  readonly cpus: number
  readonly memoryBytes: number
  readonly diskBytes: number
  readonly machineId: string
  readonly bootId: string
  readonly kernelVersion: string
  readonly osImage: string
  /** "amd64", "arm64" */
  readonly architecture: string
  /** "docker://20.10.24" */
  readonly containerRuntimeVersion: string
}

export const KUBELET_VERSION = 'v1.37.0'

/**
 * The Node object with which a kubelet registers its node. Each fact of `machine` has a field in it, and the type `Node`
 * shows them. `nodeResources` from `#kubelet/given/node/node-resources.ts` fills in capacity and allocatable.
 *
 * - The API server connects to the address of the type `InternalIP`, and to the port in `daemonEndpoints`.
 * - The spec has the range of pod addresses twice: as `podCIDR`, and in the list `podCIDRs`.
 * - The labels are `kubernetes.io/hostname`, `kubernetes.io/arch` and `kubernetes.io/os` ("linux"). The last two also exist
 *   with the prefix `beta.`.
 * - The only annotation is `volumes.kubernetes.io/controller-managed-attach-detach: "true"`.
 * - In `nodeInfo`, `systemUUID` is the machine's id, too. `kubeletVersion` is `KUBELET_VERSION`, and
 *   `kubeProxyVersion` is empty, because a kubelet cannot know it.
 *
 * @written 5.1 Build the Node object
 */
export function newNode(machine: Machine, conditions: readonly NodeCondition[]): Node {
  const { name, ip, podCidr, architecture, machineId, bootId, kernelVersion, osImage, containerRuntimeVersion } =
    machine
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': architecture,
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': architecture,
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: { podCIDR: podCidr, podCIDRs: [podCidr] },
    status: {
      ...nodeResources(machine),
      conditions: [...conditions],
      addresses: [
        { type: 'InternalIP', address: ip },
        { type: 'Hostname', address: name },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: machine.kubeletPort } },
      nodeInfo: {
        machineID: machineId,
        systemUUID: machineId,
        bootID: bootId,
        kernelVersion,
        osImage,
        containerRuntimeVersion,
        kubeletVersion: KUBELET_VERSION,
        kubeProxyVersion: '',
        operatingSystem: 'linux',
        architecture,
      },
    },
  }
}

/** Why pods cannot run on this node, as messages. Empty: the node is ready. */
export type NotReadyReasons = readonly string[]

/** Status, reason and message of each condition. The given code changes the first two when memory or disk space runs out. */
function verdicts(notReady: NotReadyReasons): Pick<NodeCondition, 'type' | 'status' | 'reason' | 'message'>[] {
  const problems = notReady.length === 1 ? notReady[0] : `[${notReady.join(', ')}]`
  return [
    {
      type: 'MemoryPressure',
      status: 'False',
      reason: 'KubeletHasSufficientMemory',
      message: 'kubelet has sufficient memory available',
    },
    {
      type: 'DiskPressure',
      status: 'False',
      reason: 'KubeletHasNoDiskPressure',
      message: 'kubelet has no disk pressure',
    },
    {
      type: 'PIDPressure',
      status: 'False',
      reason: 'KubeletHasSufficientPID',
      message: 'kubelet has sufficient PID available',
    },
    notReady.length === 0
      ? { type: 'Ready', status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' }
      : { type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: problems },
  ]
}

/**
 * The conditions that the kubelet reports now. They replace `previous`, the Node's whole list in the API server. The
 * list has those of `verdicts(notReady)`, in that order if they are new, each with `lastHeartbeatTime` now.
 *
 * - Readers subtract `lastTransitionTime` from the current time, to learn for how long a condition has had its
 *   `status`.
 * - The kubelet is not the only writer of the list. The node controller sets `Ready` to `Unknown` while the kubelet is
 *   silent. Other components have conditions of their own, such as `NetworkUnavailable`, and rely on them.
 *
 * Example: the runtime is down at 12:00. At 12:05, the network is down, too, so `Ready` gets another message. The node
 * has then been not ready for five minutes.
 *
 * @lab 5.1 Update the node's conditions
 */
export function nodeConditions(
  previous: readonly NodeCondition[],
  notReady: NotReadyReasons,
  nowMs: number,
): NodeCondition[] {
  throw new NotImplemented(
    '5.1',
    'nodeConditions',
    "Update the node's conditions",
    'labs/05-kubelet/src/node-status.ts',
  )
}

/** How long a renewal is valid. The node controller has a limit of its own, which is 50 seconds. */
export const LEASE_DURATION_SECONDS = 40

/**
 * The heartbeat: the node's Lease, with `renewTime` now. The time has microseconds: "2026-11-22T15:56:54.431000Z".
 *
 * The first heartbeat creates the Lease, with the node's name, in the namespace `kube-node-lease`. It sets
 * `holderIdentity` (the node's name) and `leaseDurationSeconds`. A renewal sets `renewTime`, and keeps the rest. A
 * Lease without an owner gets the Node as its owner, if that is known, so that the Lease is deleted with the Node.
 *
 * @written 5.1 Renew the Lease
 */
export function renewedLease(
  existing: Lease | undefined,
  node: Pick<Stored<Node>, 'metadata'> | undefined,
  nodeName: string,
  nowMs: number,
): Lease {
  const owner = node && { apiVersion: 'v1', kind: 'Node', name: nodeName, uid: node.metadata.uid }
  const renewTime = new Date(nowMs).toISOString().replace('Z', '000Z')
  const metadata = existing?.metadata ?? { name: nodeName, namespace: 'kube-node-lease' }
  const needsOwner = owner && !metadata.ownerReferences?.length
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: needsOwner ? { ...metadata, ownerReferences: [owner] } : metadata,
    spec: { holderIdentity: nodeName, leaseDurationSeconds: LEASE_DURATION_SECONDS, ...existing?.spec, renewTime },
  }
}
