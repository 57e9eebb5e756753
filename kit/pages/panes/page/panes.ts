/**
 * Panes that fill one screen. On a wide screen they stand side by side and can be resized. On a narrow one, tabs show
 * one at a time.
 *
 * The page brings the markup, so it has its layout before any script runs:
 * - `.split` puts its children in a row, and `.split.down` in a column. Splits can be nested. The style `--share` is a
 *   child's share.
 * - `.pane` is a leaf. Its `aria-label` names its tab. A pane with `data-stays` has no tab, and is always shown.
 * - A pane with `data-home` is a long text. It keeps its place while another tab is in front, and Back returns to it.
 */
import { html } from '../../elements.ts'

export interface Panes {
  /** On a narrow screen, chooses the tab of the pane that holds this element. */
  reveal(element: Element): void
}

export interface Tabs {
  readonly bar: HTMLElement
  choose(panel: Element): void
}

const MIN_PIXELS = { height: 96, width: 280 }
const KEY_PIXELS = 32

export function arrangePanes(root: HTMLElement): Panes {
  for (const split of [root, ...root.querySelectorAll<HTMLElement>('.split')]) {
    const parts = [...split.children].filter((child) => child.matches('.pane, .split')) as HTMLElement[]
    for (const [at, after] of parts.entries()) if (at > 0) after.before(divider(split, parts[at - 1]!, after))
  }
  const panes = [...root.querySelectorAll<HTMLElement>('.pane:not([data-stays])')]
  const home = root.querySelector('[data-home]')
  const tabs = home ? createTabsAround(home, panes) : createTabs(panes, 'Panes')
  tabs.bar.classList.add('pane-tabs')
  root.prepend(tabs.bar)
  // The page keeps a title for screen readers while the pane with its h1 is hidden.
  root.append(html('h1', { class: 'title-for-tabs' }, root.querySelector('h1')?.textContent ?? document.title))
  root.classList.add('arranged')
  return { reveal: (element) => tabs.choose(element.closest('.pane')!) }
}

function createTabsAround(home: Element, panes: readonly HTMLElement[]): Tabs {
  /** How far the window was scrolled when the reader left the home pane. */
  let leftAt: number | undefined
  const tabs = createTabs(panes, 'Panes', afterChoice, beforeChoice)

  function beforeChoice(pane: Element): void {
    const hasTabs = tabs.bar.offsetHeight > 0
    if (!hasTabs || pane === home || leftAt !== undefined) return
    leftAt = scrollY
    // One entry in the history is enough, however often the reader changes tabs.
    if (!history.state?.hasLeftHome) history.pushState({ ...history.state, hasLeftHome: true }, '')
  }

  function afterChoice(): void {
    if (leftAt === undefined || home.matches('.behind')) return
    const top = leftAt
    leftAt = undefined
    scrollTo({ top })
  }

  addEventListener('popstate', ({ state }) => {
    const top = leftAt
    tabs.choose(home)
    // After Back, the browser scrolls to the place where the reader left for the first time. A new link has no state.
    if (state && top !== undefined) requestAnimationFrame(() => scrollTo({ top }))
  })
  return tabs
}

/** A tab for each panel, named by its `aria-label`. All panels but the chosen one get the class `behind`. */
export function createTabs(
  panels: readonly HTMLElement[],
  label: string,
  onChoose?: () => void,
  beforeChoose?: (panel: Element) => void,
): Tabs {
  const tabs = panels.map((panel) => html('button', { type: 'button', role: 'tab' }, panel.getAttribute('aria-label')!))
  const show = (chosen: number) => {
    for (const [at, tab] of tabs.entries()) {
      tab.setAttribute('aria-selected', String(at === chosen))
      tab.tabIndex = at === chosen ? 0 : -1
      panels[at]!.classList.toggle('behind', at !== chosen)
    }
  }
  const choose = (at: number) => {
    if (at < 0) return
    beforeChoose?.(panels[at]!)
    show(at)
    onChoose?.()
  }
  for (const [at, tab] of tabs.entries()) {
    tab.addEventListener('click', () => choose(at))
    tab.addEventListener('keydown', ({ key }) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[key]
      if (!step) return
      const next = (at + step + tabs.length) % tabs.length
      choose(next)
      tabs[next]!.focus()
    })
  }
  show(0)
  return {
    bar: html('div', { class: 'tab-bar', role: 'tablist', 'aria-label': label }, ...tabs),
    choose: (panel) => choose(panels.indexOf(panel as HTMLElement)),
  }
}

function divider(split: HTMLElement, before: HTMLElement, after: HTMLElement): HTMLElement {
  const isDown = split.classList.contains('down')
  const shareOf = (part: HTMLElement) => Number(part.style.getPropertyValue('--share') || 1)
  const sizeOf = (part: HTMLElement) => (isDown ? part.offsetHeight : part.offsetWidth)
  const percent = () => Math.round((100 * shareOf(before)) / (shareOf(before) + shareOf(after)))
  const name = (before.querySelector('.pane') ?? before).getAttribute('aria-label')
  const element = html('div', {
    class: 'divider',
    role: 'separator',
    tabindex: 0,
    'aria-label': `Size of ${name}`,
    'aria-orientation': isDown ? 'horizontal' : 'vertical',
    'aria-valuenow': percent(),
  })

  function resize(pixels: number): void {
    const room = sizeOf(before) + sizeOf(after)
    const shares = shareOf(before) + shareOf(after)
    const least = Math.min(room / 2, isDown ? MIN_PIXELS.height : MIN_PIXELS.width)
    const share = (shares * Math.max(least, Math.min(room - least, pixels))) / room
    before.style.setProperty('--share', String(share))
    after.style.setProperty('--share', String(shares - share))
    element.setAttribute('aria-valuenow', String(percent()))
  }

  element.addEventListener('pointerdown', (event) => {
    event.preventDefault()
    element.setPointerCapture(event.pointerId)
  })
  element.addEventListener('pointermove', ({ pointerId, clientX, clientY }) => {
    if (!element.hasPointerCapture(pointerId)) return
    const { left, top } = before.getBoundingClientRect()
    resize(isDown ? clientY - top : clientX - left)
  })
  element.addEventListener('keydown', (event) => {
    const step = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key]
    if (!step) return
    event.preventDefault()
    resize(sizeOf(before) + step * KEY_PIXELS)
  })
  return element
}
