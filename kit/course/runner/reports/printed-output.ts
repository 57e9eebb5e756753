/** The part of a report that shows what the learner's code has printed: `console.log` is the first debugger. */
import { counted } from '#kit/counted.ts'
import { indent, printable, stripAnsi, wrap } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'
import {
  failingTest,
  type Printed,
  reportedProblem,
  reportedTest,
  type StepOutcome,
  titleWithoutSource,
} from '../outcomes/outcome.ts'

const MAX_LINES_BELOW_RESULT = 12

/** Such output would push the result off the screen, so it stands above the result. */
export function isLong(printed: readonly string[]): boolean {
  return printed.length > MAX_LINES_BELOW_RESULT
}

/** The output of the test that the report is about. Empty if the code has printed nothing in any test. */
export function printedLines(outcome: StepOutcome, paint: Paint, width: number): string[] {
  const ofProblem = reportedProblem(outcome)?.printed
  if (ofProblem) return outputLines(ofProblem, paint, width)
  const test = reportedTest(outcome)
  if (!test) return []
  // The report has already named a test that fails.
  const lines = outputLines(test, paint, width, failingTest(outcome) ? undefined : titleWithoutSource(test))
  const others = outcome.tests.filter(({ title, output }) => title !== test.title && output.length > 0)
  if (others.length === 0) return lines
  const inOthers = counted(others.length, 'other test')
  const note =
    test.output.length > 0
      ? `The code has also printed in ${inOthers}.`
      : `The code has printed nothing in this test, but it has in ${inOthers}.`
  return [...lines, ...wrap(note, width).map(paint.quiet)]
}

/** @param title of the test, if the heading is to name it */
export function outputLines(
  { output, earlyOutput = [] }: Printed,
  paint: Paint,
  width: number,
  title?: string,
): string[] {
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? [...wrap(heading, width).map(paint.quiet), ...indent(lines.map(plainLine), 2)] : []
  return [
    ...section('Printed before the first test', earlyOutput),
    ...section(title === undefined ? 'Printed by the code' : `Printed in the test "${title}"`, output),
  ]
}

/** The same output without headings, for a brief report. */
export function bareOutput(outcome: StepOutcome): string[] {
  const { output = [], earlyOutput = [] } = reportedProblem(outcome)?.printed ?? reportedTest(outcome) ?? {}
  return [...earlyOutput, ...output].map(plainLine)
}

/** What the code prints must not control the terminal. */
function plainLine(line: string): string {
  return printable(stripAnsi(line))
}
