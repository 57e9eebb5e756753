/**
 * Finds the functions that a lesson changes, by comparing its checkpoints.
 *
 * It looks at the text only, because it also finds these functions in a learner's file, which may have syntax errors.
 */
import { diffLines } from 'diff'
import { NO_CODE } from './changed-lines.ts'
import type { Lesson } from './lesson.ts'
import type { LessonCode } from './lesson-code.ts'

/** A function declaration, a top-level constant with an arrow function, or a method. */
const HEADS = [
  /^\s*(?:export )?(?:async )?function\*? +([\w$]+)/,
  /^(?:export )?const ([\w$]+) = (?:async )?\((?:[^()]*\)(?:: [^=]+)? =>|$)/,
  /^\s+(?:async )?\*?(?!(?:if|for|while|switch|catch)\b)(#?[\w$]+)(?:<\w+>)?\([^()]*\)(?:: .+)? \{$/,
]

/** In a hunt, the names would give the answer away. */
export function functionsOfTask({ kind }: Lesson, { before, after }: LessonCode): string[] {
  return before && after && kind !== 'hunt' ? changedFunctions(before, after) : []
}

/** Only functions that are there before the lesson count. The one with the most changed lines comes first. */
export function changedFunctions(before: string, after: string): string[] {
  const known = functionLines(before)
  const owners = { before: ownersOfLines(before), after: ownersOfLines(after) }
  const changed: (readonly string[])[] = []
  const at = { before: 0, after: 0 }
  for (const { added, removed, count } of diffLines(before, after, { ignoreWhitespace: true })) {
    const side = added ? 'after' : 'before'
    if (added || removed) changed.push(...owners[side].slice(at[side], at[side] + count))
    if (!added) at.before += count
    if (!removed) at.after += count
  }
  // A new function inside of an old one does not count as a change of that one, unless nothing else changes.
  const innermost = changed.flatMap((names) => names.slice(-1)).filter((name) => known.has(name))
  const names =
    innermost.length > 0 ? innermost : changed.flatMap((all) => all.findLast((name) => known.has(name)) ?? [])
  const countOf = (name: string) => names.filter((each) => each === name).length
  return [...new Set(names)].sort((a, b) => countOf(b) - countOf(a))
}

/** The line in which each function begins, from 1, by its name. */
export function functionLines(text: string): Map<string, number> {
  const lines = new Map<string, number>()
  for (const [at, line] of text.split('\n').entries()) {
    const name = nameIn(line)
    if (name && !lines.has(name)) lines.set(name, at + 1)
  }
  return lines
}

/** For each line of formatted code, the names of the functions around it, the outermost first. A comment has none. */
function ownersOfLines(text: string): (readonly string[])[] {
  let open: readonly { readonly name: string; readonly indent: number }[] = []
  return text.split('\n').map((line) => {
    if (NO_CODE.test(line)) return []
    const indent = line.search(/\S/)
    const isClosing = /^\s*[)}]/.test(line)
    open = open.filter((each) => each.indent < indent || (isClosing && each.indent === indent))
    const name = nameIn(line)
    if (name) open = [...open, { name, indent }]
    // A comparison cannot tell which of two closing brackets is the new one.
    return isClosing ? [] : open.map((each) => each.name)
  })
}

function nameIn(line: string): string | undefined {
  return HEADS.map((head) => head.exec(line)?.[1]).find(Boolean)
}
