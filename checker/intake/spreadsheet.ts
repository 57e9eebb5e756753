/**
 * Reads tables of course platforms and spreadsheet programs: with any common separator, with mixed line ends, and with
 * titles above the header. A table must be valid Unicode.
 *
 * Papaparse parses them. A table also knows the position of each row in the text, so that single cells can be replaced
 * and all other text stays the same.
 */

import { readFileSync } from 'node:fs'
import Papa from 'papaparse'
import { decodeValidText } from '#kit/valid-text.ts'
import { FIRST_NAMES, IDS, LAST_NAMES, NAMES } from './column-titles.ts'

const MARK = '\ufeff'
const HOW_TO_SAVE = 'Export it again, or open it in your spreadsheet program and save it as "CSV UTF-8".'
/** Excel's first line, which names the separator. */
const SEPARATOR_LINE = /^"?sep=(.)"?\r?\n/i
const MAX_ROWS_ABOVE_HEADER = 10
const SEPARATORS = [',', ';', '\t', '|']
/** Text that a spreadsheet program would take for a formula. Negative numbers are none. */
const FORMULA = /^\s*[=+\-@\t\r](?!\d+([.,]\d+)?$)/

interface Row {
  readonly cells: readonly string[]
  /** The positions of its start and its end in the text, with the line end. */
  readonly start: number
  readonly end: number
}

export class Table {
  readonly columns: readonly string[]
  /** The cells of each row below the header, without empty rows. */
  readonly rows: readonly (readonly string[])[]
  readonly separator: string
  readonly #text: string
  readonly #header: Row
  readonly #body: readonly Row[]

  readonly #mark: string

