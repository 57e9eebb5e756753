/** After each random change that makes a pod schedulable, the queueing hints move the pod to the active queue. */
import { expect, it } from 'vitest'
import type { Node, Pod } from '#kit/api/objects.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { Rejections } from '#scheduler/given/rejections.ts'
import type { ClusterChange } from '#scheduler/queueing-hints.ts'
import { findFeasibleNodes } from '#scheduler/scheduling-cycle.ts'
import { createRandom, type Random } from '#simulators/random.ts'

function randomNode(random: Random, name: string): Node {
  const labels = { disk: random.pick(['ssd', 'hdd']), ...(random.chance(0.8) && { zone: random.pick(['z1', 'z2']) }) }
  const taints = random.chance(0.2) ? [{ key: 'db', effect: 'NoSchedule' }] : []
  const allocatable = { cpu: `${1 + random.below(4)}`, pods: `${1 + random.below(4)}` }
  return { metadata: { name, labels }, spec: { taints, unschedulable: random.chance(0.1) }, status: { allocatable } }
}

function randomPod(random: Random, name: string, nodeName?: string): Pod {
  const labelSelector = { matchLabels: { app: random.pick(['web', 'db']) } }
  const term = [{ topologyKey: 'zone', labelSelector }]
  const affinity = random.pick([
    { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: term } },
    { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: term } },
  ])
  const spread = { topologyKey: 'zone', labelSelector, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
  const ports = random.chance(0.3) ? [{ containerPort: 80, hostPort: 80 + random.below(2) }] : []
  return {
    metadata: { name, namespace: 'default', uid: name, labels: { app: random.pick(['web', 'db']) } },
    spec: {
      nodeName,
      ...(random.chance(0.3) && { nodeSelector: { disk: random.pick(['ssd', 'hdd']) } }),
      ...(random.chance(0.2) && { tolerations: [{ operator: 'Exists' }] }),
      ...(random.chance(0.2) && { affinity }),
      ...(random.chance(0.2) && { topologySpreadConstraints: [spread] }),
      containers: [{ name: 'c', image: 'i', ports, resources: { requests: { cpu: `${random.below(4)}` } } }],
    },
  }
}

/** Replaces, removes or adds one object. */
function change<T>(random: Random, all: readonly T[], create: (previous: T | undefined) => T): [T[], T?, T?] {
  const before = random.chance(0.7) && all.length > 0 ? random.pick(all) : undefined
  const after = before && random.chance(0.4) ? undefined : create(before)
  const others = all.filter((one) => one !== before)
  return [after ? [...others, after] : others, before, after]
}

it('a change wakes every pod that can be scheduled now, and not all others', () => {
  const random = createRandom(311)
  const seen = { madeSchedulable: 0, keptWaiting: 0 }
  for (let round = 0; round < 2500; round++) {
    const nodes = Array.from({ length: random.below(4) }, (_, n) => randomNode(random, `n${n}`))
    const pods = nodes.flatMap(({ metadata }, n) =>
      Array.from({ length: random.below(3) }, (_, p) => randomPod(random, `p${n}-${p}`, metadata!.name)),
    )
    const pod = randomPod(random, 'new')
    const decide = (nodesNow: readonly Node[], podsNow: readonly Pod[]) => {
      const on = (node: Node) => podsNow.filter(({ spec }) => spec?.nodeName === node.metadata?.name)
      return findFeasibleNodes(
        pod,
        nodesNow.map((node) => createNodeInfo(node, on(node))),
      )
    }
    const first = decide(nodes, pods)
    if (first.feasible.length > 0) continue
    const rejections = new Rejections()
    rejections.remember(pod, first.rejections)

    let happened: ClusterChange
    let now: ReturnType<typeof decide>
    if (random.chance(0.5) || nodes.length === 0) {
      const [all, before, after] = change(random, nodes, (old) => randomNode(random, old?.metadata?.name ?? 'added'))
      happened = { kind: 'Node', before, after }
      now = decide(all, pods)
    } else {
      const relabel = (old: Pod): Pod => ({
        ...old,
        metadata: { ...old.metadata, labels: { app: random.pick(['web', 'db']) } },
      })
      const resize = (old: Pod): Pod => {
        const resources = { requests: { cpu: `${random.below(4)}` } }
        return { ...old, spec: { ...old.spec, containers: [{ name: 'c', image: 'i', resources }] } }
      }
      const added = () => randomPod(random, 'added', random.pick(nodes).metadata!.name)
      const [all, before, after] = change(random, pods, (old) => (old ? random.pick([relabel, resize])(old) : added()))
      happened = { kind: 'Pod', before, after }
      now = decide(nodes, all)
    }
    const isWoken = rejections.mayEnd(pod, happened)
    if (now.feasible.length > 0) {
      seen.madeSchedulable++
      expect(isWoken, `round ${round}: ${JSON.stringify({ pod, nodes, pods, happened })}`).toBe(true)
    } else if (!isWoken) seen.keptWaiting++
  }
  expect(seen.madeSchedulable).toBeGreaterThan(100)
  expect(seen.keptWaiting).toBeGreaterThan(500)
})
