import { expect, it } from 'vitest'
import type { Move } from '#simulation/moves.ts'
import { continues, describeWork, hasWork, isSameWork, parseClusterWork } from './cluster-work.ts'

const path = '/apis/apps/v1/namespaces/default/deployments'
const wait: Move = { type: 'wait', ms: 1_000 }
const get: Move = { type: 'request', method: 'GET', path }
const create: Move = { type: 'request', method: 'POST', path, body: { metadata: { name: 'mine' } } }
const powerOff: Move = { type: 'power-off', node: 'node-1' }

it('does not count waiting or reading as work', () => {
  expect(hasWork({ moves: [wait, get] })).toBe(false)
  expect(isSameWork({ moves: [create] }, { moves: [wait, create, get, wait] })).toBe(true)
})

it('continues earlier work only with all of its changes and files', () => {
  expect(continues({ moves: [create, powerOff] }, { moves: [create] })).toBe(true)
  expect(continues({ moves: [create] }, { moves: [create, powerOff] })).toBe(false)
  expect(continues({ moves: [powerOff, create] }, { moves: [create] })).toBe(false)
  expect(continues({ moves: [create] }, { moves: [], terminalFiles: { 'my.yaml': 'a' } })).toBe(false)
})

it('names each file and each change', () => {
  const work = { moves: [get, create, wait, powerOff], terminalFiles: { 'my.yaml': 'a' } }
  expect(describeWork(work)).toEqual(['write my.yaml', 'create deployments/mine', 'power-off node-1'])
})

it.each(['{"moves":[', 'null', '{"moves":[1]}', '{"moves":[],"terminalFiles":{"a":1}}'])('refuses %s', (text) => {
  expect(parseClusterWork(text)).toBeUndefined()
})
