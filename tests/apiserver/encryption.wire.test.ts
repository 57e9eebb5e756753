/** Encryption at rest with our own etcd, and the rotation of keys. */
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { createEncryption } from '#apiserver/given/extensions/encryption/extension.ts'
import { startKmsProviders } from '#apiserver/given/extensions/encryption/kms-provider.ts'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import type { Secret } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { startKmsPlugin } from './testing/kms-plugin.ts'
import { type OwnEtcd, startOwnEtcd } from './testing/own-etcd.ts'
import { startTestApiServer } from './testing/test-api-server.ts'

let member: OwnEtcd
let etcd: EtcdClient

beforeAll(async () => {
  member = await startOwnEtcd()
  etcd = createEtcdClient({ endpoints: [member.endpoint] })
})

afterAll(async () => {
  etcd?.close()
  await member?.stop()
})

afterEach(async () => {
  await etcd.deleteRange({ key: '\0', rangeEnd: '\0' })
})

const KEY = '/registry/secrets/default/password'

function secretWith(password: string): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'password', namespace: 'default', uid: 'a', creationTimestamp: '2025-01-01T00:00:00Z' },
    data: { password },
    type: 'Opaque',
  })
}

/** A store that writes Secrets with the first of these keys. */
function storeWith(...names: readonly string[]) {
  const keys = names.map((name) => ({ name, secret: Buffer.alloc(32, name) }))
  const rule = { resources: ['secrets'], providers: [{ type: 'aescbc', keys }] }
  return createEtcdKeyValueStore(createEtcdClient({ endpoints: [member.endpoint] }), createEncryption([rule], kindRows))
}

async function rawValue(place: string): Promise<string> {
  const { kvs } = await etcd.range({ key: `/registry/${place}`, limit: 1 })
  return kvs[0]!.value.toString('latin1')
}

it('reads Secrets that another API server has written with the same KMS plugin, now and as they change', async () => {
  const plugin = await startKmsPlugin(join(member.dataDirectory, 'kms.sock'))
  const options = { name: 'my-kms', endpoint: plugin.endpoint, timeoutMs: 60_000 }
  const encryption = [{ resources: ['secrets'], providers: [{ type: 'kms', keys: [], plugin: options }] }]
  const kms = await startKmsProviders(encryption, systemClock, silentLog)
  const other = await createEtcdKeyValueStore(
    createEtcdClient({ endpoints: [member.endpoint] }),
    createEncryption(encryption, kindRows, kms),
  )
  const write = async (modRevision: number, password: string) => {
    const value = secretWith(password)
    const { revision } = await other.txn({ compare: { key: KEY, modRevision }, success: { put: { key: KEY, value } } })
    return revision
  }
  const revision = await write(0, 'c2VzYW1l')
  expect(await rawValue('secrets/default/password')).toMatch(/^k8s:enc:kms:v2:my-kms:/)
  const server = await startTestApiServer({ endpoints: [member.endpoint] }, { encryption })
  try {
    const listed = async () => (await server.client.list<Secret>(resources.secrets)).items
    expect(await listed()).toMatchObject([{ data: { password: 'c2VzYW1l' } }])
    await write(revision, 'b3Blbg==')
    expect(await listed()).toMatchObject([{ data: { password: 'b3Blbg==' } }])
  } finally {
    await server.stop()
    other.close()
    for (const provider of kms.values()) provider.stop()
    plugin.stop()
  }
})

it('encrypts Secrets in etcd, and writes them with a new key when they are replaced', async () => {
  const old = await storeWith('key1')
  const value = secretWith('c2VzYW1l')
  await old.txn({ compare: { key: KEY, modRevision: 0 }, success: { put: { key: KEY, value } } })
  old.close()
  expect(await rawValue('secrets/default/password')).toMatch(/^k8s:enc:aescbc:v1:key1:/)

  const server = await startTestApiServer(await storeWith('key2', 'key1'))
  try {
    const { client } = server
    const secret = await client.get(resources.secrets, { namespace: 'default', name: 'password' })
    expect(secret).toMatchObject({ data: { password: 'c2VzYW1l' } })
    const replaced = await client.update(resources.secrets, secret)
    const raw = await rawValue('secrets/default/password')
    expect(raw).toMatch(/^k8s:enc:aescbc:v1:key2:/)
    expect(raw).not.toContain('c2VzYW1l')
    expect(replaced.metadata.resourceVersion).not.toBe(secret.metadata.resourceVersion)
    const again = await client.update(resources.secrets, replaced)
    expect(again.metadata.resourceVersion).toBe(replaced.metadata.resourceVersion)
    await client.create(resources.configMaps, { metadata: { name: 'plain', namespace: 'default' }, data: { a: 'b' } })
    expect(JSON.parse(await rawValue('configmaps/default/plain'))).toMatchObject({ data: { a: 'b' } })
  } finally {
    await server.stop()
  }
})
