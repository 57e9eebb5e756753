/** The report about a step as elements. Its words are those of the terminal. */
import type { Figure } from '#course/runner/demos/figure.ts'
import { WITH_YOUR_CODE, warningAbout } from '#course/runner/demos/harm.ts'
import type { Block } from '#course/runner/reports/failure-report.ts'
import { html } from '#pages/elements.ts'
import { figureHtml } from '#pages/figure/figure-html.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import { sourceAddress } from '../../course-data/source-address.ts'

/** The terminal's colours, by the number in their escape sequences. */
const CLASSES: Readonly<Record<string, string>> = {
  1: 'strong',
  2: 'quiet',
  31: 'bad',
  32: 'good',
  33: 'open',
  36: 'place',
}

export function reportElements(report: readonly Block[]): HTMLElement[] {
  return report.flatMap((block) => {
    if ('heading' in block) return [html('h3', {}, ...painted(block.heading))]
    if ('lines' in block) return [printedLines(block.lines)]
    const rows = block.rows.filter(([, text]) => text.length > 0)
    if (rows.length === 0) return []
    const cells = rows.flatMap(([label, text]) => [
      html('dt', {}, label),
      html('dd', {}, ...(typeof text === 'string' ? paragraphs(text) : [printedLines(text)])),
    ])
    return [html('dl', {}, ...cells)]
  })
}

/** What a mistake does to a cluster. It stands above the report about the test that finds this mistake. */
export function harmElement(figure: Figure, testTitle: string, found: Block | undefined): HTMLElement {
  const about = html('p', {}, ...withInlineCode(`${figure.about} ${WITH_YOUR_CODE}`))
  const fault = reportElements(found ? [found] : [])
  const element = html('div', { class: 'harm' }, html('h3', {}, figure.outcome), ...fault, about, figureElement(figure))
  const warning = warningAbout(figure, testTitle)
  if (warning) element.append(html('p', {}, warning))
  return element
}

export function figureElement(figure: Figure): HTMLElement {
  const element = html('div', {})
  element.innerHTML = figureHtml(figure)
  return element
}

function paragraphs(text: string): HTMLElement[] {
  return text.split('\n\n').map(paragraph)
}

/** A paragraph of several lines, such as a timeline, keeps its layout. Only the items of a list are wrapped. */
function paragraph(text: string): HTMLElement {
  if (!text.includes('\n')) return html('p', {}, ...painted(text, withInlineCode))
  const lines = text.split('\n')
  if (!lines.slice(1).every((line) => line.startsWith('- '))) return printedLines(lines)
  return html('pre', { class: 'items' }, ...lines.map((line) => html('span', {}, ...painted(`${line}\n`))))
}

/** Lines that are compared must not be broken: they scroll, so the keyboard must reach them. */
function printedLines(lines: readonly string[]): HTMLElement {
  return html('pre', { tabindex: 0 }, ...painted(lines.join('\n')))
}

/** @param format is for the text between links */
function painted(
  text: string,
  format = (words: string): (string | HTMLElement)[] => [words],
): (string | HTMLElement)[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: an escape sequence begins with a control character.
  const parts = text.split(/\u001b\[(\d+)m/)
  const pieces: (string | HTMLElement)[] = []
  let colour: string | undefined
  for (const [at, part] of parts.entries()) {
    if (at % 2 === 1) colour = CLASSES[part]
    else if (part !== '')
      pieces.push(
        html(
          'span',
          colour ? { class: colour } : {},
          ...withLinks(part).flatMap((each) => (typeof each === 'string' ? format(each) : each)),
        ),
      )
  }
  return pieces
}

/** Each path of a file becomes a link to its line. */
export function withLinks(text: string): (string | HTMLElement)[] {
  return text.split(/(?<![\w/-])((?:labs|kit)\/[\w./-]{1,200}\.ts(?::\d+){0,2})/).map((part, index) => {
    if (index % 2 === 0) return part
    const [path = '', line] = part.split(':')
    return html('a', { href: sourceAddress({ path, at: line }) }, part)
  })
}
