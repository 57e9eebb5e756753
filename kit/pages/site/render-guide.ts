/**
 * Markdown as HTML: highlighted code, headings that can be linked to, and links between the pages of the site.
 *
 * Colours of code are CSS variables (`--code-keyword`), which `site.css` sets for light and dark pages.
 */
import { posix } from 'node:path'
import MarkdownIt from 'markdown-it'
import { createCssVariablesTheme, createHighlighter } from 'shiki'
import type { Addresses } from '#course/addresses.ts'
import { anchorOf } from '#course/catalog.ts'
import { type SourcePlace, sourceAddress } from '../editor/source-address.ts'
import { unseenSteps } from '../editor/unseen-steps.ts'
import { escapeHtml } from '../escape-html.ts'
import { renderDiagram } from './diagram.ts'
import type { GuidePage } from './guide-pages.ts'
import { renderBlock } from './runnable-blocks.ts'
import { controlFor, kitNote, needsMachine, withoutShellPhrases } from './without-shell.ts'

type Token = ReturnType<InstanceType<typeof MarkdownIt>['parse']>[number]

/** What a search finds: a heading and the text up to the next one. */
export interface Section {
  readonly page: string
  readonly heading: string
  readonly link: string
  readonly text: string
}

export interface RenderedGuide {
  readonly html: string
  readonly sections: readonly Section[]
}

export interface CodeLinks {
  find(names: readonly string[]): ReadonlyMap<string, SourcePlace>
  /** The page that opens the files. Empty for a page that has an editor itself. */
  readonly editorPage: string
}

type Renderer = (page: GuidePage, links?: CodeLinks) => RenderedGuide

/** The symbols under this heading are upstream's. */
const ABOUT_UPSTREAM = 'What production does differently'
/** The commands of other pages are about a cluster on the reader's machine. */
const RUNS_IN_PAGE = /^labs\//
/** Under these headings, a guide's commands run on a cluster with the learner's code. */
const ABOUT_OWN_CODE = /^(Check your work|Your .* in a cluster)$/
const LANGUAGES = ['ts', 'yaml', 'sh', 'json']
const THEME = createCssVariablesTheme({ name: 'site', variablePrefix: '--code-', fontStyle: false })

/**
 * @param pages all pages of the site, for the links between them
 * @param terminalFiles the paths of the files that a page's terminal has
 */
export async function createRenderer(
  pages: readonly GuidePage[],
  terminalFiles: readonly string[],
  addresses: Addresses,
): Promise<Renderer> {
  const highlighter = await createHighlighter({ themes: [THEME], langs: LANGUAGES })
  const highlight = (code: string, language: string) =>
    highlighter.codeToHtml(code.trimEnd(), { theme: 'site', lang: LANGUAGES.includes(language) ? language : 'text' })
  const markdown = new MarkdownIt({ html: true, highlight })
  const places = placesOf(pages)
  const { fence } = markdown.renderer.rules
  return (page, links) => {
    const isLab = page.file.startsWith('lab-')
    const step = /^lab-(\d+\.\d+)\.html$/.exec(page.file)?.[1]
    markdown.renderer.rules.fence = (tokens, at, ...rest) => {
      const text = tokens[at]!.content
      const language = tokens[at]!.info.split(' ')[0]!
      if (language === 'diagram') return renderDiagram(text)
      if (!RUNS_IN_PAGE.test(page.source)) return fence!(tokens, at, ...rest)
      const heading = tokens.findLast((_, index) => index < at && tokens[index - 1]?.type === 'heading_open')
      const isMine = step !== undefined && !unseenSteps[step] && ABOUT_OWN_CODE.test(heading?.content ?? '')
      return renderBlock({ text, language, isMine }, { files: terminalFiles, addresses, highlight })
    }
    const text = isLab ? withoutShellPhrases(page.markdown, step) : page.markdown
    const tokens = markdown.parse(text, {}).filter((token) => !isComment(token))
    // A step is a part of a lab's guide, and a page of its own here.
    const levelUp = page.markdown.startsWith('## ') ? 1 : 0
    for (const [at, token] of tokens.entries()) {
      if (token.type === 'heading_open') token.attrSet('id', anchorOf(tokens[at + 1]!.content))
      if (token.type.startsWith('heading_')) token.tag = `h${Number(token.tag.slice(1)) - levelUp}`
      for (const child of token.children ?? []) relink(child, page, places)
    }
    const sections = sectionsOf(tokens, page)
    if (links) linkCode(tokens, links)
    if (isLab) replaceCommands(tokens, step, kitNote(addresses))
    // An empty corner of a table is no header: a screen reader would announce nothing for its column.
    const html = markdown.renderer.render(tokens, markdown.options, {}).replaceAll('<th></th>', '<td></td>')
    return { html, sections }
  }
}

