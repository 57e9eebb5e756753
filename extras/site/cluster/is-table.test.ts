import { expect, it } from 'vitest'
import { isTable } from './is-table.ts'

it.each([
  [true, 'NAMESPACE   NAME   PORT(S)\ndefault     web    80/TCP\n'],
  [true, 'LAST SEEN   TYPE     REASON\n'],
  [true, 'deployment.apps/web\nREVISION  CHANGE-CAUSE\n'],
  [true, 'web-1   1/1     Running   0          5s\n'],
  [false, 'Name:             web-1\nNamespace:        default\n'],
  [false, 'apiVersion: v1\nkind: Pod\n'],
  [false, 'deployment.apps/web scaled\n'],
])('is %s for %j', (expected, output) => {
  expect(isTable(output)).toBe(expected)
})
