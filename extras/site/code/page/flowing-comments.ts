/**
 * Shows the lines of a comment's paragraph as one line, which the editor wraps. The text itself does not change, and a
 * paragraph appears with its own lines while the cursor is in it.
 */
import type { EditorState, Extension, Range } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { html } from '#pages/elements.ts'
import { continuesParagraph, marginOf } from '../comments.ts'

class Space extends WidgetType {
  toDOM(): HTMLElement {
    return html('span', {}, ' ')
  }
}

const JOINT = Decoration.replace({ widget: new Space() })

export const flowingComments: Extension = EditorView.decorations.compute(['doc', 'selection'], jointsOf)

function jointsOf({ doc, selection }: EditorState): DecorationSet {
  const joints: Range<Decoration>[] = []
  const { head } = selection.main
  for (let number = 1; number <= doc.lines; number++) {
    const first = doc.line(number)
    const paragraph: Range<Decoration>[] = []
    for (; number < doc.lines && continuesParagraph(doc.line(number).text, doc.line(number + 1).text); number++) {
      const next = doc.line(number + 1)
      paragraph.push(JOINT.range(next.from - 1, next.from + marginOf(next.text)))
    }
    if (head < first.from || head > doc.line(number).to) joints.push(...paragraph)
  }
  return Decoration.set(joints)
}
