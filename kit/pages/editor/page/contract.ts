/** The contract of the part that the cursor is in. It stays in view, however long the code gets. */
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import MarkdownIt from 'markdown-it'
import { html } from '../../elements.ts'
import { contractAt } from '../comments.ts'

/** Where the guide and the editor stand side by side. */
const WIDE = matchMedia('(min-width: 60rem)')

/** A comment may come from a link. Its HTML is shown as text, and it can neither link nor load anything. */
const markdown = new MarkdownIt({ html: false, breaks: true }).disable(['link', 'image', 'autolink', 'reference'])

/** It appears when the editor is first used: at the foot of the guide, or below the code in a narrow window. */
export function createContract(guidePane: HTMLElement, codeFrame: HTMLElement): Extension {
  const name = html('code')
  const text = html('div', { tabindex: 0, role: 'group', 'aria-label': 'Contract' })
  const summary = html('summary', {}, 'The contract of ', name)
  const element = html('details', { id: 'contract', open: '', hidden: '' }, summary, text)
  const place = () => (WIDE.matches ? guidePane.append(element) : codeFrame.after(element))
  let shown = ''
  WIDE.addEventListener('change', place)

  return EditorView.updateListener.of(({ view, state, selectionSet, docChanged, focusChanged }) => {
    if (!view.hasFocus || !(selectionSet || docChanged || focusChanged)) return
    const contract = contractAt(state.doc.toString(), state.doc.lineAt(state.selection.main.head).number)
    if (!contract || contract.markdown === shown) return
    shown = contract.markdown
    name.textContent = contract.name
    text.innerHTML = markdown.render(shown)
    text.scrollTop = 0
    if (!element.isConnected) place()
    element.hidden = false
  })
}
