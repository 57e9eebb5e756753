/** A page's Markdown as tokens, with the anchors and the links that it has on the site. */
import MarkdownIt from 'markdown-it'
import { anchorOf } from '#course/catalog.ts'
import { isReadingPage } from './book.ts'
import { linkPages } from './guide-links.ts'
import type { GuidePage, Token } from './guide-pages.ts'
import { withoutShellPhrases } from './without-shell.ts'

const markdown = new MarkdownIt({ html: true }).disable('replacements')

/** @param pages all pages of the site, for the links between them */
export function parseGuide(page: GuidePage, pages: readonly GuidePage[], hasPuzzles: boolean): Token[] {
  const tokens = parseWithoutLinking(page)
  linkPages(tokens, page, pages, hasPuzzles)
  return tokens
}

/** The links keep the addresses that they have in the Markdown, which saves time. */
export function parseWithoutLinking(page: GuidePage): Token[] {
  // Only the book has curly quotation marks. Its dashes and dots stay as they are written.
  markdown.set({ typographer: isReadingPage(page.file) })
  const text = page.file.startsWith('lab-') ? withoutShellPhrases(page.markdown, stepOf(page)) : page.markdown
  const tokens = markdown.parse(text, {}).filter((token) => !isComment(token))
  // A teacher's own step may be a section of the lab's front page.
  nameHeadings(tokens, /^#(#*) /.exec(page.markdown)?.[1]?.length ?? 0)
  if (page.question) tokens[1] = markdown.parseInline(page.question, {})[0]!
  return tokens
}

/** The id of the step that one writes on this page. */
export function stepOf({ file }: GuidePage): string | undefined {
  return /^lab-(\d+\.\d+)\.html$/.exec(file)?.[1]
}

function nameHeadings(tokens: readonly Token[], levelsUp: number): void {
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') token.attrSet('id', anchorOf(tokens[at + 1]!.content))
    if (token.type.startsWith('heading_')) token.tag = `h${Number(token.tag.slice(1)) - levelsUp}`
  }
}

function isComment(token: Token): boolean {
  return token.type === 'html_block' && token.content.startsWith('<!--')
}
