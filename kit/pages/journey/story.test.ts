/** The journey of a pod from spans that a few components have written, each with its own tracer. */
import { describe, expect, it } from 'vitest'
import { type Attributes, createTracer, type Tracer } from '#kit/tracing/tracer.ts'
import { recordingOf } from './read-spans.ts'
import { recordJourney } from './record-journey.ts'
import { renderJourney } from './render-journey.ts'
import { storyOf } from './story.ts'

const POD = '11111111-2222-4333-8444-555555555555'
const OWNER = '22222222-2222-4333-8444-555555555555'
const KEY = '/registry/pods/default/web-1'

function muchLater(): void {}

function record(steps: readonly ((components: (name: string) => Tracer) => void)[]) {
  const lines: string[] = []
  let ns = 1_000_000_000n
  const now = () => {
    ns += 1_000_000n
    return ns
  }
  const components = (name: string) =>
    createTracer(
      (line) => lines.push(line),
      { 'service.name': name, ...(name === 'kube-scheduler' && { 'code.by.learner': true }) },
      now,
    )
  for (const step of steps) {
    if (step === muchLater) ns += 85_000_000_000n
    step(components)
  }
  // As after a crash: the last line was cut off.
  return recordingOf([...lines, '{"resourceSpans":[{"reso'])
}

type Components = (name: string) => Tracer

function request(caller: string, path: string, subject: string, facts: Attributes, creates = false) {
  return (components: Components) => {
    const { inSpan } = components('kube-apiserver')
    inSpan('request', (span) => {
      span.set({ path, 'user_agent.original': caller })
      inSpan('admission', () => {})
      inSpan('etcd transaction', (write) => {
        write.about(subject, creates ? 'creates it' : undefined)
        write.set(facts)
      })
    })
  }
}

function moment(component: string, name: string, subject: string, atMs: number, attributes: Attributes = {}) {
  const atNs = 1_000_000_000n + BigInt(atMs) * 1_000_000n
  return (components: Components) =>
    components(component).record({ name, subject, startNs: atNs, endNs: atNs, attributes })
}

const scores = { nodes: ['node-1', 'node-2'], byPlugin: { NodeResourcesFit: [10, 90] }, totals: [10, 90] }

const steps = [
  request(
    'kubectl/v1.32.0 (linux)',
    '/apis',
    OWNER,
    { 'etcd.key': '/registry/replicasets/default/web', 'etcd.revision': 4 },
    true,
  ),
  request('kube-controller-manager', '/pods', POD, { 'etcd.key': KEY, 'etcd.revision': 5, 'owner.uid': OWNER }, true),
  // etcd-3 is late: the leader has not waited for it.
  moment('etcd-1', 'append to the log', '5', 11, { 'raft.leader': true }),
  moment('etcd-2', 'append to the log', '5', 11, { 'raft.leader': false }),
  moment('etcd-1', 'apply', '5', 11, { 'raft.leader': true }),
  moment('etcd-3', 'append to the log', '5', 12, { 'raft.leader': false }),
  moment('kube-scheduler', 'watch event', POD, 12),
  (components: Components) =>
    components('kube-scheduler').inSpan('scheduling cycle', (span) => {
      span.about(POD)
      span.set({ decision: JSON.stringify({ scheduled: true, nodeName: 'node-2', scores }) })
    }),
  request('kube-scheduler', '/pods/web-1/binding', POD, { 'etcd.key': KEY, 'etcd.revision': 6, 'pod.node': 'node-2' }),
  moment('kubelet-node-2', 'watch event', POD, 40),
  moment('kubelet-node-2', 'run sandbox', POD, 41, { 'pod.ip': '10.244.2.2' }),
  moment('kube-proxy-node-1', 'write rules', POD, 60),
  // After a time when the pod was not ready.
  moment('kube-proxy-node-1', 'write rules', POD, 90_000),
]

