/**
 * Whose code the tests judge:
 *
 *   npx vitest, an editor   the tests of the labs judge the learner's files, as in `npm run lab`, and their own tests run
 *   npm test                all tests judge the solutions
 *
 * With LAB_MINE ("3", "1,4", "all"), both use the learner's code of these labs, and the solutions of the others.
 *
 * A test file says in its head comment when it runs. `npm test` leaves out the files with the tag `slow`, and CI only
 * those that also have the tag `not-sampled`. `kit/testing/test-tags.ts` defines all tags.
 */

import { relative } from 'node:path'
import { defineConfig } from 'vitest/config'
import { readCatalog } from '#course/catalog.ts'
import { labProjects } from '#course/runner/testing/lab-projects.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine, withSlashes } from '#loading/component-sources.ts'
import { withKitTests } from '#testing/kit-projects.ts'
import { NO_MODULE_CACHE } from '#testing/no-module-cache.ts'

const isNpmTest = process.env.TEST_SOLUTIONS === '1'
const mine = parseMine(process.env.LAB_MINE || (isNpmTest ? '' : 'all'))
/** The labs whose tests run as in `npm run lab`. */
const ownLabs = isNpmTest ? [] : readCatalog().filter(({ number }) => mine.includes(number))
const ownProjects = labProjects(
  ownLabs.map((lab) => ({ lab, steps: lab.steps })),
  { root: withSlashes(repositoryRoot), isPlainVitest: true },
)

/** An editor lists all tests that it finds. So the kit's own are there only if the command asks for them. */
const namesKitTest = process.argv
  .slice(2)
  .some((arg) => /^(authoring|checker|cli|extras|kit|tests)([\\/]|$)/.test(relative(repositoryRoot, arg)))
const wantsKitTests = isNpmTest || Boolean(process.env.LAB_MINE) || namesKitTest

sayWhatIsJudged()

export default wantsKitTests
  ? withKitTests(ownLabs, ownProjects)
  : defineConfig({ test: { ...NO_MODULE_CACHE, projects: ownProjects } })

/** In a line, once: `npm test` loads this file three times. Standard output may belong to a reporter. */
function sayWhatIsJudged(): void {
  if (process.env.VITEST_JUDGED) return
  process.env.VITEST_JUDGED = 'told'
  if (process.env.LAB_MINE) {
    const labs = `lab${mine.length > 1 ? 's' : ''} ${mine.join(', ')}`
    console.error(`These tests judge your code of ${labs} (labs/*/src), and the solutions of the others.`)
  } else if (isNpmTest) {
    console.error('These tests judge the solutions. For the code that you write: npm run lab 3')
  } else {
    console.error('The tests of the labs judge your code (labs/*/src). npm run lab explains their failures.')
  }
}
