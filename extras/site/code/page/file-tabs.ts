/**
 * The editor with a tab for each open file. The step's files are always there. Others open by links, and only the
 * learner's can be changed.
 */

import { button, html } from '#pages/elements.ts'
import { lineOfSymbol, type SourcePlace } from '../../course-data/source-address.ts'
import { type CodeEvents, createCodeView } from './code-view.ts'
import { readSource } from './sources.ts'

/**
 * @param fixed the paths of the step's files
 * @param ownText undefined for a file that is not the learner's
 */
export function createFileTabs(
  fixed: readonly string[],
  ownText: (path: string) => string | undefined,
  events: CodeEvents,
) {
  const code = createCodeView(events)
  const bar = html('div', { class: 'tabs', role: 'group', 'aria-label': 'Files' })
  const caption = html('span', { class: 'caption' })
  const tabs = new Map<string, HTMLElement>()
  let shown = fixed[0]!

  /** With its folder, if another tab has a file of this name. */
  function nameOf(path: string): string {
    const ending = (each: string, count: number) => each.split('/').slice(-count).join('/')
    const isAmbiguous = [...fixed, ...tabs.keys()].some(
      (other) => other !== path && ending(other, 1) === ending(path, 1),
    )
    return ending(path, isAmbiguous ? 2 : 1)
  }

  function addTab(path: string): void {
    const choose = button(nameOf(path), () => open({ path }), { title: path })
    const tab = html('span', { class: ownText(path) === undefined ? 'read-only' : '' }, choose)
    if (!fixed.includes(path)) tab.append(button('×', () => close(path), { 'aria-label': `Close ${path}` }))
    tabs.set(path, tab)
    bar.append(tab)
  }

  async function close(path: string): Promise<void> {
    tabs.get(path)!.remove()
    tabs.delete(path)
    if (path === shown) await open({ path: fixed[0]! })
    code.focus()
  }

  /** Rejects if the site does not have the file. */
  async function open({ path, at }: SourcePlace): Promise<void> {
    const own = ownText(path)
    const text = own ?? (await readSource(path))
    if (!tabs.has(path)) addTab(path)
    shown = path
    code.show(path, text, own === undefined)
    caption.textContent = own === undefined ? `${path} (read-only)` : path
    for (const [each, tab] of tabs) tab.firstElementChild!.setAttribute('aria-pressed', String(each === path))
    bar.scrollLeft = tabs.get(path)!.offsetLeft + tabs.get(path)!.offsetWidth - bar.clientWidth
    if (at !== undefined) code.goTo(typeof at === 'number' ? at : lineOfSymbol(text, at))
  }

  for (const path of fixed) addTab(path)
  return {
    bar,
    caption,
    element: code.element,
    open,
    focus: code.focus,
    revealCursor: code.revealCursor,
    shown: () => shown,
    /** Follows a change of the saved work. */
    refresh() {
      const text = ownText(shown)
      if (text !== undefined) code.show(shown, text, false)
    },
  }
}
