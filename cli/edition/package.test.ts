/** The package imports nothing that `files` in package.json leaves out. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { packedFiles } from '#authoring/gate/packed-files.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { COMMANDS, FOR_MAINTAINERS } from '../launch/command-list.mjs'
import { createImportGraph } from './import-graph.ts'
import { workshopFiles } from './workshop-files.ts'

const FOR_AUTHORS = /^(extras\/[^/]+\/)?(authoring|tests)\//

it('the package has all files that its files import, and no tests of the kit itself', () => {
  const packed = packedFiles(root)
  // A lab's own files are written into the workshop.
  const isStub = (path: string) => /^labs\/[^/]+\/src\//.test(path)
  const read = (path: string) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '')
  const loaded = createImportGraph(read).loadedBy(packed, true)
  const missing = [...loaded].filter((path) => !packed.includes(path) && !isStub(path))

  expect(missing.filter((path) => existsSync(join(root, path)))).toEqual([])
  expect(
    packed.filter((path) => /^(kit|checker|cli|extras).*\.test\.ts$/.test(path) || FOR_AUTHORS.test(path)),
  ).toEqual([])
  expect(packed).toContain('cli/bin.mjs')
  // package.json cannot import this list.
  const commands = COMMANDS.filter(({ file }) => packed.includes(file)).map(({ name }) => name)
  expect(FOR_MAINTAINERS.filter((command) => commands.includes(command))).toEqual(['test'])
})

it('a workshop that is made from a clone neither has nor needs authoring/ and tests/', () => {
  const paths = [...workshopFiles(root).keys()]
  const commands = paths.filter((path) => /^(cli|extras)\//.test(path) && !path.includes('.fixture.'))
  const loaded = createImportGraph((path) => readFileSync(join(root, path), 'utf8')).loadedBy(commands)
  expect(commands).toContain('cli/lab.ts')
  expect([...paths, ...loaded].filter((path) => FOR_AUTHORS.test(path))).toEqual([])
})

it('a workshop tells pnpm not to install the packages before each command', () => {
  expect(String(workshopFiles(root).get('pnpm-workspace.yaml'))).toMatch(/^verifyDepsBeforeRun: false$/m)
})
