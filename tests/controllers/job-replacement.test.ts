/** The back-off begins when a pod counts as failed. Source: kubernetes `pkg/controller/job/backoff_utils.go`. */
import { expect, it } from 'vitest'
import type { Job } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '#simulation/cluster.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

const ignoresSigterm: PretendImage = ({ onSigterm }) => onSigterm(() => {})

it.each([
  ['TerminatingOrFailed', 10],
  ['Failed', 40],
] as const)(
  'with %s, a pod that uses its grace period is replaced after %i s',
  async (podReplacementPolicy, seconds) => {
    const cluster = await createCluster({ nodes: 1, leaderElection: false, images: { 'work:1': ignoresSigterm } })
    const containers = [{ name: 'work', image: 'work:1' }]
    await cluster.client.create<Job>(resources.jobs, {
      metadata: { name: 'work' },
      spec: { podReplacementPolicy, template: { spec: { restartPolicy: 'Never', containers } } },
    })
    await cluster.run(5_000)
    const { name } = cluster.list(resources.pods)[0]!.metadata
    await cluster.client.delete(resources.pods, { namespace: 'default', name })
    const deletedMs = cluster.elapsedMs
    await cluster.runUntil(() => cluster.list(resources.pods).some(({ metadata }) => metadata.name !== name))
    expect((cluster.elapsedMs - deletedMs) / 1000).toBeCloseTo(seconds, -1)
  },
)
