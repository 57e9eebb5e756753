/** Says how safe the work is, for as long as that is true. Nothing else writes into this element. */
import { button, html } from '#pages/elements.ts'
import { filesWithoutCopy } from './saved-work.ts'
import { hasUnsavedWork, onStorageChange, type StorageProblem, storageProblem } from './storage.ts'
import { allVersions } from './versions.ts'

const PROBLEMS: Readonly<Record<StorageProblem, string>> = {
  denied: 'This browser does not store data for these pages. Download your work before you close this one.',
  full:
    'The storage of this browser is full, so your latest changes are not saved. ' +
    'Download your work, or delete earlier versions.',
}

const SHORT_PROBLEMS: Readonly<Record<StorageProblem, string>> = {
  denied: 'This browser does not store data for these pages, so your changes end with this page.',
  full: 'The storage of this browser is full, so your latest changes are not saved. Delete earlier versions.',
}

export function createStorageNotice(): HTMLElement {
  const notice = html('p', { id: 'storage', role: 'status' })
  let hasAsked = false
  const refresh = () => {
    const problem = storageProblem()
    const count = filesWithoutCopy().length
    const text = problem ? PROBLEMS[problem] : count > 0 ? withoutCopy(count) : ''
    notice.className = problem ? 'bad' : 'quiet'
    if (notice.textContent !== text) notice.textContent = text
    if (count === 0 || hasAsked) return
    hasAsked = true
    // Only now that there is work: Firefox asks the reader. A browser may refuse, so the notice stays in any case.
    navigator.storage?.persist?.().catch(() => {})
  }
  onStorageChange(refresh)
  refresh()
  askBeforeLosing(() => storageProblem() !== undefined && filesWithoutCopy().length > 0)
  return notice
}

/** For a page without a download. It appears only when the browser has refused some work. */
export function createStorageWarning(): HTMLElement {
  const warning = html('p', { id: 'storage', class: 'bad', role: 'status', hidden: '' })
  onStorageChange(() => {
    warning.hidden = !hasUnsavedWork()
    const text = warning.hidden ? '' : SHORT_PROBLEMS[storageProblem()!]
    if (warning.textContent !== text) warning.textContent = text
  })
  askBeforeLosing(hasUnsavedWork)
  return warning
}

/**
 * The same in a few words, for a place that is always in view. It also leads to the earlier versions.
 *
 * @param isEditedHere says whether a path belongs to the page
 */
export function createSavedMark(showNotice: () => void, isEditedHere: (path: string) => boolean): HTMLElement {
  const mark = button('', showNotice, { id: 'saved' })
  const refresh = () => {
    mark.className = storageProblem() ? 'link bad' : 'link'
    if (storageProblem()) mark.textContent = 'Not saved: download your work'
    else if (allVersions().some(({ path }) => isEditedHere(path))) mark.textContent = 'Earlier versions · Download…'
    else if (filesWithoutCopy().length > 0) mark.textContent = 'Saved in this browser only · Download…'
    else mark.textContent = 'Your work · Download…'
  }
  onStorageChange(refresh)
  refresh()
  return mark
}

/** Lets the browser ask before a reload, or before the reader leaves the page. */
export function askBeforeLosing(hasWorkToLose: () => boolean): void {
  addEventListener('beforeunload', (event) => {
    if (hasWorkToLose()) event.preventDefault()
  })
}

function withoutCopy(count: number): string {
  const files = count === 1 ? 'One changed file has' : `${count} changed files have`
  return (
    `${files} no copy outside this browser. ` +
    'A browser may delete what it stores, Safari after seven days without a visit. Download makes a copy.'
  )
}
