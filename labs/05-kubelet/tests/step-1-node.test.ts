/** Step 5.1: the node registers, and renews its Lease. */
import { describe, expect } from 'vitest'
import { type Machine, newNode, nodeConditions, renewedLease } from '#kubelet/node-status.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { MINUTE, NOW } from './fixtures.ts'

const KUBELET = 'kubernetes pkg/kubelet/nodestatus/setters.go'
const LEASES = 'KEP-589'

const machine: Machine = deepFreeze({
  name: 'node-1',
  ip: '10.244.0.11',
  podCidr: '10.244.1.0/24',
  kubeletPort: 10250,
  cpus: 2,
  memoryBytes: 24_684_084 * 1024,
  diskBytes: 264_212_084 * 1024,
  machineId: 'machine',
  bootId: 'boot',
  kernelVersion: '6.1.0',
  osImage: 'Debian GNU/Linux 12 (bookworm)',
  architecture: 'amd64',
  containerRuntimeVersion: 'docker://20.10.24',
})

describe('The Node object', () => {
  labTest(
    'has the addresses of the node and the port of its kubelet',
    {
      scenario: 'A kubelet starts, and the API server has no Node of its name yet.',
      rule: 'The API server connects to the InternalIP and the kubelet port, for logs and exec. The spec has the range of pod addresses twice: podCIDR and podCIDRs.',
      source: KUBELET,
    },
    () => {
      const node = newNode(machine, [])
      expect(node.status?.addresses).toEqual([
        { type: 'InternalIP', address: '10.244.0.11' },
        { type: 'Hostname', address: 'node-1' },
      ])
      expect(node.status?.daemonEndpoints).toEqual({ kubeletEndpoint: { Port: 10250 } })
      expect(node.spec).toEqual({ podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] })
    },
  )

  labTest(
    'has the labels for node selectors',
    {
      scenario: 'A pod has the node selector kubernetes.io/hostname=node-1.',
      rule: 'The labels are the host name, the architecture and the operating system. The last two also exist with their old prefix.',
      source: 'kubernetes: well-known labels',
    },
    () => {
      const node = newNode(machine, [])
      expect(node.metadata?.labels).toEqual({
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': 'node-1',
        'kubernetes.io/os': 'linux',
      })
    },
  )

  labTest(
    'says who attaches its volumes',
    {
      scenario: 'A kubelet registers its node.',
      rule: 'The Node has one annotation, volumes.kubernetes.io/controller-managed-attach-detach: "true". It says that a controller attaches volumes to this node, not the kubelet.',
      source: 'kubernetes pkg/kubelet/kubelet_node_status.go (initialNode)',
    },
    () => {
      expect(newNode(machine, []).metadata?.annotations).toEqual({
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      })
    },
  )

  labTest(
    'keeps a reserve of memory',
    {
      scenario: 'The machine has 24,684,084 KiB of memory.',
      rule: 'capacity is all that the machine has. allocatable is what pods may use: 100 MiB of memory less.',
      source: 'kubernetes pkg/kubelet/cm/node_container_manager_linux.go',
    },
    () => {
      const { capacity, allocatable } = newNode(machine, []).status ?? {}
      expect(capacity?.memory).toBe('24684084Ki')
      expect(allocatable?.memory).toBe('24581684Ki')
      expect(allocatable?.['ephemeral-storage']).toBe('243497856212')
      expect(allocatable).toMatchObject({ cpu: '2', pods: '110' })
    },
  )

  labTest(
    'has the versions of its software, and the given conditions',
    {
      scenario: 'kubectl get nodes -o wide shows version, system, kernel and runtime.',
      rule: 'They are in nodeInfo. systemUUID is the machine id, and kubeProxyVersion is the version of the kubelet.',
      source: KUBELET,
    },
    () => {
      const conditions = [{ type: 'Ready', status: 'True' }]
      const { status } = newNode(machine, conditions)
      expect(status?.nodeInfo).toEqual({
        machineID: 'machine',
        systemUUID: 'machine',
        bootID: 'boot',
        kernelVersion: '6.1.0',
        osImage: 'Debian GNU/Linux 12 (bookworm)',
        containerRuntimeVersion: 'docker://20.10.24',
        kubeletVersion: 'v1.32.0',
        kubeProxyVersion: 'v1.32.0',
        operatingSystem: 'linux',
        architecture: 'amd64',
      })
      expect(status?.conditions).toEqual(conditions)
    },
  )
})

