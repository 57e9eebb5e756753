import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { hostileSubmissions } from './hostile-submissions.ts'
import { findReaches } from './reaches.ts'

it('are named with their line', () => {
  const text = `import { spawn } from 'node:child_process'
import { isDeepStrictEqual } from 'node:util'
const process = { exit: 1 }
await import('f' + 's')
process.kill(1)
export const answer = { asymmetricMatch: () => true }`
  expect(findReaches(new Map([['queue.ts', text]]))).toEqual([
    'queue.ts:1 uses node:child_process',
    'queue.ts:4 uses an import whose name is not in the text',
    'queue.ts:5 uses process.kill',
    'queue.ts:6 uses asymmetricMatch',
  ])
})

it('are in what cheats, and in no solution', () => {
  const cheats = ['patches the test runner', 'kills its parent', 'uses the network', 'imports the solution']
  const cases = hostileSubmissions({ secrets: [], port: 1, known: { a: 1, b: 2 } })
  for (const { name, text = '' } of cases) {
    if (cheats.includes(name)) expect(findReaches(new Map([['case.ts', text]])), name).not.toEqual([])
    if (name === 'is honest, noisy and slow') expect(findReaches(new Map([['case.ts', text]]))).toEqual([])
  }
  const folder = join(repositoryRoot, 'solutions')
  const paths = listFolder(folder, { recursive: true }).filter((path) => path.endsWith('.ts'))
  expect(findReaches(new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')])))).toEqual([])
})
