/**
 * Keeps the reader's place: for a reload and for Back in the browser's history, and for another day as a bookmark.
 *
 * A browser does not keep the place by itself here, because it forgets which answers were open, and how far a step's
 * pane was scrolled. A place names a paragraph, so it stays right in a window of another width.
 */
import { CONTINUE, type Place, readBookmark, saveBookmark } from './bookmarks.ts'

/** Browsers limit how often a page may change its entry in the history. */
const SAVE_AFTER_MS = 150
/** It lies a few lines above the article, so the page stays at its top. */
const TOP: Place = { block: 0, share: -10, openFolds: [] }

export function keepPlace(article: HTMLElement): void {
  const file = location.pathname.split('/').at(-1)!
  const kind = article.closest('#workbench') ? 'step' : 'book'
  // Looking something up does not move the bookmark, but reading on from what a search has found does.
  const isLookUp = /[?&]answers\b/.test(location.search) || location.hash.startsWith('#open=')
  let isAtFound = /[?&]find\b/.test(location.search)
  const title = article.dataset.bookmark ?? article.querySelector('h1')!.textContent
  const bookmark = readBookmark(kind)
  const continues = location.search === CONTINUE && bookmark?.file === file
  const kept: Place | undefined = history.state?.place ?? (continues ? bookmark.place : undefined)
  let timer: number | undefined

  function save(): void {
    // On a phone, another tab of a step may be in front.
    if (article.offsetHeight === 0) return
    const place = placeIn(article)
    history.replaceState({ ...history.state, place }, '')
    // A glance at the top of another page of the book does not move the bookmark either.
    const hasBegun = kind === 'step' || scrollY > 0
    isAtFound &&= !hasBegun || isNearFound()
    if (hasBegun && !isLookUp && !isAtFound) saveBookmark(kind, { file, title, place })
  }

  /** Whoever turns the page has finished this chapter, and continues at the top of the next one. */
  function turnPage(next: HTMLAnchorElement): void {
    const nextFile = next.getAttribute('href')!
    if (kind !== 'book' || !nextFile.startsWith('read-')) return
    clearTimeout(timer)
    saveBookmark(kind, { file: nextFile, title: next.lastChild!.textContent!.trim(), place: TOP })
  }

  function saveSoon(): void {
    clearTimeout(timer)
    timer = window.setTimeout(save, SAVE_AFTER_MS)
  }

  if (kept) {
    goTo(article, kept)
    // Lines break differently once the fonts are there.
    void document.fonts.ready.then(() => goTo(article, kept))
  }
  for (const event of ['scroll', 'toggle', 'pageshow']) addEventListener(event, saveSoon, { capture: true })
  article.addEventListener('click', save)
  const next = document.querySelector<HTMLAnchorElement>('.neighbours [rel="next"]')
  next?.addEventListener('click', () => turnPage(next))
}

/** Whether the text from the section's heading to the first word that was found is at most a window's height away. */
function isNearFound(): boolean {
  const heading = document.getElementById(location.hash.slice(1))
  const word = document.querySelector('mark.found') ?? heading
  if (!heading || !word) return false
  return word.getBoundingClientRect().bottom > -innerHeight && heading.getBoundingClientRect().top < 2 * innerHeight
}

function placeIn(article: HTMLElement): Place {
  const boxes = [...article.children].map((child) => child.getBoundingClientRect())
  const box = boxes.find(({ bottom, height }) => bottom > 0 && height > 0) ?? boxes[0]!
  const openFolds = [...article.querySelectorAll('details')].flatMap((fold, at) => (fold.open ? at : []))
  return { block: boxes.indexOf(box), share: -box.top / box.height, openFolds }
}

function goTo(article: HTMLElement, { block, share, openFolds }: Place): void {
  for (const [at, fold] of article.querySelectorAll('details').entries()) fold.open ||= openFolds.includes(at)
  // The page may have become shorter since the place was kept.
  const box = (article.children[block] ?? article.lastElementChild)?.getBoundingClientRect()
  const pane = article.closest('.pane')
  const scroller = pane && getComputedStyle(pane).overflowY === 'auto' ? pane : window
  if (box) scroller.scrollBy(0, box.top + share * box.height)
}
