/**
 * The incidents of an edition, as a student has it.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { writeEditionOfLab3 } from '#cli/edition/test-edition.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf } from '../start.ts'

it('has the same incidents, although they are packed', async ({ onTestFinished }) => {
  const { folder, remove } = await writeEditionOfLab3()
  onTestFinished(remove)
  const program = `import { INCIDENTS } from '#incidents/list.ts'
      import { scenarioOf } from '#incidents/start.ts'
      console.log(JSON.stringify(INCIDENTS.map((incident) => scenarioOf(incident, 5))))`
  const args = ['--import', './kit/loading/register.mjs', '--input-type=module', '-e', program]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder })
  expect(stdout.trim()).toBe(JSON.stringify(INCIDENTS.map((incident) => scenarioOf(incident, 5))))
})