  /** @param hasMark true: it is written with a byte-order mark */
  constructor(text: string, hasMark = false) {
    this.#mark = hasMark ? MARK : ''
    const [, named] = SEPARATOR_LINE.exec(text) ?? []
    this.#text = text.replace(SEPARATOR_LINE, '')
    this.separator = named ?? guessSeparator(this.#text)
    const rows = rowsOf(this.#text, this.separator).filter(hasContent)
    const header = headerOf(rows)
    this.#header = rows[header] ?? { cells: [], start: 0, end: 0 }
    this.#body = rows.slice(header + 1)
    this.columns = this.#header.cells.map((cell) => cell.trim())
    this.rows = this.#body.map(({ cells }) => cells)
  }

  /** The index of the first existing one of these columns, or -1. */
  indexOf(...names: readonly string[]): number {
    const known = this.columns.map(plainTitle)
    return names.map((name) => known.indexOf(plainTitle(name))).find((index) => index >= 0) ?? -1
  }

  /**
   * Returns the text with new values in one column.
   *
   * @param column the index after the last one adds a column with this title
   * @param values by row. Undefined keeps the old value
   */
  withColumn(column: number, values: readonly (string | undefined)[], title: string): string {
    const isNew = column === this.columns.length
    const changes = this.#body.map((row, index) => ({ row, value: values[index] ?? (isNew ? '' : undefined) }))
    if (isNew) changes.unshift({ row: this.#header, value: title })
    let text = this.#mark
    let done = 0
    for (const { row, value } of changes) {
      if (value === undefined) continue
      text +=
        this.#text.slice(done, row.start) +
        withCell(this.#text.slice(row.start, row.end), row.cells, column, value, this.separator)
      done = row.end
    }
    return text + this.#text.slice(done)
  }
}

/** `GitHub username` is the same as `github_username`. */
export function plainTitle(title: string): string {
  return title
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s_]+/g, ' ')
    .trim()
}

export function readTable(file: string): Table {
  const bytes = readFileSync(file)
  const text = decodeValidText(bytes, file, HOW_TO_SAVE)
  // A table with a byte-order mark keeps one, for Excel. UTF-16 becomes UTF-8, which platforms require.
  const table = new Table(text, !Buffer.from(text).equals(bytes))
  if (table.indexOf('End-of-Line Indicator') === -1) return table
  throw new Error(
    `${file} is a gradebook of Brightspace, whose files the checker does not read. Put each student's work into a ` +
      'folder that is named after their id. Instead of the gradebook, name a roster: a CSV file with the columns id ' +
      'and name. You can then copy the points from grades.csv.',
  )
}

/**
 * Our own tables begin with a byte-order mark, without which Excel shows umlauts as two characters. Text that looks
 * like a formula stays text.
 */
export function writeTable(columns: readonly string[], rows: readonly Readonly<Record<string, string>>[]): string {
  const fields = rows.map((row) => columns.map((column) => row[column] ?? ''))
  return `${MARK}${Papa.unparse({ fields: [...columns], data: fields }, { escapeFormulae: FORMULA, newline: '\r\n' })}\r\n`
}

function rowsOf(text: string, separator: string): Row[] {
  const rows: Row[] = []
  // With mixed line ends, the `\r` of `\r\n` becomes part of the last cell, and is removed below.
  const newline = text.includes('\n') ? '\n' : '\r'
  let start = 0
  Papa.parse<string[]>(text, {
    delimiter: separator,
    newline,
    fastMode: false,
    step({ data, meta }) {
      const cells = data.map((cell, index) => (index === data.length - 1 ? cell.replace(/\r$/, '') : cell))
      rows.push({ cells, start, end: meta.cursor })
      start = meta.cursor
    },
  })
  return rows
}

/** The separator with which most rows have the same number of cells. */
function guessSeparator(text: string): string {
  const head = text.slice(0, 20_000)
  const scores = SEPARATORS.map((separator) => {
    const widths = rowsOf(head, separator).map(({ cells }) => cells.length)
    const alike = Math.max(...widths.map((width) => (width < 2 ? 0 : widths.filter((each) => each === width).length)))
    return { separator, alike, cells: widths.reduce((total, width) => total + width, 0) }
  })
  return scores.sort((a, b) => b.alike - a.alike || b.cells - a.cells)[0]!.separator
}

/** The first row with two known titles, or else the first with all cells. Titles above it have fewer. */
function headerOf(rows: readonly Row[]): number {
  const known = new Set([...IDS, ...NAMES, ...FIRST_NAMES, ...LAST_NAMES].map(plainTitle))
  const countKnown = ({ cells }: Row) => new Set(cells.map(plainTitle).filter((title) => known.has(title))).size
  const named = rows.slice(0, MAX_ROWS_ABOVE_HEADER + 1).findIndex((row) => countKnown(row) > 1)
  if (named >= 0) return named
  const filled = rows.map(({ cells }) => cells.filter((cell) => cell.trim() !== '').length)
  return Math.max(
    0,
    filled.findIndex((count) => count > 1 && count >= Math.max(...filled) / 2),
  )
}

function withCell(raw: string, cells: readonly string[], column: number, value: string, separator: string): string {
  const lineEnd = /\r?\n$|\r$/.exec(raw)?.[0] ?? ''
  const line = raw.slice(0, raw.length - lineEnd.length)
  const written = Papa.unparse([[value]], { delimiter: separator })
  const parts: string[] = []
  let at = 0
  for (const cell of cells) {
    const quoted = `"${cell.replaceAll('"', '""')}"`
    const length = line.startsWith(quoted, at) ? quoted.length : cell.length
    const next = line.indexOf(separator, at + length)
    const end = next < 0 ? line.length : next
    parts.push(line.slice(at, end))
    at = end + separator.length
  }
  while (parts.length <= column) parts.push('')
  parts[column] = written
  return parts.join(separator) + lineEnd
}

/** A table that was pasted from a chat or a manual may have a fence of Markdown around it. */
function hasContent({ cells }: Row): boolean {
  return !/^(```+\w*)?$/.test(cells.join('').trim())
}
