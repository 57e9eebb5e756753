/** The verdict of each stage of a whole step. A small component has too many stages for that, and its lessons show the way. */
import type { Paint } from '#terminal/paint.ts'
import type { EndedTest, StepOutcome } from '../outcomes/outcome.ts'

const STAGE = /^Stage (\d+) of \d+, (.+?): /

export function stageRows(outcome: StepOutcome, paint: Paint): (readonly [string, string[]])[] {
  const { step, status, tests, problem } = outcome
  if (!step.whole || step.small || (status !== 'wrong' && !problem?.earlier)) return []
  const stages = new Map<string, EndedTest['state'][]>()
  for (const { title, state } of problem?.earlier ?? tests) {
    const stage = stageOf(title)
    if (stage) stages.set(stage, [...(stages.get(stage) ?? []), state])
  }
  const stopped = stageOf(problem?.during ?? '')
  if (stopped) stages.delete(stopped)
  const lines = [...stages].map(([stage, states]) => verdictOf(stage, states, paint))
  if (stopped) lines.push(`${paint.bad('✖')} ${stopped}: a test does not end`)
  return lines.length > 0 ? [['Stages', lines]] : []
}

function stageOf(title: string): string | undefined {
  return STAGE.exec(title)?.slice(1).join(' ')
}

function verdictOf(stage: string, states: readonly EndedTest['state'][], paint: Paint): string {
  const ran = states.filter((state) => state !== 'skipped').length
  const passed = states.filter((state) => state === 'passed').length
  if (ran === 0) return paint.quiet(`· ${stage}: not run`)
  if (passed === states.length) return `${paint.good('✔')} ${stage}`
  const leftOut = ran < states.length ? `, ${states.length - ran} not run` : ''
  return `${passed < ran ? paint.bad('✖') : paint.quiet('·')} ${stage}: ${passed} of ${ran} tests pass${leftOut}`
}
