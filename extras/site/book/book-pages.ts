/** The HTML around the book's text: a page to read, the table of contents, and the whole path as one page to print. */
import { wayOn } from '#course/guides/reading-path.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { type Book, type BookPage, CONTENTS_PAGE, headingOf, PRINT_PAGE, readingTime } from '#pages/guides/book.ts'
import type { PlannedPage } from '../frame/page-frame.ts'
import { BOOK_TITLE } from '../frame/page-head.ts'
import type { Exit } from './exits.ts'
import type { Term } from './mentions.ts'
import { linksOnward } from './ways-on.ts'

/** The switch is hidden until `page/answers.ts` runs. With autocomplete, Back would restore an outdated position. */
const ANSWERS_SWITCH =
  '<label hidden><input type="checkbox" role="switch" id="all-answers" autocomplete="off"> Open all answers</label>'
const LINK_TO_PUZZLES = '<a href="puzzles.html">Puzzles</a>'

/** Returns the rendered text of a page. */
type TextOf = (page: BookPage) => string

export function bookPages(book: Book, textOf: TextOf, exits: readonly Exit[], terms: readonly Term[]): PlannedPage[] {
  const pages = [
    { file: CONTENTS_PAGE, title: BOOK_TITLE, html: () => contentsPage(book) },
    { file: PRINT_PAGE, title: 'The whole book on one page', html: () => printPage(book, textOf, terms) },
    ...book.appendices.map((page) => ({
      ...page,
      html: () =>
        `<article class="questions">${aboveTitle(book, page)}${withChapterNames(book, textOf(page))}</article>`,
    })),
    ...[...book.stops, ...book.extensions].map((page) => ({
      ...page,
      title: headingOf(page),
      html: () => textPage(book, page, textOf(page) + offerExits(page, exits)),
    })),
  ]
  return pages.map((page) => ({ ...page, bookContents: sidebar(book, page.file) }))
}

/** On paper, nobody can follow a link. So each entry of the index carries the number or the title of its chapter. */
function withChapterNames({ stops, extensions }: Book, index: string): string {
  return index.replace(/(?<=<li><a )href="(read-.+?\.html)/g, (link, file: string) => {
    const title = [...stops, ...extensions].find((page) => page.file === file)?.title
    return title ? `data-place="${escapeHtml(/^\d\S+/.exec(title)?.[0] ?? title)}" ${link}` : link
  })
}

/** Lists all parts, and the chapters of the current one. */
export function sidebar(book: Book, current: string): string {
  const item = (page: BookPage, below = '') =>
    `<li><a href="${page.file}"${page.file === current ? ' aria-current="page"' : ''}>${entryOf(page)}</a>${below}</li>`
  const list = (pages: readonly BookPage[]) => `<ul>${pages.map((page) => item(page)).join('')}</ul>`
  const hasCurrent = (pages: readonly BookPage[]) => pages.some(({ file }) => file === current)
  const items = partsOf(book).map(({ opening, chapters, extensions }) => {
    if (chapters.length === 0 || !hasCurrent([opening, ...chapters, ...extensions])) return item(opening)
    const fold = `<details${hasCurrent(extensions) ? ' open' : ''}><summary>Optional steps</summary>${list(extensions)}</details>`
    return item(opening, list(chapters) + (extensions.length > 0 ? fold : ''))
  })
  return `<ul>${items.join('\n')}</ul>
<ul class="appendix"><li><a href="${CONTENTS_PAGE}">All pages</a></li>${book.appendices.map((page) => item(page)).join('')}
${book.hasPuzzles ? `<li>${LINK_TO_PUZZLES}</li>` : ''}<li><a href="glossary.html">Glossary</a></li></ul>`
}

function textPage(book: Book, page: BookPage, text: string): string {
  const { opening, extensions } = partsOf(book).find((each) => each.opening.chapter === page.chapter)!
  const isExtension = extensions.includes(page)
  const chapter = `<a href="${opening.file}">${escapeHtml(opening.title)}</a>${isExtension ? ' · Optional' : ''}`
  const invitation = /^\d/.test(page.title) ? 'Write this step' : 'Build this lab'
  const byline = `<p class="byline"><span>${readingTime([page])} to read</span>
${page.twin ? `<a href="${page.twin}">${invitation}</a>` : ''}
${text.includes('<details>') ? ANSWERS_SWITCH : ''}</p>`
  const contents = { file: CONTENTS_PAGE, title: 'Contents' }
  const tour = isExtension ? [opening, ...extensions] : page.isInDepth ? book.stops : book.path
  const named = tour.map((each) => ({ file: each.file, title: headingOf(each) }))
  // A bookmark counts the children of the article, so exactly three of them come before the text.
  return `<article data-bookmark="${escapeHtml(page.title)}">
${aboveTitle(book, page, page === opening ? '' : chapter)}
${text.replace('</h1>', (end) => `${end}<div class="below-title">${subtitleOf(page)}${byline}</div>`)}
${isExtension ? '' : offerInDepth(wayOn(book.stops, page).passed)}</article>
${linksOnward(page, [contents, ...named, contents], book.routes)}`
}

/** People arrive at any page, so each one names the book, and leads to its beginning. @param part HTML */
function aboveTitle({ path: [first] }: Book, page: BookPage, part = ''): string {
  const beginning = page === first ? '' : ` · <a href="${first!.file}">Start at the beginning</a>`
  return `<p class="above-title">From the book <a href="${CONTENTS_PAGE}"><b>${BOOK_TITLE}</b></a>${beginning}${part && `<br>${part}`}</p>`
}

function offerExits(page: BookPage, exits: readonly Exit[]): string {
  const own = exits.filter(({ from }) => from === page)
  return offers('<b>Try it yourself,</b> in your browser.', own)
}

