import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { bundle } from '#loading/bundle.mjs'
import { describeLoadError } from './load-error.ts'

it("begins with the learner's file if it lacks a function that our code imports", async () => {
  const file = 'labs/03-scheduler/src/filters/ports.ts'
  const stdin = { contents: `export { gone } from './${file}'`, resolveDir: repositoryRoot }
  const error = await bundle({ runsIn: 'node', stdin, absWorkingDir: repositoryRoot }).catch((thrown) => thrown)
  expect(describeLoadError(error)).toMatch(new RegExp(`^${file} does not export gone,.*put it back\\.$`))
})
