/**
 * Both trees type-check, and the source is formatted and free of lint.
 *
 * It is a slow test because it repeats `npm run typecheck` and `npm run lint`, which contributors run before a commit.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compareStubs, generateStubTree, labNames } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { FRUGAL, ONE_CHECKER } from './frugal-tsc.ts'

/** Runs a tool of node_modules and returns its messages. */
function complaints(tool: string, ...args: string[]): string {
  const result = spawnSync(join(root, 'node_modules', '.bin', tool), args, {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, ...FRUGAL, NO_COLOR: '1', FORCE_COLOR: undefined },
    shell: process.platform === 'win32',
  })
  return result.status === 0 ? '' : `${result.error ?? ''}${result.stdout}${result.stderr}`
}

/** Only committed stubs must type-check, not the work of learners. */
const editedByLearner =
  !process.env.CI && labNames(root).some((lab) => compareStubs(root, generateStubTree(root, lab)).edited.length > 0)

describe('the source', { timeout: 0 }, () => {
  it('type-checks with all solutions', () => {
    expect(complaints('tsc', ...ONE_CHECKER, '-p', 'tsconfig.json')).toBe('')
  })

  it.skipIf(editedByLearner)('type-checks with all stubs', () => {
    expect(complaints('tsc', ...ONE_CHECKER, '-p', 'labs')).toBe('')
  })

  it('type-checks what runs in a browser', () => {
    expect(complaints('tsc', ...ONE_CHECKER, '-p', 'tsconfig.browser.json')).toBe('')
  })

  it('is formatted and has no lint (npm run format)', () => {
    expect(complaints('biome', 'check', '.')).toBe('')
  })
})