function offerInDepth(passed: readonly BookPage[]): string {
  const links = passed.map((page) => ({ file: page.file, label: headingOf(page), time: readingTime([page]) }))
  return offers('<b>In depth.</b> Read more if you are curious. The next chapter does not need it.', links)
}

function offers(introduction: string, links: readonly Omit<Exit, 'from'>[]): string {
  const items = links.map(
    ({ file, label, time }) => `<li><a href="${file}">${escapeHtml(label)}</a> <small>${time}</small></li>`,
  )
  return items.length > 0 ? `<div class="offers"><p>${introduction}</p><ul>${items.join('')}</ul></div>` : ''
}

function contentsPage(book: Book): string {
  return `<article>
<h1>${BOOK_TITLE}</h1>
<p>This book follows a small web shop through the components of Kubernetes. Each chapter answers one
question. You need not know Kubernetes, and you need not write any code. It takes about ${readingTime(book.path)}
to read, without the optional steps and the chapters that are marked <i>in depth</i>.</p>
<p class="byline"><a class="begin" data-continue-reading href="${book.path[0]!.file}">Begin to read</a>
${book.appendices.map(({ file, title }) => `<a href="${file}">${escapeHtml(title)}</a>`).join('')}
${book.hasPuzzles ? LINK_TO_PUZZLES : ''}
<a href="${PRINT_PAGE}">All on one page, to print</a></p>
${tableOfContents(book)}
</article>`
}

function printPage(book: Book, textOf: TextOf, terms: readonly Term[]): string {
  const idOf = (file: string, anchor = '') => file.replace('.html', anchor && `-${anchor}`)
  const parts = partsOf(book).map(({ opening }) => opening.title)
  const runningHeads = parts.map(
    (title, at) => `@page chapter-${at} { @top-center { content: ${JSON.stringify(title)}; font: 8pt sans-serif } }`,
  )
  const articles = book.stops.map((stop) => {
    const { file, title, chapter } = stop
    const text = textOf(stop)
      .replace('</h1>', (end) => end + subtitleOf(stop))
      .replace(/<details( class="aside")?>/g, '<details$1 open>')
      .replace(/(?<=<h\d id=")[^"]+/g, (anchor) => idOf(file, anchor))
    const page = `chapter-${parts.indexOf(chapter)}`
    return `<article id="${idOf(file)}" style="page:${page}"${title === chapter ? ' class="opening"' : ''}>${text}</article>`
  })
  const html = `<style>${runningHeads.join('\n')}</style>
<article>
<h1>${BOOK_TITLE}</h1>
<p class="byline">This page has the whole book, with open answers. Print it, or save it as a PDF, with your browser.</p>
<p>This book is part of the course Brain &amp; Muscle. The optional steps, the incidents and the files that it mentions are
on the course's site and in its repository.</p>
${tableOfContents({ ...book, extensions: [] })}
<section class="book-chapter"><h2><a href="#glossary">Glossary</a></h2></section>
</article>
${articles.join('\n')}
${glossary(terms)}`
  return html.replace(/href="(read-[^"#]+)#?([^"]*)"/g, (link, file: string, anchor: string) =>
    book.stops.some((page) => page.file === file) ? `href="#${idOf(file, anchor)}"` : link,
  )
}

/** On paper, nobody can tap a term. */
function glossary(terms: readonly Term[]): string {
  const entries = terms
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ name, meaning }) => `<p><b>${escapeHtml(name)}:</b> ${escapeHtml(meaning)}</p>`)
  return `<article id="glossary" class="opening"><h1>Glossary</h1>${entries.join('\n')}</article>`
}

function tableOfContents(book: Book): string {
  const row = (page: BookPage, counted: readonly BookPage[]) =>
    `<a href="${page.file}">${entryOf(page)} <small>${readingTime(counted)}</small></a>`
  const list = (pages: readonly BookPage[]) =>
    `<ul>${pages.map((page) => `<li>${row(page, [page])}</li>`).join('')}</ul>`
  const parts = partsOf(book).map(
    ({ opening, chapters, extensions }) => `<section class="book-chapter">
<h2>${row(opening, [opening, ...chapters.filter(({ isInDepth }) => !isInDepth)])}</h2>
${chapters.length > 0 ? list(chapters) : ''}
${extensions.length > 0 ? `<details class="extensions"><summary>Optional steps</summary>${list(extensions)}</details>` : ''}
</section>`,
  )
  return parts.join('\n')
}

/** A lab, the prologue, the last part or the epilogue. */
interface Part {
  readonly opening: BookPage
  readonly chapters: readonly BookPage[]
  readonly extensions: readonly BookPage[]
}

function partsOf({ stops, extensions }: Book): Part[] {
  const openings = stops.filter(({ title, chapter }) => title === chapter)
  return openings.map((opening) => {
    const belongs = (page: BookPage) => page !== opening && page.chapter === opening.chapter
    return { opening, chapters: stops.filter(belongs), extensions: extensions.filter(belongs) }
  })
}

/** What stands below a question: the number and the name of its step. */
function subtitleOf({ question, title, isInDepth }: BookPage): string {
  const words = [isInDepth && '<b>In depth</b>', question && escapeHtml(title)].filter(Boolean)
  return words.length > 0 ? `<span class="subtitle">${words.join(' · ')}</span>` : ''
}

/** A page in a table of contents. The number of an extension gets a column of its own. */
function entryOf(page: BookPage): string {
  const heading = escapeHtml(headingOf(page))
  const subtitle = subtitleOf(page)
  if (subtitle) return `<span>${heading} ${subtitle}</span>`
  return heading.replace(/^[\d.]+(?= )/, '<span class="step-number">$&</span>')
}
