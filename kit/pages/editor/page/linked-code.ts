/** Shows the code of a shared link beside the reader's own. It replaces the reader's only on request. */
import { button, html } from '../../elements.ts'
import type { Texts } from '../lab-data.ts'
import { highlighted } from './code-view.ts'
import { removeCodeFromAddress, textsInLink, whyUnreadable } from './share.ts'

/**
 * @param known the paths that the code may replace
 * @param reveal makes the place of the panel visible
 */
export function createLinkedCode(
  known: readonly string[],
  reveal: () => void,
  onAccept: (texts: Texts) => void,
): HTMLElement {
  const panel = html('section', { id: 'linked', 'aria-label': 'The code of the link', tabindex: -1, hidden: '' })
  const close = () => {
    panel.hidden = true
    removeCodeFromAddress()
  }
  const show = (message: string, files: [string, string][] = []) => {
    const usable = files.filter(([path]) => known.includes(path))
    const accept = () => {
      close()
      onAccept(Object.fromEntries(usable))
    }
    const acceptButton = usable.length > 0 ? [button('Replace my code with this', accept, { id: 'accept-link' })] : []
    panel.replaceChildren(
      html('p', {}, html('b', {}, message)),
      html('p', { class: 'tools' }, ...acceptButton, button('Close', close, { id: 'close-link' })),
      ...files.flatMap(([path, text]) => [
        html('p', {}, known.includes(path) ? path : `${path} (only to read: this lab has no such file)`),
        highlighted(text),
      ]),
    )
    panel.hidden = false
    reveal()
    panel.focus()
  }
  const readAddress = async () => {
    try {
      const texts = await textsInLink()
      if (!texts) return
      const files = Object.entries(texts)
      if (files.length === 0) show('This link has no code: its files were still the stubs.')
      else show('This link contains code. Your own code, below, is unchanged.', files)
    } catch (error) {
      show(whyUnreadable(error))
    }
  }
  addEventListener('hashchange', readAddress)
  void readAddress()
  return panel
}
