/**
 * The autograder, as Gradescope runs it. Its setup needs npm's registry.
 *
 * @module-tag slow
 * @module-tag network
 * @module-tag not-sampled
 */
import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { openPromise } from 'yauzl'
import { repositoryRoot } from '#kit/repository-root.ts'
import { autograderFor } from './autograder.ts'

async function unzip(archive: string, folder: string): Promise<void> {
  const zip = await openPromise(archive)
  for await (const entry of zip.eachEntry()) {
    const path = join(folder, entry.fileName)
    mkdirSync(dirname(path), { recursive: true })
    const mode = entry.externalFileAttributes >>> 16
    writeFileSync(path, await buffer(await zip.openReadStreamPromise(entry)), { mode })
  }
}

// npm decides itself when to give up.
it("installs its packages whatever npm's settings are, and gives right code its points", { timeout: 0 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'autograder-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'autograder.zip'), autograderFor(repositoryRoot, ['3.2']))
  await unzip(join(folder, 'autograder.zip'), join(folder, 'source'))
  const submitted = join(folder, 'submission/labs/03-scheduler/src')
  cpSync(join(repositoryRoot, 'solutions/03-scheduler'), submitted, { recursive: true })
  mkdirSync(join(folder, 'results'))
  const run = (script: string, settings = {}) =>
    promisify(execFile)(join(folder, 'source', script), { env: { ...process.env, AUTOGRADER: folder, ...settings } })

  await run('setup.sh', { npm_config_dry_run: 'true', npm_config_allow_scripts: 'tool' })
  const { stderr } = await run('run_autograder')

  expect(stderr).not.toContain('dependencies')
  const { tests } = JSON.parse(readFileSync(join(folder, 'results/results.json'), 'utf8'))
  expect(tests).toMatchObject([{ number: '3.2', status: 'passed' }])
})
