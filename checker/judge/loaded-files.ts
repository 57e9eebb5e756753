/**
 * The files that a step's tests may load. A step that loads no work of another step needs no second run, which would
 * take seconds of its lab's time limit. Each string that looks like an import counts, so the answer errs on the safe side.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, posix, relative } from 'node:path'
import type { LabTexts } from '#course/runner/parts/judged-code.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { LAB_OF, withSlashes } from '#loading/component-sources.ts'
import { solutionFile } from '#loading/whose-file.ts'

const SPECIFIER = /(?<=['"`])[.#][^'"`\n]{1,300}(?=['"`])/g
const { resolve } = createRequire(join(root, 'package.json'))

/** All paths are from the root. A file of the submission is listed under the path of its solution. */
export function filesLoadedBy(tests: readonly string[], own: LabTexts): Set<string> {
  const submitted = new Map([...own].map(([path, text]) => [solutionFile(path), text]))
  const loaded = new Set(tests)
  // The set grows while it is read.
  for (const path of loaded) {
    // Our code may stand in for some parts of a submitted file, so the imports of both count.
    for (const [specifier] of `${submitted.get(path) ?? ''}\n${readOurs(path)}`.matchAll(SPECIFIER)) {
      const target = specifier.startsWith('.') ? posix.join(path, '..', specifier) : fileOfAlias(specifier)
      if (target.endsWith('.ts') && !target.startsWith('..')) loaded.add(solutionFile(target))
    }
  }
  return loaded
}

function fileOfAlias(specifier: string): string {
  // A file that only the submission has is unknown to Node.
  const [, component = '', path] = /^#(\w+)\/(?!given\/)(.+)$/.exec(specifier) ?? []
  const lab = Object.entries(LAB_OF).find(([name]) => name === component)?.[1]
  if (lab) return posix.join('solutions', lab, path!)
  try {
    return withSlashes(relative(root, resolve(specifier)))
  } catch {
    return ''
  }
}

function readOurs(path: string): string {
  try {
    return readFileSync(join(root, path), 'utf8')
  } catch {
    return ''
  }
}
