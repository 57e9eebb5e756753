import { beforeAll, expect, it } from 'vitest'
import type { Deployment, Pod, PodSpec, PodTemplateSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { applyManifest } from '../apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import { expectSettled } from './expect-settled.ts'
import { History } from './history.ts'
import { isMadeFrom } from './templates.ts'

const KINDS = [resources.deployments, resources.daemonSets, resources.statefulSets]
/** Both add to each new pod. */
const DEFAULTS = `
apiVersion: v1
kind: LimitRange
metadata: { name: small }
spec: { limits: [{ type: Container, defaultRequest: { memory: 10Mi } }] }
---
{ apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: usual }, value: 5, globalDefault: true }`

const manifestOf = (kind: string) => `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: web }
spec:
  selector: { matchLabels: { app: ${kind} } }
  template:
    metadata: { labels: { app: ${kind} }, annotations: { version: '1' } }
    spec:
      tolerations: [{ key: maintenance }]
      containers:
        - { name: main, image: web:1, readinessProbe: { exec: { command: ['true'] } }, resources: { limits: { cpu: 100m } } }`

let cluster: SimulatedCluster
const history = new History()

beforeAll(async () => {
  cluster = await createCluster({ nodes: 1, leaderElection: false })
  await applyManifest(cluster, DEFAULTS)
  await cluster.run(2_000)
  for (const { kind } of KINDS) await applyManifest(cluster, manifestOf(kind))
  await cluster.run(15_000)
  const changes = { metadata: { annotations: { version: 'mine', note: 'added' } } }
  for (const { metadata } of cluster.list(resources.pods)) {
    await cluster.client.patch(resources.pods, metadata, 'application/merge-patch+json', changes)
  }
  for (const write of cluster.journal.writes) history.add(write)
}, 60_000)

it('a cluster is settled, whatever admission and users have added to its pods', async () => {
  expect(cluster.list<Pod>(resources.pods).map(({ spec }) => spec?.priorityClassName)).toEqual(KINDS.map(() => 'usual'))
  await expect(expectSettled(cluster)).resolves.toBeUndefined()
})

it.each(KINDS)('notices what the template of a $kind has gained or lost, also if the images stay', (resource) => {
  const pod = cluster.list<Pod>(resources.pods).find(({ metadata }) => metadata.labels?.app === resource.kind)!
  const template = cluster.get<Deployment>(resource, 'web')!.spec!.template
  const fits = (other: PodTemplateSpec) => isMadeFrom(pod, other, history)
  const withSpec = (changes: Partial<PodSpec>) => ({ ...template, spec: { ...template.spec!, ...changes } })
  const { readinessProbe: _removed, ...container } = template.spec!.containers[0]!

  expect(fits(template)).toBe(true)
  expect(fits(withSpec({ containers: [container] }))).toBe(false)
  expect(fits(withSpec({ tolerations: [] }))).toBe(false)
  expect(fits(withSpec({ hostname: 'shop' }))).toBe(false)
  expect(fits({ ...template, metadata: { labels: template.metadata!.labels } })).toBe(false)
})

it('notices a pod that lacks a part of its template', () => {
  const template = { spec: { containers: [{ name: 'main', image: 'web:2' }] } }
  const podWith = (image: string) => ({ spec: { nodeName: 'node-1', containers: [{ name: 'main', image }] } })
  expect(isMadeFrom(podWith('web:2'), template, history)).toBe(true)
  expect(isMadeFrom(podWith('web:1'), template, history)).toBe(false)
})
