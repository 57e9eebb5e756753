/** Shows where to write: the task names the functions that the lesson changes, and the editor marks them and opens there. */
import { StateEffect } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { functionLines } from '#lessons/engine/changed-functions.ts'
import { button, html } from '#pages/elements.ts'

const MARK = Decoration.line({ class: 'changed-line' })
/** So many lines stay in view above a function, for its comment. */
const LINES_ABOVE = 1.5

/** @param openFile brings the learner's file into the view, if another one is there */
export function showChangedPlaces(view: EditorView, names: readonly string[], openFile: () => Promise<void>): void {
  if (names.length === 0) return
  const marks = EditorView.decorations.compute(['doc'], ({ doc }) => {
    const lines = functionLines(doc.toString())
    const ranges = names.flatMap((name) => (lines.has(name) ? MARK.range(doc.line(lines.get(name)!).from) : []))
    return Decoration.set(ranges, true)
  })
  view.dispatch({ effects: StateEffect.appendConfig.of(marks) })

  const present = functionLines(view.state.doc.toString())
  const links = names.map((name) => {
    const code = html('code', {}, name)
    if (!present.has(name)) return code
    const open = async () => {
      await openFile()
      goTo(view, name)
      view.dom.scrollIntoView({ block: 'nearest' })
      view.focus()
    }
    const link = button('', open, { class: 'link', title: `Go to ${name} in your file` })
    link.append(code)
    return link
  })
  const list = links.flatMap((link, at) => [at === 0 ? '' : at === links.length - 1 ? ' and ' : ', ', link])
  const beginning = `Our solution changes the ${names.length > 1 ? 'functions' : 'function'} `
  document.querySelector('#idea > blockquote')?.append(html('p', { class: 'places' }, beginning, ...list, '.'))
  const first = names.find((name) => present.has(name))
  if (first) goTo(view, first)
}

/** Scrolls only the editor, and not the page. A selected placeholder stays selected. */
function goTo(view: EditorView, name: string): void {
  const number = functionLines(view.state.doc.toString()).get(name)
  if (number === undefined) return
  const line = view.state.doc.line(number)
  if (view.state.selection.main.empty) view.dispatch({ selection: { anchor: line.to } })
  view.requestMeasure({
    read: () => view.lineBlockAt(line.from).top - LINES_ABOVE * view.defaultLineHeight,
    write: (top) => view.scrollDOM.scrollTo({ top }),
  })
}
