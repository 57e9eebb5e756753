/**
 * A step has three hints: a nudge, the idea, and nearly the code. Each call shows one more. The number of hints shown
 * is stored in `.lab/hints.json`, and `npm run hint 3.2 -- --again` starts with the first one again.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { indent, pageWidth, wrap } from '../terminal/layout.ts'
import { createPaint, type Paint, wantsColours } from '../terminal/paint.ts'
import type { Step } from './catalog.ts'

/** The kit for a class has no solutions. */
const HAS_SOLUTIONS = existsSync(join(import.meta.dirname, '..', '..', 'workshop', 'cli', 'solution.ts'))
const LEVELS = ['A nudge', 'The idea', 'Nearly the code']

/** Returns the lines to print: all hints so far, and one more at the end. */
export function nextHint(root: string, step: Step, again = false): string[] {
  const paint = createPaint(wantsColours(process.stdout))
  const shownBefore = readShownHints(root)
  const level = Math.min(again ? 1 : (shownBefore[step.id] ?? 0) + 1, step.hints.length)
  mkdirSync(join(root, '.lab'), { recursive: true })
  writeFileSync(hintsFile(root), `${JSON.stringify({ ...shownBefore, [step.id]: level }, null, 2)}\n`)

  const left = step.hints.length - level
  return [
    ...hintLines(step, level, paint),
    left > 0
      ? `  ${paint.quiet(`Next hint (${left} left): `)}${paint.link(`npm run hint ${step.id}`)}`
      : `  ${noMoreHints(step, paint)}`,
    `  ${paint.quiet(`Guide: `)}${paint.link(`npm run guide ${step.id}`)}`,
    '',
  ]
}

/** Shows no new hint: only the hints so far, and how to get the next one. */
export function hintOffer(root: string, step: Step): string[] {
  const paint = createPaint(wantsColours(process.stdout))
  const level = Math.min(readShownHints(root)[step.id] ?? 0, step.hints.length)
  const offer =
    level < step.hints.length
      ? `Press ${paint.link('h')} again for hint ${level + 1} of ${step.hints.length}: ${LEVELS[level]?.toLowerCase()}.`
      : noMoreHints(step, paint)
  return [...hintLines(step, level, paint), `  ${offer}`, '']
}

function noMoreHints(step: Step, paint: Paint): string {
  const end = 'There are no more hints.'
  if (!HAS_SOLUTIONS) return paint.quiet(end)
  return `${paint.quiet(`${end} The solution next to your code: `)}${paint.link(`npm run solution ${step.id}`)}`
}

function hintLines(step: Step, level: number, paint: Paint): string[] {
  const width = pageWidth(process.stdout)
  const lines = [`  ${paint.strong(`${step.id}  ${step.title}`)}`, '']
  for (const [index, hint] of step.hints.slice(0, level).entries()) {
    const newest = index === level - 1
    const text = hint.includes('\n') ? hint.split('\n') : wrap(hint, width - 6)
    lines.push(`  ${paint.open(`${index + 1}`)} ${paint.quiet(LEVELS[index] ?? '')}`)
    lines.push(...indent(newest ? text : text.map((line) => paint.quiet(line)), 4), '')
  }
  return lines
}

function hintsFile(root: string): string {
  return join(root, '.lab', 'hints.json')
}

function readShownHints(root: string): Record<string, number> {
  const file = hintsFile(root)
  if (!existsSync(file)) return {}
  try {
    const counts = Object.entries(JSON.parse(readFileSync(file, 'utf8')) as Record<string, number>)
    return Object.fromEntries(counts.filter(([, count]) => Number.isInteger(count) && count > 0))
  } catch {
    // After a damaged file, the hints begin with the first one again.
    return {}
  }
}
