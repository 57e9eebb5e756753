/** Step 3.2: what a pod requests, and what a node has left. */
import { describe, expect } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import type { ResourceAmounts } from '#kit/contracts/scheduling.ts'
import { NodeCache } from '#scheduler/cache.ts'
import * as podRequestsModule from '#scheduler/pod-requests.ts'
import { listsOf } from '#testing/all-inputs.ts'
import { describeValue, expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { expectFor } from './checks.ts'
import { container, GIB, MIB, node, pod, podOn } from './fixtures.ts'

/** An amount of 0 means the same as none. */
function podRequests(...inputs: Parameters<typeof podRequestsModule.podRequests>) {
  const amounts = withFrozenInputs(podRequestsModule).podRequests(...inputs)
  return Object.fromEntries(Object.entries(amounts).filter(([, amount]) => amount !== 0))
}

const REQUESTS = 'kubernetes pkg/api/v1/resource/helpers.go'
const CACHE = 'kube-scheduler backend/cache/cache.go'
/** The same pod with another namespace or uid: another pod. */
const another = (one: Pod, metadata: Pod['metadata']): Pod => ({ ...one, metadata: { ...one.metadata, ...metadata } })
const sidecar = (requests: Record<string, string>) => ({ ...container(requests), restartPolicy: 'Always' }) as Container

describe('the requests of a pod', () => {
  labTest(
    'a pod requests the sum of its app containers, in millicores and bytes',
    {
      scenario: 'A pod has two containers. One requests half a CPU and 1 GiB, the other 250m and 64 MiB.',
      rule: 'App containers run at the same time, so their requests add up.',
      source: REQUESTS,
    },
    () => {
      const two = pod('two', {
        containers: [container({ cpu: '0.5', memory: '1Gi' }), container({ cpu: '250m', memory: '64Mi' })],
      })
      expect(podRequests(two)).toEqual({ cpu: 750, memory: GIB + 64 * MIB })
      expectFor('a pod without requests', () => podRequests(pod('nothing'))).toEqual({})
      noteRule('The requests of every resource count, and limits do not.')
      const resources = { requests: { cpu: '1', 'example.com/gpu': '1' }, limits: { cpu: '2', 'example.com/gpu': '1' } }
      const limited = pod('limited', { containers: [{ ...container(), resources }] })
      expectFor('requests: 1 CPU and 1 GPU; limits: 2 CPUs and 1 GPU', () => podRequests(limited)).toEqual({
        cpu: 1000,
        'example.com/gpu': 1,
      })
      const onlyLimits = pod('only-limits', { containers: [{ ...container(), resources: { limits: { cpu: '2' } } }] })
      expectFor('no requests; limits: 2 CPUs', () => podRequests(onlyLimits)).toEqual({})
    },
  )

  labTest(
    'a pod requests at least what its biggest init container needs',
    {
      scenario: 'Two init containers request 2 CPUs, and 1 CPU with 2 GiB. The app container requests 500m and 1 GiB.',
      rule: 'For each resource, a pod requests what it needs at its busiest moment, and no more. Init containers run one after the other, before the app containers.',
      source: REQUESTS,
    },
    () => {
      const withInit = pod('with-init', {
        initContainers: [container({ cpu: '2' }), container({ cpu: '1', memory: '2Gi' })],
        containers: [container({ cpu: '500m', memory: '1Gi' })],
      })
      expect(podRequests(withInit)).toEqual({ cpu: 2000, memory: 2 * GIB })
      const mixed = pod('mixed', {
        initContainers: [container({ cpu: '2', memory: '1Gi' })],
        containers: [container({ cpu: '1', memory: '1Gi' }), container({ memory: '1Gi' })],
      })
      expectFor('init container: 2 CPUs, 1 GiB; app containers: 1 CPU and 1 GiB, and 1 GiB', () =>
        podRequests(mixed),
      ).toEqual({ cpu: 2000, memory: 2 * GIB })
    },
  )

  labTest(
    'sidecar containers are added to the app containers and to later init containers',
    {
      scenario:
        'First comes an init container with 1 CPU, then a sidecar with 300m, then an init container with 1 CPU. The app container requests 500m, or 2 CPUs. Two more pods have two sidecars each.',
      rule: 'A sidecar keeps running. With a small app container, the peak is the second init container plus the sidecar: 1300m. With an app container of 2 CPUs, it is the app container plus the sidecar: 2300m.',
      source: 'KEP-753',
    },
    () => {
      const init = [container({ cpu: '1' }), sidecar({ cpu: '300m' }), container({ cpu: '1' })]
      const claim = (app: Container) => podRequests(pod('p', { initContainers: init, containers: [app] }))
      expectFor('The app container requests 500m.', () => claim(container({ cpu: '500m' }))).toEqual({ cpu: 1300 })
      expectFor('The app container requests 2 CPUs.', () => claim(container({ cpu: '2' }))).toEqual({ cpu: 2300 })
      noteRule('All sidecars that have started keep running, so their requests add up.')
      const sidecars = [sidecar({ cpu: '300m' }), sidecar({ cpu: '200m' })]
      const beside = pod('p', { initContainers: sidecars, containers: [container({ cpu: '100m' })] })
      expectFor('sidecars of 300m and 200m; app container: 100m', () => podRequests(beside)).toEqual({ cpu: 600 })
      const before = pod('p', { initContainers: [...sidecars, container({ cpu: '1' })] })
      expectFor('sidecars of 300m and 200m, then an init container of 1 CPU', () => podRequests(before)).toEqual({
        cpu: 1500,
      })
    },
  )

  labTest(
    'a sidecar is not added to init containers before it',
    {
      scenario:
        'The first init container requests 2 CPUs. After it, a sidecar with 300m starts. The app container requests 500m.',
      rule: 'A sidecar counts from its start. When the first init container runs, the sidecar does not: the peak is 2000m.',
      source: 'KEP-753',
    },
    () => {
      const initContainers = [container({ cpu: '2' }), sidecar({ cpu: '300m' })]
      expect(podRequests(pod('p', { initContainers, containers: [container({ cpu: '500m' })] }))).toEqual({ cpu: 2000 })
    },
  )

  labTest(
    'the overhead of the pod is always added',
    {
      scenario:
        'A pod runs in a small virtual machine, which needs 120 MiB for itself. Its app container requests 1 GiB. In a second pod, an init container requests 2 GiB.',
      rule: 'The pod needs spec.overhead all the time, also while an init container runs.',
      source: 'KEP-688',
    },
    () => {
      const inMachine = pod('vm', { containers: [container({ memory: '1Gi' })], overhead: { memory: '120Mi' } })
      expect(podRequests(inMachine)).toEqual({ memory: GIB + 120 * MIB })
      const withInit = pod('vm', { ...inMachine.spec, initContainers: [container({ memory: '2Gi' })] })
      expectFor('the second pod', () => podRequests(withInit)).toEqual({ memory: 2 * GIB + 120 * MIB })
    },
  )

  labTest(
    'a default amount replaces a missing request of a container',
    {
      scenario:
        'For scores, a container without requests counts as 100m and 200 MiB. One of two containers requests 0 CPUs.',
      rule: 'Each container gets the default for each resource that it does not name. A request of 0 is not missing.',
      source: 'kube-scheduler util/pod_resources.go',
    },
    () => {
      const mixed = pod('mixed', { containers: [container({ cpu: '0' }), container()] })
      expect(podRequests(mixed, { cpu: 100, memory: 200 * MIB })).toEqual({ cpu: 100, memory: 400 * MIB })
      noteRule('Init containers and sidecars get the default amounts, too.')
      const requestsWith = (init: Container) =>
        podRequests(pod('p', { initContainers: [init], containers: [container({ cpu: '10m' })] }), { cpu: 100 })
      expectFor('default: 100m; init container without requests; app container: 10m', () =>
        requestsWith(container()),
      ).toEqual({ cpu: 100 })
      expectFor('default: 100m; sidecar without requests; app container: 10m', () => requestsWith(sidecar({}))).toEqual(
        { cpu: 110 },
      )
    },
  )
})

describe('the cache', () => {
  /** What the pods on each node request: `{ 'requested cpu of n1': 1500 }`. */
  const booked = (cache: NodeCache) =>
    Object.fromEntries(cache.snapshot().map(({ name, requested }) => [`requested cpu of ${name}`, requested.cpu ?? 0]))
  const podsOf = (cache: NodeCache) =>
    Object.fromEntries(
      cache.snapshot().map(({ name, pods }) => [`pods on ${name}`, pods.map(({ metadata }) => metadata?.name)]),
    )

  labTest(
    'the cache counts the pods that were reported, until they are deleted',
    {
      scenario: 'Two pods run on a node; one of them is deleted.',
      rule: 'requested is the sum over the pods that are on the node now.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setPod(podOn('n1', 'a', { cpu: '1' }))
      cache.setPod(podOn('n1', 'b', { cpu: '500m' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1500 })
      cache.removePod(podOn('n1', 'a'))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 500 })
      expect(podsOf(cache)).toEqual({ 'pods on n1': ['b'] })
      noteRule('removePod may get any version of the pod. Only the cache knows on which node the pod counts.')
      noteScenario('A pod with 500m runs on n1. Then removePod gets a version of it that has no spec.nodeName.')
      cache.removePod(pod('b', { containers: [container({ cpu: '500m' })] }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 0 })
    },
  )

  labTest(
    'an assumed pod counts at once',
    {
      scenario: 'The scheduler has chosen a node for a pod. The binding is not answered yet.',
      rule: 'After assume, the resources are in use: the next decision must see that.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      const web = pod('web', { containers: [container({ cpu: '1' })] })
      cache.assume(web, 'n1')
      expect({ 'web is assumed': cache.isAssumed(web) }).toEqual({ 'web is assumed': true })
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
    },
  )

  labTest(
    'a confirmed pod counts once, not twice',
    {
      scenario: 'A pod is assumed on n1. Then an event shows it on n1.',
      rule: 'The confirmed pod replaces the assumed one.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.assume(pod('web', { containers: [container({ cpu: '1' })] }), 'n1')
      cache.setPod(podOn('n1', 'web', { cpu: '1' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
      expect({ 'web is assumed': cache.isAssumed(pod('web')) }).toEqual({ 'web is assumed': false })
    },
  )

  labTest(
    'what the API server reports replaces an assumption',
    {
      scenario: 'A pod is assumed on n1, but someone else has bound it to n2, as an event shows.',
      rule: 'The pod counts where the API server says, and nowhere else.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setNode(node('n2'))
      cache.assume(pod('web', { containers: [container({ cpu: '1' })] }), 'n1')
      cache.setPod(podOn('n2', 'web', { cpu: '1' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 0, 'requested cpu of n2': 1000 })
    },
  )

  labTest(
    'forget removes an assumed pod, but never a confirmed one',
    {
      scenario:
        'The binding of pod a fails. The binding of pod b seems to fail, but an event has already shown b on its node.',
      rule: 'A failed binding frees its room, unless an event has confirmed the pod.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.forget(pod('never-seen'))
      cache.setNode(node('n1'))
      cache.assume(pod('a', { containers: [container({ cpu: '1' })] }), 'n1')
      cache.assume(pod('b', { containers: [container({ cpu: '2' })] }), 'n1')
      cache.setPod(podOn('n1', 'b', { cpu: '2' }))
      cache.forget(pod('a'))
      cache.forget(pod('b'))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 2000 })
      noteRule('A forgotten pod is not in the cache any more, so it can be assumed again.')
      noteInput('The pod a is assumed again.')
      cache.assume(pod('a', { containers: [container({ cpu: '1' })] }), 'n1')
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 3000 })
    },
  )

  labTest(
    'a pod cannot be assumed twice',
    {
      scenario: 'By mistake, the same pod is assumed on n1 and then on n2.',
      rule: 'A pod counts on at most one node. The second assume throws an Error and changes nothing.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setNode(node('n2'))
      cache.assume(pod('web'), 'n1')
      expect(() => cache.assume(pod('web'), 'n2')).toThrow(Error)
      expect(podsOf(cache)).toEqual({ 'pods on n1': ['web'], 'pods on n2': [] })
      noteRule('assume throws an Error for every pod that is in the cache, also for a confirmed one.')
      noteScenario('An event shows the pod db on n1. Then db is assumed on n2.')
      cache.setPod(podOn('n1', 'db'))
      expect(() => cache.assume(pod('db'), 'n2')).toThrow(Error)
    },
  )

  labTest(
    'a pod can be assumed on a node that is not known',
    {
      scenario: 'A pod is assumed on n1, which the cache does not have. Then the event about n1 arrives.',
      rule: 'The cache remembers a pod whose node is not known. The pod counts there as soon as setNode adds the node.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.assume(pod('web'), 'n1')
      cache.setNode(node('n1'))
      expect(podsOf(cache)).toEqual({ 'pods on n1': ['web'] })
    },
  )

  labTest(
    'pods of the same name in two namespaces both count',
    {
      scenario: 'team-a/web runs on n1, and team-b/web is assumed there, with 1 CPU each. Then team-a/web is deleted.',
      rule: 'Each pod counts by itself. A name is unique only within its namespace.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setPod(another(podOn('n1', 'web', { cpu: '1' }), { namespace: 'team-a', uid: 'uid-a' }))
      const second = pod('web', { containers: [container({ cpu: '1' })] })
      cache.assume(another(second, { namespace: 'team-b', uid: 'uid-b' }), 'n1')
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 2000 })
      cache.removePod(another(podOn('n1', 'web', { cpu: '1' }), { namespace: 'team-a', uid: 'uid-a' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
    },
  )

  labTest(
    'a new pod with the name of an old one is another pod',
    {
      scenario:
        'db-0 runs on n1. It is deleted and created again with the same name. The new db-0 is on n2 before an event says that the old one is deleted.',
      rule: 'The two pods have different uids, and each counts by itself.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setNode(node('n2'))
      const old = another(podOn('n1', 'db-0', { cpu: '1' }), { uid: 'uid-1' })
      cache.setPod(old)
      cache.setPod(another(podOn('n2', 'db-0', { cpu: '2' }), { uid: 'uid-2' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000, 'requested cpu of n2': 2000 })
      cache.removePod(old)
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 0, 'requested cpu of n2': 2000 })
    },
  )

  labTest(
    'pods count on a node that is reported after them, and on one that changes',
    {
      scenario:
        'The events about three pods arrive before those about their nodes. The pods request 1 CPU and 500m on n1, and 2 CPUs on n2.',
      rule: 'Events about pods and nodes arrive in any order. A pod counts on its node as soon as that is known.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setPod(podOn('n1', 'early', { cpu: '1' }))
      cache.setPod(podOn('n1', 'earlier', { cpu: '500m' }))
      cache.setPod(podOn('n2', 'elsewhere', { cpu: '2' }))
      expectFor('No node is known yet.', () => cache.snapshot()).toEqual([])
      noteInput('n1 is added.')
      cache.setNode(node('n1'))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1500 })
      noteRule('A node that changes keeps its pods. Its NodeInfo has the new node, and what this node offers.')
      noteInput('n1 changes, and now has 4 GiB and the label disk=ssd.')
      cache.setNode(node('n1', { memory: '4Gi', labels: { disk: 'ssd' } }))
      expect(cache.snapshot()).toMatchObject([
        { name: 'n1', node: { metadata: { labels: { disk: 'ssd' } } }, allocatable: { memory: 4 * GIB } },
      ])
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1500 })
    },
  )

  labTest(
    'every change of a node reaches its NodeInfo',
    {
      scenario: 'The cache knows n1. Then an event brings n1 with one change.',
      rule: 'Filters must see the newest version of a node, whichever part of it has changed.',
      source: CACHE,
    },
    () => {
      for (const change of [{ labels: { disk: 'ssd' } }, { unschedulable: true }, { memory: '4Gi' }]) {
        noteInput(change)
        const cache = new NodeCache()
        cache.setNode(node('n1'))
        cache.setNode(node('n1', change))
        expect(cache.snapshot()[0]?.node, 'the node').toEqual(node('n1', change))
      }
    },
  )

  labTest(
    'a pod that leaves frees all that it had on its node',
    {
      scenario:
        'The only pod on n1 has 1 CPU, a host port, and an anti-affinity to other pods. It is assumed there, and then leaves.',
      rule: 'All fields of a NodeInfo describe the pods that are on the node now. withPod and withoutPod keep them right.',
      source: CACHE,
    },
    () => {
      const web = pod('web', {
        containers: [{ ...container({ cpu: '1' }), ports: [{ containerPort: 80, hostPort: 80 }] }],
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone' }] } },
      })
      for (const method of ['removePod', 'forget'] as const) {
        noteInput(`assume, then ${method}`)
        const cache = new NodeCache()
        cache.setNode(node('n1'))
        cache.assume(web, 'n1')
        expect(cache.snapshot(), 'after assume').toMatchObject([{ usedPorts: [{ hostPort: 80 }] }])
        cache[method](web)
        expect(cache.snapshot(), `after ${method}`).toMatchObject([{ pods: [], podsWithAffinity: [], usedPorts: [] }])
        expect(cache.snapshot()[0]?.requestedForScoring.cpu ?? 0, 'the cpu of requestedForScoring').toBe(0)
      }
    },
  )

  labTest(
    'an assumed pod stays on its node when the node is reported again',
    {
      scenario: 'A pod with 1 CPU is assumed on n1. Its spec.nodeName is still empty.',
      rule: 'An assumed pod counts on the node that assume was given, until it is confirmed or forgotten.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.assume(pod('web', { containers: [container({ cpu: '1' })] }), 'n1')
      noteInput('n1 changes.')
      cache.setNode(node('n1', { memory: '4Gi' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
      noteInput('n1 is deleted, and is added again.')
      cache.removeNode('n1')
      cache.setNode(node('n1'))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
    },
  )

  labTest(
    'the deletion of an unknown pod changes nothing',
    {
      scenario:
        'An event tells of the deletion of a pod that the cache does not have, on a node that it does not have.',
      rule: 'removePod of an unknown pod does nothing.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.removePod(podOn('n9', 'ghost', { cpu: '1' }))
      noteRule('A pod that is gone counts nowhere, also if its node was not known yet.')
      noteScenario('A pod on n9 is added and deleted. Then n9 is added.')
      cache.setPod(podOn('n9', 'ghost', { cpu: '1' }))
      cache.removePod(podOn('n9', 'ghost'))
      cache.setNode(node('n9'))
      expect(booked(cache)).toEqual({ 'requested cpu of n9': 0 })
    },
  )

  labTest(
    'the newest report of a pod replaces the one before',
    {
      scenario: 'A pod runs on n1 with 1 CPU. Then it gets the label app=web, and its request is raised to 2 CPUs.',
      rule: 'Confirmed pods change, too. Filters must see their new labels and requests.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setPod(podOn('n1', 'web', { cpu: '1' }))
      cache.setPod(pod('web', { nodeName: 'n1', containers: [container({ cpu: '2' })] }, { app: 'web' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 2000 })
      expect(cache.snapshot()[0]?.pods.map(({ metadata }) => metadata?.labels)).toEqual([{ app: 'web' }])
      noteScenario('A pod runs on n1. Its label changes from app=web to app=shop, and its spec stays the same.')
      cache.setPod(pod('web', { nodeName: 'n1', containers: [container({ cpu: '2' })] }, { app: 'shop' }))
      expect(cache.snapshot()[0]?.pods.map(({ metadata }) => metadata?.labels)).toEqual([{ app: 'shop' }])
    },
  )

  labTest(
    'a pod that is being deleted still needs its resources',
    {
      scenario:
        'Somebody deletes a pod. Its containers have 30 s to stop, and until then its events show it as modified.',
      rule: 'Only removePod and a finished phase free the resources. A deletionTimestamp does not: the containers still run.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      const web = podOn('n1', 'web', { cpu: '1' })
      cache.setPod(web)
      cache.setPod(another(web, { deletionTimestamp: '2026-01-01T00:00:00Z' }))
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 1000 })
    },
  )

  labTest(
    'pods that have finished need no resources',
    {
      scenario:
        'The containers of two pods have stopped, one with success, one with an error. Both Pod objects still exist.',
      rule: 'A pod in phase Succeeded or Failed does not count any more.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      cache.setPod(podOn('n1', 'job', { cpu: '1' }))
      cache.setPod({ ...podOn('n1', 'job', { cpu: '1' }), status: { phase: 'Succeeded' } })
      cache.setPod({ ...podOn('n1', 'crashed', { cpu: '1' }), status: { phase: 'Failed' } })
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 0 })
      noteRule('A pod counts while it is Pending, Running or Unknown.')
      noteScenario('Three pods with these phases and 1 CPU each are added.')
      for (const phase of ['Pending', 'Running', 'Unknown'] as const) {
        cache.setPod({ ...podOn('n1', phase.toLowerCase(), { cpu: '1' }), status: { phase } })
      }
      expect(booked(cache)).toEqual({ 'requested cpu of n1': 3000 })
    },
  )

  labTest(
    'a pod that has finished or is deleted leaves the cache',
    {
      scenario: 'The pod job is assumed on n1. Before the API server has confirmed it, another event about it arrives.',
      rule: 'Such a pod counts nowhere and is not assumed any more, even when its node is added again.',
      source: CACHE,
    },
    () => {
      const job = podOn('n1', 'job', { cpu: '1' })
      const events: Record<string, (cache: NodeCache) => void> = {
        'The pod has Succeeded.': (cache) => cache.setPod({ ...job, status: { phase: 'Succeeded' } }),
        'The pod is deleted.': (cache) => cache.removePod(job),
      }
      for (const [input, deliver] of Object.entries(events)) {
        noteInput(input)
        const cache = new NodeCache()
        cache.setNode(node('n1'))
        cache.assume(pod('job', { containers: [container({ cpu: '1' })] }), 'n1')
        deliver(cache)
        cache.removeNode('n1')
        cache.setNode(node('n1'))
        expect({ ...booked(cache), isAssumed: cache.isAssumed(job) }).toEqual({
          'requested cpu of n1': 0,
          isAssumed: false,
        })
      }
    },
  )

  labTest(
    'a snapshot does not change after it was taken',
    {
      scenario: 'A scheduling cycle uses a snapshot. Meanwhile an event adds another pod.',
      rule: 'Later changes of the cache must not change the NodeInfos in a snapshot.',
      source: CACHE,
    },
    () => {
      const cache = new NodeCache()
      cache.setNode(node('n1'))
      const before = cache.snapshot()
      cache.setPod(podOn('n1', 'late', { cpu: '1' }))
      expect(before).toMatchObject([{ name: 'n1', pods: [] }])
    },
  )

  labTest(
    'requested is the right sum after any sequence of calls',
    {
      scenario: 'The cache knows the nodes n1 and n2. Pods and nodes come, change and go at random.',
      rule: 'requested is at any time the sum of the newest requests of the pods on that node. A pod is assumed until it is confirmed, forgotten or removed. Earlier snapshots never change.',
      source: CACHE,
    },
    (context) =>
      checkSequences<CacheCall>(context, {
        count: 50,
        length: 25,
        draw: (random) => ({
          method: random.pick(['assume', 'assume', 'setPod', 'setPod', 'forget', 'removePod', 'setNode', 'removeNode']),
          name: random.pick(['web', 'db']),
          on: random.pick(['n1', 'n2']),
          millicores: random.pick([100, 250, 700]),
          phase: random.pick(['Pending', 'Running', 'Running', 'Succeeded', 'Failed']),
        }),
        play: playCache,
      }),
  )

  interface CacheCall {
    readonly method: 'assume' | 'setPod' | 'forget' | 'removePod' | 'setNode' | 'removeNode'
    readonly name: string
    readonly on: string
    readonly millicores: number
    readonly phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed'
  }

  const contentsOf = (nodes: ReturnType<NodeCache['snapshot']>) =>
    nodes.map(
      ({ name, pods, requested, allocatable }) =>
        `${name}: ${pods.length} pods, ${requested.cpu ?? 0}m of ${allocatable.cpu}m`,
    )

  function playCache(calls: readonly CacheCall[], tell: Tell): void {
    const cache = new NodeCache()
    const nodeNames = new Set(['n1', 'n2'])
    for (const name of nodeNames) cache.setNode(node(name))
    /** For each pod that counts, the call that has put it on its node. */
    const placed = new Map<string, CacheCall>()
    for (const call of calls) {
      const { method, name, on, phase } = call
      const earlier = cache.snapshot()
      const contentsBefore = contentsOf(earlier)
      const cpu = `${call.millicores}m`
      const unbound = pod(name, { containers: [container({ cpu })] })
      if (method === 'setNode') {
        tell(`setNode ${on} (${cpu})`)
        cache.setNode(node(on, { cpu }))
        nodeNames.add(on)
      } else if (method === 'removeNode') {
        tell(`removeNode ${on}`)
        cache.removeNode(on)
        nodeNames.delete(on)
      } else if (method === 'setPod') {
        tell(`setPod ${name} (${cpu}, ${phase}) on ${on}`)
        cache.setPod({ ...podOn(on, name, { cpu }), status: { phase } })
        if (phase === 'Succeeded' || phase === 'Failed') placed.delete(name)
        else placed.set(name, call)
      } else if (method === 'assume') {
        tell(`assume ${name} (${cpu}) on ${on}`)
        if (placed.has(name)) {
          expect(() => cache.assume(unbound, on), 'assume of a pod that is in the cache').toThrow(Error)
        } else {
          cache.assume(unbound, on)
          placed.set(name, call)
        }
      } else {
        tell(`${method} ${name} (${cpu}, without a nodeName)`)
        cache[method](unbound)
        if (method === 'removePod' || placed.get(name)?.method === 'assume') placed.delete(name)
      }
      const sums = [...nodeNames].map((nodeName) => {
        const pods = [...placed.values()].filter((one) => one.on === nodeName)
        return [`requested cpu of ${nodeName}`, pods.reduce((sum, { millicores }) => sum + millicores, 0)]
      })
      expectEqual(booked(cache), Object.fromEntries(sums))
      expectEqual(contentsOf(earlier), contentsBefore, 'the snapshot from before the last call')
      expectEqual(cache.isAssumed(unbound), placed.get(name)?.method === 'assume', `isAssumed of ${name}`)
    }
  }
})

