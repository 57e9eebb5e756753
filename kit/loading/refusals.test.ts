import { expect, it } from 'vitest'
import { StatusError } from '#kit/api/status-error.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import { createRefusalFilter } from './refusals.ts'

/** What the filter says about the same failure at each of these times. */
function answersAt(seconds: readonly number[], cause: unknown, message = 'pod default/web') {
  let nowMs = 0
  const refuserOf = createRefusalFilter(() => nowMs)
  return seconds.map((second) => {
    nowMs = second * 1000
    return refuserOf(message, cause)
  })
}

const ofNode = (words: string) => new Error(`iptables-restore --wait 10 --noflush in node-1 exited with ${words}`)

it('counts a wrong request, and the rules of one Service, at once', () => {
  expect(answersAt([0], new StatusError(422, 'Invalid', 'target.name: Required value'))).toEqual(['api-server'])
  expect(answersAt([0], new StatusError(400, 'BadRequest', 'cannot unmarshal'))).toEqual(['api-server'])
  expect(answersAt([0], undefined, 'this node refuses the rules of default/shop, which are left out')).toEqual([
    'kernel',
  ])
})

it.each([
  ['api-server', new StatusError(409, 'Conflict', 'the UID in the precondition does not match')],
  ['api-server', new StatusError(422, 'Invalid', 'metadata.uid: Invalid value: field is immutable')],
  ['api-server', new StatusError(403, 'Forbidden', 'User "replicaset-controller" cannot delete resource "nodes"')],
  ['kernel', new Error('wrapped', { cause: ofNode('2: Chain does not exist\nError occurred at line: 7') })],
  ['kernel', new Error('ipvsadm --restore in bm-default-node-1 failed: Service already exists')],
])('counts what may be a race only if it lasts: %s, %s', (refuser, cause) => {
  expect(answersAt([0, 1, 3], cause)).toEqual([undefined, undefined, refuser])
  expect(answersAt([0, 0.1, 0.2, 0.4, 60, 120, 180], cause).filter(Boolean)).toEqual([])
})

it.each([
  new StatusError(404, 'NotFound', 'pods "web" not found'),
  new StatusError(403, 'Forbidden', 'pods "web" is forbidden: exceeded quota: small'),
  new StatusError(400, 'BadRequest', 'admission webhook "policy.example.com" denied the request'),
  new StatusError(503, 'ServiceUnavailable', 'etcdserver: no leader'),
  new ConnectionError('connect ECONNREFUSED'),
  ofNode('137: '),
])('never counts what right code meets, too: %s', (cause) => {
  expect(answersAt([0, 1, 3, 7], cause).filter(Boolean)).toEqual([])
})
