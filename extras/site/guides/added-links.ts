/** The links that the site adds to a guide: to the files and symbols that it names, and from mentions of steps and terms. */
import { escapeHtml } from '#pages/escape-html.ts'
import type { GuidePage, Token } from '#pages/guides/guide-pages.ts'
import { createMentionLinker, type Term } from '../book/mentions.ts'
import type { SourcePlace } from '../course-data/source-address.ts'

export interface CodeLinks {
  find(names: readonly string[]): ReadonlyMap<string, SourcePlace>
  /** Undefined if the page should not link to this place. */
  addressOf(place: SourcePlace): string | undefined
}

/** The symbols under this heading are upstream's. */
const ABOUT_UPSTREAM = 'What production does differently'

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
