/** `rm`. A file that the terminal was given cannot be lost: to remove it brings its original text back. */
import { fail, type Io, type Program, similarFile } from './program.ts'

/**
 * @param given the texts with which the terminal began, by path
 * @param isInEditor whether an editor beside the terminal shows this file
 */
export function removeFiles(given: ReadonlyMap<string, string>, isInEditor: (path: string) => boolean): Program {
  /** Returns what is wrong, if anything. */
  function remove(path: string, io: Io, mayBeMissing: boolean): string | undefined {
    if (isInEditor(path)) return `rm: ${path} belongs to the editor. Change it there.`
    const original = given.get(path)
    if (original === undefined) {
      const hasRemoved = io.files.delete(path)
      return hasRemoved || mayBeMissing ? undefined : `rm: ${path}: No such file or directory${similarFile(io, path)}`
    }
    if (io.files.get(path) === original) return `rm: ${path} comes with this terminal, and cannot be removed.`
    io.files.set(path, original)
    io.out(`${path} has its original text again.\n`)
    return undefined
  }

  return {
    usage: '[-f] FILE…',
    flags: 'f|force',
    run(args, io) {
      if (args.words.length === 0) fail('Usage: rm [-f] FILE…')
      const problems = args.words.flatMap((word) => remove(word.replace(/^\.\//, ''), io, args.has('force')) ?? [])
      if (problems.length > 0) fail(problems.join('\n'))
    },
  }
}
