/** The links in a guide that lead to other pages. The search needs their addresses, too. */
import { posix } from 'node:path'
import { anchorOf } from '#course/catalog.ts'
import { isReadingPage } from './book.ts'
import type { GuidePage, Token } from './guide-pages.ts'
import { addressOfQuote } from './quoted-links.ts'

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

/** `solution-4-nodes-taints.html` for `solutions/04-controllers/nodes/taints.ts`. Undefined for any other kind of path. */
export function solutionPage(path: string): string | undefined {
  const [, lab, name] = /^solutions\/0?(\d+)-[^/]+\/(.+)\.ts$/.exec(path) ?? []
  return name && `solution-${lab}-${name.replaceAll('/', '-')}.html`
}

function hasHeading({ markdown }: GuidePage, anchor: string): boolean {
  return [...markdown.matchAll(/^#+ (.+)$/gm)].some(([, heading]) => anchorOf(heading!) === anchor)
}
