/** Loads a chapter's program, and a component from a file, into this process. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { compileOwnModule } from '#loading/compile-own-code.ts'
import type { Chapter } from './lesson.ts'
import { folderOf } from './lesson.ts'
import { type ChapterProgram, type Component, linesOfFile } from './play-lesson.ts'
import type { Loader } from './play-text.ts'

export async function loadProgram(root: string, chapter: Chapter): Promise<ChapterProgram> {
  const { program } = await import(pathToFileURL(join(root, folderOf(chapter), 'chapter.ts')).href)
  return program
}

let loads = 0

/** Reads the file anew each time. */
export async function loadComponent(path: string): Promise<Component> {
  return { exports: await import(`${pathToFileURL(path).href}?load=${++loads}`), linesIn: linesOfFile(basename(path)) }
}

/** Loads a text as if it were this file. Node imports only files, and only inside the kit does `#kit/…` work. */
export function createLoader(root: string, file: string): Loader {
  const folder = pathToFileURL(dirname(join(root, file))).href
  const copy = join(root, '.lab/lesson', `${process.pid}-${basename(file)}`)
  return {
    linesIn: linesOfFile(basename(file)),
    async load(code) {
      mkdirSync(dirname(copy), { recursive: true })
      const moved = code.replace(/(?<=\b(?:from|import) ['"])(?=\.\.?\/)/g, () => `${folder}/`)
      writeFileSync(copy, withSourceMap(compileOwnModule(moved, file), join(root, file)))
      try {
        return (await loadComponent(copy)).exports
      } finally {
        rmSync(copy, { force: true })
      }
    },
  }
}

/** Tells a debugger that each line of the code is the same line of this file, so that breakpoints in the file bind. */
function withSourceMap(code: string, path: string): string {
  // In a source map, AAAA is the start of the first line, and AACA is the start of the next one.
  const mappings = `AAAA${';AACA'.repeat(code.split('\n').length - 1)}`
  const map = JSON.stringify({ version: 3, sources: [pathToFileURL(path).href], names: [], mappings })
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString('base64')}\n`
}
