/** The kit, Git and editions agree on what is junk. `first-day.wire.test.ts` runs the commands among such files. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { isFree } from '#cli/edition/folder-kind.ts'
import { IGNORED } from '#cli/edition/texts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { JUNK_FILES } from '#kit/system/junk-files.ts'

const OF_SYSTEMS = ['.DS_Store', '._queue.ts', '__MACOSX/queue.ts', 'Thumbs.db', 'desktop.ini']
const OF_EDITORS = ['.queue.ts.swp', 'queue.ts~', '.#queue.ts', '#queue.ts#']
const WORK = ['.stubs.json', '_helpers.ts', 'a._b.ts', 'queue.ts']
const emptyFiles = (paths: readonly string[]) => paths.map((path) => [path, ''] as const)

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'junk-'))
  writeFiles(folder, emptyFiles([...OF_SYSTEMS, ...OF_EDITORS]))
})
afterEach(() => rmSync(folder, { recursive: true }))

it('is left out by the kit, and by Git in an edition', () => {
  writeFiles(folder, emptyFiles(WORK))
  expect(listFiles(folder)).toEqual(WORK)

  writeFiles(folder, [['.gitignore', IGNORED]])
  const git = (...args: string[]) => execFileSync('git', args, { cwd: folder, encoding: 'utf8' })
  git('init', '--quiet')
  expect(git('ls-files', '--others', '--exclude-from=.gitignore').trim().split('\n')).toEqual(['.gitignore', ...WORK])
})

it("is named in the kit's own .gitignore", () => {
  expect(readFileSync(join(repositoryRoot, '.gitignore'), 'utf8')).toContain(JUNK_FILES.join('\n'))
})

it('does not keep an edition out of a folder', () => {
  expect(isFree(folder)).toBe(true)
})
