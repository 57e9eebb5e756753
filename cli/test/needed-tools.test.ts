import { expect, it } from 'vitest'
import { neededTools } from './needed-tools.ts'

it.each([
  ['kit/core/api/quantity.test.ts', []],
  ['tests/released/later-day.wire.test.ts', ['faketime']],
  ['tests/guides/labs.docker.test.ts', ['docker', 'busybox', 'etcdctl']],
])('finds the tools of %s', (file, tools) => {
  expect(neededTools([file], ['docker', 'busybox', 'etcdctl', 'chromium', 'faketime'])).toEqual(tools)
})

it('finds a tool that only a helper names', () => {
  const file = 'tests/apiserver/kubectl/discovery.wire.test.ts'
  expect(neededTools([file], ['docker', 'kubectl'])).toEqual(['kubectl'])
})
