/**
 * Runs the tests of a whole component with other seeds than the usual ones. Such a run gives no
 * points, and leaves pass notes and stored results alone.
 */
import { pageWidth } from '#terminal/layout.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import type { Lab, Step } from '../../catalog.ts'
import { hasMistake } from '../outcomes/outcome.ts'
import { labHeading, silenceReport } from '../reports/lab-report.ts'
import { createLabRunner, type RunEvents } from '../testing/run-labs.ts'
import { judgeSteps } from './judge-steps.ts'
import { tellFailure } from './tell-failure.ts'

/**
 * All tests that begin after this call mix this seed into their own: see `kit/simulators/random.ts`. The checker sets
 * only `RUN_SEED`, which leaves the plans of a random stage as they are.
 */
export function useRunSeed(seed: number): void {
  process.env.RUN_SEED = String(seed)
  process.env.PLAN_SEED = String(seed)
}

/** Runs all tests once for each seed, and prints the report of the first run that fails. Returns whether all have passed. */
export async function runWithSeeds(root: string, lab: Lab, step: Step, seeds: readonly number[]): Promise<boolean> {
  const paint = createPaint(wantsColours(process.stdout))
  const width = pageWidth(process.stdout)
  const line = createProgressLine(process.stdout)
  const say = (lines: readonly string[]) => {
    line.clear()
    process.stdout.write(`${lines.join('\n')}\n`)
  }
  const silent: RunEvents['silent'] = (_, test, silentMs) => say(silenceReport(test, silentMs, false, paint, width))
  say(['', labHeading(lab, paint), ''])
  for (const [at, seed] of seeds.entries()) {
    const run = `Run ${at + 1} of ${seeds.length}, with --seed ${seed}`
    line.show(`  ${run}`)
    useRunSeed(seed)
    // A thread keeps the environment with which it has started.
    const runner = await createLabRunner([{ lab, steps: [step] }], { watchesLoops: true })
    const outcomes = await judgeSteps(root, runner, [step], { silent })
    const outcome = outcomes[0]!
    if (outcome.status === 'passed') say([`  ${paint.good('✔')} ${run}`])
    else {
      const again = `  To repeat this run: ${paint.link(`npm run lab ${step.id} -- --seed ${seed}`)}`
      const lastLines = hasMistake(outcome) ? [again, ''] : []
      await tellFailure(outcome, {
        root,
        runner,
        outcomes,
        paint,
        width,
        line,
        watching: false,
        lastLines,
        signal: undefined,
      })
    }
    await runner.close()
    if (outcome.status !== 'passed') return false
  }
  say([
    '',
    `  ${paint.good(`Step ${step.id} passes with ${seeds.length === 1 ? 'this seed' : 'all these seeds'}.`)}`,
    '',
  ])
  return true
}
