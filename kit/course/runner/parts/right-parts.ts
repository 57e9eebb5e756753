/**
 * Which parts of a step are right. A part is right if the step's quick tests pass with our code in the place of its other
 * parts. The terminal and the page mark these parts with a ✔, and the checker gives partial credit for them.
 *
 * Parts that pass together are right, too. That saves runs, and lets the methods of a class store their data as they like.
 */
import { solutionFile } from '#loading/whose-file.ts'
import { parseOwnFile } from '../../stubs/declarations.ts'
import type { Task } from '../../stubs/generate-stub.ts'
import { mixParts } from '../../stubs/mix-parts.ts'

type Placed = Pick<Task, 'symbol' | 'file'>

/** @param passes runs the tests with these parts of the learner's, and ours for the rest of the step */
export async function findRightParts<Part extends Placed>(
  written: readonly Part[],
  passes: (own: readonly Part[]) => Promise<boolean>,
): Promise<Part[]> {
  if (written.length === 0 || (await passes(written))) return [...written]
  const ownerOf = ({ symbol }: Part) => symbol.split('.')[0]
  const owners = [...new Set(written.map(ownerOf))]
  const groups =
    owners.length > 1
      ? owners.map((owner) => written.filter((part) => ownerOf(part) === owner))
      : written.map((part) => [part])
  const right: Part[] = []
  for (const group of groups.length > 1 ? groups : []) right.push(...(await findRightParts(group, passes)))
  return written.filter((part) => right.includes(part))
}

/**
 * The learner's files with our code in the place of some parts, by path from the root. Undefined if a part that is to stay
 * the learner's is missing or does not parse: our version must never take its place.
 *
 * @param read a file of the learner's or of the solution
 * @param suffix as for `mixParts`
 */
export function withOurParts(
  replaced: readonly Placed[],
  own: readonly Placed[],
  read: (path: string) => string,
  suffix?: string,
): Map<string, string> | undefined {
  const texts = new Map<string, string>()
  for (const file of new Set([...replaced, ...own].map((part) => part.file))) {
    const symbolsOf = (parts: readonly Placed[]) => parts.flatMap((part) => (part.file === file ? [part.symbol] : []))
    const solution = read(solutionFile(file))
    try {
      const text = read(file)
      const declared = parseOwnFile(file, text).declarations.map(({ symbol }) => symbol)
      if (!symbolsOf(own).every((symbol) => declared.includes(symbol))) return undefined
      texts.set(file, mixParts(text, solution, symbolsOf(replaced), suffix))
    } catch {
      if (symbolsOf(own).length > 0) return undefined
      texts.set(file, solution)
    }
  }
  return texts
}