labTest(
  'the requests are right for each order of up to three init containers and sidecars',
  {
    scenario: 'The app container requests 200m and 200 bytes. The input lists the initContainers.',
    rule: 'For each resource, a pod requests the most that its containers need at the same moment.',
    source: 'KEP-753',
  },
  () => {
    const sizes = [
      { cpu: 100, memory: 900 },
      { cpu: 700, memory: 100 },
    ]
    const kinds = sizes.flatMap((size) => [false, true].map((isSidecar) => ({ isSidecar, ...size })))
    for (const inits of listsOf(kinds, 3)) {
      const all = [...inits, { isSidecar: false, cpu: 200, memory: 200 }]
      const moments = all.map((starting, index) => [starting, ...all.slice(0, index).filter((one) => one.isSidecar)])
      const peakOf = (resource: 'cpu' | 'memory') =>
        Math.max(...moments.map((running) => running.reduce((sum, one) => sum + one[resource], 0)))
      const specs = all.map(({ isSidecar, cpu, memory }) =>
        (isSidecar ? sidecar : container)({ cpu: `${cpu}m`, memory: `${memory}` }),
      )
      noteInput(inits)
      const requests = podRequests(pod('p', { initContainers: specs.slice(0, -1), containers: specs.slice(-1) }))
      expectEqual(requests, { cpu: peakOf('cpu'), memory: peakOf('memory') })
    }
  },
)

