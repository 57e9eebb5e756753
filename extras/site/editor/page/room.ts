/** How the panes of a step share the window. */
import { button } from '#pages/elements.ts'
import { read, write } from '../../saved-work/page/storage.ts'

/** The percentage of the height that the results get: while one looks at them, and while one writes again. */
const RESULTS_SHARE = { looking: 54, writing: 34 }
const GUIDE_SHARE_KEY = 'kit.panes.guide'

const shareOf = (pane: HTMLElement): number => Number(pane.style.getPropertyValue('--share'))

/**
 * Returns the function that enlarges the results. Given a report, it takes from the editor only as much as that report
 * needs. The results shrink again when the learner returns to the code.
 */
export function shareHeight(editor: HTMLElement, results: HTMLElement, code: HTMLElement): (report?: Element) => void {
  let expected = shareOf(results)
  const resize = (share: number) => {
    // A share that the learner has set stays.
    if (shareOf(results) !== expected) return
    expected = share
    setShare(editor, 100 - share)
  }
  const shrink = () => resize(Math.min(expected, RESULTS_SHARE.writing))
  for (const event of ['click', 'beforeinput']) code.addEventListener(event, shrink)
  return (report) => {
    if (!report) return resize(RESULTS_SHARE.looking)
    resize(RESULTS_SHARE.writing)
    const lacking = (100 * (report.scrollHeight - report.clientHeight)) / (editor.offsetHeight + results.offsetHeight)
    if (lacking > 0) resize(Math.min(RESULTS_SHARE.looking, Math.ceil(expected + lacking)))
  }
}

/** A button that gives the place of the guide to the results. Then a long report and the code both have the full height. */
export function createBesideButton(screen: HTMLElement): HTMLElement {
  const labels = { beside: 'Enlarge', back: 'Show the guide' }
  const toggle = () => {
    element.textContent = screen.classList.toggle('results-beside') ? labels.back : labels.beside
  }
  const element: HTMLElement = button(labels.beside, toggle, { id: 'beside', class: 'link' })
  return element
}

/** The guide has the same width in all steps. */
export function keepWidth(guide: HTMLElement): void {
  const kept = Number(read(GUIDE_SHARE_KEY))
  if (kept > 0 && kept < 100) setShare(guide, kept)
  const save = () => write(GUIDE_SHARE_KEY, String(shareOf(guide)))
  for (const event of ['pointerup', 'keyup']) guide.nextElementSibling!.addEventListener(event, save)
}

/** The pane after its divider gets the rest. */
function setShare(pane: HTMLElement, share: number): void {
  const divider = pane.nextElementSibling!
  const rest = divider.nextElementSibling as HTMLElement
  pane.style.setProperty('--share', String(share))
  rest.style.setProperty('--share', String(100 - share))
  divider.setAttribute('aria-valuenow', String(Math.round(share)))
}
