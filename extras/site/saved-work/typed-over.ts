/**
 * Decides which texts an edit leaves behind as an earlier version. The editor's undo ends with a reload, so a large
 * deletion must not depend on it.
 */

/** A deletion of so many characters is large. So is one that empties the editor. */
const LARGE_DELETION = 40

export interface Edit {
  readonly previous: string
  readonly text: string
  /** The longest text since the last large deletion. It shows a deletion that was made key by key. */
  readonly longest: string
  /** What the learner was given. To delete a piece of it loses nothing. */
  readonly stub: string
}

/** Returns the text to keep, if the deletion is large, and the value of `longest` for the next edit. */
export function followEdit({ previous, text, longest, stub }: Edit): { kept: string | undefined; longest: string } {
  const isLarge = (before: string, count: number) => count >= Math.min(LARGE_DELETION, before.length)
  const isAtOnce = isLarge(previous, deletedBetween(previous, text).length)
  if (!isAtOnce && !isLarge(longest, longest.length - text.length))
    return { kept: undefined, longest: text.length >= longest.length ? text : longest }
  const before = isAtOnce && !containsText(longest, previous) ? previous : longest
  return { kept: stub.includes(deletedBetween(before, text)) ? undefined : before, longest: text }
}

/** Whether one insertion leads from the part to the whole. */
export function containsText(whole: string, part: string): boolean {
  return deletedBetween(part, whole) === ''
}

/** Returns one change from the first difference to the last. */
export function difference(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length)
  let start = 0
  let end = 0
  while (start < shorter && before[start] === after[start]) start++
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) }
}

function deletedBetween(before: string, after: string): string {
  const { from, to } = difference(before, after)
  return before.slice(from, to)
}
