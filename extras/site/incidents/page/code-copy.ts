/**
 * The editor for the player's copy of the components. It shows no code before a component is chosen, because that code
 * solves a lab.
 */
import { type Bug, CODE_FOLDERS } from '#incidents/components/bug.ts'
import { button, html } from '#pages/elements.ts'
import { createCodeView } from '../../code/page/code-view.ts'
import { readFile, replaceFile, saveEdit } from '../../saved-work/page/saved-work.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'

export interface CodeCopyOptions {
  readonly solutions: Readonly<Record<string, string>>
  readonly bug: Bug
  /** Where the changed files are saved. */
  readonly folder: string
  check(): void
  restart(): void
}

const INTRODUCTION =
  'Choose the component that you suspect. You get a copy of its finished code, which shows the solutions of its ' +
  'lab. Your own labs are not touched.'

/** Returns a function that opens it. */
export function createCodeCopy({ solutions, bug, folder, check, restart }: CodeCopyOptions): () => void {
  const originalOf = (path: string) => (path === bug.path ? bug.source : solutions[path]!)
  const textOf = (path: string) => readFile(folder + path)?.text ?? originalOf(path)
  const option = (value: string, text: string) => html('option', { value }, text)
  const components = Object.entries(CODE_FOLDERS).map(([program, folder]) => option(folder, program))
  const component = html(
    'select',
    { id: 'code-component', 'aria-label': 'Component' },
    option('', 'Component'),
    ...components,
  ) as HTMLSelectElement
  const file = html('select', { id: 'code-file', 'aria-label': 'File' }) as HTMLSelectElement
  const search = html('input', {
    id: 'code-search',
    type: 'search',
    placeholder: 'Find in its files',
    'aria-label': 'Find in its files',
  }) as HTMLInputElement
  const body = html('div', { class: 'code-body' })
  const edited = (path: string, previous: string, text: string) =>
    saveEdit(folder + path, previous, { text, stub: originalOf(path) })
  const view = createCodeView({ edited, run: check, extend: () => [] })

  function followSavedWork(): void {
    for (const each of file.options) if (each.label !== labelOf(each.value)) each.textContent = labelOf(each.value)
    if (file.value) view.show(file.value, textOf(file.value), false)
  }

  function labelOf(path: string): string {
    return path.replace(/^.*?\//, '') + (textOf(path) === originalOf(path) ? '' : ' (changed)')
  }

  const lineWithSearch = (path: string) => {
    const wanted = search.value.toLowerCase()
    return (
      1 +
      textOf(path)
        .split('\n')
        .findIndex((line) => line.toLowerCase().includes(wanted))
    )
  }

  function listFiles(): void {
    const paths = Object.keys(solutions).filter(
      (path) => path.startsWith(`${component.value}/`) && lineWithSearch(path) > 0,
    )
    file.replaceChildren(...paths.map((path) => option(path, labelOf(path))))
    showFile()
  }

  function showFile(): void {
    file.disabled = !file.value
    if (!file.value) {
      body.replaceChildren(html('p', {}, component.value ? 'No file of this component has this text.' : INTRODUCTION))
      return
    }
    body.replaceChildren(view.element)
    view.show(file.value, textOf(file.value), false)
    if (search.value) view.goTo(lineWithSearch(file.value))
  }

  function restore(): void {
    const path = folder + file.value
    if (readFile(path) && confirm(`Take back your changes in ${file.value}?`)) replaceFile(path, undefined, 'a reset')
  }

  const bar = html(
    'div',
    { class: 'bar' },
    component,
    file,
    search,
    button('Restore the file', restore),
    button(
      'Run it in the cluster',
      () => {
        // On a narrow screen, the code hides the cluster.
        if (getComputedStyle(dialog).position !== 'static') dialog.close()
        restart()
      },
      { id: 'run-code', title: 'Starts the incident again with your code' },
    ),
    button('Close', () => dialog.close(), { id: 'close-code' }),
  )
  const dialog = html(
    'dialog',
    { id: 'code-copy', 'aria-label': 'Your copy of the code' },
    bar,
    body,
  ) as HTMLDialogElement
  component.addEventListener('change', listFiles)
  search.addEventListener('input', listFiles)
  file.addEventListener('change', showFile)
  onStorageChange(followSavedWork)
  document.getElementById('cluster')!.append(dialog)
  showFile()
  return () => dialog.show()
}
