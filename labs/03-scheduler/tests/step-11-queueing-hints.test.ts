/** Step 3.11 ★: queueing hints. */
import { describe, expect } from 'vitest'
import type { Node, Pod } from '#kit/api/objects.ts'
import type { ClusterChange, QueueingHint } from '#scheduler/queueing-hints.ts'
import * as queueingHintsModule from '#scheduler/queueing-hints.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectAnswers, expectFor } from './checks.ts'
import { container, node, pod, podOn } from './fixtures.ts'

const { helpsWithPorts, helpsWithResources, isNewlyAccepted, isWorthRequeuing } = withFrozenInputs(queueingHintsModule)

const QUEUE = 'kube-scheduler backend/queue/scheduling_queue.go (isPodWorthRequeuing)'
const NODES = 'kube-scheduler plugins/tainttoleration (isSchedulableAfterNodeChange)'
const FIT = 'kube-scheduler plugins/noderesources/fit.go (isSchedulableAfterNodeChange)'
const PORTS = 'kube-scheduler plugins/nodeports (isSchedulableAfterPodDeleted)'

const ofNode = (before?: Node, after?: Node): ClusterChange => deepFreeze({ kind: 'Node', before, after })
const ofPod = (before?: Pod, after?: Pod): ClusterChange => deepFreeze({ kind: 'Pod', before, after })

describe('which pods are tried again', () => {
  labTest(
    'one filter that says yes is enough, and only the filters that rejected the pod are asked',
    {
      scenario:
        'Filter A says yes to the change, B and C say no, and D has no hint. The input names the filters that rejected the pod.',
      rule: 'The answer is no exactly if the hints prove that each node would be rejected again.',
      source: QUEUE,
    },
    () => {
      const hints = { A: () => true, B: () => false, C: () => false }
      const expected = { B: false, 'B C': false, 'B A': true, 'A B': true, D: true, 'B D': true }
      const change = ofNode(undefined, node('n'))
      const answer = (names: string) => isWorthRequeuing(pod('p'), names.split(' '), change, hints)
      expectAnswers(expected, answer)
      noteRule('A pod that no filter rejected is always tried again.')
      expectFor('rejectedBy is empty', () => isWorthRequeuing(pod('p'), [], change, hints)).toBe(true)
      noteRule('A hint is called with the pod and the change.')
      const E: QueueingHint = (one, what) => one?.metadata?.name === 'p' && what?.after?.metadata?.name === 'n'
      expectFor('E, which says yes only for this pod and this change', () =>
        isWorthRequeuing(pod('p'), ['E'], change, { E }),
      ).toBe(true)
    },
  )
})

describe('filters that look at nothing but the node', () => {
  labTest(
    'a node helps if it is accepted now, and was not accepted before',
    {
      scenario:
        'The filter accepts only nodes with the label disk=ssd. Nodes are added, changed and deleted; a pod is deleted.',
      rule: 'A hint says yes exactly if the change could give the pod a node that the filter did not accept before.',
      source: NODES,
    },
    () => {
      const ssd = node('n', { labels: { disk: 'ssd' } })
      const hdd = node('n', { labels: { disk: 'hdd' } })
      const accepts = (one: Node) => one.metadata?.labels?.disk === 'ssd'
      const changes: Record<string, ClusterChange> = {
        'ssd added': ofNode(undefined, ssd),
        'hdd added': ofNode(undefined, hdd),
        'hdd becomes ssd': ofNode(hdd, ssd),
        'ssd becomes hdd': ofNode(ssd, hdd),
        'ssd stays ssd': ofNode(ssd, node('n', { labels: { disk: 'ssd', rack: '7' } })),
        'ssd deleted': ofNode(ssd),
        'hdd stays hdd': ofNode(hdd, hdd),
        'pod deleted': ofPod(podOn('n', 'other')),
        'pod with the label disk=ssd added': ofPod(undefined, pod('other', { nodeName: 'n' }, { disk: 'ssd' })),
      }
      const expected = {
        'ssd added': true,
        'hdd added': false,
        'hdd becomes ssd': true,
        'ssd becomes hdd': false,
        'ssd stays ssd': false,
        'ssd deleted': false,
        'hdd stays hdd': false,
        'pod deleted': false,
        'pod with the label disk=ssd added': false,
      }
      expectAnswers(expected, (name) => isNewlyAccepted(changes[name]!, accepts))
    },
  )
})

