/**
 * The pane with the learner's file. The saved work is the one source of its text: the editor writes there, and follows
 * it.
 */
import { EditorView } from '@codemirror/view'
import { fileOf } from '#lessons/engine/lesson-code.ts'
import type { LessonFlow } from '#lessons/engine/lesson-flow.ts'
import { hasPassed, type Played } from '#lessons/engine/played.ts'
import { noteOf, type Paragraph } from '#lessons/engine/verdict.ts'
import { button, html } from '#pages/elements.ts'
import { createFileTabs } from '../../code/page/file-tabs.ts'
import { createLanguageClient } from '../../code/page/language-client.ts'
import { typedCode } from '../../code/page/typed-code.ts'
import { createVersionList } from '../../code/page/version-list.ts'
import type { ChapterData } from '../../course-data/chapter-data.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { createSavedMark, createStorageNotice } from '../../saved-work/page/storage-notice.ts'
import { type Say, transferTools } from '../../saved-work/page/work-tools.ts'
import { showChangedPlaces } from './changed-places.ts'
import { foldImports, goToLine, lineMarks, markLines, selectPlaceholder } from './code-marks.ts'
import { onLineClick } from './verdict.ts'

export interface LessonEditor {
  /** Brings the learner's file into the view, as it is now. */
  showOwnFile(): Promise<void>
  /** Names these functions in the task, marks them, and opens the first one. */
  showPlaces(functions: readonly string[]): void
  mark(lines: readonly number[], label: string): void
  /** The mistakes in the code of a run, which TypeScript finds. There are none if the code has been edited since. */
  notesOn(played: Played): Promise<Paragraph[]>
  /** Shows a notice above the code. */
  readonly say: Say
}

const KEYS =
  'Ctrl+Enter or Ctrl+S runs your code. Ctrl+Space completes a name, and F12 goes to its definition. ' +
  'Escape, then Tab leaves the editor.'

export interface EditorEvents {
  edited(previous: string, text: string): void
  run(): void
}

export function createLessonEditor(
  pane: HTMLElement,
  data: ChapterData,
  flow: LessonFlow,
  { edited, run }: EditorEvents,
): LessonEditor {
  const { chapter, importable } = data
  const file = fileOf(chapter, flow.lesson)
  const text = () => flow.file.text()
  const notice = html('div', { id: 'notice', role: 'status' })
  const say: Say = (...sentences) => notice.replaceChildren(...sentences.map((each) => html('p', {}, each)))
  const typesStatus = html('span', { id: 'types-status' })
  const scope = { labNumber: Number.parseInt(chapter.lab, 10), isWhole: true, loadImportable: async () => importable }
  const askTypes = createLanguageClient(
    scope,
    () => ({ [file]: text() }),
    (status) => typesStatus.replaceChildren(status),
  )
  const files = createFileTabs([file], (path) => (path === file ? text() : undefined), {
    edited: (_, previous, next) => edited(previous, next),
    run,
    extend: (path) => [
      lineMarks,
      typedCode(path, askTypes, (place) => files.open(place).catch((error) => say(error.message))),
    ],
  })
  const view = EditorView.findFromDOM(files.element)!
  const frame = html('div', { class: 'code-frame' }, files.element)
  const runButton = button('Run', run, { id: 'run', class: 'begin' })
  runButton.append(html('kbd', {}, /Mac/.test(navigator.platform) ? '⌘ Enter' : 'Ctrl+Enter'))
  const next = html(
    'a',
    { class: 'begin next', href: document.getElementById('next')!.getAttribute('href')! },
    'Next →',
  )
  const work = html(
    'div',
    { id: 'work', hidden: '' },
    html('p', { class: 'tools' }, ...transferTools([chapter.file], say)),
    createStorageNotice(),
    createVersionList(() => say('The earlier version is restored.')),
    html('p', { class: 'notes' }, KEYS),
  )
  const saved = createSavedMark(
    () => work.toggleAttribute('hidden'),
    (path) => path === file,
  )
  pane.append(
    notice,
    frame,
    // It is drawn above the code. For the keyboard, it comes after the code.
    html('div', { class: 'bar' }, files.bar, html('div', { class: 'tools' }, runButton, next)),
    work,
    html('div', { class: 'status-bar' }, files.caption, typesStatus, saved),
  )
  frame.addEventListener('focusin', () => frame.classList.add('used'), { once: true })
  onLineClick(document.getElementById('picture-pane')!, async (line) => {
    await files.open({ path: file })
    goToLine(view, line)
  })
  onStorageChange(files.refresh)

  return {
    say,
    async showOwnFile() {
      await files.open({ path: file })
      foldImports(view)
      selectPlaceholder(view)
    },
    showPlaces: (functions) => showChangedPlaces(view, functions, () => files.open({ path: file })),
    mark(lines, label) {
      if (files.shown() === file) markLines(view, lines, label)
    },
    async notesOn(played) {
      const { source } = played
      // Somebody who only reads does not load the compiler.
      if (source.text !== text() || flow.file.isOurs(source.text)) return []
      const diagnostics = (await askTypes('diagnostics', file, !hasPassed(played))) ?? []
      return diagnostics.map((diagnostic) => noteOf(source, diagnostic))
    },
  }
}
