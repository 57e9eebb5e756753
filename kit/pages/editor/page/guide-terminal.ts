/**
 * Gives each block of commands in a guide a button, which runs it in a terminal of this page.
 *
 * The terminal and its cluster are loaded on first use. The solutions run it, because the guide's answers are about them.
 */
import type { MountedTerminal, MountTerminal } from '../../cluster/page/cluster-terminal.ts'
import { button, html } from '../../elements.ts'
import { loadScript } from './load-script.ts'

export interface GuideTerminal {
  readonly element: HTMLElement
  /** Starts the cluster, unless it runs. */
  start(): void
}

/**
 * @param reveal makes the terminal visible
 * @param small whether the cluster is the small cluster
 * @param tools more buttons for its bar
 */
export function createGuideTerminal(reveal: () => void, small: boolean, ...tools: HTMLElement[]): GuideTerminal {
  const withMine = html('input', { type: 'checkbox', id: 'with-my-code' }) as HTMLInputElement
  const bar = html(
    'div',
    { class: 'terminal-bar' },
    html('span', {}, small ? 'The small cluster, simulated' : 'A simulated cluster'),
    html('label', {}, withMine, ' with my code'),
    button('New cluster', restart, { id: 'new-cluster', class: 'link' }),
    ...tools,
  )
  const element = html('div', { class: 'guide-terminal' }, bar)
  let started: Promise<MountedTerminal | undefined> | undefined

  async function mount(): Promise<MountedTerminal | undefined> {
    const screen = html('div', { class: 'terminal' }, 'Loading …')
    bar.nextSibling?.remove()
    bar.after(screen)
    try {
      await loadScript('cluster-terminal')
      return (globalThis as { kitTerminal?: MountTerminal }).kitTerminal!(screen, {
        withOwnCode: withMine.checked,
        small,
      })
    } catch (error) {
      screen.textContent = (error as Error).message
      started = undefined
      return undefined
    }
  }

  function start(): Promise<MountedTerminal | undefined> {
    started ??= mount()
    return started
  }

  function restart(): void {
    void started?.then((terminal) => terminal?.end())
    started = mount()
  }

  withMine.addEventListener('change', restart)
  for (const block of document.querySelectorAll<HTMLElement>('[data-commands]')) {
    const run = async () => {
      reveal()
      await (await start())?.run(block.dataset.commands!)
    }
    block.append(button('Run in the terminal', run, { class: 'run-block' }))
  }
  for (const block of document.querySelectorAll<HTMLElement>('[data-obstacle]')) {
    block.append(html('small', { title: block.dataset.obstacle! }, 'This needs the kit on your machine.'))
  }
  return { element, start }
}

/** For a page without panes: the terminal opens along the lower edge of the window. */
export function dockGuideTerminal(): void {
  const dock = html('section', { class: 'dock', 'aria-label': 'Terminal', hidden: '' })
  const show = (isShown: boolean) => dock.toggleAttribute('hidden', !isShown)
  const hide = button('Hide', () => show(false), { class: 'link' })
  dock.append(createGuideTerminal(() => show(true), false, hide).element)
  document.body.append(dock)
}
