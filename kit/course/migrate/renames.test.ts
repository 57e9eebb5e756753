import { expect, it } from 'vitest'
import { withTodaysNames } from './renames.ts'

const RESULTS = "'#scheduler/given/filters/filter-result.ts'"

it.each([
  [`import { busy, FITS } from ${RESULTS}\nbusy()`, `import { unschedulable as busy, FITS } from ${RESULTS}\nbusy()`],
  [`import {\n  busy as full,\n} from ${RESULTS}`, `import {\n  unschedulable as full,\n} from ${RESULTS}`],
  [`export { busy } from ${RESULTS}`, `export { unschedulable as busy } from ${RESULTS}`],
  [`import * as is from ${RESULTS}\nis.busy(node.busy)`, `import * as is from ${RESULTS}\nis.unschedulable(node.busy)`],
  ['import { byChance } from "../given/rule-text"', 'import { withProbability as byChance } from "../given/rule-text"'],
  [
    'function podsToDelete(pods: readonly Stored<Pod>[], count: number) {}',
    'function podsToDelete(pods: readonly Stored<Pod>[], count: number, _neighbours?: readonly Stored<Pod>[]) {}',
  ],
  ['raft.officeTicks++', 'raft.leaderTicks++'],
])('renames once: %j', (before, after) => {
  expect(withTodaysNames(before)).toBe(after)
  expect(withTodaysNames(after)).toBe(after)
})

it.each(["import { busy } from './mine.ts'", "import { createControlLoop } from '#kit/client/control-loop.ts'"])(
  'leaves the same name from another file alone: %s',
  (text) => expect(withTodaysNames(text)).toBe(text),
)

it('copies a helper that the kit no longer has', () => {
  const text = withTodaysNames("import { unlessUnwritten } from './optional-steps.ts'\n")
  expect(text).toMatch(/^import { isNotImplemented } .*\nfunction unlessUnwritten/s)
  expect(withTodaysNames(text)).toBe(text)
})
