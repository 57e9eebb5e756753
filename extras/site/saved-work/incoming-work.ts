/**
 * Decides what becomes of the files of a download when they meet the learner's own, in a page or in a folder.
 *
 * The incoming file wins, unless that would throw the learner back: a stub never replaces work, neither as a whole file
 * nor as a single function, and a chapter's file does not replace one that has passed more lessons, or the
 * chapter's step. Files from an older version are first migrated into today's stubs, as `npm run update` would migrate
 * them.
 */

import type { LessonRecords } from '#lessons/engine/record.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import type { SavedFile, Texts } from '../course-data/lab-data.ts'
import { isOutdated } from './is-outdated.ts'
import type { MigratedWork, WorkToMigrate } from './migrate-work.ts'

export interface Work {
  readonly texts: Texts
  /** Undefined for single files, which come without a record. */
  readonly records: LessonRecords | undefined
  /** The ids of the steps that have passed, perhaps with earlier texts. */
  readonly passedSteps: readonly string[]
}

/** What is known about the file of a chapter. */
export interface ChapterFile {
  readonly file: string
  readonly startFile: string
  readonly lessonIds: readonly string[]
  /** The step that tests the finished file. To pass it is as good as to pass all lessons. */
  readonly step: string
}

export interface Surroundings {
  readonly stubs: Texts
  /** The stubs that the incoming files began with, as far as they are known. */
  readonly beginnings?: Texts
  readonly exports?: WorkToMigrate['exports']
  readonly chapters: readonly ChapterFile[]
  /** Merges function by function. It needs a parser, so a page runs it in a Worker. */
  migrate(work: WorkToMigrate): Promise<MigratedWork>
}

export interface MergedWork {
  /** The texts to write. */
  readonly taken: Texts
  /** The paths at which the learner's own file stays. */
  readonly refused: readonly string[]
  /** A sentence about each file that is not simply taken. */
  readonly notes: readonly string[]
}

export async function mergeWork(own: Work, incoming: Work, around: Surroundings): Promise<MergedWork> {
  const taken: Record<string, string> = {}
  const refused: string[] = []
  const migrated = await migrateOlderFiles(incoming.texts, around)
  const notes = [...migrated.notes]
  for (const [path, text] of Object.entries({ ...incoming.texts, ...migrated.texts })) {
    const mine = own.texts[path]
    const stub = around.stubs[path]
    const isGivenNow = stub === undefined && around.beginnings?.[path] !== undefined && !(path in migrated.texts)
    if (isGivenNow) {
      if (text !== around.beginnings?.[path]) notes.push(`${path} is not taken, because the kit now provides it.`)
      continue
    }
    if (mine === undefined || mine === stub || mine === text) {
      taken[path] = text
      continue
    }
    const chapter = around.chapters.find(({ file }) => file === path)
    const reason = whyOwnStays(mine, text, stub, chapter) ?? whyOwnIsFurther(own, incoming, chapter)
    const merged = reason ? undefined : await withOwnParts(path, mine, text, around)
    if (merged === undefined) {
      refused.push(path)
      notes.push(`${path} stays as it is, because ${reason ?? 'it has functions that the other version lacks'}.`)
      continue
    }
    taken[path] = merged
    if (merged !== text)
      notes.push(`${path} is merged: your code is kept where the imported file has unwritten functions.`)
  }
  return { taken, refused, notes }
}

/** A file does not say from which stub it began. If it has other parts to write, it was an unknown, older one: ''. */
export function guessBeginning(text: string, stub: string): string {
  const symbols = unwrittenParts(stub).map(({ symbol }) => symbol)
  const hasAllParts = symbols.every((symbol) => text.includes(symbol.split('.').at(-1)!))
  const hasNoOthers = unwrittenParts(text).every(({ symbol }) => symbols.includes(symbol))
  return hasAllParts && hasNoOthers ? stub : ''
}

async function migrateOlderFiles(texts: Texts, around: Surroundings): Promise<MigratedWork> {
  const { stubs, beginnings = {}, exports = [], chapters } = around
  const files: Record<string, SavedFile> = {}
  for (const [path, text] of Object.entries(texts)) {
    const stub = stubs[path]
    if (stub === undefined && path.endsWith('.ts')) files[path] = { text, stub: beginnings[path] ?? '' }
    // The lessons bring a chapter's file up to date.
    if (stub === undefined || chapters.some(({ file }) => file === path)) continue
    const known = beginnings[path] ?? stub
    files[path] = { text, stub: known === stub ? guessBeginning(text, stub) : known }
  }
  const isCurrent = Object.entries(files).every(([path, file]) => !isOutdated(file, stubs[path]))
  return isCurrent ? { texts: {}, notes: [] } : around.migrate({ files, stubs, exports })
}

function whyOwnStays(mine: string, text: string, stub?: string, chapter?: ChapterFile): string | undefined {
  const isEmpty = stub !== undefined && lostParts(mine, text).length > 0 && lostParts(text, stub).length === 0
  if (text === stub || isEmpty) return 'the other version is only a stub'
  return text === chapter?.startFile ? 'the other version is only the start file' : undefined
}

function whyOwnIsFurther(own: Work, incoming: Work, chapter: ChapterFile | undefined): string | undefined {
  if (!chapter || !incoming.records) return undefined
  const furthest = ({ records, passedSteps }: Work) =>
    chapter.lessonIds.findLastIndex((id) => records?.[id]?.passed || passedSteps.includes(chapter.step))
  return furthest(own) > furthest(incoming) ? 'it is further on in its chapter' : undefined
}

/** The incoming text, with the parts that only the learner's own has written. Undefined if they cannot be merged. */
async function withOwnParts(
  path: string,
  mine: string,
  text: string,
  around: Surroundings,
): Promise<string | undefined> {
  const stub = around.stubs[path]
  const losesNoPart = lostParts(mine, text).length === 0
  // Only a merge tells whether the learner has written a chore anew.
  if (stub === undefined || (losesNoPart && !stub.includes('@written'))) return text
  // To the merge, the learner's own version is a newer stub, which has these parts written.
  const work = { files: { [path]: { text, stub } }, stubs: { [path]: mine }, exports: [] }
  // It throws if that version has a syntax error.
  const merged = (await around.migrate(work).catch(() => undefined))?.texts[path]
  if (merged === undefined) return losesNoPart ? text : undefined
  return lostParts(mine, merged).length === 0 ? merged : undefined
}

/** The parts that are written in one text, and not in the one that would replace it. */
function lostParts(text: string, replacement: string): string[] {
  const unwritten = new Set(unwrittenParts(text).map(({ symbol }) => symbol))
  const isWritten = (symbol: string) => !unwritten.has(symbol) && text.includes(symbol.split('.').at(-1)!)
  return unwrittenParts(replacement)
    .map(({ symbol }) => symbol)
    .filter(isWritten)
}
