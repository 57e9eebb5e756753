/** Some imports work at home, but not in the checker's sandbox. A learner must hear of them before handing in. */
import { join } from 'node:path'
import { mayImport } from '#loading/allowed-imports.ts'
import type { Lab } from '../../catalog.ts'
import { bindingsOf } from '../../stubs/import-text.ts'
import { readFiles } from '../../stubs/stub-tree.ts'

export function importWarnings(root: string, lab: Lab): string[] {
  const src = `labs/${lab.name}/src`
  const files = [...readFiles(join(root, src))].filter(([path]) => path.endsWith('.ts'))
  const refused = files.flatMap(([path, text]) =>
    bindingsOf(text)
      .filter(({ specifier, isType }) => !isType && !mayImport(specifier, path, lab.name))
      .map(({ specifier }) => `${path} imports ${specifier}`),
  )
  const advice = `Keep your helpers in TypeScript files in ${src}, and import them with the ending .ts.`
  return [...new Set(refused)].map((what) => `${what}, which can cost points when you hand it in. ${advice}`)
}
