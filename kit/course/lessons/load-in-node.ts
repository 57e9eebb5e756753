/** Loads a chapter's program, and a component from a file, into this process. */
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Chapter } from './lesson.ts'
import { type ChapterProgram, type Component, linesOfFile } from './play-lesson.ts'
import { folderOf } from './read-chapters.ts'

export async function loadProgram(root: string, chapter: Chapter): Promise<ChapterProgram> {
  const { program } = await import(pathToFileURL(join(root, folderOf(chapter), 'chapter.ts')).href)
  return program
}

let loads = 0

/** Reads the file anew each time. */
export async function loadComponent(path: string): Promise<Component> {
  return { exports: await import(`${pathToFileURL(path).href}?load=${++loads}`), linesIn: linesOfFile(basename(path)) }
}
