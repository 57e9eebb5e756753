/**
 * Solutions stand in for files that are not finished, so that a step can earn its points whatever comes before it. The files of the steps that
 * are judged stay as they were submitted. A whole component gets the solutions of all other files, finished or not.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import type { LabPart } from '#course/runner/parts/written-parts.ts'

/**
 * @param root a pristine tree
 * @param parts as the submission has them
 * @returns puts the submitted files back
 */
export function completeLab(root: string, lab: Lab, parts: readonly LabPart[], judged: readonly Step[]): () => void {
  const own = new Set(judged.flatMap(({ files }) => files.map((path) => `labs/${lab.name}/src/${path}`)))
  const isWhole = judged.some(({ whole }) => whole)
  const replaced = new Set(parts.flatMap(({ file, written }) => ((written && !isWhole) || own.has(file) ? [] : [file])))
  const submitted = [...replaced].map((file) => {
    const path = join(root, file)
    const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
    writeFileSync(path, readFileSync(join(root, file.replace(/^labs\/([^/]+)\/src\//, 'solutions/$1/'))))
    return { path, text }
  })
  return () => {
    for (const { path, text } of submitted) writeFileSync(path, text)
  }
}
