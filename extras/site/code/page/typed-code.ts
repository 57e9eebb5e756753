/**
 * Connects CodeMirror with the language service: errors with their fixes, completion, types on hover, and go to
 * definition.
 */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  insertCompletionText,
} from '@codemirror/autocomplete'
import { type Action, type Diagnostic, linter } from '@codemirror/lint'
import type { Extension, Text } from '@codemirror/state'
import { EditorView, hoverTooltip, keymap, type Tooltip } from '@codemirror/view'
import { button, html } from '#pages/elements.ts'
import type { SourcePlace } from '../../course-data/source-address.ts'
import type { Description, Edit } from '../language-service.ts'
import { highlighted } from './code-view.ts'
import { withInlineCode } from './inline-code.ts'
import type { AskTypes } from './language-client.ts'

const LINT_DELAY_MS = 400

export function typedCode(path: string, ask: AskTypes, open: (place: SourcePlace) => unknown): Extension {
  const goToDefinition = (offset: number) => {
    void ask('definition', path, offset).then((place) => place && open(place))
    return true
  }

  async function problems(view: EditorView): Promise<Diagnostic[]> {
    const { doc, readOnly } = view.state
    // Somebody who only reads the guide does not load the compiler.
    if (readOnly || !view.dom.closest('.used')) return []
    return ((await ask('problems', path)) ?? []).map(({ fixes, ...problem }) => ({
      ...problem,
      severity: 'error',
      actions: fixes.map(({ title, edits }) => fixAction(title, () => applyEdits(view, doc, edits))),
    }))
  }

  async function complete(context: CompletionContext): Promise<CompletionResult | null> {
    const { pos, state, explicit } = context
    if (!explicit && !context.matchBefore(/(?:[A-Za-z_$][\w$]*|\D\.)$/)) return null
    const options = ((await ask('completions', path, pos)) ?? []).map((entry): Completion => {
      const details = () => ask('completionDetails', path, pos, entry)
      const insertWithImport = (view: EditorView, _: Completion, from: number, to: number) => {
        const { doc } = view.state
        void ask('completionDetails', path, to, entry).then((found) => found && applyEdits(view, doc, found.edits))
        view.dispatch(insertCompletionText(view.state, entry.name, from, to))
      }
      return {
        label: entry.name,
        // TypeScript ranks from "10", a local name, to "18".
        boost: 15 - (Number.parseInt(entry.sortText, 10) || 20),
        info: async () => {
          const found = await details()
          return found?.signature && entry.kind !== 'keyword' ? descriptionElement(found) : null
        },
        ...(entry.hasAction ? { detail: entry.data?.moduleSpecifier ?? '', apply: insertWithImport } : {}),
      }
    })
    return { from: context.matchBefore(/[\w$]*/)?.from ?? state.selection.main.head, options, validFor: /^[\w$]+$/ }
  }

  async function hover(_: EditorView, offset: number): Promise<Tooltip | null> {
    const found = await ask('hover', path, offset)
    // TypeScript says `any` about a name that it does not know.
    if (!found || found.signature === 'any') return null
    const dom = descriptionElement(found)
    dom.append(button('Go to definition (F12)', () => goToDefinition(offset), { class: 'link' }))
    return { pos: found.from, end: found.to, above: true, create: () => ({ dom }) }
  }

  return [
    linter(problems, { delay: LINT_DELAY_MS, needsRefresh: (update) => update.focusChanged }),
    autocompletion({ override: [complete], icons: false, filterStrict: true }),
    hoverTooltip(hover, { hideOnChange: true }),
    keymap.of([{ key: 'F12', run: (view) => goToDefinition(view.state.selection.main.head), preventDefault: true }]),
    EditorView.domEventHandlers({
      mousedown(event, view) {
        const offset = event.button === 0 && (event.ctrlKey || event.metaKey) ? view.posAtCoords(event) : null
        return offset !== null && goToDefinition(offset)
      },
    }),
  ]
}

/** CodeMirror applies an action when the mouse button goes down, and again if it comes up more than 100 ms later. */
function fixAction(name: string, fix: () => void): Action {
  let isApplied = false
  return {
    name,
    apply() {
      if (!isApplied) fix()
      isApplied = true
    },
  }
}

/** @param doc the text for which the edits were computed. They still fit if only what follows them has changed. */
function applyEdits(view: EditorView, doc: Text, edits: readonly Edit[]): void {
  const end = Math.max(0, ...edits.map(({ to }) => to))
  if (view.state.doc.sliceString(0, end) !== doc.sliceString(0, end)) return
  view.dispatch({ changes: edits, userEvent: 'input' })
  view.focus()
}

function descriptionElement({ signature, comment }: Description): HTMLElement {
  const words = withInlineCode(comment)
  return html('div', { class: 'description' }, highlighted(signature), ...(comment ? [html('p', {}, ...words)] : []))
}
