/**
 * Some imports, and changes to given code, work at home but not in the checker. A learner must hear of them before
 * handing in.
 */
import { join } from 'node:path'
import { parseSync } from 'oxc-parser'
import { counted } from '#kit/counted.ts'
import { mayImport } from '#loading/allowed-imports.ts'
import { pathOfImport, withEndingOnDisk } from '#loading/component-sources.ts'
import type { Lab } from '../../catalog.ts'
import { changedGivenFiles, readFiles } from '../../stubs/stub-tree.ts'
import { indent, wrap } from '../../terminal/layout.ts'
import type { Paint } from '../../terminal/paint.ts'
import { addedFiles } from './added-files.ts'

export function importWarningLines(root: string, lab: Lab, paint: Paint, width: number): string[] {
  return importWarnings(root, lab).flatMap((warning) => [...indent(wrap(warning, width - 4), 2).map(paint.open), ''])
}

export function importWarnings(root: string, lab: Lab): string[] {
  const src = `labs/${lab.name}/src`
  const files = [...readFiles(join(root, src))].filter(([path]) => path.endsWith('.ts'))
  const added = new Set(addedFiles(root, [`labs/${lab.name}/given`, 'kit/core']))
  const worksInChecker = (written: string, path: string) => {
    const specifier = withEndingOnDisk(written, `${src}/${path}`, root)
    return mayImport(specifier, path, lab.name) && !added.has(pathOfImport(specifier, `${src}/${path}`))
  }
  const refused = files.flatMap(([path, text]) =>
    loadedBy(text)
      .filter((specifier) => !worksInChecker(specifier, path))
      .map((specifier) => `${path} imports ${specifier}`),
  )
  const advice = `Keep your helpers in TypeScript files in ${src}.`
  const warnings = [...new Set(refused)].map((what) => `${what}, which can cost points when you hand it in. ${advice}`)
  const [changed, ...others] = changedGivenFiles(root, lab.name)
  if (!changed) return warnings
  const which = others.length > 0 ? `${changed} and ${counted(others.length, 'other file')}` : changed
  return [...warnings, `You have changed ${which}. Changes to given code are not graded, so undo them. ${advice}`]
}

/** The modules that a file loads when it runs. Imports of types do not count. */
function loadedBy(text: string): string[] {
  const { staticImports, staticExports, dynamicImports } = parseSync('file.ts', text).module
  const imports = staticImports.filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType))
  const exports = staticExports.flatMap(({ entries }) => entries).filter(({ isType }) => !isType)
  return [...imports, ...exports, ...dynamicImports]
    .flatMap(({ moduleRequest }) => (moduleRequest ? text.slice(moduleRequest.start, moduleRequest.end) : []))
    .filter((request) => /^['"]/.test(request))
    .map((request) => request.slice(1, -1))
}
