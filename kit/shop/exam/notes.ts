/**
 * The user's own record of confirmed writes. Each note is an annotation of the shop's Deployment, whose status the
 * controller writes at the same time. So a note is lost if etcd forgets a write, or if the API server overwrites one.
 */
import type { Deployment } from '#kit/api/objects.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { patch, pathOf } from '#simulation/workloads/step.ts'
import { SHOP_DEPLOYMENT } from './changes.ts'

export class Notes {
  readonly #cluster: SimulatedCluster
  /** By the name of a note: when the API server has confirmed it. */
  readonly #confirmedMs = new Map<string, number>()
  #count = 0

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
  }

  async write(): Promise<void> {
    const name = `note-${++this.#count}`
    const [request] = patch(SHOP_DEPLOYMENT, { metadata: { annotations: { [name]: 'written' } } }).moves
    const answer = await this.#cluster.play(request!)
    if (answer?.code === 200) this.#confirmedMs.set(name, this.#cluster.elapsedMs)
  }

  /** Reads the Deployment, and says what it has lost. A read that fails proves nothing. */
  async findLoss(): Promise<string | undefined> {
    const answer = await this.#cluster.play({ type: 'request', method: 'GET', path: pathOf(SHOP_DEPLOYMENT) })
    if (answer?.code === 404) return 'The Deployment shop is gone, although the user has not deleted it'
    if (answer?.code !== 200) return undefined
    const annotations = (answer.object as Deployment).metadata?.annotations ?? {}
    const [name, atMs] = [...this.#confirmedMs].find(([note]) => !annotations[note]) ?? []
    if (atMs === undefined) return undefined
    const when = (atMs / 1000).toFixed(1)
    return `At ${when} s, the API server confirmed the annotation ${name} of the Deployment shop. Now it is missing`
  }
}
