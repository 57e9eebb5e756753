/** The list of earlier versions that each page with work shows. A version can be read, restored or deleted. */
import { button, html } from '#pages/elements.ts'
import { describeWork, parseClusterWork } from '../cluster-work.ts'
import { shownPath } from '../shown-path.ts'
import { onStorageChange } from './storage.ts'
import { allVersions, deleteVersion, isCluster, type Version } from './versions.ts'

export interface VersionListOptions {
  /** Default: "Earlier versions". */
  readonly label?: string
  /** Whether the version belongs to this page. */
  includes(version: Version): boolean
  restore(version: Version): void
  drawCode?(text: string): HTMLElement
}

export function listVersions(options: VersionListOptions): { element: HTMLElement; refresh(): void } {
  const { label = 'Earlier versions', includes } = options
  const list = html('ul')
  const summary = html('summary')
  const element = html('details', { id: 'versions' }, summary, list)
  let listed: string | undefined
  const refresh = () => {
    const versions = allVersions().filter(includes)
    const keys = versions.map(({ key }) => key).join()
    if (keys === listed) return
    listed = keys
    element.hidden = versions.length === 0
    summary.textContent = `${label} (${versions.length})`
    list.replaceChildren(...versions.map((version) => versionItem(version, options)))
  }
  onStorageChange(refresh)
  refresh()
  return { element, refresh }
}

function versionItem(version: Version, { restore, drawCode = drawText }: VersionListOptions): HTMLElement {
  const work = isCluster(version) ? parseClusterWork(version.text) : undefined
  const changes = work && describeWork(work)
  const isWhole = isCluster(version) ? work !== undefined : version.path !== ''
  const title = isWhole ? titleOf(version, changes) : 'A damaged version. You can read and copy what is left of it.'
  const preview = html('details', {}, html('summary', {}, title))
  const draw = () => (changes ? drawText(changes.join('\n')) : drawCode(version.text))
  preview.addEventListener('toggle', () => preview.append(draw()), { once: true })
  const remove = () => confirm(`Delete this version for good?\n${title}`) && deleteVersion(version)
  return html(
    'li',
    {},
    preview,
    ...(isWhole ? [button('Restore', () => restore(version), { class: 'restore' }), ' '] : []),
    button('Delete', remove, { class: 'delete' }),
  )
}

function titleOf({ path, replacedBy, replacedAt }: Version, changes: readonly string[] | undefined): string {
  const time = new Date(replacedAt).toLocaleString()
  if (!changes) return `${shownPath(path)}, replaced by ${replacedBy}, ${time}`
  return changes.length === 0 ? `An empty cluster, ${time}` : `The cluster after "${changes.at(-1)}", ${time}`
}

function drawText(text: string): HTMLElement {
  return html('pre', { tabindex: 0 }, text)
}
