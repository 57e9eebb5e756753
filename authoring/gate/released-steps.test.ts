/**
 * The last release's solutions pass each step that has not changed, and older ones still run. It needs git's history.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { RELEASES } from '#course/migrate/releases.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { sample } from '#testing/sampling.ts'
import { runForResults } from './command-line.ts'
import { hasRelease, stepsOf } from './released-labs.ts'
import type { SolvedStep } from './solved-steps.ts'

it('solutions of releases run, and the last pass all unchanged steps', { timeout: 0 }, async ({ skip }) => {
  // CI and the check of a step must not pass without this test.
  const maySkip = !process.env.CI && !isStepChosen()
  const hasHistory = RELEASES.every((release) => hasRelease(repositoryRoot, release))
  skip(maySkip && !hasHistory, 'this copy lacks the Git history of the releases')
  const labs = labsToCheck(readCatalog())
  const ids = labs.flatMap(({ steps }) => steps.map(({ id }) => id))
  const releases = sample(RELEASES, { of: 'releases', only: [RELEASES[0]!, RELEASES.at(-1)!] })
  const { results, stderr } = await runForResults<SolvedStep & { release: string }>(
    'green',
    '--released',
    ...releases,
    ...ids,
  )
  const steps = labs.flatMap((lab) => releases.flatMap((release) => stepsOf(release, lab)))
  expect(results.length, stderr).toBe(steps.length)
  expect(
    results.flatMap(({ step, release, problems }) => problems.map((each) => `${step} on ${release}: ${each}`)),
  ).toEqual([])
  if (isStepChosen()) return
  // The oldest release has other code than today's, so a comparison that skips everything is wrong.
  expect(results.filter(({ passed }) => passed > 0).length).toBeGreaterThan(50)
})
