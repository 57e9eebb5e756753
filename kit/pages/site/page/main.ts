/**
 * What all pages can do beyond HTML: search, progress, copy buttons, and a choice between light and dark. Without this,
 * one can still read all.
 */
import { dockGuideTerminal } from '../../editor/page/guide-terminal.ts'
import { onStorageChange } from '../../editor/page/storage.ts'
import { standInWhileLoading } from '../../lessons/page/while-loading.ts'
import { movedAddress } from '../moved-headings.ts'
import { markProgress } from './progress.ts'
import { offerSearch } from './search.ts'

const root = document.documentElement
/** Where the table of contents has a column of its own. */
const WIDE = '(min-width: 70rem)'

// At once, so that the page never appears in the other colours.
root.style.colorScheme = chosenColours()

standInWhileLoading()
followReleasedLink()
addEventListener('hashchange', followReleasedLink)

document.addEventListener('DOMContentLoaded', () => {
  const contents = document.querySelector<HTMLDetailsElement>('#contents')!
  contents.open = matchMedia(WIDE).matches && !document.body.matches('.menu')
  if (contents.open) scrollToCurrentPage(contents.parentElement!)
  closeLikeMenu(contents)
  offerColours(document.querySelector('#colours')!)
  offerSearch()
  markProgress()
  onStorageChange(markProgress)
  for (const code of document.querySelectorAll('article pre')) addCopyButton(code)
  if (document.querySelector('body:not(.screen) .runnable')) dockGuideTerminal()
})

addEventListener('load', keepOfflineCopy)

/** A released link may name a heading that has moved, or the cluster of the old front page: `index.html#moment=…`. */
function followReleasedLink(): void {
  const { pathname, hash } = location
  const file = pathname.split('/').at(-1) || 'index.html'
  const isForPlayground = file === 'index.html' && hash !== '' && hash !== '#main'
  const address = isForPlayground ? `playground.html${hash}` : movedAddress(`${file}${hash}`)
  if (address) location.replace(address)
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

function offerColours(button: HTMLButtonElement): void {
  button.hidden = false
  button.addEventListener('click', () => {
    const now = root.style.colorScheme || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')
    root.style.colorScheme = now === 'dark' ? 'light' : 'dark'
    try {
      localStorage.setItem('colours', root.style.colorScheme)
    } catch {
      // Some browsers store nothing for pages that were opened as files. The choice then lasts as long as the page.
    }
  })
}

/** Browsers allow it for HTTPS and for this machine. A site that was opened as files needs no copy. */
function keepOfflineCopy(): void {
  if (!location.protocol.startsWith('http')) return
  navigator.serviceWorker?.register('service-worker.js').catch((error) => {
    console.warn(`These pages will not work offline: ${error}`)
  })
}

function chosenColours(): string {
  try {
    return localStorage.getItem('colours') ?? ''
  } catch {
    return ''
  }
}

function addCopyButton(code: Element): void {
  const frame = document.createElement('div')
  const button = document.createElement('button')
  frame.className = 'code'
  button.type = 'button'
  button.textContent = 'Copy'
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(code.textContent)
      button.textContent = 'Copied'
    } catch {
      // Pages from another machine may not use the clipboard.
      getSelection()?.selectAllChildren(code)
      button.textContent = 'Selected'
    }
  })
  code.replaceWith(frame)
  frame.append(code, button)
}
