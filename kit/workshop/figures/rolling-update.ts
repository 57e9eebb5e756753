/** The epilogue's figure about the steps of a release. */
import { isReady } from '#controllers/given/pods.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { shopImage } from '../../examples/shop/releases.ts'
import { MANIFEST, openShop, readyPods, SETTLE_MS, shopPods, withVersion2 } from './shop-cluster.ts'

const VERSIONS = [1, 2]

export const demo: FigureDemo = {
  about: 'You release version 2 of the shop.',
  lanes: VERSIONS.map((version) => `pods of version ${version}`),
  tests: [],
  async play(show) {
    const cluster = await openShop()
    let fewestReady = Infinity
    let mostPods = 0
    let lastShown = ''
    const showChange = () => {
      const pods = shopPods(cluster)
      const lanes = VERSIONS.map((version) => {
        const own = pods.filter(({ spec }) => spec?.containers[0]?.image === shopImage(version))
        return [
          `pods of version ${version}`,
          own.map((pod) => (isReady(pod) ? { text: 'ready' } : { text: 'starting', off: true })),
        ]
      })
      fewestReady = Math.min(fewestReady, readyPods(cluster).length)
      mostPods = Math.max(mostPods, pods.length)
      if (JSON.stringify(lanes) !== lastShown) show({ holds: Object.fromEntries(lanes) })
      lastShown = JSON.stringify(lanes)
    }
    showChange()
    cluster.journal.onWrite(showChange)
    await applyManifest(cluster, withVersion2(MANIFEST))
    await cluster.run(SETTLE_MS)
    return `The shop always had at least ${fewestReady} ready pods, and at most ${mostPods} pods.`
  },
}