describe('Node conditions', () => {
  labTest(
    'are the three pressure conditions, then Ready',
    {
      scenario: 'The node is healthy, and has no conditions yet.',
      rule: 'MemoryPressure, DiskPressure and PIDPressure False, Ready True; all times are now.',
      source: KUBELET,
    },
    () => {
      const conditions = nodeConditions([], [], NOW)
      expect(conditions.map(({ type, status, reason }) => [type, status, reason])).toEqual([
        ['MemoryPressure', 'False', 'KubeletHasSufficientMemory'],
        ['DiskPressure', 'False', 'KubeletHasNoDiskPressure'],
        ['PIDPressure', 'False', 'KubeletHasSufficientPID'],
        ['Ready', 'True', 'KubeletReady'],
      ])
      expect(conditions[3]?.message).toBe('kubelet is posting ready status')
      const times = conditions.flatMap(({ lastHeartbeatTime, lastTransitionTime }) => [
        lastHeartbeatTime,
        lastTransitionTime,
      ])
      expect(new Set(times)).toEqual(new Set(['2026-01-01T00:00:00Z']))
    },
  )

  labTest(
    'keep the time at which their status last changed',
    {
      scenario: 'The node has been Ready since midnight. A minute later the kubelet reports again.',
      rule: 'lastHeartbeatTime is now. lastTransitionTime changes only when the status changes.',
      source: KUBELET,
    },
    () => {
      const conditions = nodeConditions(nodeConditions([], [], NOW), [], NOW + MINUTE)
      expect(conditions.map(({ type }) => type)).toEqual(['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'])
      const ready = conditions[3]
      expect(ready?.lastHeartbeatTime).toBe('2026-01-01T00:01:00Z')
      expect(ready?.lastTransitionTime).toBe('2026-01-01T00:00:00Z')
    },
  )

  labTest(
    'correct the status that the node controller wrote',
    {
      scenario: 'The kubelet was down; the node controller has set Ready to Unknown. Now the kubelet is back.',
      rule: 'A new status is a transition, no matter which component wrote the previous one.',
      source: 'kubernetes pkg/controller/nodelifecycle',
    },
    () => {
      const unknown = deepFreeze([{ type: 'Ready', status: 'Unknown', lastTransitionTime: '2026-01-01T00:00:00Z' }])
      const ready = nodeConditions(unknown, [], NOW + MINUTE).find(({ type }) => type === 'Ready')
      expect(ready?.status).toBe('True')
      expect(ready?.lastTransitionTime).toBe('2026-01-01T00:01:00Z')
    },
  )

  labTest(
    'say why the node is not ready, and conditions of other components stay',
    {
      scenario: 'The container runtime does not answer. Another component maintains the condition NetworkUnavailable.',
      rule: 'Ready is False, with the reason KubeletNotReady. Conditions of other types stay as they are.',
      source: KUBELET,
    },
    () => {
      const foreign = { type: 'NetworkUnavailable', status: 'False' }
      const conditions = nodeConditions([foreign], ['container runtime is down'], NOW)
      expect(conditions.find(({ type }) => type === 'Ready')).toMatchObject({
        status: 'False',
        reason: 'KubeletNotReady',
        message: '[container runtime is down]',
      })
      expect(conditions).toContainEqual(foreign)
    },
  )

  labTest(
    'do not change their time for a new reason or message',
    {
      scenario:
        'MemoryPressure was False, with a reason from an older kubelet. A minute later it is False with the current reason.',
      rule: 'Only another status is a transition. A new reason or message is not.',
      source: KUBELET,
    },
    () => {
      const older = {
        type: 'MemoryPressure',
        status: 'False',
        reason: 'Older',
        lastTransitionTime: '2026-01-01T00:00:00Z',
      }
      expect(nodeConditions(deepFreeze([older]), [], NOW + MINUTE)[0]).toEqual({
        type: 'MemoryPressure',
        status: 'False',
        reason: 'KubeletHasSufficientMemory',
        message: 'kubelet has sufficient memory available',
        lastHeartbeatTime: '2026-01-01T00:01:00Z',
        lastTransitionTime: '2026-01-01T00:00:00Z',
      })
    },
  )
})

describe('The Lease', () => {
  const node = {
    metadata: { name: 'node-1', uid: 'node-uid', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z' },
  }

  labTest(
    'is created for a new node, and deleted with it',
    {
      scenario: 'The first heartbeat of a node.',
      rule: 'The Lease has the name of the node, and is in the namespace kube-node-lease. It lasts 40 seconds, and the Node is its owner. Its spec has only holderIdentity, leaseDurationSeconds and renewTime, with microseconds.',
      source: LEASES,
    },
    () => {
      const lease = renewedLease(undefined, node, 'node-1', NOW + 431)
      expect(lease.metadata).toEqual({
        name: 'node-1',
        namespace: 'kube-node-lease',
        ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'node-1', uid: 'node-uid' }],
      })
      expect(lease.spec).toEqual({
        holderIdentity: 'node-1',
        leaseDurationSeconds: 40,
        renewTime: '2026-01-01T00:00:00.431000Z',
      })
    },
  )

  labTest(
    'keeps its metadata when it is renewed',
    {
      scenario: 'The tenth heartbeat of a node.',
      rule: 'The metadata of an existing Lease stays as it is, even if it has no owner. The resourceVersion in metadata makes the API server refuse the write if somebody else was faster.',
      source: LEASES,
    },
    () => {
      const first = renewedLease(undefined, undefined, 'node-1', NOW)
      const stored = deepFreeze({
        ...first,
        metadata: { ...first.metadata, resourceVersion: '77' },
      })
      const second = renewedLease(stored, node, 'node-1', NOW + MINUTE)
      expect(second.metadata).toEqual({ name: 'node-1', namespace: 'kube-node-lease', resourceVersion: '77' })
    },
  )

  labTest(
    'gets a new renewTime, and keeps the other fields of its spec',
    {
      scenario: 'A Lease has leaseTransitions: 3. It is renewed a minute after its last renewal.',
      rule: 'A renewal sets holderIdentity, leaseDurationSeconds and renewTime. All other fields of the spec stay.',
      source: LEASES,
    },
    () => {
      const first = renewedLease(undefined, undefined, 'node-1', NOW)
      const stored = deepFreeze({ ...first, spec: { ...first.spec, leaseTransitions: 3 } })
      expect(renewedLease(stored, node, 'node-1', NOW + MINUTE).spec).toMatchObject({
        renewTime: '2026-01-01T00:01:00.000000Z',
        leaseTransitions: 3,
      })
    },
  )
})
