/** What a learner's file may import when it is graded. The checker refuses the rest, and the terminal warns of it. */
import { isBuiltin } from 'node:module'
import { posix } from 'node:path'
import { LAB_OF } from './lab-of.ts'

/**
 * @param importer the path under the lab's `src`, written with `/`
 * @param lab its folder: `03-scheduler`
 */
export function mayImport(specifier: string, importer: string, lab: string): boolean {
  if (specifier.includes('\\')) return false
  if (specifier.startsWith('.')) {
    const src = `labs/${lab}/src/`
    const target = posix.join(src, importer, '..', specifier)
    const folders = [src, `labs/${lab}/given/`, 'kit/core/']
    return target.endsWith('.ts') && folders.some((folder) => target.startsWith(folder))
  }
  const component = Object.entries(LAB_OF).find(([, folder]) => folder === lab)?.[0]
  const isGiven = specifier.startsWith('#kit/') || specifier.startsWith(`#${component}/`)
  return isGiven ? !specifier.includes('..') : isBuiltin(specifier)
}
