/**
 * Each small component does its job among the big ones, with their rights, defaults and validation.
 *
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import type { CoreEvent, Deployment, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { applyManifest } from '../apply-manifest.ts'
import { createCluster } from '../cluster.ts'
import { exampleFiles } from '../terminal/example-files.ts'
import { smallComponents } from './in-big-cluster.ts'

it.for(([[3], [4], [5], [6], [3, 4, 5, 6]] as const).map((labs) => ({ labs })))(
  'labs $labs: a Deployment is served, rolls, and outlives a node',
  async ({ labs }) => {
    const cluster = await createCluster({ nodes: 2, leaderElection: false, components: smallComponents(labs) })
    const hello = { namespace: 'default', name: 'hello' }
    const active = () =>
      cluster
        .list<Pod>(resources.pods)
        .filter(({ metadata }) => metadata.name.startsWith('hello') && !metadata.deletionTimestamp)
    async function expectServed(accepts: (pod: Pod) => boolean, node = 'node-2'): Promise<void> {
      const available = () => cluster.get<Deployment>(resources.deployments, 'hello')?.status?.availableReplicas
      await cluster.runUntil(() => available() === 3 && active().length === 3 && active().every(accepts))
      await cluster.run(5_000)
      expect(active().map(accepts)).toEqual([true, true, true])
      const reached = Array.from({ length: 40 }, () => cluster.connect({ node }, 'hello', 80))
      expect(new Set(reached.map(({ outcome }) => outcome))).toEqual(new Set(['connected']))
      expect(new Set(reached.map(({ pod }) => pod))).toEqual(new Set(active()))
    }

    await applyManifest(cluster, exampleFiles()['kit/examples/hello.yaml']!)
    await expectServed(({ status }) => status?.phase === 'Running')
    const template = { metadata: { labels: { version: '2' } } }
    await cluster.client.patch(resources.deployments, hello, 'application/merge-patch+json', { spec: { template } })
    await expectServed(({ metadata }) => metadata?.labels?.version === '2')
    // A small scheduler need not spread the pods, so the node that fails is one that has a pod.
    const failing = active()[0]!.spec!.nodeName!
    const other = failing === 'node-1' ? 'node-2' : 'node-1'
    await cluster.play({ type: 'power-off', node: failing })
    await expectServed(({ spec }) => spec?.nodeName === other, other)

    const byBigOnes = cluster.journal.writes.some(
      ({ controller }) => controller === 'replicaset' || controller === 'endpointslice',
    )
    expect(byBigOnes).toBe(!labs.some((lab) => lab === 4))
    expect(cluster.errors).toEqual([])
    expect(
      cluster.components.flatMap(({ name }) => cluster.logOf(name)).filter((line) => /forbidden|is invalid/.test(line)),
    ).toEqual([])
  },
)

const deploymentWith = (name: string, fields: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: web }], ${fields} }`
const OF_OTHER_ZONE = '{ nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: Exists }] }] }'

it.for([
  { lab: 5, field: 'spec.volumes', fields: 'volumes: [{ name: notes, emptyDir: {} }]' },
  { lab: 5, field: 'spec.securityContext', fields: 'securityContext: { runAsUser: 1000 }' },
  { lab: 5, field: 'spec.readinessGates', fields: 'readinessGates: [{ conditionType: example.com/ok }]' },
  { lab: 3, field: 'spec.volumes[0]', fields: 'volumes: [{ name: notes, persistentVolumeClaim: { claimName: a } }]' },
  { lab: 3, field: 'spec.resources', fields: 'resources: { requests: { cpu: 500 } }' },
  {
    lab: 3,
    field: 'spec.affinity.nodeAffinity',
    fields: `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ${OF_OTHER_ZONE} } }`,
  },
] as const)('lab $lab: a pod that needs $field waits with an Event, and others run', async ({ lab, field, fields }) => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: smallComponents([lab]) })
  await applyManifest(cluster, `${deploymentWith('needy', fields)}\n---${deploymentWith('plain', '')}`)
  await cluster.run(30_000)

  const pods = cluster.list<Pod>(resources.pods).sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
  expect(pods.map(({ metadata, status }) => `${metadata.labels?.app} ${status?.phase}`)).toEqual([
    'needy Pending',
    'plain Running',
  ])
  const ofNeedy = cluster
    .list<CoreEvent>(resources.events)
    .filter((each) => each.involvedObject.uid === pods[0]!.metadata.uid)
  expect(ofNeedy.map(({ message }) => message)).toContainEqual(expect.stringContaining(`The pod needs ${field}`))

  await cluster.client.delete(resources.deployments, { namespace: 'default', name: 'needy' })
  await cluster.run(60_000)
  expect(cluster.list(resources.pods)).toHaveLength(1)
  expect(cluster.errors.filter(({ message }) => !message.includes('must wait'))).toEqual([])
})

it('lab 3: a pod waits until the taint of the only node is gone', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: smallComponents([3]) })
  const setTaints = (taints: object[]) =>
    cluster.client.patch(resources.nodes, { name: 'node-1' }, 'application/merge-patch+json', { spec: { taints } })
  await setTaints([{ key: 'reserved', value: 'yes', effect: 'NoSchedule' }])
  await applyManifest(cluster, deploymentWith('web', ''))
  await cluster.run(30_000)
  const statusOfPod = () => cluster.list<Pod>(resources.pods)[0]!.status
  expect(statusOfPod()?.conditions).toMatchObject([{ message: expect.stringContaining('had taint {reserved: yes}') }])

  await setTaints([])
  await cluster.run(30_000)
  expect(statusOfPod()?.phase).toBe('Running')
})

it('lab 5: a pod with limits runs, and gets a warning', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: smallComponents([5]) })
  await applyManifest(
    cluster,
    deploymentWith('web', '').replace('image: web', '$&, resources: { limits: { cpu: 100m } }'),
  )
  await cluster.run(30_000)
  expect(cluster.list<Pod>(resources.pods)[0]!.status?.phase).toBe('Running')
  const warnings = cluster.list<CoreEvent>(resources.events).filter(({ type }) => type === 'Warning')
  expect(warnings.map(({ reason }) => reason)).toContain('LimitsNotEnforced')
})

it('lab 6: a NetworkPolicy is refused', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: smallComponents([6]) })
  const policy = exampleFiles()['kit/examples/deny-all.yaml']!
  await expect(applyManifest(cluster, policy)).rejects.toThrow('does not enforce NetworkPolicies')
})
