/**
 * Gives each block of commands in a guide a button. A page without panes also gets a terminal that runs them.
 *
 * That terminal and its cluster are loaded on first use. The solutions run it, because the guide's answers are about
 * them.
 */

import { button, html } from '#pages/elements.ts'
import type { MountedTerminal, MountTerminal } from '../../cluster/page/cluster-terminal.ts'
import { loadScript } from '../../workers/page/load-script.ts'

/** A second time, these would fail with AlreadyExists, and the block's output would not be the guide's. */
const CREATES = /^kubectl (create|run|expose|autoscale) /m

/** @param run is told whether the guide starts the cluster for this block with the learner's code */
export function offerCommands(run: (script: string, isMine: boolean) => unknown, renewCluster: () => unknown): void {
  for (const block of document.querySelectorAll<HTMLElement>('[data-commands]')) {
    const isMine = block.hasAttribute('data-mine')
    const label = isMine ? 'Run with your code' : 'Run in the cluster'
    const script = block.dataset.commands!
    let needsNewCluster = false
    const runBlock = () => {
      if (needsNewCluster) renewCluster()
      needsNewCluster = CREATES.test(script)
      if (needsNewCluster) runButton.textContent = 'Run again in a new cluster'
      run(script, isMine)
    }
    const runButton = button(label, runBlock, { class: 'run-block' })
    block.append(runButton)
  }
}

/** For a page without panes: the terminal opens along the lower edge of the window. */
export function dockGuideTerminal(): void {
  const dock = html('section', { class: 'dock', 'aria-label': 'Terminal', hidden: '' })
  const withMine = html('input', { type: 'checkbox', id: 'with-my-code' }) as HTMLInputElement
  const bar = html(
    'div',
    { class: 'terminal-bar' },
    html('span', {}, 'A simulated cluster'),
    html('label', {}, withMine, ' with my code'),
    button('New cluster', restart, { id: 'new-cluster', class: 'link' }),
    button('Hide', () => dock.toggleAttribute('hidden', true), { class: 'link' }),
  )
  let started: Promise<MountedTerminal | undefined> | undefined

  async function mount(): Promise<MountedTerminal | undefined> {
    const screen = html('div', { class: 'terminal' }, 'Loading …')
    bar.nextSibling?.remove()
    bar.after(screen)
    try {
      await loadScript('cluster-terminal')
      return (globalThis as { kitTerminal?: MountTerminal }).kitTerminal!(screen, {
        withOwnCode: withMine.checked,
      })
    } catch (error) {
      screen.textContent = (error as Error).message
      started = undefined
      return undefined
    }
  }

  function restart(): void {
    void started?.then((terminal) => terminal?.end())
    started = mount()
  }

  withMine.addEventListener('change', restart)
  offerCommands(async (script) => {
    dock.hidden = false
    started ??= mount()
    await (await started)?.run(script)
  }, restart)
  dock.append(html('div', { class: 'guide-terminal' }, bar))
  document.body.append(dock)
}
