/** The update of a released version starts the new version through `kit/workshop/`. */
import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'

it('starts a command by the path that updates use', () => {
  const args = ['kit/workshop/cli/start.mjs', 'hint', '--help']
  expect(execFileSync(process.execPath, args, { cwd: repositoryRoot, encoding: 'utf8' })).toContain('npm run hint')
})
