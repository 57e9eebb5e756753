import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { KIT_FOLDERS, kitFoldersIn, listKitFiles } from './kit-folders.ts'
import { repositoryRoot } from './repository-root.ts'

it('lists folders that the kit has, and their files by the path from the root', () => {
  expect(kitFoldersIn(repositoryRoot)).toEqual(KIT_FOLDERS)
  expect(listKitFiles(repositoryRoot, 'kit/core')).toContain('kit/core/kit-folders.ts')
})

it('fails if a folder is missing', () => {
  const root = mkdtempSync(join(tmpdir(), 'kit-folders-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const folder of KIT_FOLDERS.filter((each) => each !== 'kit')) mkdirSync(join(root, folder))
  expect(() => kitFoldersIn(root)).toThrow('it has no folder kit.')
  expect(() => listKitFiles(root, 'kit/core')).toThrow('it has no folder kit/core.')
})
