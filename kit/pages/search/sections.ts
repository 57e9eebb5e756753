/** Cuts a page into what a search can find: each heading, with the text up to the next one. */
import MarkdownIt from 'markdown-it'
import type { GuidePage, Token } from '../guides/guide-pages.ts'

const { unescapeAll } = new MarkdownIt().utils
/** Under this heading of the index, the code in an entry is a part of a message. */
const ABOUT_MESSAGES = 'Error messages and statuses'
/** An entry ends with its other wordings: `<!-- pod keeps crashing; crash loop -->` */
const WORDINGS = /<!--(.*)-->$/

export interface Section {
  readonly page: string
  readonly heading: string
  readonly link: string
  /** A line for each paragraph. */
  readonly text: string
  /** How much a match counts here. Default: 1. */
  readonly weight?: number
  /** Only an entry of the index has these: other ways to ask its question. No page shows them. */
  readonly wordings?: readonly string[]
  /** An entry of the index names the fixed parts of the error messages that it explains. */
  readonly messages?: readonly string[]
}

/** Whether it is an entry of the book's index. Any other section is a passage. */
export function isEntry({ wordings }: Section): boolean {
  return wordings !== undefined
}

export function sectionsOf(tokens: readonly Token[], { title, file }: GuidePage): Section[] {
  const sections: { page: string; heading: string; link: string; text: string }[] = []
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') {
      const heading = textOf(tokens[at + 1]!)
      sections.push({ page: title, heading, link: `${file}#${token.attrGet('id')}`, text: '' })
    } else if (tokens[at - 1]?.type !== 'heading_open' && sections.length > 0) {
      const text = textOf(token).replace(/\s+/g, ' ').trim()
      if (text !== '') sections.at(-1)!.text += `${text}\n`
    }
  }
  return sections
}

/** The opening of the book's index, and a section without text for each question, which leads straight to its answer. */
export function sectionsOfIndex(tokens: readonly Token[], index: GuidePage, pages: readonly GuidePage[]): Section[] {
  let topic = ''
  const questions = tokens.flatMap(({ children, content }, at): Section | [] => {
    if (tokens[at - 1]?.type === 'heading_open' && tokens[at - 1]!.tag === 'h2') topic = content
    if (children?.[0]?.type !== 'link_open') return []
    const link = String(children[0].attrGet('href'))
    const end = children.findIndex(({ type }) => type === 'link_close')
    const words = children.slice(0, end)
    const target = pages.find(({ file }) => link.startsWith(file))
    if (!target) return []
    const wordings = WORDINGS.exec(content)?.[1]?.trim().split(/; */) ?? []
    const entry = { page: target.title, heading: inlineText(words), link, text: '', wordings }
    const messages = words.filter(({ type }) => type === 'code_inline').map((code) => code.content)
    return topic === ABOUT_MESSAGES ? { ...entry, messages } : entry
  })
  return [sectionsOf(tokens, index)[0]!, ...questions]
}

/** A step has two pages, and a search should find each of its paragraphs once. */
export function withoutParagraphsOf(known: readonly Section[], sections: readonly Section[]): Section[] {
  // The two pages differ in their quotation marks.
  const keyOf = (paragraph: string) => paragraph.replace(/['"‘’“”]/g, '')
  const paragraphs = new Set(known.flatMap(({ text }) => text.split('\n').map(keyOf)))
  return sections.flatMap((section) => {
    const own = section.text.split('\n').filter((paragraph) => !paragraphs.has(keyOf(paragraph)))
    // This also drops sections that contain only a solution, so that no search result reveals one.
    return own.length === 0 ? [] : { ...section, text: own.join('\n') }
  })
}

function textOf(token: Token): string {
  // A search must not give a solution away.
  if (token.type === 'fence') return token.info.endsWith(' solution') ? '' : token.content
  // The labels of a time line are not sentences, and the text around it has the same words.
  if (token.content.startsWith('<figure class="switches')) return ''
  const isFigure = token.type === 'html_block' && token.content.startsWith('<figure')
  if (isFigure) return unescapeAll(token.content.replace(/<[^>]*>/g, ' '))
  return inlineText(token.children ?? [])
}

function inlineText(children: readonly Token[]): string {
  return children.map((child) => (child.type === 'softbreak' ? ' ' : child.content)).join('')
}