labTest(
  'the requests are right for any mix of containers, overhead and defaults',
  {
    scenario:
      'The input lists the parts of a pod, with cpu in millicores. Each container also has a limit of 8 CPUs. The same pod is counted without and with defaults.',
    rule: 'For each resource, a pod requests the most that its containers need at the same moment, plus its overhead. A default replaces only a missing request of a container.',
    source: REQUESTS,
  },
  (context) =>
    checkSequences<PodPart>(context, {
      count: 80,
      length: 6,
      draw: (random) => ({
        kind: random.pick(['app container', 'app container', 'init container', 'sidecar', 'overhead']),
        amounts: Object.fromEntries(
          RESOURCES.filter(() => random.chance(0.5)).map((name) => [name, random.pick([0, 30, 200, 900])]),
        ),
      }),
      play: checkRequests,
    }),
)

const RESOURCES = ['cpu', 'memory', 'example.com/gpu']

interface PodPart {
  readonly kind: 'app container' | 'init container' | 'sidecar' | 'overhead'
  readonly amounts: ResourceAmounts
}

function quantitiesOf({ amounts }: PodPart): Record<string, string> {
  return Object.fromEntries(
    Object.entries(amounts).map(([name, amount]) => [name, name === 'cpu' ? `${amount}m` : `${amount}`]),
  )
}

