/** The only part of a puzzle that every reader loads. It fetches the rest: at a click, or at once on a puzzle's screen. */
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { loadScript } from '../../workers/page/load-script.ts'
import { isPuzzleSolved, markPuzzleSolved, savedLines, saveSetting } from './saved-puzzles.ts'

export function offerPuzzle(): void {
  noteGoalOfChapter()
  const place = document.getElementById('puzzle')
  if (!place) return
  const opener = document.getElementById('open-puzzle')
  if (!opener) {
    void open(place, document.getElementById('puzzle-status')!)
    return
  }
  const label = () => {
    opener.textContent = invitationTo(place.dataset.puzzle!)
  }
  label()
  onStorageChange(label)
  const status = opener.nextElementSibling!
  const note = [...status.childNodes]
  opener.addEventListener('click', () => open(place, status, note))
  const dialog = place.closest('dialog')
  if (!dialog) return
  followHistory(dialog, () => {
    // A dialog gives the focus back to the element that had it before.
    opener.focus({ preventScroll: true })
    void open(place, status, note)
  })
}

/** On a phone, the dialog looks like a page. So it has an entry in the browser's history, and Back closes it. */
function followHistory(dialog: HTMLDialogElement, openDialog: () => void): void {
  const follow = () => (history.state?.isPuzzleOpen ? openDialog() : dialog.close())
  addEventListener('popstate', follow)
  follow()
  const addEntry = () => {
    if (!history.state?.isPuzzleOpen) history.pushState({ ...history.state, isPuzzleOpen: true }, '')
  }
  // The event comes from the puzzle inside, and does not bubble.
  dialog.addEventListener('open-puzzle', addEntry, { capture: true })
  dialog.addEventListener('close', () => {
    if (history.state?.isPuzzleOpen) history.back()
  })
}

function invitationTo(id: string): string {
  if (isPuzzleSolved(id)) return '✔ Solved. Open it again'
  return savedLines(id) === undefined ? 'Repair this code' : 'Continue your repair'
}

/** @param note what the status shows again after the loading */
async function open(place: HTMLElement, status: Element, note: readonly Node[] = []): Promise<void> {
  status.textContent = 'Loading the puzzle …'
  try {
    await loadScript(place.dataset.script!)
  } catch {
    status.textContent = 'The puzzle could not be loaded. Check your connection, and reload the page.'
    return
  }
  status.replaceChildren(...note)
  place.classList.add('puzzle-open')
  place.closest('dialog')?.showModal()
  place.dispatchEvent(new Event('open-puzzle'))
}

/** A reader who reaches the goal of a chapter's switches has solved that puzzle, which then opens with this setting. */
function noteGoalOfChapter(): void {
  document.addEventListener('change', ({ target }) => {
    const figure = (target as Element).closest<HTMLElement>('.sw-with-goal')
    if (!figure || figure.querySelector('.sw-score .sw-missed')) return
    const setting = [...figure.querySelectorAll<HTMLInputElement>('input:checked')].map(({ name, value }) => [
      name,
      value,
    ])
    saveSetting(figure.dataset.chapter!, String(new URLSearchParams(setting)))
    markPuzzleSolved(figure.dataset.chapter!)
  })
}
