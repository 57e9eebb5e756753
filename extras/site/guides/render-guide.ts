/** Markdown as HTML: highlighted code, headings that can be linked to, and links between the pages of the site. */
import MarkdownIt from 'markdown-it'
import type { Addresses } from '#course/addresses.ts'
import { isReadingPage } from '#pages/guides/book.ts'
import { renderDiagram } from '#pages/guides/diagram.ts'
import type { GuidePage, Token } from '#pages/guides/guide-pages.ts'
import { parseGuide, stepOf } from '#pages/guides/parse-guide.ts'
import { unseenSteps } from '#pages/guides/unseen-steps.ts'
import { termsOf } from '../book/mentions.ts'
import { codeBlock, withWholeWords } from '../markdown/code-block.ts'
import { controlFor, kitNote, needsMachine } from '../markdown/command-controls.ts'
import { renderBlock } from '../markdown/runnable-blocks.ts'
import { type CodeLinks, linkCode, linkMentions } from './added-links.ts'

/** Returns HTML. */
export type Renderer = (page: GuidePage, links?: CodeLinks) => string

/** The commands of other pages are about a cluster on the reader's machine. */
const RUNS_IN_PAGE = /^labs\/\d[^/]*\/(README|guide\/.*)\.md$/
/** Under these headings, a guide's commands run on a cluster with the learner's code. */
const ABOUT_OWN_CODE = /^(Your first task: .*|Check your work|Your .* in a cluster)$/
/** Under these headings, the commands are for a real cluster, so they stay as they are written. */
const FOR_REAL_CLUSTER = /^(Experiment: |See it$)/

/**
 * @param pages all pages of the site, for the links between them
 * @param terminalFiles the paths of the files that a page's terminal has
 */
export function createRenderer(
  pages: readonly GuidePage[],
  terminalFiles: readonly string[],
  addresses: Addresses,
  hasPuzzles: boolean,
): Renderer {
  const markdown = new MarkdownIt({ html: true })
  markdown.renderer.rules.code_inline = (tokens, at) => `<code>${withWholeWords(tokens[at]!.content)}</code>`
  const terms = termsOf(pages.find(({ file }) => file === 'glossary.html')?.markdown ?? '')
  return (page, links) => {
    const isLab = page.file.startsWith('lab-')
    const isGuide = isLab || isReadingPage(page.file)
    const step = stepOf(page)
    const noted = page.markdown.replace(/^#+ Experiment: .*\n/m, (line) => `${line}\n${kitNote(addresses)}\n`)
    const tokens = parseGuide({ ...page, markdown: noted }, pages, hasPuzzles)
    const headings = headingsAbove(tokens)

    markdown.renderer.rules.fence = (_tokens, at) => {
      const { content, info } = tokens[at]!
      const language = info.split(' ')[0]!
      if (language === 'diagram') return renderDiagram(content)
      const heading = headings[at]!
      if (!RUNS_IN_PAGE.test(page.source) || FOR_REAL_CLUSTER.test(heading)) return codeBlock(content, language)
      const isMine = step !== undefined && !unseenSteps[step] && ABOUT_OWN_CODE.test(heading)
      return renderBlock({ text: content, language, isMine }, { files: terminalFiles, addresses })
    }
    if (links) linkCode(tokens, links)
    if (isGuide) {
      const forPage = tokens.filter((_, at) => !FOR_REAL_CLUSTER.test(headings[at]!))
      replaceCommands(forPage, step, kitNote(addresses))
      linkMentions(tokens, page, pages, terms)
    }
    // An empty corner of a table is no header: a screen reader would announce nothing for its column.
    const html = markdown.renderer.render(tokens, markdown.options, {}).replaceAll('<th></th>', '<td></td>')
    return isReadingPage(page.file) ? withLinkedHeadings(html, page.file) : html
  }
}

/** A reader can copy the address of a section from its heading. */
function withLinkedHeadings(html: string, file: string): string {
  return html.replace(/(<h[23] id="([^"]+)">)(.*?)(?=<\/h[23]>)/g, `$1<a class="heading-link" href="${file}#$2">$3</a>`)
}

/** For each token, the text of the heading under which it stands. */
function headingsAbove(tokens: readonly Token[]): string[] {
  let heading = ''
  return tokens.map(({ type }, at) => {
    if (type === 'heading_open') heading = tokens[at + 1]!.content
    return heading
  })
}

/** Turns the kit's commands into buttons and links. A paragraph whose command needs a machine is followed by a note. */
function replaceCommands(tokens: readonly Token[], step: string | undefined, note: string): void {
  let noted: Token | undefined
  for (const [at, { children }] of tokens.entries()) {
    for (const [index, child] of (children ?? []).entries()) {
      if (child.type !== 'code_inline') continue
      const before = children!.slice(0, index).map(({ content }) => content)
      const beginsSentence = /(^|[.?!]) ?$/.test(before.join(''))
      const control = controlFor(child.content, { step, beginsSentence })
      if (control) Object.assign(child, { type: 'html_inline', content: control })
      const end = tokens[at + 1]!
      const isMissed = !control && step !== undefined && needsMachine(child.content) && end !== noted
      if (!isMissed || end.type !== 'paragraph_close') continue
      noted = Object.assign(end, { type: 'html_block', content: `${end.hidden ? '' : '</p>'}\n${note}`, hidden: false })
    }
  }
}
