/**
 * Which hints a learner has opened. `.lab/hints.json` has the last level that was shown for each part:
 * `{ "3.1 backoffMs": "plan" }`.
 *
 * Releases stored numbers there. What such a number had opened stays open, and it reveals no more.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Hints, LEVELS, type Level } from './choose-hints.ts'
import { BEGAN_WITH_RECIPE } from './released-hints.ts'

type Stored = Readonly<Record<string, unknown>>

/** Up to 2dae8ae9, a whole step had so many hints. The last one was nearly the code of all its parts. */
const HINTS_OF_STEP = 3

export function countOpened(root: string, hints: Hints): number {
  const stored = readStored(root)
  const own = stored[keyOf(hints)]
  const levels = Object.keys(LEVELS)
  const last = levels.indexOf(typeof own === 'string' ? own : (releasedLevel(stored, hints) ?? ''))
  return hints.texts.filter(({ kind }) => levels.indexOf(kind) <= last).length
}

export function storeOpened(root: string, hints: Hints, count: number): void {
  writeStored(root, { ...readStored(root), [keyOf(hints)]: hints.texts[count - 1]?.kind })
}

/** Returns whether any hint of these steps was open. */
export function closeHints(root: string, stepIds: readonly string[]): boolean {
  const all = Object.entries(readStored(root))
  const kept = all.filter(([key]) => !stepIds.includes(key.split(' ')[0]!))
  if (kept.length === all.length) return false
  writeStored(root, Object.fromEntries(kept))
  return true
}

function writeStored(root: string, stored: Stored): void {
  mkdirSync(join(root, '.lab'), { recursive: true })
  writeFileSync(fileIn(root), `${JSON.stringify(stored, null, 2)}\n`)
}

function releasedLevel(stored: Stored, hints: Hints): Level | undefined {
  const { step, symbol } = hints
  const isCount = (key: string) => Number.isInteger(stored[key]) && Number(stored[key]) > 0
  const isStage = symbol.startsWith('stage ')
  // The hints of a whole component were those of its one function. The last one told the design, but no code.
  const key = Object.keys(stored)
    .filter(isCount)
    .find((each) => (isStage ? each.startsWith(`${step.id} `) : each === keyOf(hints)))
  const count = Number(stored[key ?? step.id])
  if (!isCount(key ?? step.id)) return undefined
  if (count >= (key ? 2 : HINTS_OF_STEP)) return isStage ? 'plan' : 'recipe'
  if (BEGAN_WITH_RECIPE.has(keyOf(hints))) return key ? 'recipe' : undefined
  return isStage && symbol !== 'stage 1' ? undefined : 'question'
}

function keyOf({ step, symbol }: Hints): string {
  return `${step.id} ${symbol}`
}

function fileIn(root: string): string {
  return join(root, '.lab', 'hints.json')
}

/** Without the file, or with a damaged one, the hints begin with the first one. */
function readStored(root: string): Stored {
  try {
    return { ...(JSON.parse(readFileSync(fileIn(root), 'utf8')) as Stored) }
  } catch {
    return {}
  }
}
