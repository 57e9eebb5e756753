/**
 * Starts the download of the offline copy, which `service-worker.ts` keeps. It is large, so a reader is asked. Somebody
 * who works on lessons or steps gets it unasked, because their work should not depend on the connection. The editor's
 * status bar then says so.
 */

import { button, html } from '#pages/elements.ts'
import { readRecords } from '../../saved-work/page/saved-lessons.ts'
import { hasRunSteps } from '../../saved-work/page/saved-results.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'

const SIZE = 'about 18 MB'
const OFFER = `Keep this site for offline use (${SIZE})`

export function offerOfflineCopy(): void {
  // Browsers allow it for HTTPS and for this machine. A site that was opened as files needs no copy.
  if (!location.protocol.startsWith('http') || !navigator.serviceWorker) return
  const tell = (...words: (string | Node)[]) => document.getElementById('offline-copy')?.replaceChildren(...words)
  const offer = button(OFFER, download, { class: 'link' })
  let hasBegun = false

  async function download(): Promise<void> {
    hasBegun = true
    tell('Downloading this site for offline use …')
    const fail = () => tell('The download has failed. ', offer)
    try {
      const { installing } = await navigator.serviceWorker.register('service-worker.js')
      const note = html('span', { id: 'downloading' }, `Downloading for offline use (${SIZE}) …`)
      if (installing) document.querySelector('.status-bar #saved')?.before(note)
      installing?.addEventListener('statechange', () => {
        note.remove()
        if (installing.state === 'redundant') fail()
      })
      await navigator.serviceWorker.ready
      tell('This site also works offline.')
    } catch {
      fail()
    }
  }

  function downloadIfNeeded(): void {
    if (hasBegun) return
    const hasWork = hasRunSteps() || Object.values(readRecords()).some(({ passed }) => passed)
    const savesData = (navigator as { connection?: { saveData?: boolean } }).connection?.saveData
    if ((hasWork && !savesData) || navigator.serviceWorker.controller) void download()
  }

  tell(offer)
  downloadIfNeeded()
  onStorageChange(downloadIfNeeded)
}
