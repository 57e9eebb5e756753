/**
 * The README's first block, in a real zsh with its default options, as on a Mac.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { describeWith } from '#testing/tools.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'

/** Through standard input, because `zsh -c` allows comments. A detached zsh leaves the terminal of the tests alone. */
function paste(commands: string, cwd: string) {
  const env = { ...outsideOfTests(), NO_COLOR: '1', npm_config_update_notifier: 'false' }
  const options = { cwd, env, input: commands, encoding: 'utf8', detached: true } as const
  return spawnSync('zsh', ['--no-rcs', '--interactive'], options)
}

describeWith(['zsh'], 'an interactive zsh', () => {
  it('passes a comment on to the command', () => {
    expect(paste('echo one # two\n', repositoryRoot).stdout).toBe('one # two\n')
  })

  it("names the file to edit after the README's first block", () => {
    const root = createLearnersCopy()
    onTestFinished(() => rmSync(root, { recursive: true, force: true }))
    const [, block] = readFileSync(join(repositoryRoot, 'README.md'), 'utf8').split(/^```.*\n/m)
    const { stdout, stderr } = paste(block!, root)
    expect(stdout, stderr).toContain('labs/03-scheduler/src/filters/resources.ts')
  })
})
