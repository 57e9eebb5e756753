/** The button that copies all that somebody needs to give a hint. Nothing is sent anywhere. */

import { button, html } from '#pages/elements.ts'
import type { Say } from '../../saved-work/page/work-tools.ts'

const LABEL = 'Copy for a helper'
const CONFIRMATION_MS = 4_000
const CONTENT = 'the lesson, your code, the result, and a request for a hint'

export function createHelperButton(textForHelper: () => Promise<string>, say: Say): HTMLElement {
  async function copy(): Promise<void> {
    const text = textForHelper()
    try {
      // A browser lets a page copy only during a click, so the clipboard gets the promise.
      const blob = text.then((whole) => new Blob([whole], { type: 'text/plain' }))
      await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
      element.textContent = 'Copied. Now paste it.'
      setTimeout(() => element.replaceChildren(LABEL), CONFIRMATION_MS)
    } catch {
      const field = html('textarea', { readonly: '', rows: 4, cols: 60, 'aria-label': 'For a helper' }, await text)
      say(`This browser does not let the page copy. Please copy this text yourself. It has ${CONTENT}.`, field)
      ;(field as HTMLTextAreaElement).select()
    }
  }
  const title = `Copies ${CONTENT}: for a neighbour, an assistant or a bug report. Nothing is sent anywhere.`
  const element = button(LABEL, copy, { id: 'copy-for-helper', title, 'aria-live': 'polite' })
  return element
}