function containerOf(part: PodPart): Container {
  const resources = { requests: quantitiesOf(part), limits: { cpu: '8' } }
  return { ...(part.kind === 'sidecar' ? sidecar({}) : container()), resources }
}

function checkRequests(parts: readonly PodPart[], tell: Tell): void {
  const apps = parts.filter(({ kind }) => kind === 'app container')
  const inits = parts.filter(({ kind }) => kind === 'init container' || kind === 'sidecar')
  const overhead = parts.find(({ kind }) => kind === 'overhead')
  if (apps.length === 0) return
  for (const part of [...inits, ...apps, overhead]) if (part) tell(`${part.kind} ${describeValue(part.amounts)}`)
  const web = pod('web', {
    initContainers: inits.map(containerOf),
    containers: apps.map(containerOf),
    overhead: overhead && quantitiesOf(overhead),
  })
  const sidecarsBefore = (index: number) => inits.slice(0, index).filter(({ kind }) => kind === 'sidecar')
  const moments = [...inits.map((one) => [one]), apps].map((starting, index) => [...sidecarsBefore(index), ...starting])

  function expectedWith(defaults: ResourceAmounts): ResourceAmounts {
    const peaks = RESOURCES.map((name) => {
      const sums = moments.map((running) =>
        running.reduce((sum, { amounts }) => sum + (amounts[name] ?? defaults[name] ?? 0), 0),
      )
      return [name, Math.max(...sums) + (overhead?.amounts[name] ?? 0)] as const
    })
    return Object.fromEntries(peaks.filter(([, amount]) => amount > 0))
  }

  expectEqual(podRequests(web), expectedWith({}), 'without defaults')
  const defaults = { cpu: 50, memory: 400 }
  expectEqual(podRequests(web, defaults), expectedWith(defaults), `with the defaults ${describeValue(defaults)}`)
}
