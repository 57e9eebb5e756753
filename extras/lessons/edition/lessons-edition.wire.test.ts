/**
 * The lessons of an edition, as a student has it.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { writeEditionOfLab3 } from '#cli/edition/test-edition.ts'

it('begins the first lesson with the start file, and offers no checkpoint', async ({ onTestFinished }) => {
  const { folder, run, remove } = await writeEditionOfLab3()
  onTestFinished(remove)
  expect(await run('lab')).toContain('the scheduler: npm run lab 3')
  const child = promisify(execFile)(process.execPath, ['cli/start.mjs', 'lesson'], { cwd: folder })
  child.child.stdin!.end()
  const { stdout } = await child.catch((failure: { stdout: string }) => failure)
  expect(stdout).toContain('Each save runs it')
  expect(stdout).not.toContain('take the checkpoint')
})
