/**
 * `npm run green -- [3 | 3.2] [--parts | --released] [--json]`: does every step turn green while
 * others are not written?
 *
 * For people who write steps; the slow tests run it, too.
 *
 * With --parts, the parts of a step are written one after the other. Correct code must not fail a test just because
 * another part is missing.
 *
 * With --released, the solutions of earlier releases run with the tests of this version. Those of the last release must
 * pass each step that `lab.yaml` does not mark as changed. Older ones may fail a test, but must still load and run.
 * A step does not run if its tests would load the same code as with today's solution, or with a newer release.
 * To check only some releases, name their commits as in `kit/course/migrate/releases.ts`.
 */

import { parseArgs } from 'node:util'
import { runBegunSteps } from '#authoring/gate/begun-steps.ts'
import { migrateReleases, withoutExpectedFailures } from '#authoring/gate/released-labs.ts'
import { runHalves, runSolved, type SolvedStep } from '#authoring/gate/solved-steps.ts'
import { readCatalog } from '#course/catalog.ts'
import { RELEASES } from '#course/migrate/releases.ts'
import { stepFilter } from '#course/runner/session/selection.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      json: { type: 'boolean', default: false },
      parts: { type: 'boolean', default: false },
      released: { type: 'boolean', default: false },
    },
  })
  const catalog = readCatalog()
  const named = values.released ? RELEASES.filter((release) => positionals.includes(release)) : []
  const stepWords = positionals.filter((word) => !named.some((release) => release === word))
  const chosen = stepFilter(catalog, stepWords)
  const labs = catalog.filter(({ steps }) => steps.some(chosen))
  let isRight = true
  let checked = 0
  const report = (result: Omit<SolvedStep, 'failedTests'> & { release?: string }, when = '') => {
    const { step, passed, problems } = result
    checked++
    isRight &&= problems.length === 0
    if (values.json) console.log(JSON.stringify(result))
    else console.log(`${step.padEnd(5)} ${[`${passed} tests pass${when}`, ...problems].join('\n      ')}`)
  }
  if (values.parts) {
    await runBegunSteps(repositoryRoot, labs, chosen, true, (result) => report(result, ` after ${result.part}`))
  } else if (!values.released) {
    await runHalves(repositoryRoot, labs, chosen, (result) => report(result))
  } else {
    const withChosenSteps = labs.map((lab) => ({ ...lab, steps: lab.steps.filter(chosen) }))
    const releases = named.length > 0 ? named : RELEASES
    for (const { release, tree, steps } of migrateReleases(repositoryRoot, withChosenSteps, releases)) {
      if (!tree) {
        console.error(`Release ${release} is not in this clone. To get it: git fetch --unshallow`)
        isRight = false
        continue
      }
      for (const { step, sameAs } of steps) {
        if (!sameAs) continue
        checked++
        if (values.json) console.log(JSON.stringify({ step: step.id, passed: 0, problems: [], release, sameAs }))
        else console.log(`${step.id.padEnd(5)} has the same code on ${release} as on ${sameAs}`)
      }
      const differing = steps.filter(({ sameAs }) => !sameAs).map(({ step }) => step)
      const solved = labs.map((lab) => ({ lab, steps: lab.steps.filter((step) => differing.includes(step)) }))
      await runSolved(tree.root, solved, (result) => {
        const step = differing.find(({ id }) => id === result.step)!
        report({ ...withoutExpectedFailures(result, step, release), release }, ` as solved on ${release}`)
      })
    }
  }
  if (checked === 0) console.error('Nothing was checked: no such step has tests of this kind.')
  return isRight && checked > 0 ? 0 : 1
}
