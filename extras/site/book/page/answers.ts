/** The switch that opens all answers. Only reading pages have it, so it gives nothing away where one writes a step. */
import { read, write } from '../../saved-work/page/storage.ts'

const KEY = 'kit.book.answers'

export function offerAnswers(): void {
  const toggle = document.querySelector<HTMLInputElement>('#all-answers')
  if (!toggle) return
  const showAnswers = () => {
    const answers = document.querySelectorAll<HTMLDetailsElement>('article details:not(.aside)')
    for (const fold of answers) fold.open = toggle.checked
  }
  toggle.parentElement!.hidden = false
  // The link that follows a pass opens the answers of that step alone.
  toggle.checked = read(KEY) === 'open' || new URLSearchParams(location.search).has('answers')
  showAnswers()
  // After Back, a browser may show the page as it was left, although the switch has been moved on another page since.
  let settingWhenLeft: string | undefined
  addEventListener('pagehide', () => {
    settingWhenLeft = read(KEY)
  })
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted || read(KEY) === settingWhenLeft) return
    toggle.checked = read(KEY) === 'open'
    showAnswers()
  })
  toggle.addEventListener('change', () => {
    write(KEY, toggle.checked ? 'open' : undefined)
    showAnswers()
  })
}
