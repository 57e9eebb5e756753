/** `--use-service-account-credentials`: the controllers' ServiceAccounts and tokens. */
import { generateKeyPairSync } from 'node:crypto'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createContext } from '#apiserver/given/create-context.ts'
import { createRequestHandler } from '#apiserver/given/handle-request.ts'
import { accountToken } from '#controllers/given/service-accounts/account-clients.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { createMemoryClient, memorySender } from '#simulators/memory-client.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { extensions } from '#tests/apiserver/testing/all-kinds.ts'

const signingKey = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  .privateKey.export({ type: 'pkcs8', format: 'pem' })
  .toString()
const account = { namespace: 'kube-system', name: 'job-controller' }

let client: ApiClient
let clock: VirtualClock
let stop: () => void
beforeEach(async () => {
  clock = new VirtualClock()
  const accountTokens = { issuer: 'https://kubernetes', signingKey }
  const options = { clock, log: silentLog, serviceClusterIpRange: '10.96.0.0/16', accountTokens }
  const context = createContext(createSimEtcdStore(), { ...options, extensions })
  const handle = createRequestHandler({ context, tokens: new Map(), log: silentLog })
  await context.caches.synced()
  const certificate = { commonName: 'admin', organizations: ['system:masters'] }
  client = createMemoryClient(memorySender(handle, { certificate }))
  stop = () => context.caches.stop()
  await client.create(resources.namespaces, { metadata: { name: 'kube-system' } })
})
afterEach(() => stop())

it('creates a missing account, and keeps its token until it will soon end', async () => {
  const token = accountToken(client, account.name, clock)
  const [first, together] = await Promise.all([token(), token()])
  expect(first).toMatch(/^[\w-]+\.[\w-]+\.[\w-]+$/)
  expect(together).toBe(first)
  const { metadata } = await client.get(resources.serviceAccounts, account)
  const claims = JSON.parse(Buffer.from(first.split('.')[1] ?? '', 'base64url').toString())
  expect(claims).toMatchObject({ sub: 'system:serviceaccount:kube-system:job-controller' })
  expect(claims['kubernetes.io'].serviceaccount.uid).toBe(metadata.uid)

  await clock.advanceAsync(2_879_000)
  expect(await token()).toBe(first)
  await clock.advanceAsync(1_000)
  expect(await token()).not.toBe(first)
})

it('asks again after a failure', async () => {
  const answers = [Promise.reject(new Error('the API server is away')), Promise.resolve({ status: { token: 't' } })]
  const flaky = { ...client, create: () => answers.shift() } as unknown as ApiClient
  const token = accountToken(flaky, account.name, clock)
  await expect(token()).rejects.toThrow('the API server is away')
  expect(await token()).toBe('t')
})
