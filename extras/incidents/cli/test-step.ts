/** Lets the checker run the tests of a step on the player's code. An edition has no checker, so it is not imported. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { repositoryRoot as root } from '#kit/repository-root.ts'

/** @param code the files that differ from the solutions, by paths such as `03-scheduler/cache.ts` */
export async function testStep(
  step: string,
  code: Readonly<Record<string, string>>,
  rules: number,
): Promise<{ status: string; detail: string }> {
  const loader = pathToFileURL(join(root, 'kit/loading/register.mjs')).href
  const program = join(root, 'extras/incidents/grading/test-step-program.ts')
  const running = promisify(execFile)(process.execPath, ['--import', loader, program], { cwd: root })
  running.child.stdin!.end(JSON.stringify({ step, repair: { code, rules } }))
  return JSON.parse((await running).stdout)
}