describe('resources', () => {
  const wanting = (requests: Record<string, string>) => pod('new', { containers: [container(requests)] })

  labTest(
    'a pod that leaves its node frees resources; a new or changed one does not',
    {
      scenario: 'Another pod is deleted, is bound to a node, or gets a new label there.',
      rule: 'Only a pod that is gone makes room.',
      source: 'kube-scheduler plugins/noderesources/fit.go (isSchedulableAfterPodEvent)',
    },
    () => {
      const other = podOn('n', 'other')
      const relabelled = pod('other', { nodeName: 'n' }, { a: 'b' })
      const helps = (change: ClusterChange) => helpsWithResources(wanting({ cpu: '1' }), change)
      expectFor('The other pod is deleted.', () => helps(ofPod(other))).toBe(true)
      expectFor('It is bound to a node.', () => helps(ofPod(undefined, other))).toBe(false)
      expectFor('It gets a new label.', () => helps(ofPod(other, relabelled))).toBe(false)
    },
  )

  labTest(
    'a node that is too small even when it is empty does not help',
    {
      scenario: 'The pod requests 3 CPUs. Nodes are added, changed and deleted.',
      rule: 'A hint says yes exactly if, with some pods on the node or with none, the change could make the pod fit.',
      source: FIT,
    },
    () => {
      const helps = (change: ClusterChange) => helpsWithResources(wanting({ cpu: '3' }), change)
      const small = node('n', { cpu: '2' })
      const large = node('n', { cpu: '4' })
      expectFor('A node with 2 CPUs is added.', () => helps(ofNode(undefined, small))).toBe(false)
      expectFor('A node with 4 CPUs is added.', () => helps(ofNode(undefined, large))).toBe(true)
      expectFor('A node with 4 CPUs and room for 0 pods is added.', () =>
        helps(ofNode(undefined, node('n', { pods: '0' }))),
      ).toBe(false)
      expectFor('A node grows from 1 to 2 CPUs.', () => helps(ofNode(node('n', { cpu: '1' }), small))).toBe(false)
      expectFor('A node with 4 CPUs is deleted.', () => helps(ofNode(large))).toBe(false)
      noteRule('podRequests says what a pod requests. Its init containers count, too.')
      const withInit = pod('new', { initContainers: [container({ cpu: '3' })] })
      expectFor('An init container requests the 3 CPUs. A node with 2 is added.', () =>
        helpsWithResources(withInit, ofNode(undefined, small)),
      ).toBe(false)
    },
  )

  labTest(
    'a node that grows helps, although the pod would have fitted on the empty node before',
    {
      scenario:
        'The pod requests 1 CPU and 0 memory. A node with 4 CPUs, 8 GiB and room for 110 pods changes in one of these numbers, or gets a label.',
      rule: 'The node may have been full in any way. A hint says yes exactly if the change could make the pod fit.',
      source: FIT,
    },
    () => {
      const changed: Record<string, Node> = {
        'more CPU': node('n', { cpu: '6' }),
        'less CPU': node('n', { cpu: '2' }),
        'less CPU, more pods': node('n', { cpu: '2', pods: '200' }),
        'fewer pods': node('n', { pods: '50' }),
        'more pods': node('n', { pods: '200' }),
        'more memory': node('n', { memory: '16Gi' }),
        label: node('n', { labels: { rack: '7' } }),
      }
      const expected = {
        'more CPU': true,
        'less CPU': false,
        'less CPU, more pods': true,
        'fewer pods': false,
        'more pods': true,
        'more memory': false,
        label: false,
      }
      const wanted = wanting({ cpu: '1', memory: '0' })
      expectAnswers(expected, (name) => helpsWithResources(wanted, ofNode(node('n'), changed[name])))
    },
  )

  labTest(
    'any growth of a requested resource helps, however small',
    {
      scenario:
        'A pod requests 1 CPU and 1 GPU. The CPUs of a node with a GPU change from 9 to 10, or from 4 to 4100m. Or a node with 4 CPUs gets its first GPU.',
      rule: 'Other pods may leave just too little room, so a little more may be enough. Amounts are numbers: 10 is more than 9. A resource that a node does not list is 0.',
      source: FIT,
    },
    () => {
      const gpu = 'example.com/gpu'
      const having = (cpu: string, gpus?: string): Node => {
        const plain = node('n', { cpu })
        return { ...plain, status: { allocatable: { ...plain.status?.allocatable, ...(gpus && { [gpu]: gpus }) } } }
      }
      const helps = (before: Node, after: Node) =>
        helpsWithResources(wanting({ cpu: '1', [gpu]: '1' }), ofNode(before, after))
      expect({
        '9 CPUs become 10': helps(having('9', '1'), having('10', '1')),
        '4 CPUs become 4100m': helps(having('4', '1'), having('4100m', '1')),
        'a GPU appears': helps(having('4'), having('4', '1')),
        '4 CPUs become 4000m': helps(having('4', '1'), having('4000m', '1')),
      }).toEqual({
        '9 CPUs become 10': true,
        '4 CPUs become 4100m': true,
        'a GPU appears': true,
        '4 CPUs become 4000m': false,
      })
    },
  )
})

