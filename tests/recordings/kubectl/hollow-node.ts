/**
 * A node without containers: it registers, sends heartbeats, and reports each of its pods as running.
 *
 * Kubernetes' scale tests (kubemark) have such nodes. This one reports the same data, so that the output of
 * `kubectl describe node` and `kubectl get pods -o wide` can be compared.
 */
import type { Container, ContainerStatus, Lease, Node, Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Log } from '#kit/contracts/log.ts'
import { type Machine, newNode, nodeConditions, renewedLease } from '#kubelet/node-status.ts'

const NODE_ADDRESS = '127.0.0.1'
const POD_ADDRESS = '192.168.192.168'
const FIRST_KUBELET_PORT = 20251
const HEARTBEAT_MS = 10_000

export interface HollowNode {
  stop(): void
}

/** @param ordinal counted from 1; the node is `hollow-<ordinal>` */
export async function startHollowNode(ordinal: number, client: ApiClient, log: Log): Promise<HollowNode> {
  const name = `hollow-${ordinal}`
  const node = await client.create<Node>(resources.nodes, nodeObject(name, ordinal))
  const lease = () => renewedLease(undefined, node, name, Date.now())
  await client.create<Lease>(resources.leases, lease())
  const heartbeat = setInterval(
    () => void renew().catch((error) => log.error(`heartbeat of ${name}`, error)),
    HEARTBEAT_MS,
  )
  async function renew(): Promise<void> {
    const ref = { namespace: 'kube-node-lease', name }
    await client.patch(resources.leases, ref, 'application/merge-patch+json', { spec: lease().spec })
  }

  const images = new Set<string>()
  const settle = (pod: Stored<Pod>) =>
    void Promise.all([settlePod(client, pod), reportImages(client, name, pod, images)]).catch((error) => {
      if (!hasReason(error, 'NotFound')) log.error(`pod ${pod.metadata.name}`, error)
    })
  const pods = startListWatch<Pod>({
    client,
    resource: resources.pods,
    fieldSelector: `spec.nodeName=${name}`,
    handlers: { added: settle, updated: settle },
    log,
  })
  return {
    stop() {
      clearInterval(heartbeat)
      pods.stop()
    },
  }
}

/** Containers start and stop at once. */
async function settlePod(client: ApiClient, pod: Stored<Pod>): Promise<void> {
  const { namespace, name, uid, deletionTimestamp } = pod.metadata
  const ref = { namespace, name }
  if (deletionTimestamp) {
    await client.delete(resources.pods, ref, { gracePeriodSeconds: 0, preconditions: { uid } })
  } else if (pod.status?.phase !== 'Running' || !allEphemeralRun(pod)) {
    const patch = { metadata: { uid }, status: runningStatus(pod) }
    await client.patch(
      resources.pods,
      { ...ref, subresource: 'status' },
      'application/strategic-merge-patch+json',
      patch,
    )
  }
}

/** Images stay on a node without their pods. @param known the reported images. Those of the pod are added */
async function reportImages(client: ApiClient, nodeName: string, pod: Stored<Pod>, known: Set<string>): Promise<void> {
  const before = known.size
  for (const { image = '' } of pod.spec?.containers ?? []) known.add(tagged(image))
  if (known.size === before) return
  const status = { images: [...known].map((image) => ({ names: [image] })) }
  const ref = { name: nodeName, subresource: 'status' }
  await client.patch(resources.nodes, ref, 'application/strategic-merge-patch+json', { status })
}

function allEphemeralRun({ spec, status }: Stored<Pod>): boolean {
  return (spec?.ephemeralContainers?.length ?? 0) === (status?.ephemeralContainerStatuses?.length ?? 0)
}

function runningStatus({ metadata: { name, namespace, uid }, spec }: Stored<Pod>): Partial<PodStatus> {
  const now = nowText()
  const running = (container: Pick<Container, 'name' | 'image' | 'volumeMounts'>, ready: boolean): ContainerStatus => ({
    name: container.name,
    image: tagged(container.image ?? ''),
    imageID: tagged(container.image ?? ''),
    containerID: `fakeRuntime://${name}_${namespace}_${uid}_0_${container.name}_0`,
    ready,
    restartCount: 0,
    state: { running: { startedAt: now } },
    lastState: {},
    ...(container.volumeMounts && {
      volumeMounts: container.volumeMounts.map(({ name, mountPath, readOnly }) => ({
        name,
        mountPath,
        ...(readOnly && { readOnly, recursiveReadOnly: 'Disabled' }),
      })),
    }),
  })
  const types = ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled']
  return {
    phase: 'Running',
    conditions: types.map((type) => ({ type, status: 'True', lastTransitionTime: now })),
    hostIP: NODE_ADDRESS,
    hostIPs: [{ ip: NODE_ADDRESS }],
    podIP: POD_ADDRESS,
    podIPs: [{ ip: POD_ADDRESS }],
    startTime: now,
    containerStatuses: (spec?.containers ?? []).map((container) => running(container, true)),
    ...(spec?.ephemeralContainers && {
      ephemeralContainerStatuses: spec.ephemeralContainers.map((container) => running(container, false)),
    }),
  }
}

/** An image without a tag has the tag "latest" in the status. */
function tagged(image: string): string {
  return /:[^/]*$|@/.test(image) ? image : `${image}:latest`
}

function nodeObject(name: string, ordinal: number): Node {
  const machine: Machine = {
    name,
    ip: NODE_ADDRESS,
    podCidr: `10.244.${ordinal - 1}.0/24`,
    kubeletPort: FIRST_KUBELET_PORT + ordinal - 1,
    cpus: 1,
    memoryBytes: 3840 * 2 ** 20,
    diskBytes: 0,
    machineId: '',
    bootId: '',
    architecture: 'amd64',
    kernelVersion: '3.16.0-0.bpo.4-amd64',
    osImage: 'Debian GNU/Linux 7 (wheezy)',
    containerRuntimeVersion: 'fakeRuntime://0.1.0',
  }
  const node = newNode(machine, nodeConditions([], [], Date.now()))
  const capacity = { cpu: '1', 'ephemeral-storage': '0', memory: '3840Mi', pods: '110' }
  return {
    metadata: { ...node.metadata, annotations: {} },
    spec: { ...node.spec, providerID: `kubemark://${name}` },
    status: { ...node.status, capacity, allocatable: capacity },
  }
}

function nowText(): string {
  return new Date().toISOString().replace(/\.\d+/, '')
}
