/** Step 4.13 ★: a DaemonSet runs one pod on each node that fits. */
import { describe, expect } from 'vitest'
import { daemonPod } from '#controllers/given/daemon-set/pods.ts'
import * as daemonSetModule from '#controllers/workloads/daemon-set.ts'
import type { DaemonSet, Node, Pod, PodSpec, Stored, Taint } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, node, pod, stored, template } from './support/objects.ts'

const { daemonPlan, fitsNode } = withFrozenInputs(daemonSetModule)

function daemonSet(podSpec: Partial<PodSpec> = {}): Stored<DaemonSet> {
  const whole = { ...template(), spec: { ...template().spec, ...podSpec } }
  const spec = { selector: { matchLabels: { app: 'web' } }, template: whole }
  return stored('DaemonSet', 'logs', { spec }) as Stored<DaemonSet>
}
const nodeWith = (
  name: string,
  more: { taints?: Taint[]; labels?: Record<string, string>; unschedulable?: true } = {},
) => {
  const { labels, ...spec } = more
  return node(name, 'True', { spec, ...(labels && { metadata: { labels } }) })
}
const taint = (effect: string, key = 'gpu') => ({ key, value: 'yes', effect })
const names = ({ create, delete: unwanted }: ReturnType<typeof daemonPlan>) => ({
  create: [...create].sort(),
  delete: unwanted.map(({ metadata }) => metadata.name).sort(),
})

describe('whether a node fits', () => {
  const answer = (one: Stored<Node>, podSpec?: Partial<PodSpec>) => {
    const taints = one.spec?.taints?.map(({ key, effect }) => `${key}:${effect}`)
    noteInput({ labels: one.metadata.labels, taints, ...podSpec })
    const { mayStart, mayStay } = fitsNode(daemonSet(podSpec), one)
    return { mayStart, mayStay }
  }
  const both = { mayStart: true, mayStay: true }
  const onlyStay = { mayStart: false, mayStay: true }
  const neither = { mayStart: false, mayStay: false }

  labTest(
    'follows the node selector',
    {
      scenario: 'The pods want nodes with the label disk=ssd. One node has it, the other one does not.',
      rule: 'Where the selector does not match, no pod may start, and none may stay.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: NodeShouldRunDaemonPod',
    },
    () => {
      const wish = { nodeSelector: { disk: 'ssd' } }
      expect(answer(nodeWith('n1', { labels: { disk: 'ssd' } }), wish)).toEqual(both)
      expect(answer(nodeWith('n2'), wish)).toEqual(neither)
      const matchExpressions = [{ key: 'disk', operator: 'Exists' }]
      const nodeAffinity = {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
      }
      noteRule('The node affinity must match, too (matchesNode).')
      expect(answer(nodeWith('n2'), { affinity: { nodeAffinity } })).toEqual(neither)
      noteRule('Where the selector does not match, no pod may stay, whatever taints the node has.')
      expect(answer(nodeWith('n2', { taints: [taint('NoSchedule')] }), wish)).toEqual(neither)
    },
  )

  labTest(
    'NoSchedule keeps new pods away, NoExecute removes running ones, too',
    {
      scenario: 'Nodes with one taint each. The pods tolerate nothing of their own.',
      rule: 'Each effect says what it means: NoSchedule is about starting, NoExecute also about staying, PreferNoSchedule is only advice.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: NodeShouldRunDaemonPod',
    },
    () => {
      expect(answer(nodeWith('n1', { taints: [taint('NoSchedule')] }))).toEqual(onlyStay)
      expect(answer(nodeWith('n2', { taints: [taint('NoExecute')] }))).toEqual(neither)
      expect(answer(nodeWith('n3', { taints: [taint('PreferNoSchedule')] }))).toEqual(both)
      const tolerations = [{ key: 'gpu', operator: 'Exists' }]
      expect(answer(nodeWith('n4', { taints: [taint('NoSchedule'), taint('NoExecute')] }), { tolerations })).toEqual(
        both,
      )
      noteRule('Every taint of the node must be tolerated, each by any one of the tolerations.')
      expect(
        answer(nodeWith('n5', { taints: [taint('NoSchedule'), taint('NoSchedule', 'other')] }), { tolerations }),
      ).toEqual(onlyStay)
      expect(answer(nodeWith('n6', { taints: [taint('PreferNoSchedule'), taint('NoSchedule')] }))).toEqual(onlyStay)
      expect(answer(nodeWith('n7', { taints: [taint('NoSchedule'), taint('NoExecute')] }))).toEqual(neither)
      expect(answer(nodeWith('n8', { taints: [taint('NoExecute'), taint('NoSchedule')] }))).toEqual(neither)
      const forStarting = [{ key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }]
      noteRule('`tolerates` says whether a toleration matches a taint. The key alone is not enough.')
      expect(answer(nodeWith('n9', { taints: [taint('NoExecute')] }), { tolerations: forStarting })).toEqual(neither)
    },
  )

  labTest(
    'does not care whether a node is cordoned, or not ready',
    {
      scenario: '`kubectl cordon` has marked a node as unschedulable. Another node is not ready.',
      rule: 'Daemons belong to the machine. They tolerate what keeps other pods away.',
      source: 'kubernetes pkg/controller/daemon/util/daemonset_util.go: AddOrUpdateDaemonPodTolerations',
    },
    () => {
      const cordoned = {
        taints: [taint('NoSchedule', 'node.kubernetes.io/unschedulable')],
        unschedulable: true,
      } as const
      expect(answer(nodeWith('n1', { ...cordoned, taints: [...cordoned.taints] }))).toEqual(both)
      expect(answer(nodeWith('n2', { taints: [taint('NoExecute', 'node.kubernetes.io/not-ready')] }))).toEqual(both)
    },
  )
})

