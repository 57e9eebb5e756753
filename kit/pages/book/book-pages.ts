/** The HTML around the book's text: a page to read, the table of contents, and the whole path as one page to print. */
import { escapeHtml } from '../escape-html.ts'
import { type FramedPage, neighbours } from '../site/page-frame.ts'
import { type Book, type BookPage, CONTENTS_PAGE, PRINT_PAGE, readingTime } from './book.ts'

const TITLE = 'How Kubernetes works inside'
/** The switch is hidden until `page/answers.ts` runs. With autocomplete, Back would restore an outdated position. */
const ANSWERS_SWITCH =
  '<label hidden><input type="checkbox" role="switch" id="all-answers" autocomplete="off"> Open all answers</label>'

/** @param texts the rendered text of each page, by its file */
export function bookPages(book: Book, texts: ReadonlyMap<string, string>): FramedPage[] {
  const pages = [
    { file: CONTENTS_PAGE, title: TITLE, html: contentsPage(book) },
    { file: PRINT_PAGE, title: TITLE, html: printPage(book, texts) },
    ...[...book.path, ...book.extensions].map((page) => ({
      ...page,
      html: textPage(book, page, texts.get(page.file)!),
    })),
  ]
  return pages.map((page) => ({ ...page, bookContents: sidebar(book, page.file) }))
}

/** Lists all chapters, and the steps of the current one. */
export function sidebar(book: Book, current: string): string {
  const item = ({ file, title }: BookPage, below = '') =>
    `<li><a href="${file}"${file === current ? ' aria-current="page"' : ''}>${numbered(title)}</a>${below}</li>`
  const list = (pages: readonly BookPage[]) => `<ul>${pages.map((page) => item(page)).join('')}</ul>`
  const hasCurrent = (pages: readonly BookPage[]) => pages.some(({ file }) => file === current)
  const items = chaptersOf(book).map(({ opening, core, extensions }) => {
    if (core.length === 0 || !hasCurrent([opening, ...core, ...extensions])) return item(opening)
    const fold = `<details${hasCurrent(extensions) ? ' open' : ''}><summary>Extensions</summary>${list(extensions)}</details>`
    return item(opening, list(core) + fold)
  })
  return `<ul>${items.join('\n')}</ul>
<ul class="appendix"><li><a href="${CONTENTS_PAGE}">All pages</a></li><li><a href="glossary.html">Glossary</a></li></ul>`
}

function textPage(book: Book, page: BookPage, text: string): string {
  const { opening, extensions } = chaptersOf(book).find((each) => each.opening.chapter === page.chapter)!
  const isExtension = extensions.includes(page)
  const chapter = `<a href="${opening.file}">${escapeHtml(opening.title)}</a>${isExtension ? ' · Extension' : ''}`
  const above = page === opening ? `<a href="${CONTENTS_PAGE}">${TITLE}</a>` : chapter
  const invitation = /^\d/.test(page.title) ? 'Write this step' : 'Build this lab'
  const byline = `<p class="byline"><span>${readingTime([page])} to read</span>
${page.twin ? `<a href="${page.twin}">${invitation}</a>` : ''}
${text.includes('<details>') ? ANSWERS_SWITCH : ''}</p>`
  const contents = { file: CONTENTS_PAGE, title: 'Contents' }
  return `<article data-bookmark>
<p class="above-title">${above}</p>
${text.replace('</h1>', (end) => end + byline)}</article>
${neighbours(page.file, isExtension ? [opening, ...extensions, contents] : [contents, ...book.path, contents])}`
}

function contentsPage(book: Book): string {
  return `<article>
<h1>${TITLE}</h1>
<p>This book follows a small web shop through the components of Kubernetes. Each step shows a problem, and asks how you
would solve it. You need not know Kubernetes, and you need not write any code. It takes about ${readingTime(book.path)}
to read, without the extensions.</p>
<p class="byline"><a class="begin" data-continue-reading href="${book.path[0]!.file}">Begin to read</a>
<a href="${PRINT_PAGE}">All on one page, to print</a></p>
${tableOfContents(book)}
</article>`
}

function printPage(book: Book, texts: ReadonlyMap<string, string>): string {
  const idOf = (file: string, anchor = '') => file.replace('.html', anchor && `-${anchor}`)
  const chapters = chaptersOf(book).map(({ opening }) => opening.title)
  const runningHeads = chapters.map(
    (title, at) => `@page chapter-${at} { @top-center { content: ${JSON.stringify(title)}; font: 8pt sans-serif } }`,
  )
  const articles = book.path.map(({ file, title, chapter }) => {
    const text = texts
      .get(file)!
      .replaceAll('<details>', '<details open>')
      .replace(/(?<=<h\d id=")[^"]+/g, (anchor) => idOf(file, anchor))
    const page = `chapter-${chapters.indexOf(chapter)}`
    return `<article id="${idOf(file)}" style="page:${page}"${title === chapter ? ' class="opening"' : ''}>${text}</article>`
  })
  const html = `<style>${runningHeads.join('\n')}</style>
<article>
<h1>${TITLE}</h1>
<p class="byline">This page has the whole book, with open answers. Print it, or save it as a PDF, with your browser.</p>
<p>This book is part of the course Brain &amp; Muscle. The other steps, the incidents and the files that it mentions are
on the course's site and in its repository.</p>
${tableOfContents({ ...book, extensions: [] })}
</article>
${articles.join('\n')}`
  return html.replace(/href="(read-[^"#]+)#?([^"]*)"/g, (link, file: string, anchor: string) =>
    book.path.some((page) => page.file === file) ? `href="#${idOf(file, anchor)}"` : link,
  )
}

function tableOfContents(book: Book): string {
  const row = ({ file, title }: BookPage, counted: readonly BookPage[]) =>
    `<a href="${file}">${numbered(title)} <small>${readingTime(counted)}</small></a>`
  const list = (pages: readonly BookPage[]) =>
    `<ul>${pages.map((page) => `<li>${row(page, [page])}</li>`).join('')}</ul>`
  const chapters = chaptersOf(book).map(
    ({ opening, core, extensions }) => `<section class="book-chapter">
<h2>${row(opening, [opening, ...core])}</h2>
${core.length > 0 ? list(core) : ''}
${extensions.length > 0 ? `<details class="extensions"><summary>Extensions</summary>${list(extensions)}</details>` : ''}
</section>`,
  )
  return chapters.join('\n')
}

interface BookChapter {
  readonly opening: BookPage
  readonly core: readonly BookPage[]
  readonly extensions: readonly BookPage[]
}

function chaptersOf({ path, extensions }: Book): BookChapter[] {
  const openings = path.filter(({ title, chapter }) => title === chapter)
  return openings.map((opening) => {
    const belongs = (page: BookPage) => page !== opening && page.chapter === opening.chapter
    return { opening, core: path.filter(belongs), extensions: extensions.filter(belongs) }
  })
}

/** The number of a step gets a column of its own. */
function numbered(title: string): string {
  return escapeHtml(title).replace(/^[\d.]+(?= )/, '<span class="step-number">$&</span>')
}
