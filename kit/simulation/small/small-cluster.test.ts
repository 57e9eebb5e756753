/** The six small components together, in the simulation. */
import { expect, it } from 'vitest'
import type { Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { applyManifest } from '../apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import { exampleFiles } from '../terminal/example-files.ts'
import { createTerminal } from '../terminal/terminal.ts'

const EXAMPLE = 'kit/examples/small/web.yaml'
const files = exampleFiles()

function running(cluster: SimulatedCluster): string[] {
  const pods = cluster.list<Pod>(resources.pods)
  return pods.filter(({ status }) => status?.phase === 'Running').map(({ metadata }) => metadata.name)
}

async function withExample(options = {}): Promise<SimulatedCluster> {
  const cluster = await createCluster({ small: true, ...options })
  expect(cluster.isReady).toBe(true)
  await applyManifest(cluster, files[EXAMPLE]!)
  await cluster.run(3_000)
  expect(running(cluster)).toHaveLength(3)
  return cluster
}

it('runs pods behind a Service, and its journal says who wrote what', async () => {
  const cluster = await withExample({ nodes: 1 })
  const names = cluster.components.map(({ name }) => name).join(' ')
  expect(names).toBe(
    'etcd-1 etcd-2 etcd-3 kube-apiserver kube-scheduler kube-controller-manager kubelet-node-1 kube-proxy-node-1',
  )
  expect([...cluster.raftStatus().values()].filter(({ role }) => role === 'leader')).toHaveLength(1)
  const { clusterIP } = cluster.get<Service>(resources.services, 'web')!.spec!
  expect(cluster.connect({ node: 'node-1' }, clusterIP!, 80).outcome).toBe('connected')
  const ofPod = cluster.journal.writes.filter(({ name }) => name === running(cluster)[0])
  expect(ofPod.slice(0, 3).map(({ by }) => by)).toEqual(['kube-controller-manager', 'kube-scheduler', 'kubelet-node-1'])
  expect(cluster.errors).toEqual([])
  onlyForOurSolution(3, 'that a scheduler acts within the event of a pod, from which the journal takes the cause')
  expect(cluster.journal.why(ofPod[1]!).map(({ by }) => by)).toEqual([
    'user',
    'kube-controller-manager',
    'kube-scheduler',
  ])
})

it('keeps its pods when all components crash, and works without its leader of etcd', async () => {
  const cluster = await withExample()
  const before = running(cluster)
  await cluster.play({ type: 'crash', component: '*' })
  await cluster.run(10_000)
  expect(running(cluster)).toEqual(before)
  for (const type of ['stop', 'pause'] as const) {
    const leader = [...cluster.raftStatus().values()].find(({ role }) => role === 'leader')!.id
    await cluster.play({ type, component: leader })
    await cluster.run(15_000)
    const [victim] = running(cluster)
    await cluster.client.delete(resources.pods, { namespace: 'default', name: victim! })
    await cluster.run(10_000)
    expect(
      running(cluster).filter((name) => name !== victim),
      `after ${type}`,
    ).toHaveLength(3)
    expect(cluster.list(resources.pods)).toHaveLength(3)
    await cluster.play({ type: 'heal' })
    await cluster.run(3_000)
  }
})

it('rolls out a new template of a Deployment', async () => {
  const cluster = await createCluster({ small: true, etcd: 'quick', nodes: 1 })
  const labels = { app: 'web' }
  const metadata = { namespace: 'default', name: 'web' }
  const templateOf = (version: string) => ({
    metadata: { labels: { ...labels, version } },
    spec: { containers: [{ name: 'web', image: 'brain-and-muscle/demo:1' }] },
  })
  const spec = { replicas: 2, selector: { matchLabels: labels }, template: templateOf('1') }
  await cluster.client.create(resources.deployments, { metadata, spec })
  await cluster.run(10_000)
  const patch = { spec: { template: templateOf('2') } }
  await cluster.client.patch(resources.deployments, metadata, 'application/merge-patch+json', patch)
  await cluster.run(20_000)
  expect(cluster.list(resources.pods).map((pod) => pod.metadata.labels?.version)).toEqual(['2', '2'])
  expect(cluster.get(resources.deployments, 'web')).toMatchObject({ status: { updatedReplicas: 2, readyReplicas: 2 } })
  expect(cluster.errors).toEqual([])
})

it('makes the same writes when its moves are played again', async () => {
  const first = await withExample({ nodes: 2 })
  const second = await createCluster({ small: true, nodes: 2 })
  for (const move of first.moves) await second.play(move)
  expect(second.journal.digest).toBe(first.journal.digest)
})

it('obeys kubectl, and says what it cannot do', async () => {
  const cluster = await createCluster({ small: true, etcd: 'quick', nodes: 1 })
  const terminal = createTerminal({ cluster, files })
  async function type(command: string): Promise<string> {
    let output = ''
    await terminal.run(command, { write: (text) => (output += text) })
    await cluster.run(2_000)
    return output
  }
  expect(await type(`kubectl apply -f ${EXAMPLE}`)).toBe('service/web created\nreplicaset.apps/web created\n')
  expect(await type(`kubectl apply -f ${EXAMPLE}`)).toBe('service/web unchanged\nreplicaset.apps/web unchanged\n')
  await type('kubectl scale replicaset web --replicas 1')
  expect(await type('kubectl get replicasets')).toMatch(/web +1 +1 +1 /)
  const [pod] = running(cluster)
  expect(await type(`kubectl describe pod ${pod}`)).toContain('node-1')
  expect(await type(`kubectl logs ${pod}`)).toContain('pretending to run')
  expect(await type('kubectl get jobs')).toContain('the small cluster has no jobs')
  expect(await type('kubectl delete replicaset web --cascade=orphan')).toContain('--cascade=background')
  expect(await type('kubectl expose replicaset web --name open --port 80 --type NodePort')).toContain(
    'spec.type NodePort has no effect',
  )
  const patch = (spec: object) =>
    type(`kubectl patch replicaset web -p '${JSON.stringify({ spec: { template: { spec } } })}'`)
  expect(await patch({ runtimeClassName: 'gvisor' })).toContain(
    'the small cluster has no spec.template.spec.runtimeClassName',
  )
  expect(await patch({ hostname: 'shop' })).toContain('spec.template.spec.hostname has no effect')
  expect(await type(`npm run cluster -- explain ${pod}`)).toContain('small scheduler')
  await type(`kubectl delete -f ${EXAMPLE}`)
  expect(await type('kubectl get pods')).toContain('No resources found')
})
