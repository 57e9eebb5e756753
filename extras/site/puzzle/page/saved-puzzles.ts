/** What the browser keeps of the puzzles. Nothing that concerns labs, lessons or points reads these keys. */
import { readFile, replaceFile } from '../../saved-work/page/saved-work.ts'
import { read, write } from '../../saved-work/page/storage.ts'

/** The lines of a puzzle with code are saved as a file, like the text of any editor. */
export const pathOfLines = (step: string) => `puzzles/${step}`

/** For a puzzle with switches, this is its setting, in the form of a query string. */
export function savedLines(step: string): string | undefined {
  return readFile(pathOfLines(step))?.text ?? read(`kit.puzzle.${step}`)
}

export function saveSetting(id: string, setting: string): void {
  write(`kit.puzzle.${id}`, setting)
}

/** Up to release 1.6, the lines of a puzzle with code were stored as a setting is. */
export function takeOldLines(step: string, printed: string): void {
  const text = read(`kit.puzzle.${step}`)
  if (text === undefined) return
  replaceFile(pathOfLines(step), { text, stub: printed }, 'an opened file')
  write(`kit.puzzle.${step}`, undefined)
}

export function isPuzzleSolved(id: string): boolean {
  return read(`kit.puzzle.solved.${id}`) !== undefined
}

/** @param lines those that have solved a puzzle with code */
export function markPuzzleSolved(id: string, lines = 'true'): void {
  write(`kit.puzzle.solved.${id}`, lines)
}

/** Up to release 1.6, the lines were not kept with the mark. */
export function hasSolvedWith(id: string, lines: string): boolean {
  return lines !== 'true' && read(`kit.puzzle.solved.${id}`) === lines
}
