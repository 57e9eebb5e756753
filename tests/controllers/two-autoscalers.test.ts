/** Source: kubernetes `pkg/controller/podautoscaler/horizontal.go` (validateAndParseSelector). */
import { expect, it } from 'vitest'
import type { Deployment, HorizontalPodAutoscaler } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '#simulation/cluster.ts'

function deployment(name: string): Deployment {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: name }] } }
  return { metadata: { name }, spec: { selector: { matchLabels: labels }, template } }
}

/** Every pod is above this target, so an active autoscaler scales to its maximum. */
function autoscaler(name: string, target: string): HorizontalPodAutoscaler {
  const resource = { name: 'memory', target: { type: 'AverageValue', averageValue: '1Ki' } }
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: target }
  return { metadata: { name }, spec: { scaleTargetRef, maxReplicas: 3, metrics: [{ type: 'Resource', resource }] } }
}

it('two autoscalers of the same pods are inactive until one is deleted', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const { client } = cluster
  const { deployments, horizontalPodAutoscalers: autoscalers } = resources
  const replicasOf = (name: string) => cluster.get<Deployment>(deployments, name)?.spec?.replicas
  await client.create(deployments, deployment('web'))
  await client.create(deployments, deployment('other'))
  await client.create(autoscalers, autoscaler('first', 'web'))
  await client.create(autoscalers, autoscaler('second', 'web'))
  await client.create(autoscalers, autoscaler('alone', 'other'))
  await cluster.run(90_000)

  expect(['web', 'other'].map(replicasOf)).toEqual([1, 3])
  for (const name of ['first', 'second']) {
    const conditions = cluster.get<HorizontalPodAutoscaler>(autoscalers, name)?.status?.conditions
    expect(conditions?.find(({ type }) => type === 'ScalingActive')).toMatchObject({
      status: 'False',
      reason: 'AmbiguousSelector',
      message: 'pods by selector app=web are controlled by multiple HPAs: [default/first default/second]',
    })
  }

  await client.delete(autoscalers, { namespace: 'default', name: 'second' })
  await cluster.run(20_000)
  expect(replicasOf('web')).toBe(3)
})
