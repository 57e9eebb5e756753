/** A guide's diagram, which is drawn with characters, as HTML. Its lines can neither wrap nor shift. */
import { escapeHtml } from '../escape-html.ts'

const LINE = /[─│]/
/** The site's font lacks these characters, and those of another font may be wider than a column. */
const SYMBOL = /[▶◀▲▼✂]/g

export function isDiagram(text: string): boolean {
  return LINE.test(text)
}

/** With the number of columns, the style sheet fits the diagram into a narrow pane. */
export function renderDiagram(text: string): string {
  const columns = Math.max(...text.split('\n').map((line) => line.length))
  const drawing = escapeHtml(text.trimEnd()).replace(SYMBOL, '<span>$&</span>')
  return `<div class="diagram" style="--columns: ${columns}"><pre tabindex="0"><code>${drawing}</code></pre></div>\n`
}
