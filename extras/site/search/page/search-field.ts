/** The search field, and the lists of what it finds. */

import { html } from '#pages/elements.ts'
import type { Match, Search } from '#pages/search/find-sections.ts'
import { describeMatch, type HitList, listsOf, noteOn } from '#pages/search/wording.ts'
import { placesOf } from '#pages/words.ts'
import { loadScript } from '../../workers/page/load-script.ts'

const MAX_PASSAGES = 20

export function offerSearch(): void {
  const field = document.querySelector<HTMLInputElement>('#query')!
  const found = document.querySelector<HTMLElement>('#found')!
  field.parentElement!.hidden = false
  for (const event of ['input', 'click']) field.addEventListener(event, () => show(field, found))
  field.addEventListener('keydown', async ({ key }) => {
    if (key !== 'Enter') return
    await show(field, found)
    if (!found.hidden) found.querySelector('a')?.click()
  })
  document.addEventListener('click', ({ target }) => {
    if (target !== field) found.hidden = true
  })
  document.addEventListener('keydown', (event) => {
    if (event.key === '/' && !isTyping(event)) {
      event.preventDefault()
      field.focus({ preventScroll: true })
    }
    if (found.hidden) return
    if (event.key === 'Escape') {
      found.hidden = true
      field.focus({ preventScroll: true })
    }
    moveFocus(event, [field, ...found.querySelectorAll('a')])
  })
}

/** In a field or an editor, "/" is a character. With Ctrl or Cmd, it is somebody else's shortcut. */
function isTyping({ target, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const element = target as HTMLElement
  return ctrlKey || metaKey || element.isContentEditable || element.closest('input, textarea, select') !== null
}

function moveFocus(event: KeyboardEvent, stops: readonly HTMLElement[]): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const at = stops.indexOf(event.target as HTMLElement)
  if (!step || at === -1) return
  event.preventDefault()
  stops[at + step]?.focus()
}

async function show(field: HTMLInputElement, found: HTMLElement): Promise<void> {
  const status = found.querySelector('p')!
  const typed = field.value
  found.hidden = typed.trim() === ''
  if (!found.querySelector('a')) status.textContent ||= 'Searching …'
  try {
    await loadScript('search')
  } catch (error) {
    status.textContent = (error as Error).message
    return
  }
  if (field.value !== typed) return
  const answer = (globalThis as { kitSearch?: Search }).kitSearch!(typed)
  const { suggestion } = answer
  status.replaceChildren(suggestion ? offerOf(suggestion, noteOn(answer), field) : noteOn(answer))
  found.querySelector('div')!.replaceChildren(...listsOf(answer, MAX_PASSAGES).flatMap(list))
}

/** A button that searches for the suggested spelling. */
function offerOf(suggestion: string, words: string, field: HTMLInputElement): HTMLElement {
  const offer = html('button', { type: 'button' }, words)
  offer.addEventListener('click', (event) => {
    // A click that reaches the document would close the list.
    event.stopPropagation()
    field.value = suggestion
    field.focus({ preventScroll: true })
    field.click()
  })
  return offer
}

function list({ heading, hits }: HitList): HTMLElement[] {
  return [html('h2', { class: 'list-title' }, heading), html('ul', {}, ...hits.map(entry))]
}

function entry(match: Match): HTMLElement {
  const { link, query } = match
  const { title, excerpt } = describeMatch(match)
  // An entry of the index names the words of its answer itself.
  const href = link.includes('?') ? link : link.replace('#', `?${new URLSearchParams({ find: query })}#`)
  return html('li', {}, html('a', { href }, html('b', {}, title), ' ', ...withMarks(excerpt, query)))
}

function withMarks(text: string, query: string): (string | HTMLElement)[] {
  const parts: (string | HTMLElement)[] = []
  let done = 0
  for (const { start, end } of placesOf(query, text)) {
    parts.push(text.slice(done, start), html('mark', {}, text.slice(start, end)))
    done = end
  }
  return [...parts, text.slice(done)]
}
