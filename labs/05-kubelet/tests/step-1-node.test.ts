/** Step 5.1: the node registers, and renews its Lease. */
import { describe, expect } from 'vitest'
import * as nodeStatusModule from '#kubelet/node-status.ts'
import { type Machine, newNode } from '#kubelet/node-status.ts'
import { expectSameItems, withoutEmpty } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { MINUTE, NOW } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { nodeConditions, renewedLease } = withNotedInputs(nodeStatusModule)

const KUBELET = 'kubernetes pkg/kubelet/nodestatus/setters.go'
const LEASES = 'KEP-589'
const MIDNIGHT = '2026-01-01T00:00:00Z'
const A_MINUTE_LATER = '2026-01-01T00:01:00Z'

const machine: Machine = deepFreeze({
  name: 'node-1',
  ip: '10.244.0.11',
  podCidr: '10.244.1.0/24',
  kubeletPort: 10251,
  cpus: 2,
  memoryBytes: 24_684_084 * 1024,
  diskBytes: 264_212_084 * 1024,
  machineId: 'machine',
  bootId: 'boot',
  kernelVersion: '6.1.0',
  osImage: 'Debian GNU/Linux 12 (bookworm)',
  architecture: 'arm64',
  containerRuntimeVersion: 'docker://20.10.24',
})

