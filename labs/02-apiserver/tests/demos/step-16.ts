import { chargeAll, type QuotaStore } from '#apiserver/counting/quotas.ts'
import type { ResourceQuota } from '#kit/api/objects.ts'
import type { Demo } from '#testing/demo.ts'
import { stored } from './objects.ts'

export const demo: Demo = {
  about:
    'Three clients create a pod at the same moment, and all of them read that there is room. Only two may succeed.',
  async play(tell) {
    let quota = stored<ResourceQuota>({ name: 'q' }, { status: { hard: { pods: '2' }, used: { pods: '0' } } })
    const storeFor = (pod: string): QuotaStore => ({
      async read() {
        tell(`${pod} reads that ${quota.status?.used?.pods} of 2 pods are used`)
        return quota
      },
      async update(_name, decide) {
        quota = decide(quota)
      },
    })
    const pods = ['web-1', 'web-2', 'web-3']
    const refusals = await Promise.all(pods.map((pod) => chargeAll(['q'], { pods: '1' }, storeFor(pod))))
    for (const [i, name] of pods.entries()) tell(`${name}: ${refusals[i] ?? 'created'}`)
    tell(`${quota.status?.used?.pods} of 2 pods are used.`)
  },
}
