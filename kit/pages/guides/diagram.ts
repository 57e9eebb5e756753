/**
 * A guide's diagram, which is written with characters, as an SVG picture. `site.css` gives it the page's colours.
 *
 * Svgbob draws the lines, arrows and dots. It would take the hyphen of `db-0` for a line, too, and it knows no shaded
 * bars. So it gets its shapes alone, and the words and bars are put in their places afterwards.
 */
import svgbob from 'bob-wasm'
import { escapeHtml } from '../escape-html.ts'

await svgbob.loadWASM()

/** With more columns, the words would be too small on a phone. */
export const MAX_COLUMNS = 60

/** Svgbob's size of a character, in pixels. */
const CELL = { width: 8, height: 16 }
const SHAPES = '─│▶◀▲▼┌┐└┘├┤┬┴┼●○'
/** From light to dark. */
const SHADES = '░▒▓█'
const NO_SHAPE = new RegExp(`[^${SHAPES}\n]`, 'g')
const NO_WORD = new RegExp(`[${SHAPES}${SHADES}]`, 'g')
const SIGNS: Readonly<Record<string, string>> = { '▶': '→', '◀': '←', '▲': '↑', '▼': '↓', '●': 'dot', '○': 'ring' }
const SIGN = new RegExp(`[${Object.keys(SIGNS).join('')}]`, 'g')
const BAR = new RegExp(`([${SHADES}])\\1*`, 'g')
/** A browser's reader mode drops the style sheet, so the picture has plain colours of its own. */
const PAINT = {
  lines: 'fill="none" stroke="currentColor"',
  solid: 'fill="currentColor"',
  words: 'fill="currentColor" stroke="none" font-family="monospace" font-size="13.33"',
}

export function renderDiagram(text: string): string {
  const lines = text.trimEnd().split('\n')
  // The margin is one column at each side, and half a row above and below.
  const width = (Math.max(...lines.map((line) => line.length)) + 2) * CELL.width
  const height = (lines.length + 1) * CELL.height
  const size = `width="${width}" height="${height}" viewBox="${-CELL.width} ${-CELL.height / 2} ${width} ${height}"`
  const words = `<g ${PAINT.words}>${lines.flatMap(placeWords).join('')}</g>`
  const parts = [drawShapes(text), ...lines.flatMap(drawBars), words]
  return `<svg class="diagram" role="img" aria-label="${escapeHtml(describe(lines))}" ${size} ${PAINT.lines}>${parts.join('')}</svg>\n`
}

/** For a screen reader: the words and arrows, row by row. */
function describe(lines: readonly string[]): string {
  const rows = lines.map((line) =>
    line
      .replace(SIGN, (sign) => ` ${SIGNS[sign]} `)
      .replace(NO_WORD, ' ')
      .replace(/ +/g, ' ')
      .trim(),
  )
  return `Diagram: ${rows.filter((row) => row !== '').join('; ')}`
}

function drawShapes(text: string): string {
  const svg = svgbob.render(text.replace(NO_SHAPE, ' '))
  // The shapes follow the backdrop. Before it stands a style sheet, which would apply to the whole page.
  const shapes = /<rect class="backdrop".*?<\/rect>(.*)<\/svg>/s.exec(svg)![1]!
  return shapes.replace(/\n */g, '').replace(/class="[^"]*\bfilled\b[^"]*"/g, `$& ${PAINT.solid}`)
}

function drawBars(line: string, row: number): string[] {
  return [...line.matchAll(BAR)].map(({ 0: bar, index }) => {
    const opacity = (SHADES.indexOf(bar[0]!) + 1) / SHADES.length
    const place = `x="${index * CELL.width}" y="${row * CELL.height + 2}"`
    return `<rect class="shaded" ${PAINT.solid} ${place} width="${bar.length * CELL.width}" height="12" fill-opacity="${opacity}"/>`
  })
}

function placeWords(line: string, row: number): string[] {
  return [...line.replace(NO_WORD, ' ').matchAll(/\S+( \S+)*/g)].map(({ 0: words, index }) => {
    const place = `x="${index * CELL.width}" y="${(row + 0.75) * CELL.height}"`
    return `<text ${place} textLength="${words.length * CELL.width}">${escapeHtml(words)}</text>`
  })
}
