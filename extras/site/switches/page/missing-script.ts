/** Without its chapter's script, a figure's switches would move and change nothing. Then the figure says so. */
import { button, html } from '#pages/elements.ts'
import { loadScript } from '../../workers/page/load-script.ts'

/** Call it once the page's deferred scripts have run or failed. */
export function noteMissingSwitches(): void {
  for (const figure of document.querySelectorAll<HTMLElement>('.switches[data-chapter]:not([data-connected])')) {
    const words = html('span', {}, 'The switches do not work, because their script could not be loaded.')
    const retry = button('Try again', () =>
      loadScript(`switches-${figure.dataset.chapter}`).catch((error: Error) => words.replaceChildren(error.message)),
    )
    figure.prepend(html('p', { class: 'sw-problem', role: 'alert' }, words, ' ', retry))
  }
}
