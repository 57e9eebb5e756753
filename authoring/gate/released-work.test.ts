/**
 * Solutions of a release are type-checked against the current given code.
 * `released-steps.test.ts` runs their steps. Both need git's history.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { RELEASES } from '#course/migrate/releases.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { sample } from '#testing/sampling.ts'
import { FRUGAL, ONE_CHECKER } from './frugal-tsc.ts'
import { migrateReleases } from './released-labs.ts'

const TSC = join(root, 'node_modules', 'typescript', 'bin', 'tsc')

const labs = labsToCheck(readCatalog())
/** From the folder `labs`. The compiler also checks all that these files import. */
const include = isStepChosen()
  ? labs.flatMap(({ name, steps }) => steps.flatMap(({ files }) => files.map((file) => `${name}/src/${file}`)))
  : ['.']

it('labs that were solved on a release type-check in this version', { timeout: 0 }, ({ skip }) => {
  // CI and the check of a step must not pass without this test.
  const maySkip = !process.env.CI && !isStepChosen()
  const sampledReleases = sample(RELEASES, { of: 'releases', only: [RELEASES[0]!, RELEASES.at(-1)!] })
  for (const { release, tree, steps } of migrateReleases(root, labs, sampledReleases)) {
    skip(maySkip && !tree, 'this copy lacks the Git history of the releases')
    if (!tree) throw new Error(`This copy lacks the release ${release}. Run git fetch --unshallow.`)
    if (steps.every(({ sameAs }) => sameAs)) continue
    const project = join(tree.root, 'labs', 'tsconfig.checked.json')
    writeFileSync(project, JSON.stringify({ extends: './tsconfig.json', include }))
    const { status, stdout } = spawnSync(process.execPath, [TSC, ...ONE_CHECKER, '-p', project], {
      cwd: tree.root,
      encoding: 'utf8',
      env: { ...process.env, ...FRUGAL },
    })
    expect.soft({ status, stdout }, `release ${release}`).toEqual({ status: 0, stdout: '' })
  }
})