describe('nodes and pods', () => {
  const nodes = ['n1', 'n2', 'n3'].map((name) => nodeWith(name))

  labTest(
    'each node gets one pod',
    {
      scenario: 'Three nodes. One has a pod that runs, one has a pod that is not bound yet, one has nothing.',
      rule: 'A pod belongs to its node from the moment of its creation, also while it is pending.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: getNodesToDaemonPods',
    },
    () => {
      const made = daemonPod(daemonSet(), 'n2', 'abc')
      const pending = pod('pending', { phase: 'Pending', spec: made.spec ?? {} })
      expect(names(daemonPlan(daemonSet(), nodes, [pod('running', { node: 'n1' }), pending]))).toEqual({
        create: ['n3'],
        delete: [],
      })
    },
  )

  labTest(
    'replaces pods that have ended',
    {
      scenario: 'On n1 a pod has failed, on n2 one has succeeded, and on n3 one is being deleted.',
      rule: 'First the old pod is deleted. Its successor is created when it is gone.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: podsShouldBeOnNode',
    },
    () => {
      const pods = [
        pod('failed', { node: 'n1', phase: 'Failed' }),
        pod('succeeded', { node: 'n2', phase: 'Succeeded' }),
        pod('leaving', { node: 'n3', metadata: { deletionTimestamp: ago(5) } }),
      ]
      expect(names(daemonPlan(daemonSet(), nodes, pods))).toEqual({ create: [], delete: ['failed', 'succeeded'] })
      noteInput('three nodes without pods')
      expect(names(daemonPlan(daemonSet(), nodes, []))).toEqual({ create: ['n1', 'n2', 'n3'], delete: [] })
      const going = pod('going', { node: 'n1', phase: 'Failed', metadata: { deletionTimestamp: ago(5) } })
      noteRule('A pod that is being deleted already is never deleted again.')
      noteInput('n1 has a pod that has failed, and is being deleted')
      expect(names(daemonPlan(daemonSet(), nodes.slice(0, 1), [going])).delete).toEqual([])
    },
  )

  labTest(
    'removes pods where they may not stay, and leaves them where they may',
    {
      scenario:
        'n1 got a NoSchedule taint, n2 a NoExecute taint. Each node has a pod, and on n2 another one is being deleted already.',
      rule: 'Pods are deleted only where they may not stay.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: podsShouldBeOnNode',
    },
    () => {
      const tainted = [
        nodeWith('n1', { taints: [taint('NoSchedule')] }),
        nodeWith('n2', { taints: [taint('NoExecute')] }),
        nodeWith('n3'),
      ]
      const pods = ['n1', 'n2', 'n3'].map((name) => pod(`on-${name}`, { node: name }))
      pods.push(pod('leaving', { node: 'n2', metadata: { deletionTimestamp: ago(5) } }))
      expect(names(daemonPlan(daemonSet(), tainted, pods))).toEqual({ create: [], delete: ['on-n2'] })
      noteRule('A pod is created only where one may start.')
      noteInput('the same nodes without pods')
      expect(names(daemonPlan(daemonSet(), tainted, []))).toEqual({ create: ['n3'], delete: [] })
      const more = [
        ...pods,
        pod('failed-1', { node: 'n1', phase: 'Failed' }),
        pod('failed-2', { node: 'n2', phase: 'Failed' }),
        pod('second', { node: 'n2' }),
      ]
      noteRule(
        'Where pods may stay, those that have ended are deleted. Where they may not, all are deleted, each once.',
      )
      noteInput('also a failed pod on n1, and a failed one and a second running one on n2')
      expect(names(daemonPlan(daemonSet(), tainted, more))).toEqual({
        create: [],
        delete: ['failed-1', 'failed-2', 'on-n2', 'second'],
      })
    },
  )

  labTest(
    'keeps the oldest of several pods',
    {
      scenario: 'n1 has three pods: one that has failed, one from an hour ago, and one from a minute ago.',
      rule: 'One pod for each node. The oldest one that works stays.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: podsShouldBeOnNode',
    },
    () => {
      const pods = [
        pod('young', { node: 'n1', metadata: { creationTimestamp: ago(60) } }),
        pod('old', { node: 'n1', metadata: { creationTimestamp: ago(3600) } }),
        pod('failed', { node: 'n1', phase: 'Failed', metadata: { creationTimestamp: ago(7200) } }),
      ]
      expect(names(daemonPlan(daemonSet(), nodes.slice(0, 1), pods))).toEqual({
        create: [],
        delete: ['failed', 'young'],
      })
      const aged = (name: string, seconds: number) =>
        pod(name, { node: 'n1', metadata: { creationTimestamp: ago(seconds) } })
      noteInput('n1 has the running pods a, b and c; b is the oldest')
      expect(names(daemonPlan(daemonSet(), nodes.slice(0, 1), [aged('a', 60), aged('b', 600), aged('c', 6)]))).toEqual({
        create: [],
        delete: ['a', 'c'],
      })
      noteRule('A pod that is bound comes before one that still waits for the scheduler, even if that one is older.')
      noteInput('n1 has a running pod, and an older one without spec.nodeName')
      const { spec } = daemonPod(daemonSet(), 'n1', 'hash')
      const waiting = pod('waiting', { phase: 'Pending', spec, metadata: { creationTimestamp: ago(600) } })
      expect(names(daemonPlan(daemonSet(), nodes.slice(0, 1), [waiting, aged('running', 60)])).delete).toEqual([
        'waiting',
      ])
    },
  )

  labTest(
    'does not delete the only pod that stays',
    {
      scenario: 'n1 has two pods. The older one is being deleted.',
      rule: 'A pod that is being deleted does not stay, so it is not the oldest one that stays.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: podsShouldBeOnNode',
    },
    () => {
      const pods = [
        pod('leaving', { node: 'n1', metadata: { creationTimestamp: ago(3600), deletionTimestamp: ago(5) } }),
        pod('young', { node: 'n1', metadata: { creationTimestamp: ago(60) } }),
      ]
      expect(names(daemonPlan(daemonSet(), nodes.slice(0, 1), pods))).toEqual({ create: [], delete: [] })
    },
  )

  labTest(
    'deletes pods that wait for a node which is gone',
    {
      scenario:
        'A pod was created for n9, and the node was deleted before the pod was bound. Another pod did run on n8.',
      rule: 'No scheduler will ever find a place for the first one. The second one is the work of the pod garbage collector.',
      source: 'kubernetes pkg/controller/daemon/daemon_controller.go: getUnscheduledPodsWithoutNode',
    },
    () => {
      const made: Pod = daemonPod(daemonSet(), 'n9', 'abc')
      const pods = [pod('waiting', { phase: 'Pending', spec: made.spec ?? {} }), pod('bound', { node: 'n8' })]
      expect(names(daemonPlan(daemonSet(), [], pods))).toEqual({ create: [], delete: ['waiting'] })
      const going = pod('going', { phase: 'Pending', spec: made.spec ?? {}, metadata: { deletionTimestamp: ago(5) } })
      noteRule('A pod that is being deleted already is never deleted again.')
      noteInput('the pod for n9 is being deleted')
      expect(names(daemonPlan(daemonSet(), [], [going]))).toEqual({ create: [], delete: [] })
    },
  )
})
