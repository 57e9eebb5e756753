/**
 * Code as highlighted HTML that fits any width: a long line wraps below its own indentation, and comments flow as prose.
 *
 * Colours are CSS variables (`--code-token-keyword`), which `site.css` sets for light and dark pages.
 */
import { createCssVariablesTheme, createHighlighter, type ThemedToken } from 'shiki'
import { readTranscript } from '#course/guides/transcript.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { continuesParagraph, marginOf } from '../code/comments.ts'

const LANGUAGES = ['ts', 'yaml', 'sh', 'json'] as const
const THEME = createCssVariablesTheme({ name: 'site', variablePrefix: '--code-', fontStyle: false })
const COMMENT = /^\s*(\/\*\*|\*|\/\/) /
const ALIGNED_COLUMNS = /\S {2,}\S/
/** How much further than its beginning the rest of a line is indented, in characters. */
const WRAP_INDENT = 4
/** A longer word may not fit into a line on a phone. */
const MAX_WHOLE_WORD = 24

const highlighter = await createHighlighter({ themes: [THEME], langs: [...LANGUAGES] })
const theme = highlighter.getTheme('site')

interface Line {
  /** In the source, from 1. */
  readonly number: number
  text: string
}

/** @param hasAnchors whether a link can name a line, such as `#L12` */
export function codeBlock(code: string, language: string, hasAnchors = false): string {
  const lang = LANGUAGES.find((each) => each === language) ?? 'text'
  const lines = linesOf(code.trimEnd(), lang === 'ts')
  // By default, Shiki gives up on a line after half a second, so a busy machine would produce different HTML.
  const options = { theme, lang, tokenizeTimeLimit: 0 } as const
  const tokens = highlighter.codeToTokensBase(lines.map(({ text }) => text).join('\n'), options)
  const isCommand = language === 'console' ? commandMarks(code) : []
  const rows = lines.map(({ number, text }, at) => {
    const indent = COMMENT.exec(text)?.[0].length ?? text.length - text.trimStart().length + WRAP_INDENT
    const id = hasAnchors ? ` id="L${number}"` : ''
    const content = isCommand[at] ? `<b>${withWholeWords(text)}</b>` : tokens[at]!.map(coloured).join('')
    return `<span class="line"${id} style="--indent:${indent}ch">${content}</span>`
  })
  // A table loses its meaning when it wraps, so the styles avoid that where they can.
  const isTable = lang === 'text' && ALIGNED_COLUMNS.test(code)
  const rigid = lines.filter(({ text }) => (lang === 'text' ? ALIGNED_COLUMNS.test(text) : !COMMENT.test(text)))
  const columns = Math.max(1, ...rigid.map(({ text }) => text.length))
  const pre = `<pre${isTable ? ' class="aligned" tabindex="0"' : ''}><code>${rows.join('\n')}</code></pre>`
  return `<div class="code" style="--columns:${columns}">${pre}</div>\n`
}

/**
 * Code as HTML. A browser would break a line inside `--port` or `?watch`. The slash of a path and the equals sign of a
 * flag are better places.
 */
export function withWholeWords(code: string): string {
  return code.replace(/[^\s/=]+[/=]?/g, (word) => {
    const staysWhole = /[-?]./.test(word) && word.length <= MAX_WHOLE_WORD
    const text = staysWhole ? `<span class="whole-word">${escapeHtml(word)}</span>` : escapeHtml(word)
    return /\w[/=]$/.test(word) ? `${text}<wbr>` : text
  })
}

/** For each line of a transcript, whether it belongs to a command. */
function commandMarks(code: string): boolean[] {
  return readTranscript(code).flatMap(({ commandLines, outputLines }) => [
    ...commandLines.map(() => true),
    ...outputLines.map(() => false),
  ])
}

function linesOf(code: string, joinsComments: boolean): Line[] {
  const lines: Line[] = []
  const texts = code.split(/\r?\n/)
  for (const [at, text] of texts.entries()) {
    const continues = joinsComments && continuesParagraph(texts[at - 1] ?? '', text)
    if (continues) lines.at(-1)!.text += ` ${text.slice(marginOf(text))}`
    else lines.push({ number: at + 1, text })
  }
  return lines
}

function coloured({ content, color }: ThemedToken): string {
  const text = withWholeWords(content).replace(/\((?!\))/g, '(<wbr>')
  return color?.includes('token') ? `<span style="color:${color}">${text}</span>` : text
}
