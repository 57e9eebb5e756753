/**
 * The unpacked checkpoints of a chapter, which an author edits: `.lab/checkpoints/<chapter>/00.ts`, `01.ts` and so on.
 *
 * `<chapter>.json` beside that folder remembers on which text each file was written, so that `pack` knows what has
 * changed. The chapter's own folder changes only when no conflict is left.
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { writeFiles } from '#kit/system/file-tree.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { diffText, readLastCheckpoint, readVersions, START_DIFF } from '../engine/checkpoints.ts'
import type { Chapter } from '../engine/lesson.ts'
import { folderOf } from '../engine/lesson.ts'
import { lessonFiles } from '../engine/read-chapters.ts'
import { checkpointFile } from './lessons.ts'
import { CONFLICT_MARK, chained, merge, rebase, type Version } from './rebase.ts'

interface Notes {
  /** The chapter as it was stored when it was unpacked. */
  readonly stored: readonly Version[]
  /** In the order of the unpacked files. */
  readonly versions: readonly Version[]
}

/** From the repository's root. */
export function workbenchOf({ id }: Chapter): string {
  return `.lab/checkpoints/${id}`
}

/** The chapter as its `.diff` files and its solution have it. */
export function readStored(root: string, chapter: Chapter): Version[] {
  const texts = readVersions(root, chapter)
  const lessons = chapter.lessons.map(({ name, kind, number }) => ({
    name: name.slice(`${chapter.id}-`.length),
    isHunt: kind === 'hunt',
    text: texts[number]!,
  }))
  return chained([{ name: '', isHunt: false, text: texts[0]! }, ...lessons])
}

/** Refuses to overwrite edits that are not packed. */
export function unpack(root: string, chapter: Chapter): void {
  const notes = readNotes(root, chapter)
  const stored = readStored(root, chapter)
  const isEdit = (at: number) => {
    const path = join(root, checkpointFile(workbenchOf(chapter), at))
    return existsSync(path) && ![notes?.stored[at]?.text, stored[at]?.text].includes(readFileSync(path, 'utf8'))
  }
  if ((notes?.versions ?? stored).some((_, at) => isEdit(at))) {
    throw new UsageError(`${workbenchOf(chapter)} has edits that are not packed. Pack them, or delete that folder.`)
  }
  putOnWorkbench(root, chapter, { stored, versions: stored })
}

/**
 * Reads the edited files.
 *
 * @param asIs each file is to be taken as it is, and nothing is to be carried over
 */
export function readEdited(
  root: string,
  chapter: Chapter,
  asIs: boolean,
  format: (text: string, path: string) => string,
): Version[] {
  const folder = workbenchOf(chapter)
  const notes = readNotes(root, chapter)
  const count = existsSync(join(root, folder)) ? readdirSync(join(root, folder)).filter(isCheckpoint).length : 0
  if (!notes || count === 0) throw new UsageError(`First run: npm run checkpoints -- unpack ${chapter.id}`)
  if (count !== notes.versions.length) {
    throw new UsageError(`${folder} must have ${notes.versions.length} files. To add a lesson, use insert.`)
  }
  if (!isDeepStrictEqual(readStored(root, chapter).slice(0, -1), notes.stored.slice(0, -1))) {
    throw new UsageError(
      `${folderOf(chapter)} has changed since it was unpacked. Move ${folder} away, unpack again, and repeat your edits.`,
    )
  }
  const edited = notes.versions.map((version, at) => {
    const path = checkpointFile(folder, at)
    const text = readFileSync(join(root, path), 'utf8')
    if (CONFLICT_MARK.test(text)) throw new UsageError(`${path} still has the marks of a conflict.`)
    return { ...version, text: text === version.text ? text : format(text, path) }
  })
  // The author may have edited the solution, too.
  const last = edited.pop()!
  const text = merge(notes.stored.at(-1)!.text, last.text, readLastCheckpoint(root, chapter))
  const versions = [...edited, { ...last, text }]
  return asIs ? chained(versions) : versions
}

/**
 * Rebases the versions, and stores them in the chapter's folder. Returns the files that it has carried a change into.
 * At a conflict, it leaves the marks in the unpacked file, stores nothing, and throws.
 *
 * @param newTexts the Markdown of lessons that have no file yet, by name
 */
export function store(
  root: string,
  chapter: Chapter,
  edited: readonly Version[],
  newTexts: Readonly<Record<string, string>> = {},
): string[] {
  const versions = rebase(edited)
  const fileAt = (at: number) => checkpointFile(workbenchOf(chapter), at)
  const conflict = versions.findIndex(({ text }) => CONFLICT_MARK.test(text))
  if (conflict !== -1) {
    putOnWorkbench(root, chapter, { stored: readStored(root, chapter), versions })
    throw new UsageError(
      `There is a conflict in ${fileAt(conflict)} (${versions[conflict]!.name}), and nothing is stored yet. ` +
        `Resolve it there, and run: npm run checkpoints -- pack ${chapter.id}\n` +
        'If this file and all later ones are right without the change, remove the marks, and add --as-is.',
    )
  }
  writeSolution(root, chapter, versions.at(-1)!.text)
  writeLessons(root, chapter, versions, newTexts)
  putOnWorkbench(root, chapter, { stored: versions, versions })
  return versions.flatMap(({ text }, at) => (text === edited[at]!.text ? [] : [fileAt(at)]))
}

/** The solution keeps its tags, which a checkpoint does not have. */
function writeSolution(root: string, chapter: Chapter, checkpoint: string): void {
  const path = solutionFile(chapter.file)
  const text = merge(readLastCheckpoint(root, chapter), readFileSync(join(root, path), 'utf8'), checkpoint)
  if (CONFLICT_MARK.test(text)) {
    throw new UsageError(`A change touches a comment with a tag, so make it in ${path}, too. Nothing is stored yet.`)
  }
  writeFileSync(join(root, path), text)
}

/** Numbers the lessons' files anew, and writes their differences. */
function writeLessons(
  root: string,
  chapter: Chapter,
  [start, ...lessons]: readonly Version[],
  newTexts: Readonly<Record<string, string>>,
): void {
  const folder = join(root, folderOf(chapter))
  const oldFiles = lessonFiles(root, chapter)
  const files = new Map([[START_DIFF, diffText(chapter, '', start!.text)]])
  for (const [at, { name, base, text }] of lessons.entries()) {
    const oldFile = oldFiles.find((file) => file.slice('00-'.length) === `${name}.md`)
    const stem = `${String(at + 1).padStart(2, '0')}-${name}`
    files.set(`${stem}.md`, newTexts[name] ?? readFileSync(join(folder, oldFile!), 'utf8'))
    if (at < lessons.length - 1) files.set(`${stem}.diff`, diffText(chapter, base, text))
  }
  writeFiles(folder, files)
  const replaced = oldFiles.flatMap((file) => [file, file.replace(/\.md$/, '.diff')]).filter((file) => !files.has(file))
  for (const file of replaced) rmSync(join(folder, file), { force: true })
}

function putOnWorkbench(root: string, chapter: Chapter, notes: Notes): void {
  const folder = workbenchOf(chapter)
  rmSync(join(root, folder), { recursive: true, force: true })
  const files = notes.versions.map(({ text }, at) => [checkpointFile(folder, at), text] as const)
  writeFiles(root, [...files, [`${folder}.json`, JSON.stringify(notes)]])
}

function readNotes(root: string, chapter: Chapter): Notes | undefined {
  const path = join(root, `${workbenchOf(chapter)}.json`)
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined
}

function isCheckpoint(file: string): boolean {
  return /^\d\d\.ts$/.test(file)
}
