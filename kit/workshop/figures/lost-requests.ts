/** The epilogue's figure about the requests that a release can lose. */
import { applyManifest } from '#simulation/apply-manifest.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { MANIFEST, openShop, SETTLE_MS, visit, withVersion2 } from './shop-cluster.ts'

/** An assumption: a busy node hears of a change so much later. The text of the epilogue tells the reader. */
const PROXY_LAG_MS = 2_000
const BETWEEN_CUSTOMERS_MS = 100
const PROBE = / +readinessProbe:\n.*\n.*\n/
const PRE_STOP = '          lifecycle: { preStop: { sleep: { seconds: 5 } } }\n'

export const demo: FigureDemo = {
  about: 'Ten customers arrive each second, while you release version 2.',
  lanes: ['the pods have', 'failed requests'],
  tests: [],
  async play(show) {
    const manifests = {
      'no readiness probe': MANIFEST.replace(PROBE, ''),
      'a readiness probe': MANIFEST,
      'a probe, and a preStop sleep': MANIFEST.replace(PROBE, (probe) => probe + PRE_STOP),
    }
    let losing = 0
    for (const [name, manifest] of Object.entries(manifests)) {
      const failed = await failuresDuringRelease(manifest)
      if (failed > 0) losing++
      show({ cells: [name, String(failed)], harm: failed > 0 })
    }
    return `${losing} of the ${Object.keys(manifests).length} releases lost requests.`
  },
}

async function failuresDuringRelease(manifest: string): Promise<number> {
  const cluster = await openShop(manifest)
  await cluster.play({ type: 'network', component: 'kube-proxy-node-1', faults: { watchLagMs: PROXY_LAG_MS } })
  await applyManifest(cluster, withVersion2(manifest))
  let failed = 0
  for (let ms = 0; ms < SETTLE_MS; ms += BETWEEN_CUSTOMERS_MS) {
    await cluster.run(BETWEEN_CUSTOMERS_MS)
    if (visit(cluster).status !== 200) failed++
  }
  return failed
}
