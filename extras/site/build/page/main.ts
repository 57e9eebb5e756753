/**
 * What all pages can do beyond HTML: search, progress, copy buttons, and a choice between light and dark. Without this,
 * one can still read all.
 */

import { button } from '#pages/elements.ts'
import { offerAnswers } from '../../book/page/answers.ts'
import { offerBookmark, saveBookmark } from '../../book/page/bookmarks.ts'
import { offerDefinitions } from '../../book/page/definitions.ts'
import { keepPlace } from '../../book/page/place.ts'
import { dockGuideTerminal } from '../../editor/page/guide-terminal.ts'
import { offerSnippets } from '../../editor/page/snippets.ts'
import { standInWhileLoading } from '../../lessons/page/while-loading.ts'
import { offerPuzzle } from '../../puzzle/page/offer-puzzle.ts'
import { followFreshStarts } from '../../saved-work/page/fresh-start.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { markFound } from '../../search/page/mark-found.ts'
import { offerSearch } from '../../search/page/search-field.ts'
import { noteMissingSwitches } from '../../switches/page/missing-script.ts'
import { markProgress } from './progress.ts'

const root = document.documentElement
/** Where the table of contents has a column of its own. */
const WIDE = '(min-width: 70rem)'

// At once, so that the page never appears in the other colours.
root.style.colorScheme = chosenColours()

followFreshStarts()
standInWhileLoading()
followReleasedLink()
addEventListener('hashchange', followReleasedLink)

document.addEventListener('DOMContentLoaded', () => {
  const contents = document.querySelector<HTMLDetailsElement>('#contents')!
  openIfColumn(contents)
  matchMedia(WIDE).addEventListener('change', () => openIfColumn(contents))
  closeLikeMenu(contents)
  offerColours(document.querySelector('#colours')!)
  offerPuzzle()
  offerSearch()
  markProgress()
  onStorageChange(markProgress)
  // Somebody who has gone back to the lessons wants to continue there.
  if (/\/lesson-[^/]*$/.test(location.pathname)) saveBookmark('step', undefined)
  offerBookmark()
  onStorageChange(offerBookmark)
  for (const block of document.querySelectorAll('article .code')) addCopyButton(block)
  if (document.querySelector('body:not(.screen) [data-commands]')) dockGuideTerminal()
  prepareGuide()
})

function prepareGuide(): void {
  const lab = /\/read-(\d)[^/]*$/.exec(location.pathname)?.[1]
  if (lab) offerSnippets(['run-step', `lab-${lab}-tests`])
  offerDefinitions()
  offerAnswers()
  noteMissingSwitches()
  markFound()
  // Last, because the others change the height of the text.
  const article = document.querySelector<HTMLElement>('[data-bookmark], #guide-pane article')
  if (article) keepPlace(article)
  // So that Space and PageDown scroll the guide of a step.
  if (document.activeElement === document.body) document.getElementById('guide-pane')?.focus({ preventScroll: true })
}

/** A released link may name a heading that has moved, or the cluster of the old front page: `index.html#moment=…`. */
function followReleasedLink(): void {
  const { pathname, hash } = location
  const file = pathname.split('/').at(-1) || 'index.html'
  const isForPlayground = file === 'index.html' && hash !== '' && hash !== '#main'
  if (isForPlayground) location.replace(`playground.html${hash}`)
}

function openIfColumn(contents: HTMLDetailsElement): void {
  contents.open = matchMedia(WIDE).matches && !document.body.matches('.menu')
  if (contents.open) scrollToCurrentPage(contents.parentElement!)
}

/** Scrolls only the column of the contents, and not the page. */
function scrollToCurrentPage(column: HTMLElement): void {
  const current = column.querySelector<HTMLElement>('[aria-current]')
  if (current) column.scrollTop = current.offsetTop - column.clientHeight / 2
}

/** Where the table of contents lies over the page, Escape and a click outside close it. */
function closeLikeMenu(contents: HTMLDetailsElement): void {
  const isOverPage = () => contents.open && (document.body.matches('.menu') || !matchMedia(WIDE).matches)
  document.addEventListener('click', ({ target }) => {
    if (isOverPage() && !contents.contains(target as Node)) contents.open = false
  })
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !isOverPage()) return
    contents.open = false
    contents.querySelector('summary')!.focus()
  })
}

function offerColours(toggle: HTMLButtonElement): void {
  toggle.hidden = false
  toggle.addEventListener('click', () => {
    const now = root.style.colorScheme || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')
    root.style.colorScheme = now === 'dark' ? 'light' : 'dark'
    try {
      localStorage.setItem('colours', root.style.colorScheme)
    } catch {
      // Some browsers store nothing for pages that were opened as files. The choice then lasts as long as the page.
    }
  })
}

function chosenColours(): string {
  try {
    return localStorage.getItem('colours') ?? ''
  } catch {
    return ''
  }
}

/** Of a transcript, only the commands are copied, so that they can be pasted into a terminal. */
function textToCopy(code: Element): string {
  const commands = [...code.querySelectorAll('.line > b')].map((line) => line.textContent.replace(/^\$ /, ''))
  return commands.length > 0 ? commands.join('\n') : code.textContent
}

function addCopyButton(block: Element): void {
  const code = block.querySelector('pre')!
  const copy: HTMLElement = button('Copy', async () => {
    try {
      await navigator.clipboard.writeText(textToCopy(code))
      copy.textContent = 'Copied'
    } catch {
      // Pages from another machine may not use the clipboard.
      getSelection()?.selectAllChildren(code)
      copy.textContent = 'Selected'
    }
  })
  block.append(copy)
}
