/** Nobody is stuck: there are hints, the lines as a difference, and the checkpoint. */
import { type ChangedLine, changedPassages } from '#lessons/engine/changed-lines.ts'
import type { LessonFlow } from '#lessons/engine/lesson-flow.ts'
import { button, html } from '#pages/elements.ts'
import { highlighted } from '../../code/page/code-view.ts'
import { createHintButton } from './hints.ts'

export interface HelpActions {
  watchCheckpoint(): void
  takeCheckpoint(): void
  isWide(): boolean
}

const SIGNS = { added: '+', removed: '−', same: ' ' }

/** Returns the buttons. */
export function createLessonHelp(flow: LessonFlow, actions: HelpActions): HTMLElement[] {
  const list = document.getElementById('hints')!
  const hintButton = createHintButton(
    () => flow.record().hints,
    () => flow.showHint(),
  )

  const { before, after } = flow.file.code
  if (before === undefined || after === undefined) return [hintButton]
  const hideLines = () => lines.setAttribute('hidden', '')
  const take = () => {
    hideLines()
    actions.takeCheckpoint()
  }
  const lines = html(
    'div',
    { id: 'lines', hidden: '' },
    html(
      'div',
      { tabindex: 0, role: 'group', 'aria-label': 'The lines of this lesson' },
      html('p', { class: 'notes' }, 'This is one way to do it. Yours may look different.'),
      ...changedPassages(before, after).map(drawPassage),
      html(
        'p',
        { class: 'notes' },
        'The checkpoint is the whole file with these lines. If you take it, your own version is kept.',
      ),
    ),
    html(
      'p',
      { class: 'tools' },
      button('Watch these lines', actions.watchCheckpoint, { id: 'watch-checkpoint' }),
      button('Take the checkpoint', take, { id: 'take-checkpoint' }),
      button('Close', hideLines),
    ),
  )
  const showLines = () => {
    flow.showLines()
    // Beside the text, they stand above the editor, which has room for long lines.
    if (actions.isWide()) document.getElementById('notice')!.after(lines)
    else list.after(lines)
    lines.hidden = false
    lines.scrollIntoView({ block: 'nearest' })
  }
  return [hintButton, button('Show the lines', showLines, { id: 'show-lines' })]
}

function drawPassage(passage: readonly ChangedLine[]): HTMLElement {
  const indent = Math.min(...passage.map(({ text }) => text.search(/\S/)).filter((column) => column >= 0))
  const lines = passage.map(({ change, text }) => {
    const isComment = /^\s*(\/?\*|\/\/)/.test(text)
    const code = isComment ? [html('i', {}, text.slice(indent))] : highlighted(text.slice(indent)).childNodes
    return html('div', { class: change }, html('span', { class: 'sign' }, SIGNS[change]), ...code)
  })
  return html('div', { class: 'passage', translate: 'no' }, ...lines)
}
