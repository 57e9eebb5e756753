/**
 * The API server sends only those kinds of requests to etcd that upstream's storage sends, so it works with every etcd that is set up for
 * upstream's API server.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compactOnce } from '#apiserver/given/storage/compactor.ts'
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import { resources } from '#kit/api/resources.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { startOwnEtcd } from './testing/own-etcd.ts'
import { startServer } from './testing/start-server.ts'

interface Call {
  readonly method: string
  readonly request: unknown
}

/** The client, with a record of its calls. */
function recorded(client: EtcdClient, calls: Call[]): EtcdClient {
  return new Proxy(client, {
    get(target, method: string) {
      const value = Reflect.get(target, method) as unknown
      if (typeof value !== 'function') return value
      return (...args: unknown[]) => {
        calls.push({ method, request: args[0] })
        return Reflect.apply(value, target, args)
      }
    },
  })
}

describe('calls to etcd', () => {
  const calls: Call[] = []
  const running: RunningComponent[] = []

  beforeAll(async () => {
    const member = await startOwnEtcd()
    const etcd = await createEtcdKeyValueStore(recorded(createEtcdClient({ endpoints: [member.endpoint] }), calls))
    const server = await startServer({ etcd })
    running.push(server, member)
    const { client } = server
    const at = { namespace: 'default', name: 'a' }
    await client.create(resources.configMaps, { metadata: at, data: { v: '1' } })
    await client.patch(resources.configMaps, at, 'application/merge-patch+json', { data: { v: '2' } })
    await client.list(resources.configMaps)
    await client.list(resources.configMaps, { resourceVersion: '0' })
    await client.create(resources.coreEvents, {
      metadata: at,
      involvedObject: { kind: 'Pod', namespace: 'default', name: 'a' },
    })
    await client.delete(resources.configMaps, at)
    await compactOnce(etcd, await compactOnce(etcd, { modRevision: 0, revision: 0 }))
  })
  afterAll(async () => {
    for (const component of running) await component.stop()
  })

  it('are of six kinds, and no others', () => {
    const asked = new Set(calls.map(({ method }) => method).filter((method) => method !== 'close'))
    expect([...asked].sort()).toEqual(['compact', 'leaseGrant', 'range', 'status', 'txn', 'watch'])
  })

  it('in transactions compare one version, do one operation, or else read one key', () => {
    const transactions = calls.filter(({ method }) => method === 'txn').map(({ request }) => request)
    expect(transactions.length).toBeGreaterThan(10)
    for (const transaction of transactions) {
      const { compare, success, failure } = transaction as Record<string, Record<string, unknown>[]>
      expect(compare).toEqual([expect.objectContaining({ target: 'MOD', result: 'EQUAL' })])
      expect(success?.map((operation) => Object.keys(operation)[0])).toEqual([
        expect.stringMatching(/^(requestPut|requestDeleteRange)$/),
      ])
      expect((failure ?? []).flatMap((operation) => Object.keys(operation))).toEqual(
        (failure ?? []).map(() => 'requestRange'),
      )
    }
  })

  it('include one watch per kind, from a revision, with previous values', () => {
    const watches = calls.filter(({ method }) => method === 'watch').map(({ request }) => request) as {
      key: string
      prevKv: boolean
      startRevision: number
    }[]
    expect(new Set(watches.map(({ key }) => key)).size).toBe(watches.length)
    for (const { prevKv, startRevision } of watches) {
      expect({ prevKv, isFromRevision: startRevision > 0 }).toEqual({ prevKv: true, isFromRevision: true })
    }
  })
})
