import { expect, it } from 'vitest'
import { shownPath } from './shown-path.ts'

it.each([
  ['terminals/playground/kit/examples/hello.yaml', 'kit/examples/hello.yaml'],
  ['shop/shop-1/shop.yaml', 'shop.yaml'],
  ['incidents/crash-loop/2/terminal/build.log', 'build.log'],
  ['incidents/monday/2/shop.yaml', 'shop.yaml'],
  ['incidents/lost-pods/2/code/03-scheduler/cache.ts', '03-scheduler/cache.ts'],
  ['puzzles/6.2', 'Your lines'],
  ['labs/03-scheduler/src/cache.ts', 'labs/03-scheduler/src/cache.ts'],
])('shows %s as %s', (path, shown) => {
  expect(shownPath(path)).toBe(shown)
})
