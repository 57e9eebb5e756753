/**
 * Replays a hand-in on a cluster of its own, and judges the outcome. It is a program for the linker: in a Worker, and
 * in the checker's sandbox.
 */

import { compileOwnCode } from '#loading/compile-own-code.ts'
import type { Host } from '#pages/linker/program.ts'
import type { HandIn } from './hand-in.ts'

export interface Checked {
  readonly solved: boolean
  readonly problems: readonly string[]
  /** Markdown. */
  readonly debrief: string
}

/**
 * Rejects if the moves cannot be replayed, or the code does not load.
 *
 * @param handIn with the moves that count, and with all files that differ from the solutions
 */
export async function run(handIn: HandIn, host: Pick<Host, 'define'>): Promise<Checked> {
  const { incident, seed, moves, code = {}, rules = 1 } = handIn
  for (const [path, text] of Object.entries(code)) host.define(`solutions/${path}`, compileOwnCode(text, path))
  // Only now: the components must find these files.
  const { INCIDENTS } = await import('./list.ts')
  const { replay } = await import('./check.ts')
  const { judgeWithDebrief } = await import('./debrief.ts')
  const replayed = await replay(INCIDENTS.find(({ id }) => id === incident)!, seed, moves, { rules })
  return judgeWithDebrief(replayed)
}
