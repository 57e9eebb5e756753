/** Patches and selectors that look wrong, with the answers of kube-apiserver 1.32. */
import { describe, expect, it } from 'vitest'
import { applyJsonPatch } from '#apiserver/given/patch/json-patch.ts'
import type { JsonMap } from '#apiserver/patch/merge-patch.ts'
import { parseLabelSelector } from '#apiserver/selectors/label-selector.ts'

describe('a JSON patch', () => {
  const target = { list: [1, 2], ports: [{ port: 80 }], map: {} }

  it.each<[JsonMap, JsonMap]>([
    [{ op: 'replace', path: '/ports/0/nodePort', value: 30080 }, { ports: [{ port: 80, nodePort: 30080 }] }],
    [{ op: 'replace', path: '/ports/-1/port', value: 81 }, { ports: [{ port: 81 }] }],
    [{ op: 'replace', path: '/list/-1', value: 3 }, { list: [1, 3] }],
    [{ op: 'test', path: '/map/a', value: null }, {}],
    [{ op: 'add', path: '/list/-1', value: 3 }, { list: [1, 2, 3] }],
    [{ op: 'add', path: '/list/-3', value: 3 }, { list: [3, 1, 2] }],
    [{ op: 'add', path: '/map/-1', value: 3 }, { map: { '-1': 3 } }],
    [{ op: 'remove', path: '/list/-2' }, { list: [2] }],
    [{ op: 'copy', from: '/list/-1', path: '/map/a' }, { map: { a: 2 } }],
    [{ op: 'copy', from: '/list/0', path: '/list/-1' }, { list: [1, 2, 1] }],
    [{ op: 'move', from: '/list/1', path: '/list/-2' }, { list: [2, 1] }],
  ])('applies %j', (operation, changed) => {
    expect(applyJsonPatch(target, [operation])).toEqual({ ...target, ...changed })
  })

  it.each<JsonMap>([
    { op: 'replace', path: '/missing/a', value: 3 },
    { op: 'replace', path: '/list/2', value: 3 },
    { op: 'test', path: '/map/a', value: 1 },
    { op: 'test', path: '/missing/a', value: null },
    { op: 'add', path: '/list/-4', value: 3 },
    { op: 'remove', path: '/list/-3' },
    { op: 'remove', path: '/map/a' },
  ])('refuses %j', (operation) => {
    expect(() => applyJsonPatch(target, [operation])).toThrow('the server rejected our request')
  })
})

// The comments of step 2.6 leave these selectors open, so its tests do not have them.
it.each([
  ['a in ()', ['']],
  ['a in (x,)', ['x', '']],
  ['a in (x,,y)', ['x', '', 'y']],
])('the selector %s has an empty value', (text, values) => {
  expect(parseLabelSelector(text)).toEqual([{ key: 'a', operator: 'in', values }])
})
