/** What happened in a scene, one line for each happening. A failure shows its end. */

export interface TimelineEntry {
  readonly atMs: number
  readonly text: string
  /** A note tells what the scene does, a log line comes from the learner's code, and all else is a happening. */
  readonly kind: 'note' | 'log' | 'happening'
  /** How often it happened in a row. */
  times: number
}

const SHOWN = 20
/** Notes are shown however much has happened since. */
const SHOWN_NOTES = 5
/** A component that tries again and again would fill the report with its log. */
const SHOWN_LOG_LINES = 4
const MAX_TEXT_LENGTH = 240

export class Timeline {
  readonly entries: TimelineEntry[] = []

  add(atMs: number, whole: string, kind: TimelineEntry['kind'] = 'happening'): void {
    const text = whole.length > MAX_TEXT_LENGTH ? `${whole.slice(0, MAX_TEXT_LENGTH)}…` : whole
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

/** The last notes, and the last lines. */
export function lastLines(entries: readonly TimelineEntry[]): string[] {
  const last = (kind: TimelineEntry['kind'], count: number) =>
    entries.filter((each) => each.kind === kind).slice(-count)
  const notes = last('note', SHOWN_NOTES)
  const logLines = last('log', SHOWN_LOG_LINES)
  const others = entries.filter((entry) => (entry.kind === 'log' ? logLines.includes(entry) : !notes.includes(entry)))
  const shown = new Set([...notes, ...others.slice(notes.length - SHOWN)])
  return entries.flatMap((entry, at) => {
    if (!shown.has(entry)) return at === 0 || shown.has(entries[at - 1]!) ? ['        …'] : []
    const times = entry.times > 1 ? ` (${entry.times} times)` : ''
    return [`${seconds(entry.atMs).padStart(9)}  ${entry.text}${times}`]
  })
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`
}
