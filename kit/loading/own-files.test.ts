import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { listOwnFiles } from './own-files.ts'

// On Windows, only an administrator may link a file.
it.skipIf(process.platform === 'win32')('follows links, except those that lead nowhere or in a circle', () => {
  const root = mkdtempSync(join(tmpdir(), 'own-files-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const files = ['src/a.ts', 'src/a.test.ts', 'src/.#a.ts', 'elsewhere/b.ts']
  writeFiles(root, new Map(files.map((path) => [path, ''])))
  const links = {
    'linked.ts': '../elsewhere/b.ts',
    folder: '../elsewhere',
    'gone.ts': 'nothing',
    circle: '.',
    self: 'self',
  }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(root, 'src', name))
  expect(listOwnFiles(join(root, 'src'))).toEqual(['a.ts', 'folder/b.ts', 'linked.ts'])
  expect(listOwnFiles(join(root, 'src'), true)).toContain('a.test.ts')
  expect(listOwnFiles(join(root, 'missing'))).toEqual([])
})
