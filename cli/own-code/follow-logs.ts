/**
 * Shows in the terminal of `npm start` what the learner's code does. With any `--mine`, these are its errors and hangs.
 * With `--watch`, they are also its output and the first call of each function.
 *
 * Except for output, each thing is said once after a load, even if the processes of all nodes report it.
 */
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import type { ClusterState, LoadedCode } from '#cluster/data/cluster-state.ts'
import { isPart } from '#course/runner/reports/running-parts.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { listed } from '#kit/counted.ts'
import { isSameCode } from '#loading/own-texts.ts'
import { createLogReader, type LogEntry, type Problem } from './log-reader.ts'

/** One component since its last load. */
interface Followed {
  readonly code: LoadedCode
  readonly read: () => Iterable<LogEntry>
  readonly told: Set<string>
  /** The first calls that have not been shown yet. */
  calls: string[]
  callsShownMs: number
  /** Of the present period. */
  printedLines: number
  periodBeganMs: number
}

/** In each period, a component gets one line about calls, and a limited number of lines for its output. */
const PERIOD_MS = 3_000
const LINES_PER_PERIOD = 30

/** Returns a function that shows what is new in the logs. */
export function followOwnCode(
  directory: ClusterDirectory,
  components: () => ClusterState['components'],
  isWatching: boolean,
  show: (message: string) => void,
  nowMs: () => number = () => performance.now(),
): () => void {
  const all = new Map<string, Followed>()

  function follow(component: string, code: LoadedCode): Followed {
    const known = all.get(component)
    if (known?.code === code) return known
    const followed: Followed = {
      code,
      read: createLogReader(directory.logFile(component), component, code.logOffset),
      told: new Set(),
      calls: [],
      callsShownMs: Number.NEGATIVE_INFINITY,
      printedLines: 0,
      periodBeganMs: nowMs(),
    }
    all.set(component, followed)
    return followed
  }

  function isNew({ code, told }: Followed, key: string): boolean {
    if (told.has(key)) return false
    const isTold = [...all.values()].some((other) => other.told.has(key) && isSameCode(other.code, code))
    told.add(key)
    return !isTold
  }

  function problemLines(problem: Problem, followed: Followed, logCommand: string): string[] {
    const { kind, key, text } = problem
    if (!isNew(followed, `${kind} ${key}`)) return []
    switch (kind) {
      case 'error':
        return [
          text.replace(/^.*/, (title) => paint.bad(title)),
          `This is shown once after each load. The log has the rest: ${logCommand}`,
        ]
      case 'exited':
        return followed.code.functions.some(isPart) ? [paint.open(`${text} Its log: ${logCommand}`)] : []
      case 'blocked':
        followed.told.delete(`unblocked ${key}`)
        return [paint.bad(text)]
      case 'unblocked':
        // The same loop may block again.
        followed.told.delete(`blocked ${key}`)
        return [text]
    }
  }

  function showNews(component: string, followed: Followed): void {
    const logCommand = `npm run cluster -- logs ${component}${nameFlag(directory.name)}`
    const lines: string[] = []
    if (nowMs() - followed.periodBeganMs >= PERIOD_MS) {
      followed.printedLines = 0
      followed.periodBeganMs = nowMs()
    }
    for (const entry of followed.read()) {
      const { kind, text } = entry
      if ('key' in entry) lines.push(...problemLines(entry, followed, logCommand))
      if (!isWatching) continue
      if (kind === 'called' && isPart(text) && isNew(followed, text)) followed.calls.push(text.split(':')[1]!)
      if (kind !== 'printed') continue
      followed.printedLines++
      if (followed.printedLines <= LINES_PER_PERIOD) lines.push(`${paint.quiet(`${component} |`)} ${text}`)
      if (followed.printedLines === LINES_PER_PERIOD + 1) {
        lines.push(paint.quiet(`${component} | … lines are left out, because they come too fast: ${logCommand}`))
      }
    }
    // A call is named before its output or its error.
    if (followed.calls.length > 0 && (lines.length > 0 || nowMs() - followed.callsShownMs >= PERIOD_MS)) {
      lines.unshift(`${component} has called your ${listed(followed.calls)}.`)
      followed.calls = []
      followed.callsShownMs = nowMs()
    }
    if (lines.length > 0) show(lines.join('\n'))
  }

  return () => {
    try {
      for (const [component, { code }] of Object.entries(components())) {
        if (code) showNews(component, follow(component, code))
      }
    } catch {
      // The logs are being removed. An error here would end the supervisor, and leave the components running.
    }
  }
}
