/** The hints of a lesson. They stand in the page, and are shown one at a time. */
import { button } from '#pages/elements.ts'

/** @param countShown how many hints the record has. `takeOne` adds one to it. */
export function createHintButton(countShown: () => number, takeOne: () => void): HTMLElement {
  const hints = [...document.getElementById('hints')!.children]
  const hintButton = button('Hint', () => {
    takeOne()
    showHints()?.scrollIntoView({ block: 'nearest' })
  })

  /** Returns the newest one. */
  function showHints(): Element | undefined {
    const count = countShown()
    for (const [at, hint] of hints.entries()) hint.classList.toggle('shown', at < count)
    hintButton.setAttribute('aria-disabled', String(count >= hints.length))
    return hints[count - 1]
  }

  showHints()
  return hintButton
}
