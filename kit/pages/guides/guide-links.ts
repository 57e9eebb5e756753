/** The links in a guide: to other pages, to the files and symbols that it names, and from mentions of steps and terms. */
import { posix } from 'node:path'
import { anchorOf } from '#course/catalog.ts'
import { isReadingPage } from '../book/book.ts'
import { createMentionLinker, type Term } from '../book/mentions.ts'
import { addressOfQuote } from '../book/quoted-links.ts'
import { solutionPage } from '../book/solution-pages.ts'
import type { SourcePlace } from '../course-data/source-address.ts'
import { escapeHtml } from '../escape-html.ts'
import type { GuidePage, Token } from '../markdown/guide-pages.ts'

export interface CodeLinks {
  find(names: readonly string[]): ReadonlyMap<string, SourcePlace>
  /** Undefined if the page should not link to this place. */
  addressOf(place: SourcePlace): string | undefined
}

/** The symbols under this heading are upstream's. */
const ABOUT_UPSTREAM = 'What production does differently'
/**
 * A link's title can name a page that only the site has: `[Try it](probes.md "On the site: puzzle-probes.html")`.
 * GitHub follows the link itself. So does a site that lacks the puzzles, such as that of the installed package.
 */
const ON_THE_SITE = /^On the site: (\S+)$/

/** Points the links to Markdown files, and to files of our solution, to the pages that show them. */
export function linkPages(
  tokens: readonly Token[],
  page: GuidePage,
  pages: readonly GuidePage[],
  hasPuzzles: boolean,
): void {
  // A reader stays in the book, and a builder in the labs, if the heading is in both.
  const ofSameKind = pages.filter(({ file }) => isReadingPage(file) === isReadingPage(page.file))
  for (const link of tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open')) {
    const screen = ON_THE_SITE.exec(String(link.attrGet('title')))?.[1]
    if (screen && (hasPuzzles || !screen.startsWith('puzzle'))) {
      pointTo(link, screen, page)
      continue
    }
    const [path = '', hash] = String(link.attrGet('href')).split('#')
    if (/^[a-z]+:/.test(path)) continue
    const source = path === '' ? page.source : posix.join(posix.dirname(page.source), path)
    // GitHub's anchor of a heading that ends with a star ends with a hyphen.
    const anchor = hash?.replace(/-$/, '')
    const candidates = [...(anchor ? [page] : []), ...ofSameKind, ...pages]
    const target = candidates.find((each) => each.source === source && (!anchor || hasHeading(each, anchor)))
    const quote = link.attrGet('title')
    const paragraph = target && anchor && quote ? addressOfQuote(target, anchor, String(quote)) : undefined
    const onMap = anchor ? undefined : placeOnMap(source, page)
    const address = paragraph ?? onMap ?? (target ? target.file + (anchor ? `#${anchor}` : '') : solutionPage(source))
    if (address) pointTo(link, address, page)
  }
}

/** A room returns to the workshop's plan after each exercise, so the plan opens other pages in a new tab. */
function pointTo(link: Token, address: string, { source, file }: GuidePage): void {
  link.attrs = [['href', address]]
  if (source.startsWith('docs/workshop') && !address.startsWith(file)) link.attrSet('target', '_blank')
}

/** These two manuals list commands for a terminal. On the site, an invitation leads to where one can begin at once. */
function placeOnMap(manual: string, { source }: GuidePage): string | undefined {
  if (manual === 'docs/incidents.md' && source.startsWith('labs/')) return 'map.html#incidents'
  // Inside a lab, this link tells how to set up the kit for a real cluster.
  if (manual === 'docs/labs.md' && posix.dirname(source) === 'labs') return 'map.html#labs'
  return undefined
}

/** Turns the names of files and symbols into links. */
export function linkCode(tokens: readonly Token[], { find, addressOf }: CodeLinks): void {
  const spans = proseOf(tokens)
    .filter(({ token, heading }) => heading !== ABOUT_UPSTREAM || token.content.endsWith('.ts'))
    .flatMap(({ token }) => (token.type === 'code_inline' ? token : []))
  const places = find(spans.map(({ content }) => content))
  for (const span of spans) {
    const place = places.get(span.content)
    const address = place && addressOf(place)
    if (!address) continue
    span.type = 'html_inline'
    span.content = `<a class="source" href="${address}"><code>${escapeHtml(span.content)}</code></a>`
  }
}

/** A term is linked once under each heading, because a search or a link may bring a reader to any of them. */
export function linkMentions(
  tokens: readonly Token[],
  page: GuidePage,
  pages: readonly GuidePage[],
  terms: readonly Term[],
): void {
  const [kind] = page.file.split('-')
  const ownLab = Number(/^labs\/(\d+)/.exec(page.source)?.[1])
  const ownTerms = terms.filter(({ lab }) => lab === undefined || lab === ownLab)
  const pageOf = (id: string) => pages.find(({ file }) => file === `${kind}-${id}.html` && file !== page.file)?.file
  const linker = createMentionLinker(ownTerms, pageOf)
  for (const token of tokens) token.children &&= withJoinedLines(token.children)
  let section = ''
  for (const { token, heading } of proseOf(tokens)) {
    if (heading !== section) linker.forgetTerms()
    section = heading
    if (token.type !== 'text') continue
    token.type = 'html_inline'
    token.content = linker.link(token.content)
  }
}

/** The pieces of text and code that may become links: those outside of headings and of other links. */
function proseOf(tokens: readonly Token[]): { token: Token; heading: string }[] {
  const pieces: { token: Token; heading: string }[] = []
  let heading = ''
  for (const [at, { content, children }] of tokens.entries()) {
    if (tokens[at - 1]?.type === 'heading_open') {
      heading = content
      continue
    }
    let depth = 0
    for (const token of children ?? []) {
      if (token.type.startsWith('link_')) depth += token.nesting
      else if (depth === 0) pieces.push({ token, heading })
    }
  }
  return pieces
}

/** A line of the Markdown may end in the middle of a mention. */
function withJoinedLines(children: readonly Token[]): Token[] {
  const joined: Token[] = []
  for (const token of children) {
    const last = joined.at(-1)
    if (last?.type === 'text' && token.type === 'softbreak') last.content += ' '
    else if (last?.type === 'text' && token.type === 'text') last.content += token.content
    else joined.push(token)
  }
  return joined
}

function hasHeading({ markdown }: GuidePage, anchor: string): boolean {
  return [...markdown.matchAll(/^#+ (.+)$/gm)].some(([, heading]) => anchorOf(heading!) === anchor)
}
