/** Sorts the tests of a step into the groups that earn partial credit. */
import type { TestOutcome } from '#course/runner/outcomes/outcome.ts'
import type { TestGroup } from '../shared/results.ts'

/** A test outside any `describe` is a group of its own. */
export function groupTests(tests: readonly TestOutcome[]): TestGroup[] {
  const groups = new Map<string, boolean>()
  for (const { title, state } of tests) {
    const name = title.split(': ', 1)[0]!
    groups.set(name, state === 'passed' && groups.get(name) !== false)
  }
  return [...groups].map(([name, passed]) => ({ name, passed }))
}
