/** The search field, and what it finds. */
import { html } from '../../elements.ts'
import { findSections } from '../find-sections.ts'
import type { Section } from '../render-guide.ts'

const MAX_RESULTS = 20
const BEFORE = 40
const EXCERPT = 160

export function offerSearch(): void {
  const query = document.querySelector<HTMLInputElement>('#query')!
  const found = document.querySelector<HTMLElement>('#found')!
  query.parentElement!.hidden = false
  query.addEventListener('focus', loadSections, { once: true })
  query.addEventListener('input', () => show(query.value, found))
  document.addEventListener('pointerdown', ({ target }) => {
    if (target !== query && !found.contains(target as Node)) found.hidden = true
  })
  document.addEventListener('keydown', (event) => {
    if (event.key === '/' && !isTyping(event)) {
      event.preventDefault()
      query.focus()
    }
    if (event.key === 'Escape' && !found.hidden) {
      found.hidden = true
      query.focus()
    }
  })
}

/** In a field or an editor, "/" is a character. With Ctrl or Cmd, it is somebody else's shortcut. */
function isTyping({ target, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const element = target as HTMLElement
  return ctrlKey || metaKey || element.isContentEditable || element.closest('input, textarea, select') !== null
}

/** The text of all guides: only a page on which somebody searches loads it. */
let sections: Promise<readonly Section[]> | undefined

function loadSections(): Promise<readonly Section[]> {
  sections ??= new Promise((resolve) => {
    const script = document.createElement('script')
    script.src = 'sections.js'
    script.addEventListener('load', () =>
      resolve((globalThis as unknown as { guideSections: Section[] }).guideSections),
    )
    document.head.append(script)
  })
  return sections
}

async function show(query: string, found: HTMLElement): Promise<void> {
  found.hidden = query.trim() === ''
  if (found.hidden) return
  const matches = findSections(await loadSections(), query)
  found.querySelector('p')!.textContent =
    matches.length > MAX_RESULTS ? `The best ${MAX_RESULTS} of ${matches.length} sections` : `${matches.length} found`
  found
    .querySelector('ul')!
    .replaceChildren(...matches.slice(0, MAX_RESULTS).map((match) => entry(match, query.trim().toLowerCase())))
}

function entry({ page, heading, link, text }: Section, query: string): HTMLElement {
  const item = document.createElement('li')
  const title = document.createElement('a')
  title.href = link
  title.textContent = heading === page ? page : `${page}: ${heading}`
  const places = [query, ...query.split(/\s+/)].map((words) => text.toLowerCase().indexOf(words))
  const start = Math.max(0, (places.find((place) => place >= 0) ?? 0) - BEFORE)
  // The excerpt begins and ends between two words.
  const from = text.lastIndexOf(' ', start) + 1
  const excerpt = text.slice(from, text.indexOf(' ', Math.min(from + EXCERPT, text.length - 1)))
  const goesOn = from + excerpt.length < text.trimEnd().length
  item.append(title, from > 0 ? ' … ' : ' ', ...withMarks(excerpt, query.split(/\s+/)), goesOn ? ' …' : '')
  return item
}

function withMarks(text: string, words: readonly string[]): (string | HTMLElement)[] {
  const anyWord = new RegExp(`(${words.map((word) => word.replace(/\W/g, '\\$&')).join('|')})`, 'i')
  return text.split(anyWord).map((part, at) => (at % 2 === 1 ? html('mark', {}, part) : part))
}
