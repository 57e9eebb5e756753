/**
 * Members as real processes: crashes, restarts, and the loss of the majority.
 */
import { open, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { type EtcdProcesses, startEtcdProcesses } from '#cluster/processes/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import type { KeyEvent } from '#kit/etcd-api/messages.ts'
import { eventually, inTime } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { createPeerNetwork } from '#testing/trials/peer-network.ts'

describe('three members', () => {
  const network = createPeerNetwork()
  let members: EtcdProcesses
  let client: EtcdClient
  const alone: EtcdClient[] = []

  beforeAll(async () => {
    members = await startEtcdProcesses({ members: 3, exposePeer: network.expose })
    client = createEtcdClient({ endpoints: members.endpoints })
    await eventually(() => client.put({ key: 'ready' }))
  })
  afterEach(() => {
    for (const one of alone.splice(0)) one.close()
  })
  afterAll(async () => {
    client?.close()
    await members?.stop()
    await network.close()
  })

  const only = (name: string) => {
    const one = createEtcdClient({ endpoints: [members.endpoint(name)], timeoutMs: 10_000 * timeoutFactor })
    alone.push(one)
    return one
  }
  const leader = () =>
    eventually(async () => {
      for (const name of members.names) {
        const status = await only(name)
          .status()
          .catch(() => undefined)
        if (status && status.leader !== '0' && status.leader === status.header?.memberId) return name
      }
      throw new Error('no leader')
    })
  const hashes = () =>
    eventually(async () => {
      const answers = await Promise.all(members.names.map((name) => only(name).hashKV()))
      const distinct = new Set(answers.map(({ hash, header }) => `${hash} at ${header?.revision}`))
      if (distinct.size > 1) throw new Error(`members differ: ${[...distinct].join(', ')}`)
      return distinct
    })

  labTest(
    'every member can answer every request',
    {
      scenario: 'A key is written through one member, and read at once through the others.',
      rule: 'A linearizable read on any member sees every acknowledged write.',
      source: 'etcd, "KV API guarantees"',
      timeoutMs: 30_000,
    },
    async () => {
      for (const [round, name] of members.names.entries()) {
        await eventually(() => only(name).put({ key: 'shared', value: String(round) }))
        for (const reader of members.names) {
          const { kvs } = await eventually(() => only(reader).range({ key: 'shared' }))
          expect(kvs[0]!.value.toString(), `written through ${name}, read through ${reader}`).toBe(String(round))
        }
      }
    },
  )

  labTest(
    'after the leader is killed, there is a new one, and no acknowledged write is lost',
    {
      scenario:
        'Clients write while the leader is killed with SIGKILL, and later started again. A watch runs all the time.',
      rule: 'Acknowledged writes are durable, and a watch gets each one once and in order.',
      source: 'Raft §5.4; etcd, "API guarantees"',
      timeoutMs: 60_000,
    },
    async () => {
      const events: KeyEvent[] = []
      const request = { key: 'w/', rangeEnd: 'w0', startRevision: 1 }
      const watch = client.watch(request, { onEvents: (more) => events.push(...more) })
      const acknowledged: string[] = []
      const killed = await leader()
      for (let write = 0; write < 60; write++) {
        if (write === 20) await members.kill(killed)
        if (write === 40) members.start(killed)
        const key = `w/${String(write).padStart(3, '0')}`
        await eventually(() => client.put({ key, value: 'x' }))
        acknowledged.push(key)
      }
      const { kvs } = await eventually(() => client.range({ key: 'w/', rangeEnd: 'w0' }))
      expect(kvs.map(({ key }) => key.toString())).toEqual(acknowledged)
      expect(await leader()).toBeDefined()
      expect((await hashes()).size, 'the restarted member has caught up').toBe(1)
      await eventually(async () => {
        if (events.at(-1)?.kv.key.toString() !== acknowledged.at(-1)) throw new Error('the watch is behind')
      })
      watch.cancel()
      const revisions = events.map(({ kv }) => kv.modRevision)
      expect(revisions, 'in order, none twice').toEqual([...new Set(revisions)].sort((a, b) => a - b))
      expect([...new Set(events.map(({ kv }) => kv.key.toString()))]).toEqual(acknowledged)
    },
  )

  labTest(
    'without a majority, writes and reads are refused in bounded time, and work again afterwards',
    {
      scenario:
        'Two members are killed. The third one gets a write, a linearizable read and a serializable read. Then one member starts again.',
      rule: 'Without a majority, nothing is committed, no linearizable read is answered, and no client waits forever.',
      source: 'Raft §5.3, §8; etcd, "Failures"',
      timeoutMs: 60_000,
    },
    async () => {
      await eventually(() => client.put({ key: 'before', value: '1' }))
      await hashes()
      const survivor = members.names.find((name) => name !== 'a')!
      const others = members.names.filter((name) => name !== survivor)
      for (const name of others) await members.kill(name)
      const begun = Date.now()
      const [write, read] = await Promise.allSettled([
        only(survivor).put({ key: 'lonely', value: '1' }),
        only(survivor).range({ key: 'before' }),
      ])
      expect(Date.now() - begun, 'milliseconds until refused').toBeLessThan(15_000 * timeoutFactor)
      for (const refused of [write, read]) {
        expect(refused).toMatchObject({ status: 'rejected', reason: { code: 'UNAVAILABLE' } })
        expect(String(refused.status === 'rejected' && refused.reason)).toMatch(/request timed out|no leader/)
      }
      const stale = await only(survivor).range({ key: 'before', serializable: true })
      expect(stale.count, 'a serializable read needs nobody').toBe(1)

      members.start(others[0]!)
      await eventually(() => client.put({ key: 'after', value: '1' }))
      expect((await eventually(() => client.range({ key: 'after' }))).count).toBe(1)
      members.start(others[1]!)
      expect((await hashes()).size).toBe(1)
    },
  )

  labTest(
    'a leader that was paused does not answer with old data',
    {
      scenario:
        'The leader is paused (SIGSTOP). The others elect a new one, which accepts a write. The old leader continues, and gets a read before it hears from the others.',
      rule: 'A linearizable read must see every acknowledged write.',
      source: 'Raft §8',
      timeoutMs: 60_000,
    },
    async () => {
      await eventually(() => client.put({ key: 'slept', value: 'old' }))
      for (const name of members.names) {
        network.introduce(name, (await eventually(() => only(name).status())).header!.memberId)
      }
      const old = await leader()
      const reader = only(old)
      await eventually(() => reader.range({ key: 'slept' }))
      members.signal(old, 'SIGSTOP')
      for (const name of members.names) network.cut(name, old)
      const rest = createEtcdClient({
        endpoints: members.names.filter((name) => name !== old).map(members.endpoint),
      })
      alone.push(rest)
      await eventually(() => rest.put({ key: 'slept', value: 'new' }))
      const read = reader.range({ key: 'slept' })
      members.signal(old, 'SIGCONT')
      await expect(read, 'it cannot confirm that it still leads').rejects.toMatchObject({ code: 'UNAVAILABLE' })
      network.heal()
      const { kvs } = await eventually(() => reader.range({ key: 'slept' }))
      expect(kvs[0]!.value.toString()).toBe('new')
    },
  )
})

describe('one member and its disk', () => {
  let members: EtcdProcesses
  let client: EtcdClient
  const wal = () => join(members.dataDirectory('a'), 'wal', '0000000000000000-0000000000000001.wal')
  /** Up to where the log has something in it: its length is set ahead. */
  const writtenBytes = async () => (await readFile(wal())).findLastIndex((byte) => byte !== 0) + 1
  const overwrite = async (bytes: Uint8Array, position: number) => {
    const file = await open(wal(), 'r+')
    await file.write(bytes, 0, bytes.length, position)
    await file.close()
  }

  beforeAll(async () => {
    members = await startEtcdProcesses({ members: 1 })
    client = createEtcdClient({ endpoints: members.endpoints })
  })
  afterAll(async () => {
    client?.close()
    await members?.stop()
  })

  labTest(
    'removes an incomplete record at the end of the log, and keeps everything before it',
    {
      scenario: 'The member is killed. Then half a record is added to its log, as after a crash during a write.',
      rule: 'An incomplete record was never acknowledged. All records before it may have been.',
      source: 'etcd server/storage/wal',
      timeoutMs: 60_000,
    },
    async () => {
      for (const key of ['x', 'y', 'z']) await eventually(() => client.put({ key, value: key }))
      await members.kill('a')
      await overwrite((await readFile(wal())).subarray(0, 17), await writtenBytes())
      members.start('a')
      const { count } = await eventually(() => client.range({ key: 'x', rangeEnd: '\0' }))
      expect(count).toBe(3)
      await client.put({ key: 'zz', value: '' })
      await members.kill('a')
      members.start('a')
      expect((await eventually(() => client.range({ key: 'x', rangeEnd: '\0' }))).count, 'after another restart').toBe(
        4,
      )
    },
  )

  labTest(
    'refuses to start with a damaged log, and names the place',
    {
      scenario: 'The member is killed, and one byte in the middle of its log is changed.',
      rule: 'A member must not continue without entries that it has acknowledged. The operator must decide.',
      source: 'etcd server/storage/wal, ErrCRCMismatch',
      timeoutMs: 60_000,
    },
    async () => {
      await eventually(() => client.put({ key: 'more', value: 'x'.repeat(100) }))
      await members.kill('a')
      await overwrite(Buffer.from([0xff]), Math.floor((await writtenBytes()) / 2))
      members.start('a')
      expect(await inTime(members.exited('a'), 'the end of the member')).toBe(1)
      expect(members.output('a')).toMatch(/0000000000000000-0000000000000001\.wal is damaged at byte \d+/)
      await rm(members.dataDirectory('a'), { recursive: true })
    },
  )
})
