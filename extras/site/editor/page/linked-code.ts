/** Shows how the code of a shared link differs from the reader's own. It replaces that only on request. */
import { type ComparedLine, compareLines } from '#course/runner/reports/compare-lines.ts'
import { button, html } from '#pages/elements.ts'
import { highlighted } from '../../code/page/code-view.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { removeCodeFromAddress, textsInLink, whyUnreadable } from '../../saved-work/page/share.ts'

/** So many unchanged lines stand around a change. */
const CONTEXT_LINES = 2
const SIGNS = { both: ' ', old: '-', new: '+' }

/**
 * @param ownText undefined for a file that the code may not replace
 * @param reveal makes the place of the panel visible
 */
export function createLinkedCode(
  ownText: (path: string) => string | undefined,
  reveal: () => void,
  onAccept: (texts: Texts) => void,
): HTMLElement {
  const panel = html('section', { id: 'linked', 'aria-label': 'The code of the link', tabindex: -1, hidden: '' })
  const close = () => {
    panel.hidden = true
    removeCodeFromAddress()
  }
  const show = (message: string, files: [string, string][] = []) => {
    const usable = files.filter(([path]) => ownText(path) !== undefined)
    const accept = () => {
      close()
      onAccept(Object.fromEntries(usable))
    }
    const acceptButton = usable.length > 0 ? [button('Replace my code with this', accept, { id: 'accept-link' })] : []
    panel.replaceChildren(
      html('p', {}, html('b', {}, message)),
      html('p', { class: 'tools' }, ...acceptButton, button('Close', close, { id: 'close-link' })),
      ...files.flatMap(([path, text]) => fileElements(path, ownText(path), text)),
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

function fileElements(path: string, own: string | undefined, text: string): HTMLElement[] {
  if (own === undefined) return [html('p', {}, `${path} (only to read: this lab has no such file)`), highlighted(text)]
  if (own === text) return [html('p', {}, `${path} is the same as yours.`)]
  const lines = compareLines(own.split('\n'), text.split('\n'))
  return [html('p', {}, `${path} (- only in yours, + only in the link)`), differenceElement(lines)]
}

function differenceElement(lines: readonly ComparedLine[]): HTMLElement {
  const element = html('pre', { tabindex: 0 })
  const isShown = (at: number) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some((line) => line.in !== 'both')
  for (const [at, line] of lines.entries()) {
    const tag = line.in === 'both' ? 'span' : line.in === 'new' ? 'ins' : 'del'
    if (isShown(at)) element.append(html(tag, {}, `${SIGNS[line.in]} ${line.text}\n`))
    else if (at === 0 || isShown(at - 1)) element.append('…\n')
  }
  return element
}