describe('the journey of a pod', () => {
  const recording = record(steps)
  const story = storyOf(recording.uidAt(KEY)!, recording)
  const stepAbout = (word: string) => story.steps.find(({ title }) => title.includes(word))

  it('goes from the first request to the last rule', () => {
    expect(story.steps.map(({ by, title }) => `${by}: ${title}`)).toEqual([
      'user: kubectl creates the ReplicaSet web',
      'kube-controller-manager: kube-controller-manager creates the pod web-1',
      'kube-apiserver: Admission checks the pod and completes it',
      'etcd-1: etcd stores the pod as revision 5',
      'kube-scheduler: The scheduler learns of the pod by its watch',
      'kube-scheduler: The scheduler chooses node-2',
      'kube-scheduler: The scheduler binds the pod to node-2',
      'etcd: etcd stores the binding as revision 6',
      'kubelet-node-2: The kubelet of the node learns of the pod by its watch',
      'kubelet-node-2: The kubelet starts the sandbox of the pod',
      'kube-proxy-node-1: kube-proxy of node-1 writes rules for the pod',
    ])
  })

  it('names the members that had agreed when the leader committed', () => {
    expect(stepAbout('revision 5')?.text).toBe(
      'etcd-1 and etcd-2 had it on disk when etcd-1, the leader, committed it.',
    )
    expect(stepAbout('revision 5')?.table).toHaveLength(4)
  })

  it('says nothing about members of which nothing was measured', () => {
    expect(stepAbout('revision 6')).not.toHaveProperty('table')
  })

  it('has the score card, and marks what the learner has written', () => {
    expect(stepAbout('chooses')?.table).toContainEqual(['total', '10', '90'])
    expect(story.steps.filter(({ byLearner }) => byLearner).map(({ title }) => title)).toEqual([
      'The scheduler chooses node-2',
      'The scheduler binds the pod to node-2',
    ])
  })

  it('shows the pod without a node, and then on its node', () => {
    const { overviews } = recordJourney('default/web-1', story)
    const changes = overviews.flatMap((overview) => overview?.pods.map(({ status, node }) => `${status} ${node}`) ?? [])
    expect(changes).toEqual(['Pending undefined', 'ContainerCreating node-2'])
    expect(overviews[0]?.nodes.map(({ name }) => name)).toEqual(['node-1', 'node-2'])
  })

  it('is a page that needs no network, and in which names stay text', () => {
    const page = renderJourney('default/<img src=x onerror=alert(1)>', story)
    expect(page).toContain('&lt;img src=x')
    expect(page).toContain('>your code</strong>')
    expect(page).toContain('if its component ran with your functions')
    expect(page.replaceAll('http://www.w3.org/2000/svg', '')).not.toMatch(/https?:\/\/|<link|src="|<img/)
  })

  it('says that the pod has not arrived, and speaks of rules only if there are some', () => {
    const summaryAfter = (some: typeof steps) => storyOf(POD, record(some)).summary
    const ready = request('kubelet', '/status', POD, { 'etcd.key': KEY, 'pod.ready': true })
    expect(summaryAfter(steps.slice(0, 2))).toBe('The pod has not arrived: it is still Pending, and has no node.')
    expect(summaryAfter(steps.slice(0, -2))).toBe(
      'The pod has not arrived: it is still Pending on node-2, and is not ready.',
    )
    expect(summaryAfter([...steps.slice(0, -2), ready])).toContain('No Service leads to it')
    expect(story.summary).toBe('From the first request to the last rule it took 59 ms.')
  })

  it('has the request for a Service that came when the pod was ready, and says how soon that was', () => {
    const service = '55555555-2222-4333-8444-555555555555'
    const slice = {
      'etcd.key': '/registry/endpointslices/default/web-a',
      'owner.uid': service,
      'endpoints.ready': [POD],
    }
    const late = storyOf(
      POD,
      record([
        steps[1]!,
        request('kubelet', '/status', POD, { 'etcd.key': KEY, 'pod.ready': true }),
        muchLater,
        request('kubectl', '/services', service, { 'etcd.key': '/registry/ranges/serviceips' }, true),
        request('kubectl', '/services', service, { 'etcd.key': '/registry/services/specs/default/web' }, true),
        request('kube-controller-manager', '/endpointslices', OWNER, slice, true),
      ]),
    )
    expect(late.steps.at(-2)?.title).toBe('kubectl creates the Service web')
    expect(late.summary).toMatch(/^The pod was ready after \d+ ms\. The pod became an endpoint after 85\.\d+ s\./)
  })

  it('has the request that gave a ready pod the label of a Service', () => {
    const slice = { 'etcd.key': '/registry/endpointslices/default/web-a', 'endpoints.ready': [POD] }
    const recording = record([
      steps[1]!,
      request('kubelet', '/status', POD, { 'etcd.key': KEY, 'pod.ready': true }),
      muchLater,
      request('kubectl', '/pods/web-1', POD, { 'etcd.key': KEY, 'pod.ready': true }),
      request('kubelet', '/status', POD, { 'etcd.key': KEY, 'pod.ready': true }),
      request('kube-controller-manager', '/endpointslices', OWNER, slice, true),
    ])
    expect(storyOf(POD, recording).steps.at(-2)?.title).toBe('kubectl changes the pod web-1')
  })

  it('ends with the reason for which a kubelet has refused a pod with a nodeName', () => {
    const placed = { 'etcd.key': KEY, 'pod.node': 'node-2' }
    const recording = record([
      request('kubectl', '/pods', POD, placed, true),
      request('kubelet', '/status', POD, { ...placed, 'pod.phase': 'Failed', 'pod.reason': 'OutOfcpu' }),
    ])
    const refused = storyOf(POD, recording)
    expect(refused.steps.at(-1)?.title).toBe('The pod is reported as failed, with the reason OutOfcpu')
    expect(refused.summary).toContain('it failed with OutOfcpu')
    const { overviews } = recordJourney('default/web-1', refused)
    expect(overviews.at(-1)?.pods).toMatchObject([{ node: 'node-2', status: 'Failed' }])
  })

  it('is not told of a pod that was never seen', () => {
    expect(recording.uidAt('/registry/pods/default/web')).toBe(undefined)
    expect(() => storyOf('33333333-2222-4333-8444-555555555555', recording)).toThrow('Nothing was recorded')
  })
})

describe('a pod that is younger than its owner', () => {
  const SIBLING = '44444444-2222-4333-8444-555555555555'
  const owner = (generation: number) => ({
    'etcd.key': '/registry/replicasets/default/web',
    'etcd.revision': generation,
    'object.generation': generation,
  })
  const sibling = { 'etcd.key': '/registry/pods/default/web-0', 'owner.uid': OWNER, 'object.deleted': true }
  const status = request('kube-controller-manager', '/status', OWNER, owner(2))

  it.each([
    ['kubectl scales the ReplicaSet web', [request('kubectl', '/scale', OWNER, owner(2)), status]],
    [
      'kubectl evicts the pod web-0',
      [request('kubectl', '/eviction', SIBLING, sibling), request('kubelet', '/status', SIBLING, sibling)],
    ],
    ['kube-controller-manager creates the pod web-1', []],
  ])('begins with: %s', (title, causes) => {
    const recording = record([
      request('kubectl', '/apis', OWNER, owner(1), true),
      moment('kube-controller-manager', 'watch event', OWNER, 7, { revision: 1 }),
      muchLater,
      ...causes,
      request('kube-controller-manager', '/pods', POD, { 'etcd.key': KEY, 'owner.uid': OWNER }, true),
    ])
    const { steps, startNs, endNs } = storyOf(POD, recording)
    expect(steps[0]?.title).toBe(title)
    expect(endNs - startNs).toBeLessThan(1_000_000_000n)
  })

  it('begins with a deletion long before, but only if the controller has waited for the end of that pod', () => {
    const titlesWithEndAt = (endMs: number) => {
      const recording = record([
        request('kubectl', '/eviction', SIBLING, { ...sibling, 'etcd.revision': 3 }),
        moment('kube-controller-manager', 'watch event', SIBLING, 7, { revision: 3 }),
        muchLater,
        moment('kube-controller-manager', 'watch event', SIBLING, endMs, { revision: 4 }),
        request('kube-controller-manager', '/pods', POD, { 'etcd.key': KEY, 'owner.uid': OWNER }, true),
      ])
      return storyOf(POD, recording).steps.map(({ title }) => title)
    }
    expect(titlesWithEndAt(85_000).slice(0, 3)).toEqual([
      'kubectl evicts the pod web-0',
      'A controller learns of it by its watch',
      'A controller learns that the pod web-0 has ended',
    ])
    expect(titlesWithEndAt(30_000)[0]).toBe('kube-controller-manager creates the pod web-1')
  })
})