describe('host ports', () => {
  labTest(
    'only a pod that leaves with the wanted port helps, or a new node',
    {
      scenario:
        'The pod wants host port 80. Pods with the host ports 80 and 81 are deleted, one with 80 arrives, and nodes change.',
      rule: 'A port is free on a new node, or when the pod that used it is gone. Nothing else helps.',
      source: PORTS,
    },
    () => {
      const using = (hostPort: number, name = 'other') =>
        pod(name, {
          nodeName: name === 'other' ? 'n' : undefined,
          containers: [{ ...container(), ports: [{ containerPort: 80, hostPort }] }],
        })
      const changes: Record<string, ClusterChange> = {
        '80 leaves': ofPod(using(80)),
        '81 leaves': ofPod(using(81)),
        '80 arrives': ofPod(undefined, using(80)),
        '80 is relabelled': ofPod(using(80), using(80)),
        'node added': ofNode(undefined, node('n')),
        'node deleted': ofNode(node('n')),
        'node changed': ofNode(node('n'), node('n', { cpu: '8' })),
      }
      const expected = {
        '80 leaves': true,
        '81 leaves': false,
        '80 arrives': false,
        '80 is relabelled': false,
        'node added': true,
        'node deleted': false,
        'node changed': false,
      }
      expectAnswers(expected, (name) => helpsWithPorts(using(80, 'new'), changes[name]!))
    },
  )

  labTest(
    'one freed port is enough, at any address that was in the way',
    {
      scenario:
        'The pod wants the ports 53 and 80 on all addresses. A pod leaves that used 53 on 127.0.0.1, or 80 on all addresses, or 8080.',
      rule: 'The other ports may be free already. 0.0.0.0 collides with every address.',
      source: PORTS,
    },
    () => {
      const using = (...ports: { hostPort: number; hostIP?: string; protocol?: string }[]) =>
        pod('p', { containers: [{ ...container(), ports: ports.map((port) => ({ containerPort: 80, ...port })) }] })
      const leaves = (one: Pod) => ofPod({ ...one, spec: { ...one.spec!, nodeName: 'n' } })
      const wanted = using({ hostPort: 53 }, { hostPort: 80 })
      const helps = (hostPort: number, hostIP?: string) =>
        helpsWithPorts(wanted, leaves(using({ hostPort, ...(hostIP && { hostIP }) })))
      expect({
        '127.0.0.1:53 leaves': helps(53, '127.0.0.1'),
        '0.0.0.0:80 leaves': helps(80),
        '0.0.0.0:8080 leaves': helps(8080),
      }).toEqual({ '127.0.0.1:53 leaves': true, '0.0.0.0:80 leaves': true, '0.0.0.0:8080 leaves': false })
      expectFor('A pod leaves that used 8080 and 80.', () =>
        helpsWithPorts(wanted, leaves(using({ hostPort: 8080 }, { hostPort: 80 }))),
      ).toBe(true)
      noteRule('Only a port that collides with a wanted one helps (portsCollide).')
      expectFor('A pod leaves that used 53/UDP. The wanted ports are TCP.', () =>
        helpsWithPorts(wanted, leaves(using({ hostPort: 53, protocol: 'UDP' }))),
      ).toBe(false)
      expectFor('A pod leaves that used no host port.', () => helpsWithPorts(wanted, leaves(using()))).toBe(false)
    },
  )
})
