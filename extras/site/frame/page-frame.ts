/**
 * What all pages of the site share: the header with the search, the table of contents, and the way to the next page.
 */
import type { Addresses } from '#course/addresses.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import type { GuidePage } from '#pages/guides/guide-pages.ts'
import { headOf } from './page-head.ts'

export interface FramedPage {
  readonly file: string
  readonly title: string
  /** The part of the site that it belongs to, such as its lab. */
  readonly chapter?: string
  readonly html: string
  /** The page is made of panes that fill the window. Its table of contents is a menu. */
  readonly isScreen?: boolean
  /** The page has the whole width, and scrolls. Its table of contents is a menu, too. */
  readonly isWide?: boolean
  /** The progress bar of a lesson or a step. It stands in the header, in the place of the links to the sections. */
  readonly progress?: string
  /** A page of the book has this table of contents, in the place of the site's. */
  readonly bookContents?: string
}

/** A page whose HTML is made when it is asked for. All else is known at once, so that other pages can list it. */
export interface PlannedPage extends Omit<FramedPage, 'html'> {
  readonly html: () => string
}

/**
 * A link can bring somebody else's code, which runs in a Worker. The Worker inherits this policy, so the code cannot
 * use `fetch` or a socket, and loads nothing from another site. `file:` is for a site in a folder. Workers start from
 * `blob:`, and evaluate the learner's code.
 */
const POLICY = [
  "default-src 'self' file: data: blob: 'unsafe-inline'",
  "script-src 'self' file: data: blob: 'unsafe-inline' 'unsafe-eval'",
  "connect-src 'none'",
].join('; ')

/** The page of an incident or a lesson has its id, so that it can be marked as passed. */
export type ListedPage = Pick<GuidePage, 'file' | 'title' | 'chapter'> & {
  readonly incident?: string
  readonly lesson?: string
  /** A heading inside its chapter. */
  readonly group?: string
}

export type NamedPage = Pick<GuidePage, 'file' | 'title'>

const SECTIONS = [
  ['read.html', 'Read'],
  ['puzzles.html', 'Puzzles'],
  ['map.html#lessons', 'Lessons'],
  ['map.html#labs', 'Labs'],
  ['map.html#incidents', 'Incidents'],
  ['playground.html', 'Playground'],
] as const
const FIRST_ENTRIES = `<ul><li><a href="read.html">Read the book</a></li><li><a href="map.html">The map</a></li>
<li><a href="playground.html">Playground</a></li></ul>`

export function framePage(page: FramedPage, pages: readonly ListedPage[], addresses: Addresses): string {
  const { file, html, isScreen, progress, bookContents } = page
  // An edition has no puzzles.
  const hasPuzzles = pages.some((each) => each.file === 'puzzles.html')
  const sections = SECTIONS.filter(([link]) => hasPuzzles || link !== 'puzzles.html').map(
    ([link, name]) => `<a href="${link}">${name}</a>`,
  )
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
${headOf(page, addresses.site)}
<link rel="icon" href="icon.svg">
<link rel="stylesheet" href="site.css">
<script src="site.js"></script>
</head>
<body class="${classOf(page)}">
<a class="skip" href="#main">Skip to the text</a>
<header>
<a class="home" href="index.html"><img src="icon.svg" alt="" width="22" height="22">Brain &amp; Muscle</a>
${progress ?? `<nav class="sections" aria-label="Sections">${sections.join('')}</nav>`}
<search hidden><input type="search" id="query" placeholder="Search" aria-label="Search the guides"></search>
<button id="colours" type="button" aria-label="Light or dark colours" title="Light or dark colours" hidden>◐</button>
<section id="found" aria-label="Search results" hidden><p role="status"></p><div></div></section>
</header>
<div class="columns">
<nav class="contents" aria-label="Contents"><details id="contents"><summary>Contents</summary>
${bookContents ?? FIRST_ENTRIES + contents(file, pages)}
</details></nav>
<main id="main">
${html}
${isScreen ? reportLink(page, addresses) : footer(page, addresses)}
</main>
</div>
</body>
</html>
`
}

function classOf({ isScreen, isWide, bookContents }: FramedPage): string {
  if (isScreen) return 'screen menu'
  if (isWide) return 'menu'
  return bookContents ? 'book' : ''
}

function footer(page: FramedPage, addresses: Addresses): string {
  const links = [
    '<a href="map.html">The map</a>',
    addresses.repository && `<a href="${addresses.repository}">Get the kit</a>`,
    reportLink(page, addresses),
    '<a href="start-afresh.html">Start afresh</a>',
    '<a href="licences.txt">Licences</a>',
  ]
  return `<p class="colophon">${links.filter(Boolean).join(' · ')} · Nothing that you write leaves your browser.
<span id="offline-copy" role="status"></span></p>`
}

/** Opens the form for a new issue in another tab, so that a running cluster is not lost. */
function reportLink({ file, title }: FramedPage, { site = '', reports, version }: Addresses): string {
  if (!reports) return ''
  const fields = new URLSearchParams({
    title: `A fault in "${title}"`,
    body: `Page: ${site}${file}\nVersion: ${version}\n\nWhat I did:\n\nWhat I expected:\n\nWhat happened:\n`,
  })
  return `<a class="report-fault" href="${escapeHtml(`${reports}/new?${fields}`)}" target="_blank">Report a fault</a>`
}

function contents(current: string, pages: readonly ListedPage[]): string {
  const chapters = [...new Set(pages.map((page) => page.chapter))]
  return chapters
    .map((chapter) => {
      const own = pages.filter((page) => page.chapter === chapter)
      const isOpen = own.some((page) => page.file === current)
      const items = own.map(({ file, title, incident, lesson, group }, at) => {
        const heading = group && group !== own[at - 1]?.group ? `<li class="group">${group}</li>` : ''
        const here = file === current ? ' aria-current="page"' : ''
        const id = incident ? ` data-incident="${incident}"` : lesson ? ` data-lesson-id="${lesson}"` : ''
        return `${heading}<li><a href="${file}"${here}${id}>${escapeHtml(title === chapter ? 'Introduction' : title)}</a></li>`
      })
      const summary = `<summary>${escapeHtml(chapter)}</summary>`
      return `<details${isOpen ? ' open' : ''}>${summary}<ul>${items.join('')}</ul></details>`
    })
    .join('\n')
}

export function neighbours(current: string, pages: readonly NamedPage[], nextWords = 'Next'): string {
  const at = pages.findIndex((page) => page.file === current)
  if (at === -1) return ''
  const link = (page: NamedPage | undefined, direction: 'prev' | 'next', words: string) =>
    page ? `<a rel="${direction}" href="${page.file}"><small>${words}</small> ${escapeHtml(page.title)}</a>` : ''
  return `<nav class="neighbours" aria-label="Previous and next page">
${link(pages[at - 1], 'prev', 'Previous')}
${link(pages[at + 1], 'next', nextWords)}
</nav>`
}
