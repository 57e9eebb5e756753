/** An update runs the new version's code with the packages of the previous version, so it cannot use a new package. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createImportGraph } from './import-graph.ts'

it('updates a clone and an edition with packages that each release has', () => {
  const graph = createImportGraph((path) => readFileSync(join(repositoryRoot, path), 'utf8'))
  const imports = [...graph.loadedBy(['cli/update/main.ts', 'cli/edition/take-edition.ts'])].flatMap(graph.importsOf)
  const packages = imports.filter(({ to, isPackage, isType }) => isPackage && !isType && !to.startsWith('node:'))
  expect(new Set(packages.map(({ to }) => to))).toEqual(new Set(['js-yaml', 'magic-string', 'oxc-parser']))
})
