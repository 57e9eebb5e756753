/** Approval and signing of CertificateSigningRequests: a role must name the signer, not only the resource. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import { createAuthority } from '#cluster/certificates/pki.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const REQUESTS = 'certificates.k8s.io/v1/certificatesigningrequests'
const ROLES = 'rbac.authorization.k8s.io/v1/clusterroles'
const BINDINGS = 'rbac.authorization.k8s.io/v1/clusterrolebindings'
const group = 'certificates.k8s.io'

/** Users, and the verbs that each has on signers. All of them may write the requests. */
const USERS = {
  clerk: [],
  approver: [{ verbs: ['approve'], names: ['example.org/one'] }],
  signer: [{ verbs: ['sign'], names: ['example.org/*'] }],
}

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  for (const [name, signers] of Object.entries(USERS)) {
    const rules = [
      { apiGroups: [group], resources: ['*/approval', '*/status'], verbs: ['*'] },
      ...signers.map(({ verbs, names }) => ({
        apiGroups: [group],
        resources: ['signers'],
        verbs,
        resourceNames: names,
      })),
    ]
    await handler.send('POST', ROLES, { metadata: { name }, rules })
    const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name }
    await handler.send('POST', BINDINGS, { metadata: { name }, roleRef, subjects: [{ kind: 'User', name }] })
    await handler.seen(`${ROLES}/${name}`, () => true)
    await handler.seen(`${BINDINGS}/${name}`, () => true)
  }
})
afterAll(() => handler.stop())

async function create(name: string, signerName: string): Promise<ApiObject> {
  const spec = { request: Buffer.from('a request').toString('base64'), signerName, usages: ['client auth'] }
  return (await handler.send('POST', REQUESTS, { metadata: { name }, spec })).object
}

async function update(user: string, subresource: string, csr: ApiObject, status: object): Promise<string> {
  const path = `${REQUESTS}/${csr.metadata?.name}`
  const { object } = await handler.send('GET', path)
  const answer = await handler.send('PUT', `${path}/${subresource}`, { ...object, status }, user)
  return answer.code === 200 ? 'done' : String(answer.object.message)
}

const refusal = (name: string, verb: string, signer: string) =>
  `certificatesigningrequests.certificates.k8s.io "${name}" is forbidden: user not permitted to ${verb} requests with signerName "${signer}"`

it('a request is approved only by users with the verb "approve" on its signer', async () => {
  const one = await create('a1', 'example.org/one')
  const two = await create('a2', 'example.org/two')
  const approved = { conditions: [{ type: 'Approved', status: 'True', reason: 'Test' }] }
  expect(await update('clerk', 'approval', one, approved)).toBe(refusal('a1', 'approve', 'example.org/one'))
  expect(await update('signer', 'approval', one, approved)).toBe(refusal('a1', 'approve', 'example.org/one'))
  expect(await update('approver', 'approval', two, approved)).toBe(refusal('a2', 'approve', 'example.org/two'))
  expect(await update('approver', 'approval', one, approved)).toBe('done')
})

it('a certificate is written only by users with the verb "sign" on its signer, or on all of its domain', async () => {
  const own = await create('s1', 'example.org/one')
  const other = await create('s2', 'example.com/one')
  const signed = { certificate: Buffer.from((await createAuthority()).cert).toString('base64') }
  expect(await update('approver', 'status', own, signed)).toBe(refusal('s1', 'sign', 'example.org/one'))
  expect(await update('signer', 'status', other, signed)).toBe(refusal('s2', 'sign', 'example.com/one'))
  expect(await update('clerk', 'status', own, {}), 'a write that changes nothing').toBe('done')
  expect(await update('signer', 'status', own, signed)).toBe('done')
})
