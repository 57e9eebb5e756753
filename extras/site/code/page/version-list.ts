/** The earlier versions of the files that a page edits. */
import { replaceFile } from '../../saved-work/page/saved-work.ts'
import { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import { listVersions } from '../../saved-work/page/version-list.ts'
import { highlighted } from './code-view.ts'

/** @param includes says whether a path belongs to the page. By default, the files of all labs and of the page's terminal do */
export function createVersionList(
  onRestored: (path: string) => void,
  includes = (path: string) => path.startsWith('labs/') || path === '' || new TerminalFiles().includes(path),
): HTMLElement {
  const { element } = listVersions({
    includes: ({ path }) => includes(path),
    restore(version) {
      replaceFile(version.path, version, 'an earlier version')
      onRestored(version.path)
    },
    drawCode: highlighted,
  })
  return element
}
