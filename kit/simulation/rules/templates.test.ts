import { beforeAll, expect, it } from 'vitest'
import type { Deployment, Pod, PodSpec, PodTemplateSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '../cluster.ts'
import { hasTemplate } from './templates.ts'

let pod: Pod
let template: PodTemplateSpec

beforeAll(async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const readinessProbe = { exec: { command: ['true'] } }
  const containers = [{ name: 'main', image: 'web:1', readinessProbe, resources: { limits: { cpu: '1' } } }]
  const metadata = { labels: { app: 'web' }, annotations: { version: '1' } }
  const spec = { containers, tolerations: [{ key: 'maintenance' }] }
  const body = {
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: metadata.labels }, template: { metadata, spec } },
  }
  await cluster.play({ type: 'request', method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body })
  await cluster.run(3_000)
  pod = cluster.list<Pod>(resources.pods)[0]!
  template = cluster.get<Deployment>(resources.deployments, 'web')!.spec!.template
}, 60_000)

const withSpec = (changes: Partial<PodSpec>) => ({ ...template, spec: { ...template.spec!, ...changes } })

it('finds the template in a pod, whatever the cluster has added to the pod', () => {
  expect(pod.spec?.nodeName).toBe('node-1')
  expect(hasTemplate(pod, template)).toBe(true)
})

it('notices what a template has gained or lost, also if the images stay', () => {
  const { readinessProbe: _removed, ...container } = template.spec!.containers[0]!
  expect(hasTemplate(pod, withSpec({ containers: [container] }))).toBe(false)
  expect(hasTemplate(pod, withSpec({ tolerations: [] }))).toBe(false)
  expect(hasTemplate(pod, withSpec({ hostname: 'shop' }))).toBe(false)
  expect(hasTemplate(pod, { ...template, metadata: { labels: { app: 'web' } } })).toBe(false)
})
