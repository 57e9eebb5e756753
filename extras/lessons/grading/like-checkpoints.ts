/**
 * Finds the submissions that are like a checkpoint, and shows them on the page of similar code. Lessons hand out their
 * checkpoints, so this is no sign of copying.
 */
import { basename } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import {
  type Author,
  type CopiedPair,
  collect,
  difference,
  findPairs,
  pairIfAlike,
  readGiven,
  readWork,
  runsIn,
} from '../../../checker/report/copies/compare-code.ts'
import { more, pairSection } from '../../../checker/report/copies-page.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import type { Chapter } from '../engine/lesson.ts'
import { readChapters } from '../engine/read-chapters.ts'

interface ChapterWithCheckpoints extends Chapter {
  /** The first one is the file with which the chapter starts. */
  readonly checkpoints: readonly string[]
}

const MAX_CHECKPOINTS = 500
const ABOUT_CHECKPOINTS = `<p>Lessons offer their checkpoints as help, and code that follows a lesson's text
closely is like its checkpoint, too. So this is no sign of copying. What students share with a checkpoint does not count
as shared between them.</p>`

export function chaptersOf(root: string, lab: Lab): ChapterWithCheckpoints[] {
  return readChapters(root)
    .filter((chapter) => chapter.lab === lab.name)
    .map((chapter) => ({ ...chapter, checkpoints: readCheckpoints(root, chapter) }))
}

/** Returns pairs of a student and a checkpoint, the most alike first. Rejects when the signal aborts the search. */
export function findLikeCheckpoints(
  root: string,
  labs: readonly Lab[],
  authors: readonly Author[],
  signal?: AbortSignal,
): Promise<CopiedPair[]> {
  return findPairs(labs, authors, signal, (lab) => {
    const chapters = chaptersOf(root, lab)
    const given = runsIn([...readGiven(root, lab), ...chapters.map(({ checkpoints }) => checkpoints[0]!)])
    return collect(chapters, signal, (chapter) => compareWithCheckpoints(lab, chapter, authors, given, signal))
  })
}

/** Returns HTML, which is empty without pairs. */
export function checkpointSection(pairs: readonly CopiedPair[]): string {
  if (pairs.length === 0) return ''
  const shown = pairs.slice(0, MAX_CHECKPOINTS).map(pairSection)
  const parts = ['<h2>Like a checkpoint</h2>', ABOUT_CHECKPOINTS, ...shown, more(pairs.length - shown.length, 'files')]
  return `<section>${parts.join('\n')}</section>`
}

/** Pairs each author with the checkpoint that is closest to their file, if the two are alike. */
function compareWithCheckpoints(
  lab: Lab,
  { id, file, checkpoints: texts }: ChapterWithCheckpoints,
  authors: readonly Author[],
  given: ReadonlySet<number>,
  signal?: AbortSignal,
): Promise<CopiedPair[]> {
  const checkpoints = texts.map((text, number) => {
    const name =
      number === texts.length - 1
        ? `the last checkpoint of "${id}", which is its solution`
        : `checkpoint ${number} of "${id}"`
    return readWork(name, [text], given)
  })
  // The code may have moved into files that the student has added.
  const ofOtherSteps = new Set(lab.steps.flatMap((step) => step.files).filter((path) => path !== basename(file)))
  return collect(authors, signal, ({ name, labs }): CopiedPair[] => {
    const files = [...(labs.get(lab.name) ?? [])].flatMap(([path, text]) => (ofOtherSteps.has(path) ? [] : [text]))
    const own = readWork(name, files, given)
    const [closest] = checkpoints
      .map((checkpoint) => {
        const shared = checkpoint.runs.size - difference(checkpoint.runs, own.runs).size
        return { checkpoint, shared, distance: checkpoint.runs.size + own.runs.size - 2 * shared }
      })
      .sort((a, b) => a.distance - b.distance)
    return pairIfAlike(lab, own, closest!.checkpoint, closest!.shared)
  })
}
