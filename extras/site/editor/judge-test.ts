/** One test as a page shows it: its state, and a report in the words of `npm run lab`. */

import type { Figure } from '#course/runner/demos/figure.ts'
import { readNotImplemented, type StepOutcome, type TestOutcome } from '#course/runner/outcomes/outcome.ts'
import { type Block, failureBlocks } from '#course/runner/reports/failure-report.ts'
import { ROOT } from '#pages/linker/linker.ts'
import { readFileSync } from '#pages/linker/node/fs.ts'
import { createPaint } from '#terminal/paint.ts'

export interface NamedTest extends TestOutcome {
  /** From the root. */
  readonly file: string
  /** Those of its suites, and then its own. */
  readonly names: readonly string[]
}

export interface JudgedTest extends Pick<NamedTest, 'file' | 'names'> {
  /** A test is `waiting` if it needs a part that is not written. */
  readonly state: TestOutcome['state'] | 'waiting'
  /** It begins with a heading. */
  readonly report: readonly Block[]
  /** What the mistake that this test finds does to a cluster. */
  readonly harm?: Figure | undefined
  /** The part at fault, which stands above the figure. */
  readonly found?: Block
  readonly hasPrinted: boolean
  /** A page that shows what happened. */
  readonly trace?: string | undefined
}

/** The list shows the stages of a whole component as it shows suites. */
const STAGE = /^(Stage \d+ of \d+, .+?): (.+)$/

/** How a terminal gets to the recorded run of a scenario of lab 1. */
const WAYS_TO_TRACE = / To look at it: .*\n {2}To replay it: .*/

export function judgeTest(outcome: StepOutcome, test: NamedTest, width: number): JudgedTest {
  const paint = createPaint(true)
  const missing = readNotImplemented(test.failure)
  const names = test.names.flatMap((name) => STAGE.exec(name)?.slice(1) ?? name)
  // The page has its own way to show the trace.
  const failure = test.failure && { ...test.failure, message: test.failure.message.replace(WAYS_TO_TRACE, '') }
  const shown = {
    ...test,
    title: names.at(-1)!,
    trace: undefined,
    failure: missing ? undefined : failure,
  }
  const parts = outcome.parts.filter((part) => part.hasLeftoverThrow)
  const blocks = failureBlocks({ ...outcome, status: 'wrong', shown, tests: [shown], parts }, paint, width)
  const report = blocks.map(withRuleFirst)
  if (missing) report.splice(1, 0, { rows: [['Waits for', `${missing.symbol} in ${missing.file}`]] })
  const stage = STAGE.exec(test.names.at(-1)!)?.[1]
  if (stage && !failure?.message.includes(stage))
    report.splice(1, 0, { rows: [['Stage', stage.replace('Stage ', '')]] })
  return {
    file: test.file,
    names,
    state: missing ? 'waiting' : test.state,
    report,
    hasPrinted: test.output.length > 0,
    trace: test.state === 'failed' && test.trace ? readFileSync(`${ROOT}/${test.trace}`, 'utf8') : undefined,
  }
}

/** A pane is short, and a difference can be long. So the rule stands directly below the scenario. */
function withRuleFirst(block: Block): Block {
  if (!('rows' in block)) return block
  const rank = (label: string) => (['Scenario', 'Rule'].includes(label) ? 0 : 1)
  return { rows: block.rows.toSorted(([a], [b]) => rank(a) - rank(b)) }
}
