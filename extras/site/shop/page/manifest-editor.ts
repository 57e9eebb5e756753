/** The pane with `shop.yaml`. The saved work is the one source of its text: the editor writes there, and follows it. */
import { yaml } from '@codemirror/lang-yaml'
import { indentService } from '@codemirror/language'
import { MANIFEST } from '#lessons/shop/exercise.ts'
import { html } from '#pages/elements.ts'
import { createCodeView } from '../../code/page/code-view.ts'
import { readFile, replaceFile, saveEdit } from '../../saved-work/page/saved-work.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'

export interface ManifestFile {
  /** Where it is saved. */
  readonly path: string
  /** The text to show while nothing is saved. */
  readonly start: string
  /** A text that need not be saved. Several lessons share the learner's own manifest, so that one has none. */
  readonly stub?: string
}

export interface ManifestEditor {
  text(): string
  /** For a command that has written to the file. */
  replace(text: string): void
  /** The cluster has this text. Any other one is labelled as not applied. */
  markApplied(text: string): void
}

/** A key without a value begins a deeper level. The YAML package indents only once that level has a line. */
const indentUnderKey = indentService.of((context, position) => {
  const { from, text } = context.state.doc.lineAt(position)
  const [, indent] = /^( *(?:- )?)[\w.-]+: *$/.exec(text.slice(0, position - from)) ?? []
  return indent !== undefined && context.simulatedBreak === position ? indent.length + 2 : undefined
})

/** @param run is called for Ctrl+Enter */
export function createManifestEditor(pane: HTMLElement, file: ManifestFile, run: () => void): ManifestEditor {
  const { path, start, stub = '' } = file
  const status = html('span', { class: 'notes' })
  const text = () => readFile(path)?.text ?? start
  const edited = (_path: string, previous: string, next: string) => saveEdit(path, previous, { text: next, stub })
  const view = createCodeView({ edited, run, extend: () => indentUnderKey }, yaml())
  let applied = start
  const show = () => {
    view.show(MANIFEST, text(), false)
    status.textContent = text() === applied ? '' : 'changed, not applied'
  }
  pane.append(
    html('div', { class: 'bar' }, html('b', {}, MANIFEST), status),
    html('div', { class: 'code-frame' }, view.element),
  )
  show()
  // A comment marks the place where something is missing.
  const lines = text().split('\n')
  view.goTo(lines.findIndex((line) => line.startsWith('#')) + 1)
  onStorageChange(show)
  return {
    text,
    replace: (next) => replaceFile(path, { text: next, stub }, 'a command in the terminal'),
    markApplied(sent) {
      applied = sent
      show()
    },
  }
}
