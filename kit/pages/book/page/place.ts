/**
 * Keeps the reader's place: for a reload and for Back in the browser's history, and for another day as a bookmark.
 *
 * A browser does not keep the place by itself here, because it forgets which answers were open, and how far a step's
 * pane was scrolled. A place names a paragraph, so it stays right in a window of another width.
 */
import { read, write } from '../../editor/page/storage.ts'

interface Place {
  /** The index of the first of the article's children that is in view. */
  readonly block: number
  /** The share of its height that lies above the window. */
  readonly share: number
  readonly openFolds: readonly number[]
}

interface Bookmark {
  readonly file: string
  readonly title: string
  readonly place: Place
}

const KEY = 'kit.book.bookmark'
const CONTINUE = '?continue'
/** Browsers limit how often a page may change its entry in the history. */
const SAVE_AFTER_MS = 150

export function keepPlace(article: HTMLElement): void {
  const file = location.pathname.split('/').at(-1)!
  // Looking something up does not move the bookmark.
  const title = ['', CONTINUE].includes(location.search) ? article.dataset.bookmark : undefined
  const bookmark = readBookmark()
  const continues = location.search === CONTINUE && bookmark?.file === file
  const kept: Place | undefined = history.state?.place ?? (continues ? bookmark.place : undefined)
  let timer: number | undefined

  function save(): void {
    // On a phone, another tab of a step may be in front.
    if (article.offsetHeight === 0) return
    const place = placeIn(article)
    history.replaceState({ ...history.state, place }, '')
    if (title) write(KEY, JSON.stringify({ file, title, place } satisfies Bookmark))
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
}

/** Points the links that begin the book to the bookmark, if there is one. */
export function offerBookmark(): void {
  const bookmark = readBookmark()
  if (!bookmark) return
  for (const link of document.querySelectorAll('[data-continue-reading]')) {
    link.setAttribute('href', bookmark.file + CONTINUE)
    link.textContent = `Continue reading: ${bookmark.title}`
  }
}

function placeIn(article: HTMLElement): Place {
  const boxes = [...article.children].map((child) => child.getBoundingClientRect())
  const box = boxes.find(({ bottom, height }) => bottom > 0 && height > 0) ?? boxes[0]!
  const openFolds = [...article.querySelectorAll('details')].flatMap((fold, at) => (fold.open ? at : []))
  return { block: boxes.indexOf(box), share: -box.top / box.height, openFolds }
}

function goTo(article: HTMLElement, { block, share, openFolds }: Place): void {
  for (const [at, fold] of article.querySelectorAll('details').entries()) fold.open ||= openFolds.includes(at)
  const box = article.children[block]?.getBoundingClientRect()
  const pane = article.closest('.pane')
  const scroller = pane && getComputedStyle(pane).overflowY === 'auto' ? pane : window
  if (box) scroller.scrollBy(0, box.top + share * box.height)
}

/** Undefined if it is damaged, too: other sites of the same host share the storage. */
function readBookmark(): Bookmark | undefined {
  try {
    const bookmark = JSON.parse(read(KEY) ?? '') as Bookmark
    return /^read-[\w.-]+$/.test(bookmark.file) && Array.isArray(bookmark.place.openFolds) ? bookmark : undefined
  } catch {
    return undefined
  }
}
