/** Clients write flags in a query in different ways: Go's `stdin=true`, Python's `stdin=True`. */
import { expect, it } from 'vitest'
import { kubeletStream } from '#apiserver/given/subresources/kubelet-stream.ts'
import { isTrue } from '#apiserver/request-info.ts'

it.each([
  ['true', true],
  ['True', true],
  ['1', true],
  ['', true],
  ['yes', true],
  ['false', false],
  ['False', false],
  ['FALSE', false],
  ['0', false],
  [undefined, false],
])('a flag with the value %j is %s', (value, expected) => {
  expect(isTrue(value === undefined ? undefined : [value])).toBe(expected)
})

it('reach the kubelet as it wants them', () => {
  const pod = { metadata: { name: 'web', namespace: 'default' }, spec: { containers: [{ name: 'main' }] } }
  const node = { metadata: { name: 'node-1' }, status: { addresses: [{ type: 'InternalIP', address: '127.0.0.1' }] } }
  const queryOf = (operation: 'exec' | 'log', query: Record<string, readonly string[]>) =>
    kubeletStream(operation, pod, node, query).query
  expect(
    queryOf('exec', { command: ['ls'], stdout: ['True'], stderr: ['true'], stdin: ['False'], tty: ['0'] }),
  ).toEqual({
    command: ['ls'],
    output: ['1'],
    error: ['1'],
  })
  expect(queryOf('log', { follow: ['True'], previous: ['False'], tailLines: ['5'] })).toEqual({
    follow: ['true'],
    tailLines: ['5'],
  })
})