describe('The Node object', () => {
  labTest(
    'has the addresses of the node and the port of its kubelet',
    {
      scenario: 'The kubelet of node-1 starts at 10.244.0.11, port 10251. The API server has no Node of this name yet.',
      rule: 'The API server connects to the InternalIP and the kubelet port, for logs and exec.',
      source: KUBELET,
    },
    () => {
      const node = newNode(machine, [])
      expect(node.status?.addresses).toContainEqual({ type: 'InternalIP', address: '10.244.0.11' })
      expect(node.status?.daemonEndpoints).toEqual({ kubeletEndpoint: { Port: 10251 } })
      noteRule('The Node has the name of the machine.')
      expect(node.metadata?.name).toBe('node-1')
      noteRule('The spec has the range of pod addresses twice: as podCIDR, and in the list podCIDRs.')
      expect(node.spec).toMatchObject({ podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] })
    },
  )

  labTest(
    'has the labels for node selectors',
    {
      scenario: 'The machine node-1 has the architecture arm64. Pods choose it with node selectors.',
      rule: 'The labels are the host name, the architecture and the operating system. The last two also exist with their old prefix.',
      source: 'kubernetes: well-known labels',
    },
    () => {
      const node = newNode(machine, [])
      expect(node.metadata?.labels).toEqual({
        'beta.kubernetes.io/arch': 'arm64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'arm64',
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
      rule: 'They are in nodeInfo. systemUUID is the machine id, and kubeletVersion is KUBELET_VERSION.',
      source: KUBELET,
    },
    () => {
      const conditions = [{ type: 'Ready', status: 'True' }]
      const { status } = newNode(machine, conditions)
      expect(status?.nodeInfo).toMatchObject({
        machineID: 'machine',
        systemUUID: 'machine',
        bootID: 'boot',
        kernelVersion: '6.1.0',
        osImage: 'Debian GNU/Linux 12 (bookworm)',
        containerRuntimeVersion: 'docker://20.10.24',
        kubeletVersion: nodeStatusModule.KUBELET_VERSION,
        operatingSystem: 'linux',
        architecture: 'arm64',
      })
      noteRule('The status has the conditions that were passed in.')
      expect(status?.conditions).toEqual(conditions)
    },
  )
})

describe('Node conditions', () => {
  labTest(
    'are the three pressure conditions, then Ready',
    {
      scenario: 'The node is healthy, and has no conditions yet.',
      rule: 'The conditions are those of `verdicts`, in their order, each with its status, reason and message.',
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
      noteRule('In the first report, both times of each condition are now, as `formatTime` writes it.')
      for (const condition of conditions) {
        expect(condition).toMatchObject({ lastHeartbeatTime: MIDNIGHT, lastTransitionTime: MIDNIGHT })
      }
    },
  )

  labTest(
    'keep the time at which their status last changed',
    {
      scenario: 'The node has been Ready since midnight. A minute later the kubelet reports again.',
      rule: 'lastHeartbeatTime is now. lastTransitionTime says since when the condition has had its status.',
      source: KUBELET,
    },
    () => {
      const first = nodeConditions([], [], NOW)
      const second = nodeConditions(first, [], NOW + MINUTE)
      noteInput('The conditions that your code has returned at 00:00:00. Now it is 00:01:00.')
      for (const condition of second) {
        expect(condition).toMatchObject({ lastHeartbeatTime: A_MINUTE_LATER, lastTransitionTime: MIDNIGHT })
      }
      noteRule('Each type of condition appears once.')
      expect(second.map(({ type }) => type)).toEqual(['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'])
      noteRule('Another reason or another message is no transition. Only the status counts.')
      const reworded = [{ type: 'Ready', status: 'True', reason: 'Up', message: 'up', lastTransitionTime: MIDNIGHT }]
      const ready = nodeConditions(reworded, [], NOW + MINUTE).find(({ type }) => type === 'Ready')
      expect(ready?.lastTransitionTime).toBe(MIDNIGHT)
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
    'each have their own time of transition',
    {
      scenario: 'Ready is True and DiskPressure is False, since different times. Now the container runtime fails.',
      rule: 'Each lastTransitionTime says since when that condition has had its status.',
      source: KUBELET,
    },
    () => {
      const previous = [
        { type: 'Ready', status: 'True', lastTransitionTime: MIDNIGHT },
        { type: 'DiskPressure', status: 'False', lastTransitionTime: A_MINUTE_LATER },
      ]
      const conditions = nodeConditions(previous, ['runtime is down'], NOW + 2 * MINUTE)
      expect(Object.fromEntries(conditions.map(({ type, lastTransitionTime }) => [type, lastTransitionTime]))).toEqual({
        MemoryPressure: '2026-01-01T00:02:00Z',
        DiskPressure: A_MINUTE_LATER,
        PIDPressure: '2026-01-01T00:02:00Z',
        Ready: '2026-01-01T00:02:00Z',
      })
    },
  )

  labTest(
    'say why the node is not ready, and conditions of other components stay',
    {
      scenario:
        'The node has two problems. Other components maintain the conditions NetworkUnavailable and KernelDeadlock.',
      rule: 'Ready is False, with the reason KubeletNotReady. Its message has all problems.',
      source: KUBELET,
    },
    () => {
      const foreign = [
        { type: 'NetworkUnavailable', status: 'False', lastHeartbeatTime: MIDNIGHT },
        { type: 'KernelDeadlock', status: 'True' },
      ]
      const conditions = nodeConditions(foreign, ['runtime is down', 'no network'], NOW + MINUTE)
      expect(conditions.find(({ type }) => type === 'Ready')).toMatchObject({
        status: 'False',
        reason: 'KubeletNotReady',
        message: '[runtime is down, no network]',
      })
      noteRule('Other components rely on their conditions.')
      noteInput(foreign)
      const isOwn = ({ type }: { type: string }) => type === 'Ready' || type.endsWith('Pressure')
      expectSameItems(
        conditions.filter((condition) => !isOwn(condition)),
        foreign,
      )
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
  const node = { metadata: { name: 'node-1', uid: 'node-uid', resourceVersion: '1', creationTimestamp: MIDNIGHT } }
  const metadata = { name: 'node-1', namespace: 'kube-node-lease' }

  labTest(
    'is created for a new node, and deleted with it',
    {
      scenario: 'The first heartbeat of a node.',
      rule: 'A new Lease has the name of the node, and is in the namespace kube-node-lease. The Node is its owner.',
      source: LEASES,
    },
    () => {
      const lease = renewedLease(undefined, node, 'node-1', NOW + 431)
      expect(lease.metadata).toMatchObject({
        ...metadata,
        ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'node-1', uid: 'node-uid' }],
      })
      noteRule('The spec has holderIdentity, leaseDurationSeconds, and renewTime with six digits after the point.')
      noteInput('node-1 at 00:00:00.431')
      expect(lease.spec).toMatchObject({
        holderIdentity: 'node-1',
        leaseDurationSeconds: 40,
        renewTime: '2026-01-01T00:00:00.431000Z',
      })
      noteRule('If the Node is not known, the new Lease has its name and its namespace, but no owner.')
      const { name, namespace, ownerReferences = [] } = renewedLease(undefined, undefined, 'node-1', NOW).metadata ?? {}
      expect({ name, namespace, ownerReferences }).toEqual({ ...metadata, ownerReferences: [] })
    },
  )

  labTest(
    'keeps its metadata when it is renewed',
    {
      scenario: 'The tenth heartbeat of a node.',
      rule: 'The metadata of an existing Lease stays as it is, except that a missing owner may be added. The resourceVersion in metadata makes the API server refuse the write if somebody else was faster.',
      source: LEASES,
    },
    () => {
      const stored = { metadata: { ...metadata, resourceVersion: '77', labels: { a: 'b' } } }
      const renewed = renewedLease(stored, node, 'node-1', NOW).metadata
      expect(withoutEmpty({ ...renewed, ownerReferences: undefined })).toEqual(stored.metadata)
      const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'node-1', uid: 'older-uid' }]
      const owned = { metadata: { ...metadata, ownerReferences } }
      expect(renewedLease(owned, undefined, 'node-1', NOW).metadata).toEqual(owned.metadata)
    },
  )

  labTest(
    'gets a new renewTime, and keeps the other fields of its spec',
    {
      scenario: 'A Lease has leaseTransitions: 3. The kubelet renews it.',
      rule: 'A renewal sets renewTime. All other fields of the spec stay.',
      source: LEASES,
    },
    () => {
      const spec = {
        holderIdentity: 'node-1',
        leaseDurationSeconds: 40,
        renewTime: '2026-01-01T00:00:00.000000Z',
        leaseTransitions: 3,
      }
      expect(renewedLease({ metadata, spec }, undefined, 'node-1', NOW + MINUTE).spec).toMatchObject({
        holderIdentity: 'node-1',
        leaseDurationSeconds: 40,
        renewTime: '2026-01-01T00:01:00.000000Z',
        leaseTransitions: 3,
      })
    },
  )
})
