/**
 * Starting afresh removes what the kit has stored in this browser, and nothing of other sites on the same host.
 *
 * Other tabs still have the old work in their memory and in their own `sessionStorage`. So each fresh start leaves a new
 * mark in `localStorage`. A page that was loaded under an older mark stores nothing more, and reloads.
 */
import { KEYS_OF_BROWSER, KEYS_OF_TAB, MARK } from '../storage-keys.ts'

const markAtLoad = readMark()

/** Throws if the browser denies access to its storage. */
export function startAfresh(): void {
  const setMark = () => localStorage.setItem(MARK, `${Date.now()} ${Math.random()}`)
  try {
    // The mark comes first, so that no other tab answers a removal with a write.
    setMark()
    removeKeys(localStorage, KEYS_OF_BROWSER)
  } catch {
    // A full storage has room for the mark only afterwards.
    removeKeys(localStorage, KEYS_OF_BROWSER)
    setMark()
  }
  clearOutdatedTab()
}

/** Whether somebody has started afresh since this page was loaded. */
export function isPageOutdated(): boolean {
  const mark = readMark()
  return mark !== null && mark !== markAtLoad
}

/** Each page calls this before it reads anything from its tab's storage. */
export function followFreshStarts(): void {
  clearOutdatedTab()
  // A page that comes back from the browser's history, or from sleep, has missed the event `storage`.
  for (const event of ['storage', 'pageshow', 'focus']) addEventListener(event, reloadIfOutdated)
  let isReloading = false

  function reloadIfOutdated(): void {
    if (isReloading || !isPageOutdated()) return
    // That page holds no work, and its message must stay.
    if (document.getElementById('start-afresh')) return
    isReloading = true
    // The entry in the history remembers which answers were open.
    history.replaceState(null, '')
    location.reload()
  }
}

function clearOutdatedTab(): void {
  const mark = readMark()
  try {
    if (mark === null || sessionStorage.getItem(MARK) === mark) return
    removeKeys(sessionStorage, KEYS_OF_TAB)
    sessionStorage.setItem(MARK, mark)
  } catch {
    // The page must also work in a tab that cannot store anything.
  }
}

function removeKeys(storage: Storage, pattern: RegExp): void {
  for (const key of Object.keys(storage)) if (pattern.test(key)) storage.removeItem(key)
}

function readMark(): string | null {
  try {
    return localStorage.getItem(MARK)
  } catch {
    return null
  }
}
