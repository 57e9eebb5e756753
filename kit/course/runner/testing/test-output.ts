/**
 * What a learner's code prints while a test file runs, in the terminal's threads and in a page's Worker.
 *
 * Guarantee: the last calls of each test are kept, whole and in order, within a fixed amount of memory.
 */
import { counted } from '#kit/counted.ts'
import { captureConsole } from '../../diagnostics/capture-console.ts'
import { formatValues, MAX_CALL_LENGTH } from '../../diagnostics/format-values.ts'
import type { Printed } from '../outcomes/outcome.ts'

/** The last call is kept, however many lines it has. */
const MAX_LINES = 100
/** The limit leaves room for other calls beside the longest one. */
const MAX_LENGTH = 2 * MAX_CALL_LENGTH
/** `onPrint` hears of each of a test's first calls, and after these at most once in each interval. */
const FIRST_CALLS = 10
const INTERVAL_MS = 200

export interface TestOutput {
  beginTest(): void
  /** The lines of the test that is running or has run last, and those from before the first test. */
  read(): Printed
}

/** @param onPrint lets the output leave the thread early. Code that blocks the thread would keep it there for ever */
export function recordOutput(onPrint: (printed: Printed) => void): TestOutput {
  const early = new LastCalls()
  let current = early
  let reportedAtMs = 0
  const read = () => ({ earlyOutput: early.lines(), output: current === early ? [] : current.lines() })
  captureConsole((values) => {
    current.add(formatValues(values))
    if (current.count > FIRST_CALLS && performance.now() - reportedAtMs < INTERVAL_MS) return
    reportedAtMs = performance.now()
    onPrint(read())
  })
  return {
    beginTest() {
      current = new LastCalls()
    },
    read,
  }
}

class LastCalls {
  /** Of all calls, also those that are no longer kept. */
  count = 0
  readonly #texts: string[] = []
  #length = 0
  #lineCount = 0

  add(text: string): void {
    this.count++
    this.#texts.push(text)
    this.#length += text.length
    this.#lineCount += text.split('\n').length
    while (this.#texts.length > 1 && (this.#lineCount > MAX_LINES || this.#length > MAX_LENGTH)) {
      const oldest = this.#texts.shift()!
      this.#length -= oldest.length
      this.#lineCount -= oldest.split('\n').length
    }
  }

  lines(): string[] {
    const leftOut = this.count - this.#texts.length
    const note = leftOut > 0 ? [`… (${counted(leftOut, 'earlier call')} left out)`] : []
    return [...note, ...this.#texts.flatMap((text) => text.split('\n'))]
  }
}
