/**
 * Which parts of a step are right. A part is right if the step's quick tests pass with our code in the place of its other
 * parts. The terminal and the page mark these parts with a ✔, and the checker gives partial credit for them.
 *
 * Parts that pass together are right, too. That saves runs, and lets the methods of a class store their data as they like.
 */
import { ownerOf } from '#loading/stand-ins.ts'
import type { Placed } from './judged-code.ts'

/** @param passes runs the tests with these parts of the learner's, and ours for the rest of the step */
export async function findRightParts<Part extends Placed>(
  written: readonly Part[],
  passes: (own: readonly Part[]) => Promise<boolean>,
): Promise<Part[]> {
  if (written.length === 0 || (await passes(written))) return [...written]
  const owners = [...new Set(written.map(({ symbol }) => ownerOf(symbol)))]
  const groups =
    owners.length > 1
      ? owners.map((owner) => written.filter((part) => ownerOf(part.symbol) === owner))
      : written.map((part) => [part])
  const right: Part[] = []
  for (const group of groups.length > 1 ? groups : []) right.push(...(await findRightParts(group, passes)))
  // Methods that share fields of the learner's fail one by one. They may pass together, without the one that is wrong.
  const failing = owners.length === 1 ? written.filter((part) => !right.includes(part)) : []
  for (const wrong of failing.length > 1 && written.length > 2 ? failing : []) {
    const others = written.filter((part) => part !== wrong)
    if (await passes(others)) return others
  }
  return written.filter((part) => right.includes(part))
}
