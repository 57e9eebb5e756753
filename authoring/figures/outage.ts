/** The epilogue's figure about a cluster whose API server is down. */
import type { FigureDemo } from '#testing/demo.ts'
import { SHOP } from '../../kit/examples/shop/releases.ts'
import { openShop, SETTLE_MS, shopPods, visit } from './shop-cluster.ts'

const CUSTOMERS = 300

export const demo: FigureDemo = {
  about: 'The API server is down, and then other things fail, too.',
  lanes: ['what happens', 'customers served 90 s later'],
  tests: [],
  async play(show) {
    const cluster = await openShop()
    const shares: number[] = []
    const measure = async (event: string) => {
      await cluster.run(SETTLE_MS)
      const served = Array.from({ length: CUSTOMERS }, () => visit(cluster)).filter(({ status }) => status === 200)
      // Each connection picks a pod at random, so a finer number would only show luck.
      const thirds = Math.round((3 * served.length) / CUSTOMERS)
      const harm = served.length < CUSTOMERS
      shares.push(thirds)
      show({ cells: [event, harm ? `about ${thirds} in 3` : 'all'], harm })
    }

    await cluster.play({ type: 'stop', component: 'kube-apiserver' })
    await measure('The API server stops.')
    const pod = shopPods(cluster)[0]!.metadata.name
    await cluster.play({ type: 'exit-container', namespace: SHOP.namespace, pod, exitCode: 1 })
    await measure('A container crashes.')
    await cluster.play({ type: 'power-off', node: 'node-3' })
    await measure('A node loses power.')
    await cluster.play({ type: 'start', component: 'kube-apiserver' })
    await measure('The API server is back.')
    return `At its worst, the shop served about ${Math.min(...shares)} in 3 customers.`
  },
}
