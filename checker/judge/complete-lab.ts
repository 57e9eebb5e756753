/**
 * Which code a round of tests runs. Our solutions stand in for some of a submission's files and parts, so that a step can
 * earn its points whatever comes before it.
 */
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { withOurParts } from '#course/runner/parts/right-parts.ts'
import type { LabPart } from '#course/runner/parts/written-parts.ts'
import type { Task } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'

/** The files of a lab's `src`, by path from the root. */
export type LabTexts = ReadonlyMap<string, string>

/**
 * Files that are not finished are ours, unless they belong to a step that is judged. A whole component gets our version of
 * all other files.
 *
 * @param parts as the submission has them
 */
export function completeLab(own: LabTexts, lab: Lab, parts: readonly LabPart[], judged: readonly Step[]): LabTexts {
  const kept = new Set(judged.flatMap(({ files }) => files.map((path) => `labs/${lab.name}/src/${path}`)))
  const isWhole = judged.some(({ whole }) => whole)
  const replaced = parts.filter(({ file, written }) => (!written || isWhole) && !kept.has(file))
  return new Map([...own, ...replaced.map(({ file }) => [file, readOurs(solutionFile(file))] as const)])
}

/** Undefined if the submission lacks one of the parts that are to stay its own. */
export function replaceParts(
  texts: LabTexts,
  replaced: readonly Task[],
  kept: readonly Pick<Task, 'symbol' | 'file'>[],
): LabTexts | undefined {
  // The submission cannot know the names of our helpers.
  const suffix = `$${randomBytes(8).toString('hex')}`
  const mixed = withOurParts(replaced, kept, (path) => texts.get(path) ?? readOurs(path), suffix)
  return mixed && new Map([...texts, ...mixed])
}

function readOurs(path: string): string {
  return readFileSync(join(repositoryRoot, path), 'utf8')
}
