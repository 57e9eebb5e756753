/** Where somebody has stopped. The book and the steps have a bookmark each, so that trying a step keeps the book's place. */
import { read, writeQuietly } from '../../saved-work/page/storage.ts'

export interface Place {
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

const KEYS = { book: 'kit.book.bookmark', step: 'kit.book.step' }
/** A page whose address ends with this goes to the place of its bookmark. */
export const CONTINUE = '?continue'

export function saveBookmark(kind: keyof typeof KEYS, bookmark: Bookmark | undefined): void {
  writeQuietly(KEYS[kind], bookmark && JSON.stringify(bookmark))
}

/** Returns undefined if the bookmark is missing or damaged. Other sites of the same host share the storage. */
export function readBookmark(kind: keyof typeof KEYS): Bookmark | undefined {
  try {
    const bookmark = JSON.parse(read(KEYS[kind]) ?? '') as Bookmark
    return /^(read|lab)-[\w.-]+$/.test(bookmark.file) && Array.isArray(bookmark.place.openFolds) ? bookmark : undefined
  } catch {
    return undefined
  }
}

/** Points the links that begin the book to its bookmark, if there is one. */
export function offerBookmark(): void {
  const bookmark = readBookmark('book')
  if (!bookmark) return
  for (const link of document.querySelectorAll('[data-continue-reading]')) {
    link.setAttribute('href', bookmark.file + CONTINUE)
    link.textContent = `Continue reading: ${bookmark.title}`
  }
}
