/** The editor, in the colours of the site. */
import { acceptCompletion, closeCompletion } from '@codemirror/autocomplete'
import { historyField, indentWithTab } from '@codemirror/commands'
import { javascript, typescriptLanguage } from '@codemirror/lang-javascript'
import { ensureSyntaxTree, HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { Compartment, EditorState, type Extension, Prec, type StateEffect, Transaction } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { highlightCode, tags } from '@lezer/highlight'
import { basicSetup } from 'codemirror'
import { html } from '#pages/elements.ts'
import { difference } from '../../saved-work/typed-over.ts'

export interface CodeEvents {
  /** The reader has changed the text. */
  edited(path: string, previous: string, text: string): void
  run(): void
  /** What the editor can do in this file, beyond editing text. */
  extend(path: string): Extension
}

const PARSE_LIMIT_MS = 5_000

const NO_HISTORY = EditorState.create({ extensions: historyField }).field(historyField)
/** Each time that it is configured anew, the editor forgets what there is to undo. */
const historyStart = new Compartment()

const colours = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--code-token-comment)' },
  { tag: [tags.keyword, tags.operatorKeyword, tags.modifier], color: 'var(--code-token-keyword)' },
  { tag: [tags.string, tags.regexp], color: 'var(--code-token-string)' },
  { tag: [tags.number, tags.bool, tags.null, tags.typeName], color: 'var(--code-token-constant)' },
  { tag: tags.definition(tags.propertyName), color: 'var(--code-token-key, inherit)' },
  { tag: tags.function(tags.variableName), color: 'var(--code-token-function)' },
])

const look = EditorView.theme({
  '&': { backgroundColor: 'var(--page)', color: 'var(--text)', fontSize: 'max(12px, 0.68rem)', height: '100%' },
  '.cm-scroller': { fontFamily: 'var(--code-font), monospace', lineHeight: '1.5' },
  // The rest of a line that is too long stands further in.
  '.cm-line': { paddingLeft: 'calc(4ch + 6px)', textIndent: '-4ch' },
  '.cm-content': { caretColor: 'var(--text)' },
  '.cm-cursor': { borderLeftColor: 'var(--text)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-gutters': { backgroundColor: 'var(--page)', color: 'var(--quiet)', borderRight: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': {
    backgroundColor: 'color-mix(in srgb, var(--link) 8%, transparent)',
  },
  '.cm-selectionBackground': { backgroundColor: 'color-mix(in srgb, var(--link) 12%, transparent)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    backgroundColor: 'color-mix(in srgb, var(--link) 30%, transparent)',
  },
  '.cm-panels, .cm-tooltip': { backgroundColor: 'var(--card)', color: 'var(--text)', borderColor: 'var(--edge)' },
  '.cm-tooltip': {
    borderRadius: '8px',
    boxShadow: '0 6px 24px #0003',
    maxWidth: 'min(36rem, 92vw)',
    fontSize: 'max(12px, 0.72rem)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { borderRadius: '7px', maxHeight: '14em' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0.2em 0.6em' },
  '.cm-tooltip.cm-completionInfo': { padding: '0' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': { backgroundColor: 'var(--link)', color: 'var(--page)' },
  '.cm-diagnosticAction': {
    display: 'block',
    margin: '0.4rem 0',
    backgroundColor: 'var(--link)',
    color: 'var(--page)',
  },
  '.cm-foldPlaceholder': { backgroundColor: 'transparent', color: 'var(--quiet)' },
})

export function createCodeView(events: CodeEvents, language: Extension = javascript({ typescript: true })) {
  const states = new Map<string, EditorState>()
  let shown = ''
  const run = (editor: EditorView) => {
    closeCompletion(editor)
    events.run()
    return true
  }
  const extensions: Extension = [
    Prec.highest(keymap.of(['Mod-Enter', 'Ctrl-Enter', 'Mod-s'].map((key) => ({ key, run })))),
    basicSetup,
    historyStart.of([]),
    keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]),
    language,
    syntaxHighlighting(colours),
    look,
    EditorView.lineWrapping,
    EditorView.updateListener.of(({ docChanged, startState, state, transactions }) => {
      if (!docChanged || transactions.some((each) => each.annotation(Transaction.remote))) return
      events.edited(shown, startState.doc.toString(), state.doc.toString())
    }),
  ]
  const createState = (path: string, doc: string, isReadOnly: boolean) => {
    const label = EditorView.contentAttributes.of({ 'aria-label': isReadOnly ? path : 'Your code', tabindex: '0' })
    const own = [label, EditorState.readOnly.of(isReadOnly), events.extend(path)]
    return EditorState.create({ doc, extensions: [extensions, own] })
  }
  const view = new EditorView({ extensions })
  view.dom.addEventListener('keydown', letAltGrType, { capture: true })
  const scrollPlaces = new Map<string, StateEffect<unknown>>()
  return {
    element: view.dom,
    /** Shows a file with this text. Each file keeps its own place and history. */
    show(path: string, text: string, isReadOnly: boolean) {
      if (path !== shown) {
        states.set(shown, view.state)
        scrollPlaces.set(shown, view.scrollSnapshot())
        shown = path
        view.setState(states.get(path) ?? createState(path, text, isReadOnly))
        view.dispatch({ effects: scrollPlaces.get(path) ?? [] })
      }
      const current = view.state.doc.toString()
      if (current === text) return
      // Undo takes back the reader's own typing only. In a text from elsewhere, it would make a mixture of the two.
      const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)]
      // The change is as small as it can be, so that a cursor outside of it stays where it is.
      view.dispatch({ changes: difference(current, text), annotations })
      view.dispatch({ effects: historyStart.reconfigure(historyField.init(() => NO_HISTORY)) })
    },
    /**
     * A stub's `throw` in this line is selected, so that typing replaces it, and the comment above it comes into view.
     *
     * @param line from 1
     */
    goTo(line: number) {
      const { from, text } = view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)))
      const start = from + Math.max(0, text.search(/\S/))
      const end = text.includes('throw new NotImplemented') ? endOfStatement(view.state, start) : undefined
      const scroll = EditorView.scrollIntoView(end ?? start, end ? { y: 'end', yMargin: 30 } : { y: 'center' })
      view.dispatch({ selection: { anchor: end ?? start, head: start }, effects: scroll })
    },
    revealCursor() {
      view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { yMargin: 30 }) })
    },
    focus: () => view.focus(),
  }
}

/** On Windows, Ctrl+Alt is AltGr, with which many keyboards type brackets. The editor must not take these for commands. */
function letAltGrType(event: KeyboardEvent): void {
  if (event.ctrlKey && event.altKey && /^[^a-z]$/i.test(event.key)) event.stopPropagation()
}

function endOfStatement(state: EditorState, start: number): number | undefined {
  const statement = ensureSyntaxTree(state, state.doc.length, PARSE_LIMIT_MS)?.resolveInner(start, 1).parent
  return statement?.name === 'ThrowStatement' ? statement.to : undefined
}

/** Code to read, in the same colours. */
export function highlighted(text: string): HTMLElement {
  const element = html('pre', { tabindex: 0 })
  highlightCode(
    text,
    typescriptLanguage.parser.parse(text),
    colours,
    (part, style) => element.append(style ? html('span', { class: style }, part) : part),
    () => element.append('\n'),
  )
  return element
}