/** Turns the kit's commands into buttons and links. A paragraph whose command needs a machine is followed by a note. */
function replaceCommands(tokens: readonly Token[], step: string | undefined, note: string): void {
  let noted: Token | undefined
  for (const [at, { children, content: paragraph }] of tokens.entries()) {
    for (const [index, child] of (children ?? []).entries()) {
      if (child.type !== 'code_inline') continue
      const before = children!.slice(0, index).map(({ content }) => content)
      const beginsSentence = /(^|[.?!]) ?$/.test(before.join(''))
      const control = controlFor(child.content, { step, paragraph, beginsSentence })
      if (control) Object.assign(child, { type: 'html_inline', content: control })
      const end = tokens[at + 1]!
      const isMissed = !control && step !== undefined && needsMachine(child.content) && end !== noted
      if (!isMissed || end.type !== 'paragraph_close') continue
      noted = Object.assign(end, { type: 'html_block', content: `${end.hidden ? '' : '</p>'}\n${note}`, hidden: false })
    }
  }
}

/** Turns the names of files and symbols into links. Headings and the texts of other links stay as they are. */
function linkCode(tokens: readonly Token[], { find, editorPage }: CodeLinks): void {
  const spans: Token[] = []
  let heading = ''
  for (const [at, token] of tokens.entries()) {
    if (tokens[at - 1]?.type === 'heading_open') heading = token.content
    else {
      let depth = 0
      for (const child of token.children ?? []) {
        if (child.type.startsWith('link_')) depth += child.nesting
        const isOurs = heading !== ABOUT_UPSTREAM || child.content.endsWith('.ts')
        if (child.type === 'code_inline' && depth === 0 && isOurs) spans.push(child)
      }
    }
  }
  const links = find(spans.map(({ content }) => content))
  for (const span of spans) {
    const link = links.get(span.content)
    if (!link) continue
    span.type = 'html_inline'
    const code = `<code>${escapeHtml(span.content)}</code>`
    span.content = `<a class="source" href="${editorPage}${sourceAddress(link)}">${code}</a>`
  }
}

/** Where a link to a Markdown file leads: by `docs/labs.md`, and by `docs/labs.md#what-is-in-a-lab`. */
function placesOf(pages: readonly GuidePage[]): ReadonlyMap<string, string> {
  const places = new Map<string, string>()
  for (const { source, file, markdown } of pages) {
    if (!places.has(source)) places.set(source, file)
    for (const [, heading] of markdown.matchAll(/^#+ (.+)$/gm)) {
      const anchor = anchorOf(heading!)
      places.set(`${source}#${anchor}`, `${file}#${anchor}`)
    }
  }
  return places
}

function relink(token: Token, { source }: GuidePage, places: ReadonlyMap<string, string>): void {
  if (token.type !== 'link_open') return
  const [path = '', anchor] = String(token.attrGet('href')).split('#')
  if (/^[a-z]+:/.test(path)) return
  const target = path === '' ? source : posix.join(posix.dirname(source), path)
  // GitHub's anchor of a heading that ends with a star ends with a hyphen.
  const place = places.get(anchor ? `${target}#${anchor.replace(/-$/, '')}` : target)
  if (place !== undefined) token.attrSet('href', place)
}

function isComment(token: Token): boolean {
  return token.type === 'html_block' && token.content.startsWith('<!--')
}

function sectionsOf(tokens: readonly Token[], { title, file }: GuidePage): Section[] {
  const sections: { page: string; heading: string; link: string; text: string }[] = []
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') {
      const heading = textOf(tokens[at + 1]!)
      sections.push({ page: title, heading, link: `${file}#${token.attrGet('id')}`, text: '' })
    } else if (tokens[at - 1]?.type !== 'heading_open' && sections.length > 0) {
      const text = textOf(token).replace(/\s+/g, ' ').trim()
      if (text !== '') sections.at(-1)!.text += `${text} `
    }
  }
  return sections
}

function textOf(token: Token): string {
  // A search must not give a solution away.
  if (token.type === 'fence') return token.info.endsWith(' solution') ? '' : token.content
  return (token.children ?? []).map((child) => (child.type === 'softbreak' ? ' ' : child.content)).join('')
}
