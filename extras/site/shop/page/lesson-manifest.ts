/** Which file a shop lesson edits, and the tools around it. Each lesson has its own, except those with the learner's own manifest. */

import { html } from '#pages/elements.ts'
import { SHOP_MANIFEST } from '../../../../kit/examples/shop/releases.ts'
import { createVersionList } from '../../code/page/version-list.ts'
import { readFile, replaceFile } from '../../saved-work/page/saved-work.ts'
import { createSavedMark, createStorageNotice } from '../../saved-work/page/storage-notice.ts'
import { readFromTab, storeInTab } from '../../saved-work/page/tab-storage.ts'
import { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import { prepareUndo } from '../../saved-work/page/undo.ts'
import { type Say, transferTools } from '../../saved-work/page/work-tools.ts'
import type { ShopData } from '../shop-page.ts'
import type { ManifestFile } from './manifest-editor.ts'

export function openManifest({ id, manifest, isOwnManifest }: ShopData): ManifestFile {
  if (isOwnManifest) return { path: SHOP_MANIFEST, start: manifest }
  const path = `shop/${id}/shop.yaml`
  // Up to release 1.6, only the tab kept this file.
  const ofTab = readFromTab('manifest')
  if (typeof ofTab === 'string') {
    replaceFile(path, { text: ofTab, stub: manifest }, 'another tab')
    storeInTab('manifest', null)
  }
  return { path, start: manifest, stub: manifest }
}

/** Brings back the lesson's text, and offers to undo that. The learner's own manifest stays, unless it is empty. */
export function resetManifest({ path }: ManifestFile, say: Say): void {
  const saved = readFile(path)
  if (!saved || (path === SHOP_MANIFEST && saved.text.trim() !== '')) return
  const undoButtons = prepareUndo([path], () => say('Your manifest is back.'))
  replaceFile(path, undefined, '"Start again"')
  if (saved.text.trim() !== '')
    say(html('span', {}, 'The manifest starts again. Yours is under "Earlier versions". ', ...undoButtons()))
}

export function savingTools({ path }: ManifestFile, say: Say): HTMLElement[] {
  const isEditedHere = (each: string) => each === path || new TerminalFiles().includes(each)
  const work = html(
    'div',
    { id: 'work', hidden: '' },
    createVersionList(() => say('The earlier version is restored.'), isEditedHere),
    html('p', { class: 'tools' }, ...transferTools([SHOP_MANIFEST], say)),
    createStorageNotice(),
  )
  const saved = createSavedMark(() => work.toggleAttribute('hidden'), isEditedHere)
  return [work, html('div', { class: 'status-bar' }, saved)]
}
