/**
 * The playground's cluster is its moves, which a later start plays again.
 *
 * - The tab keeps the cluster that runs in it, so that it continues after a reload.
 * - A cluster that somebody has changed is also among the earlier versions, from its first change on. So nothing that
 *   starts another cluster, in this tab or another, can lose it.
 */
import { continues, isSameWork, parseClusterWork } from '../../saved-work/cluster-work.ts'
import { replaceFile } from '../../saved-work/page/saved-work.ts'
import { readFromTab, storeInTab } from '../../saved-work/page/tab-storage.ts'
import type { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import { listVersions } from '../../saved-work/page/version-list.ts'
import { keepCluster, PLAYGROUND, type Version } from '../../saved-work/page/versions.ts'
import type { Moment } from '../messages.ts'

export interface SavedCluster {
  readonly moment: Moment
  readonly speed: number
  readonly hasOwnCode: boolean
  /** Whether it is more than the example with which the playground opens. */
  readonly isChanged: boolean
}

const NEW_CLUSTER = { speed: 1, hasOwnCode: false, isChanged: false }
const OWN_CODE = '-with-own-code'

export class ClusterSaver {
  readonly list: ReturnType<typeof listVersions>
  #running: Omit<SavedCluster, 'moment'> & { readonly moment?: Moment } = NEW_CLUSTER
  #continuesAfterReload = true

  constructor(files: TerminalFiles, restore: (cluster: SavedCluster) => void) {
    this.list = listVersions({
      label: 'Earlier clusters and files',
      includes: (version) =>
        files.includes(version.path) || (version.path.startsWith(PLAYGROUND) && !this.#isRunning(version)),
      restore(version) {
        const { path, text } = version
        if (files.includes(path)) return replaceFile(path, version, 'an earlier version')
        restore({ moment: JSON.parse(text), speed: 1, hasOwnCode: path.includes(OWN_CODE), isChanged: true })
      },
    })
    addEventListener('pagehide', () => this.#keep())
  }

  /** Call it when another cluster starts. Returns whether the one that ends was changed, and so is kept. */
  begin(cluster: Partial<SavedCluster>, continuesAfterReload: boolean): boolean {
    const wasChanged = this.#running.isChanged
    this.#keep()
    this.#running = { ...NEW_CLUSTER, ...cluster }
    this.#continuesAfterReload = continuesAfterReload
    this.#storeInTab()
    this.#keep()
    this.list.refresh()
    return wasChanged
  }

  saveProgress(moment: Moment): void {
    const { moment: previous, isChanged } = this.#running
    const hasNewWork = previous !== undefined && !isSameWork(previous, moment)
    this.#running = { ...this.#running, moment, isChanged: isChanged || hasNewWork }
    this.#storeInTab()
    if (hasNewWork) this.#keep()
  }

  saveSpeed(speed: number): void {
    if (speed === this.#running.speed) return
    this.#running = { ...this.#running, speed }
    this.#storeInTab()
  }

  #keep(): void {
    const { moment, isChanged } = this.#running
    if (moment && isChanged) keepCluster(this.#path(), moment)
  }

  /** Only a cluster of the same size and with the same code can continue another one. */
  #path(): string {
    const { moment, hasOwnCode } = this.#running
    return `${PLAYGROUND}${moment?.small ? 'small' : 'full'}${hasOwnCode ? OWN_CODE : ''}/cluster`
  }

  #isRunning({ path, text }: Version): boolean {
    const { moment, isChanged } = this.#running
    const work = isChanged && path === this.#path() ? parseClusterWork(text) : undefined
    return moment !== undefined && work !== undefined && continues(moment, work)
  }

  #storeInTab(): void {
    const isSaved = this.#running.moment && this.#continuesAfterReload
    // If the browser refuses it, an older cluster must not come back in the place of this one.
    if (!isSaved || !storeInTab('cluster', { ...this.#running, hash: location.hash })) storeInTab('cluster', null)
  }
}

/** Returns undefined unless the reader has reloaded the page, or has come back to it. Another address asks for another cluster. */
export function savedCluster(): SavedCluster | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  const saved = readFromTab('cluster') as (Partial<SavedCluster> & { hash?: string }) | null | undefined
  if (!navigation || navigation.type === 'navigate' || saved?.hash !== location.hash) return undefined
  if (!saved.moment || !parseClusterWork(JSON.stringify(saved.moment))) return undefined
  return {
    moment: saved.moment,
    speed: [0, 10, 60].find((speed) => speed === saved.speed) ?? 1,
    hasOwnCode: saved.hasOwnCode === true,
    isChanged: saved.isChanged !== false,
  }
}
