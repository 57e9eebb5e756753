/**
 * What the learner's code has done in a step's cluster: how often each part was called, and the writes that followed.
 */
import { html } from '#pages/elements.ts'
import type { Problem } from '#pages/picture/explanation.ts'
import { clockTime } from '#pages/picture/overview.ts'
import type { CodeNews, StepWrite } from '../step-scenario.ts'
import { withLinks } from './show-report.ts'

const KEPT_WRITES = 200

/** @param parts the symbols of the learner's parts that run in the cluster */
export function createDecisionList(parts: readonly string[], picture: HTMLElement) {
  const problems = html('div', { id: 'cluster-problems', class: 'bad', role: 'alert' })
  const calls = html(
    'summary',
    { id: 'calls' },
    parts.length > 0 ? 'The cluster starts …' : 'The solution of this step runs here.',
  )
  const list = html('ol', { id: 'writes', tabindex: 0, 'aria-label': 'Writes, the newest first' })
  /** The ids of the objects that the learner's code has decided about. */
  const decided = new Set<string>()

  function addWrite({ atMs, sentence, about, parts: own }: StepWrite): void {
    const item = html('li', {}, html('time', {}, clockTime(atMs)), ` ${sentence}`)
    if (own.length > 0) {
      item.className = 'yours'
      item.append(html('small', {}, `after your ${own.join(', ')}`))
      decided.add(about)
    }
    list.prepend(item)
    if (list.childElementCount > KEPT_WRITES) list.lastChild!.remove()
  }

  function showCalls(counts: Readonly<Record<string, number>>): void {
    const called = Object.entries(counts).filter(([, count]) => count > 0)
    const others = parts.length - called.length
    const words = called.map(([symbol, count]) => `${symbol} ${count}×`).join(', ')
    const rest = others > 0 ? ` Not called so far: ${others} of ${parts.length} parts.` : ''
    calls.textContent = called.length > 0 ? `Your code ran: ${words}.${rest}` : 'Your code was not called so far.'
  }

  return {
    element: html('div', { class: 'decisions' }, problems, html('details', {}, calls, list)),
    add(news: CodeNews): void {
      if ('write' in news) addWrite(news.write)
      else if (parts.length > 0) showCalls(news.calls)
    },
    /** Call it after the picture was drawn. */
    markPicture(): void {
      for (const chip of picture.querySelectorAll<HTMLElement>('.chip, .dot')) {
        chip.classList.toggle('decided', decided.has(chip.dataset.id!))
      }
    },
    showProblems(all: readonly Problem[]): void {
      const texts = all.map(({ title, text, place }) => `${title}. ${text}${place ? ` (${place})` : ''}`)
      if (problems.textContent === texts.join('')) return
      problems.replaceChildren(...texts.map((text) => html('p', {}, ...withLinks(text))))
    },
  }
}
