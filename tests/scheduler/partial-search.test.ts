/** In a large cluster, the scheduler checks only some nodes for each pod, but all nodes over time. */
import { expect, it } from 'vitest'
import type { Pod, PodSpec } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { createNodeInfo, withPod } from '#scheduler/given/node-info.ts'
import { enoughFeasibleNodes, PartialSearch } from '#scheduler/given/partial-search.ts'
import { schedulePod } from '#scheduler/scheduling-cycle.ts'

const NODES = 1_000
const cluster = Array.from({ length: NODES }, (_, n) =>
  createNodeInfo({
    metadata: {
      name: `n${n}`,
      labels: { host: `n${n}`, zone: n < NODES / 2 ? 'a' : 'b', disk: n === 777 ? 'ssd' : 'hdd' },
    },
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '10' } },
  }),
)
const pod = (name: string, spec: Partial<PodSpec> = {}): Pod => ({
  metadata: { name, namespace: 'default', labels: { app: 'web' } },
  spec: { ...spec, containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '1' } } }] },
})
const avoiding = (topologyKey: string): Partial<PodSpec> => {
  const term = { topologyKey, labelSelector: { matchLabels: { app: 'web' } } }
  return { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }
}
const place = (nodes: NodeInfo[], name: string | undefined, one: Pod) =>
  nodes.map((node) => (node.name === name ? withPod(node, one) : node))

it('the number of feasible nodes to find is the same as in kube-scheduler', () => {
  expect([3, 100, 150, 1_000, 5_000, 10_000].map(enoughFeasibleNodes)).toEqual([3, 100, 100, 420, 500, 500])
})

it('the only feasible node is found, wherever the search starts', () => {
  const search = new PartialSearch()
  for (const name of ['a', 'b', 'c']) {
    search.schedule(pod(name), cluster, 0)
    expect(search.schedule(pod(name, { nodeSelector: { disk: 'ssd' } }), cluster, 0)).toMatchObject({
      nodeName: 'n777',
    })
  }
})

it('a pod that fits on no node gets a message about all nodes', () => {
  const picky = pod('picky', { nodeSelector: { disk: 'tape' } })
  const whole = schedulePod(picky, cluster, 0)
  expect(new PartialSearch().schedule(picky, cluster, 0)).toEqual(whole)
  expect(whole).toMatchObject({ message: expect.stringContaining('0/1000 nodes are available') })
})

it.each([
  ['plain pods', {}],
  ['pods that avoid each other', avoiding('host')],
])('%s are spread over the whole cluster', (_, spec) => {
  const search = new PartialSearch()
  const used = new Set<string>()
  let nodes = cluster
  for (let n = 0; n < 60; n++) {
    const one = pod(`p${n}`, spec)
    const decision = search.schedule(one, nodes, (n * 0.618) % 1)
    if (!decision.scheduled) throw new Error(decision.message)
    used.add(decision.nodeName)
    nodes = place(nodes, decision.nodeName, one)
  }
  expect(used.size).toBeGreaterThan(55)
  expect(new Set([...used].map((name) => Math.floor(Number(name.slice(1)) / 250))).size).toBe(4)
})

it('the anti-affinity of a pod on another node of the zone is respected', () => {
  const nodes = place(cluster, 'n999', pod('hermit', avoiding('zone')))
  const search = new PartialSearch()
  const zones = Array.from({ length: 10 }, (_, n) => {
    const decision = search.schedule(pod(`p${n}`), nodes, 0.99)
    return decision.scheduled && Number(decision.nodeName.slice(1)) < NODES / 2 ? 'a' : 'b'
  })
  expect(new Set(zones)).toEqual(new Set(['a']))
})
