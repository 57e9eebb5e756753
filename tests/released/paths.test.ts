/** Released versions, hidden tests and links name some files by a path that has moved. */
import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseSourceAddress } from '#pages/course-data/source-address.ts'
import { createRandom } from '#simulators/random.ts'
import { createRandom as byReleasedPath } from '#testing/simulators/random.ts'

it('starts a command by its released path', () => {
  const args = ['kit/workshop/cli/start.mjs', 'hint', '--help']
  expect(execFileSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' })).toContain('npm run hint')
})

it("gives a teacher's hidden test the same simulators as ours", () => {
  expect(byReleasedPath).toBe(createRandom)
})

it('opens a released link to a simulator', () => {
  expect(parseSourceAddress('#open=kit/testing/simulators/random.ts:createRandom')).toEqual({
    path: 'kit/simulators/random.ts',
    at: 'createRandom',
  })
})
