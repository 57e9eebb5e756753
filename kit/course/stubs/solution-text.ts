/**
 * The solution's text of some symbols, together with the `@solution-only` helpers that they call. Learners' files do
 * not have these helpers.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'
import { type ParsedFile, parseFile, sourceText } from './declarations.ts'
import type { Task } from './generate-stub.ts'

export interface Passage {
  readonly symbol: string
  readonly path: string
  readonly text: string
}

interface StepSolution {
  readonly parts: Passage[]
  readonly chores: Passage[]
  /** Those that the parts use, and the chores that were asked for by name. */
  readonly helpers: Passage[]
}

/** Returns a function that gives the solution's text of a step, or only of some of its symbols. */
export function readSolution(root: string, lab: string, tasks: readonly Task[]) {
  const folder = `solutions/${lab}`
  const paths = listFiles(join(root, folder)).filter((path) => path.endsWith('.ts'))
  const read = (path: string) => readFileSync(join(root, folder, path), 'utf8').replaceAll('\r\n', '\n')
  const files = new Map(paths.map((path) => [`${folder}/${path}`, read(path)]))
  const all = readHelpers(files)
  const passagesOf = (some: readonly Task[]) =>
    some.flatMap(({ symbol, file }) => {
      const path = file.replace(`labs/${lab}/src`, folder)
      return passageOf(path, files.get(path) ?? '', symbol) ?? []
    })
  return (step: string, symbols?: readonly string[]): StepSolution => {
    const chosen = tasks.filter((task) => task.step === step && (symbols?.includes(task.symbol) ?? true))
    const parts = passagesOf(chosen.filter((task) => !task.isChore))
    const chores = passagesOf(chosen.filter((task) => task.isChore))
    return { parts, chores, helpers: helpersOf(symbols ? [...parts, ...chores] : parts, all) }
  }
}

/** The declaration's text without its JSDoc, or undefined when the file does not have it (or does not parse). */
export function passageOf(path: string, source: string, symbol: string): Passage | undefined {
  let parsed: ParsedFile
  try {
    parsed = parseFile(path, source)
  } catch {
    return undefined
  }
  const texts = parsed.declarations.filter((each) => each.symbol === symbol).map((each) => sourceText(parsed, each))
  return texts.length > 0 ? { symbol, path, text: texts.join('\n\n') } : undefined
}

/** A function that only the solution has. */
export interface Helper extends Passage {
  /** Its whole file is `@solution-only`, so other files may use it. */
  readonly wholeFile: boolean
}

/** @param files a lab's solution, by path */
export function readHelpers(files: ReadonlyMap<string, string>): Helper[] {
  return [...files].flatMap(([path, source]) => {
    const parsed = parseFile(path, source)
    return parsed.declarations
      .filter((each) => parsed.solutionOnly || each.solutionOnly)
      .map((each) => ({ symbol: each.symbol, path, text: sourceText(parsed, each), wholeFile: parsed.solutionOnly }))
  })
}

/** Which helpers the passages use, directly or through each other, in the order of the text. */
export function helpersOf(passages: readonly Passage[], candidates: readonly Helper[]): Passage[] {
  const used = new Set<Passage>()
  // It grows while it is read.
  const toRead = [...passages]
  for (const passage of toRead) {
    for (const candidate of candidates) {
      const within = candidate.wholeFile || candidate.path === passage.path
      if (used.has(candidate) || !within || !mentions(passage.text, candidate.symbol)) continue
      used.add(candidate)
      toRead.push(candidate)
    }
  }
  return candidates
    .filter((candidate) => used.has(candidate) && passages.every((passage) => passage.symbol !== candidate.symbol))
    .map(({ symbol, path, text }) => ({ symbol, path, text }))
}

/** Whether the text uses `Queue.#wakeDue` (as `#wakeDue`), `podsOn` and the like. */
function mentions(text: string, symbol: string): boolean {
  const name = symbol.slice(symbol.lastIndexOf('.') + 1).replaceAll('$', '\\$')
  return new RegExp(`(?<![\\w$#])${name}(?![\\w$])`).test(text)
}
