/** Tokens in Secrets: the controller writes them, and the API server accepts them as long as their Secret exists. */
import { generateKeyPairSync } from 'node:crypto'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createTokenKeys } from '#apiserver/given/auth/json-web-token.ts'
import { createContext } from '#apiserver/given/create-context.ts'
import { createRequestHandler } from '#apiserver/given/handle-request.ts'
import { runControllers } from '#controllers/given/run-controllers.ts'
import { startTokenSecretController } from '#controllers/given/service-accounts/token-secrets.ts'
import type { Secret, ServiceAccount } from '#kit/api/objects.ts'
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
const NAME = 'kubernetes.io/service-account.name'
const ref = { namespace: 'default', name: 'bot-token' }

let client: ApiClient
let settle: () => Promise<void>
let stop: () => Promise<void>
beforeEach(async () => {
  const clock = new VirtualClock()
  const accountTokens = { issuer: 'https://kubernetes', signingKey }
  const options = { clock, log: silentLog, serviceClusterIpRange: '10.96.0.0/16', accountTokens }
  const context = createContext(createSimEtcdStore(), { ...options, extensions })
  const handle = createRequestHandler({ context, tokens: new Map(), log: silentLog })
  await context.caches.synced()
  const certificate = { commonName: 'admin', organizations: ['system:masters'] }
  client = createMemoryClient(memorySender(handle, { certificate }))
  const { sign } = createTokenKeys(signingKey)
  const tokens = { sign, certificateAuthority: 'the authority' }
  const starters = {
    tokens: (of: Parameters<typeof startTokenSecretController>[0]) => startTokenSecretController(of, tokens),
  }
  const controllers = runControllers('controllers', starters, { client, log: silentLog, clock })
  settle = async () => {
    for (let turn = 0; turn < 5; turn++) await clock.advanceAsync(100)
  }
  stop = async () => {
    await controllers.stop()
    context.caches.stop()
  }
  await client.create(resources.namespaces, { metadata: { name: 'default' } })
})
afterEach(() => stop())

const createAccount = () =>
  client.create<ServiceAccount>(resources.serviceAccounts, { metadata: { name: 'bot', namespace: 'default' } })

async function createSecret(annotations: Record<string, string> = { [NAME]: 'bot' }): Promise<string> {
  const type = 'kubernetes.io/service-account-token'
  await client.create<Secret>(resources.secrets, { metadata: { ...ref, annotations }, type })
  await settle()
  const { data } = await client.get<Secret>(resources.secrets, ref)
  return Buffer.from(data?.token ?? '', 'base64').toString()
}

async function review(token: string, audiences?: string[]) {
  const answer = await client.raw('POST', '/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token, audiences } })
  return (answer as { status: { authenticated?: boolean; user?: object } }).status
}

it('a token in a Secret is valid until the Secret is deleted', async () => {
  await createAccount()
  const token = await createSecret()
  expect(await review(token)).toMatchObject({
    authenticated: true,
    user: { username: 'system:serviceaccount:default:bot' },
  })
  expect((await review(token, ['vault'])).authenticated, 'for another audience').toBeFalsy()
  await client.delete(resources.secrets, ref)
  await settle()
  expect((await review(token)).authenticated).toBeFalsy()
})

it('a token that is removed from its Secret is replaced, and the old one is not valid any more', async () => {
  await createAccount()
  const old = await createSecret()
  const patch = { data: { token: null }, metadata: { labels: { changed: 'yes' } } }
  await client.patch(resources.secrets, ref, 'application/merge-patch+json', patch)
  expect((await review(old)).authenticated).toBeFalsy()
  await settle()
  const { data } = await client.get<Secret>(resources.secrets, ref)
  expect((await review(Buffer.from(data?.token ?? '', 'base64').toString())).authenticated).toBe(true)
})

it('a Secret is deleted if its account does not exist, or is another one with the same name', async () => {
  await expect(createSecret()).rejects.toThrow('"bot-token" not found')
  await createAccount()
  const annotations = { [NAME]: 'bot', 'kubernetes.io/service-account.uid': 'of-the-old-account' }
  await expect(createSecret(annotations)).rejects.toThrow('"bot-token" not found')
})

it('a Secret for a token must name an account', async () => {
  await expect(createSecret({})).rejects.toThrow(`metadata.annotations[${NAME}]: Required value`)
})
