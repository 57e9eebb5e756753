/** The links at the end of a page of the book or of a lab. Each names its own route first, and then the other one. */
import { EPILOGUE } from '#course/guides/reading-path.ts'
import { FOR_BUILDERS, IN_THE_BOOK, type Routes, waysOn } from '#course/guides/routes.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { isReadingPage, readingPage } from '#pages/guides/book.ts'
import { type GuidePage, labPage } from '#pages/guides/guide-pages.ts'
import { type NamedPage, neighbours } from '../frame/page-frame.ts'

/** @param tour the pages of the page's own route */
export function linksOnward({ id = '', file }: GuidePage, tour: readonly NamedPage[], routes: Routes): string {
  const [own, other, pageOf] = isReadingPage(file)
    ? [IN_THE_BOOK, FOR_BUILDERS, labPage]
    : [FOR_BUILDERS, IN_THE_BOOK, readingPage]
  const way = waysOn(routes, id).find(({ label }) => label === other)
  if (!way) return neighbours(file, tour)
  // Builders end with the epilogue, too, which only the book has.
  const target = way.to.id === EPILOGUE.id ? readingPage(EPILOGUE.id) : pageOf(way.to.id)
  const link = `<a href="${target}">${escapeHtml(way.title)}</a>`
  return `${neighbours(file, tour, own)}\n<p class="other-route">${other}: ${link}</p>`
}
