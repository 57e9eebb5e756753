/** What a lesson adds to the editor: marks on the lines that have sent a wrong write, and folded imports. */
import { foldEffect } from '@codemirror/language'
import { StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'

const setMarks = StateEffect.define<DecorationSet>()
const IMPORTS = /^(?:import\b[^']*'[^'\n]*';?\n){2,}/m

/** The marks belong to the text that was run, so any edit removes them. */
export const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { docChanged, effects }) {
    const set = effects.find((effect) => effect.is(setMarks))
    return set?.value ?? (docChanged ? Decoration.none : marks)
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** @param lines count from 1. The first one is brought into view, and gets the label. */
export function markLines(view: EditorView, lines: readonly number[], label: string): void {
  const { doc } = view.state
  const starts = lines.filter((line) => line >= 1 && line <= doc.lines).map((line) => doc.line(line).from)
  const marks = starts.map((start, at) =>
    Decoration.line({
      class: 'marked-line',
      attributes: { 'data-label': at === 0 ? label : 'called from here' },
    }).range(start),
  )
  // On a phone, the editor comes after the text, and the page would scroll away from the verdict.
  const isOnScreen = view.dom.getBoundingClientRect().top < innerHeight
  const scroll =
    starts.length > 0 && isOnScreen ? [EditorView.scrollIntoView(starts[0]!, { y: 'nearest', yMargin: 80 })] : []
  view.dispatch({ effects: [setMarks.of(Decoration.set(marks, true)), ...scroll] })
}

export function goToLine(view: EditorView, line: number): void {
  const { doc } = view.state
  const { to } = doc.line(Math.min(line, doc.lines))
  view.dispatch({ selection: { anchor: to }, effects: EditorView.scrollIntoView(to, { y: 'center' }) })
  view.focus()
}

/** The start file has all imports of the chapter, and no lesson is about them. */
export function foldImports(view: EditorView): void {
  const found = IMPORTS.exec(view.state.doc.toString())
  if (!found) return
  view.dispatch({
    effects: foldEffect.of({ from: found.index + 'import '.length, to: found.index + found[0].length - 1 }),
  })
}

/** Selects the comment that stands for the first line to write, so that typing replaces it. */
export function selectPlaceholder(view: EditorView): void {
  const found = /\/\/ Your .* here\.$/m.exec(view.state.doc.toString())
  if (found) view.dispatch({ selection: { anchor: found.index, head: found.index + found[0].length } })
}
