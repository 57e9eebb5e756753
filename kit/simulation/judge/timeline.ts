/** What happened in a scene, one line for each happening. A failure shows its end. */

export interface TimelineEntry {
  readonly atMs: number
  readonly text: string
  /**
   * A note tells what the scene does. The learner's code writes log lines, and prints with `console.log`: only a print
   * can have several lines. All else is a happening.
   */
  readonly kind: 'note' | 'log' | 'print' | 'happening'
  /** How often it happened in a row. */
  times: number
}

const SHOWN = 20
/** Notes are shown however much has happened since. */
const SHOWN_NOTES = 5
/** A component that tries again and again would fill the report with its log. */
const SHOWN_LOG_LINES = 4
const SHOWN_PRINTS = 8
const MAX_TEXT_LENGTH = 240
/** A whole pod fits. */
const MAX_PRINT_LENGTH = 3_000

export class Timeline {
  readonly entries: TimelineEntry[] = []

  add(atMs: number, whole: string, kind: TimelineEntry['kind'] = 'happening'): void {
    const maxLength = kind === 'print' ? MAX_PRINT_LENGTH : MAX_TEXT_LENGTH
    const text = whole.length > maxLength ? `${whole.slice(0, maxLength)}…` : whole
    // A loop that fails repeats a few lines. Two rounds show it.
    const last = this.entries.at(-1)
    const same = last?.text === text ? last : this.entries.slice(-8).filter((entry) => entry.text === text)[1]
    if (same) same.times++
    else this.entries.push({ atMs, text, kind, times: 1 })
  }

  lines(): string[] {
    return lastLines(this.entries)
  }
}

/** The last notes, the last prints, and the last lines. */
export function lastLines(entries: readonly TimelineEntry[]): string[] {
  const last = (kind: TimelineEntry['kind'], count: number) =>
    entries.filter((each) => each.kind === kind).slice(-count)
  const notes = last('note', SHOWN_NOTES)
  const logLines = last('log', SHOWN_LOG_LINES)
  const others = entries.filter(
    (entry) => entry.kind !== 'print' && (entry.kind === 'log' ? logLines.includes(entry) : !notes.includes(entry)),
  )
  const shown = new Set([...notes, ...last('print', SHOWN_PRINTS), ...others.slice(notes.length - SHOWN)])
  return entries.flatMap((entry, at) => {
    if (!shown.has(entry)) return at === 0 || shown.has(entries[at - 1]!) ? ['        …'] : []
    const times = entry.times > 1 ? ` (${entry.times} times)` : ''
    const lines = `${entry.text}${times}`.split('\n')
    return lines.map((line, row) => `${(row === 0 ? seconds(entry.atMs) : '').padStart(9)}  ${line}`)
  })
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`
}
