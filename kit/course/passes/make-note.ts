/**
 * Chooses the files that a pass note is about. The files of other steps are not among them: a mistake there cannot fail
 * this step, so the note stays true while the learner works on the next one, unless the two steps share a file.
 */
import { join } from 'pathe'
import { specifiersIn, withEnding } from '#loading/import-endings.ts'
import type { Step } from '../catalog.ts'
import { hashOfCode, hashOfUnformatted, type PassNote } from './pass-note.ts'

export type NotedStep = Pick<Step, 'id' | 'files'>

/**
 * @param labSteps all steps of the lab
 * @param texts the lab's code, by path under `src`
 */
export function makeNote(
  step: NotedStep,
  labSteps: readonly NotedStep[],
  texts: ReadonlyMap<string, string>,
): PassNote {
  const isHelper = (path: string) => texts.has(path) && labSteps.every(({ files }) => !files.includes(path))
  const paths = new Set(step.files)
  // The set grows while it is read.
  for (const path of paths) {
    const targetOf = (specifier: string) =>
      specifier.startsWith('.') ? join(path, '..', specifier) : specifier.replace(/^#\w+\//, '')
    for (const specifier of specifiersIn(texts.get(path) ?? '')) {
      const target = targetOf(withEnding(specifier, (each) => texts.has(targetOf(each))))
      if (isHelper(target)) paths.add(target)
    }
  }
  const hashesBy = (hash: (text: string) => string) =>
    Object.fromEntries([...paths].map((path) => [path, hash(texts.get(path) ?? '')]))
  return { step: step.id, files: hashesBy(hashOfCode), unformatted: hashesBy(hashOfUnformatted) }
}
