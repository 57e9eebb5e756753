/**
 * A leader that hangs: its process is stopped (SIGSTOP), and its connections stay open.
 */
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { type EtcdProcesses, startEtcdProcesses } from '#cluster/processes/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { eventually } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'

/** Writes stop for about three seconds on an idle machine. */
const LIMIT_MS = 12_000 * timeoutFactor
const REQUEST_LIMIT_MS = 15_000 * timeoutFactor

describe('a leader that hangs', () => {
  let members: EtcdProcesses
  const clients: EtcdClient[] = []

  beforeAll(async () => {
    members = await startEtcdProcesses({ members: 3, heartbeatIntervalMs: 100, electionTimeoutMs: 1000 })
  })
  afterAll(async () => {
    for (const client of clients) client.close()
    await members?.stop()
  })

  const clientOf = (...names: string[]) => {
    const endpoints = names.map((name) => members.endpoint(name))
    const client = createEtcdClient({ endpoints, timeoutMs: REQUEST_LIMIT_MS })
    clients.push(client)
    return client
  }

  labTest(
    'stops writes only for seconds, and not for the whole timeout of a request',
    {
      scenario:
        'Three clients write, each one first through a different member. The leader is paused, and later continues.',
      rule: 'Two of three members are a majority. A client leaves a member that answers neither calls nor pings.',
      source: 'etcd, "Client architecture"; Raft §5.2',
      timeoutMs: 120_000,
    },
    async () => {
      const { names } = members
      const anyone = clientOf(...names)
      const leaderId = await eventually(async () => {
        const { leader } = await anyone.status()
        return leader === '0' ? Promise.reject(new Error('no leader')) : leader
      })
      const statuses = await Promise.all(names.map((name) => eventually(() => clientOf(name).status())))
      const leader = names[statuses.findIndex(({ header }) => header!.memberId === leaderId)]!
      const others = names.filter((name) => name !== leader)
      const writers = [
        clientOf(leader, ...others),
        clientOf(others[0]!, leader, others[1]!),
        clientOf(...others, leader),
      ]
      for (const client of writers) await eventually(() => client.put({ key: 'before' }))

      members.signal(leader, 'SIGSTOP')
      const stoppedAtMs = Date.now()
      const waits = writers.map(async (client) => {
        await eventually(() => client.put({ key: 'after' }))
        return Date.now() - stoppedAtMs
      })
      expect(Math.max(...(await Promise.all(waits))), 'milliseconds without a write').toBeLessThan(LIMIT_MS)

      members.signal(leader, 'SIGCONT')
      await eventually(async () => {
        const contents = await Promise.all(names.map((name) => clientOf(name).hashKV()))
        expect(new Set(contents.map(({ hash }) => hash)).size, 'different contents').toBe(1)
      })
    },
  )
})
