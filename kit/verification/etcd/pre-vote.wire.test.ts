/**
 * Pre-vote and check-quorum in real processes: the leader and the term after members have been away.
 */
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { type EtcdProcesses, STEADY_ELECTION_TIMEOUT_MS, startEtcdProcesses } from '#cluster/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { eventually } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'

describe('three members of which some restart', () => {
  let members: EtcdProcesses
  let clients: Map<string, EtcdClient>

  beforeAll(async () => {
    members = await startEtcdProcesses({ members: 3, electionTimeoutMs: STEADY_ELECTION_TIMEOUT_MS })
    clients = new Map(
      members.names.map((name) => [name, createEtcdClient({ endpoints: [members.endpoint(name)], timeoutMs: 5000 })]),
    )
    await eventually(() => clients.get('a')!.put({ key: 'ready' }))
  })
  afterAll(async () => {
    for (const client of clients?.values() ?? []) client.close()
    await members?.stop()
  })

  const see = async (name: string) => {
    const { leader, raftTerm, header } = await clients.get(name)!.status()
    return { leader, term: raftTerm, isLeader: leader === header?.memberId }
  }
  const leader = () =>
    eventually(async () => {
      for (const name of members.names) {
        const seen = await see(name).catch(() => undefined)
        if (seen?.isLeader) return { name, ...seen }
      }
      throw new Error('no leader')
    })

  labTest(
    'a follower that restarts changes nothing',
    {
      scenario:
        'A follower is killed and started again. Its first election timeout is short, because there may be no leader.',
      rule: 'After a restart, leader and term are the same as before.',
      source: "Ongaro's thesis §9.6",
      timeoutMs: 60_000,
    },
    async () => {
      const before = await leader()
      const follower = members.names.find((name) => name !== before.name)!
      await members.kill(follower)
      members.start(follower)
      await eventually(() => clients.get(follower)!.put({ key: 'back' }))
      expect(await see(follower)).toEqual({ leader: before.leader, term: before.term, isLeader: false })
    },
  )

  labTest(
    'a leader without a majority steps down',
    {
      scenario:
        'Both followers are killed. The status of the leader is read again and again. Then the followers start again.',
      rule: 'A leader without answers from a majority steps down, and reports that there is no leader.',
      source: "Ongaro's thesis §6.2",
      timeoutMs: 60_000,
    },
    async () => {
      const { name, term } = await leader()
      const followers = members.names.filter((one) => one !== name)
      for (const follower of followers) await members.kill(follower)
      await eventually(async () => {
        const seen = await see(name)
        if (seen.leader !== '0') throw new Error(`${name} still follows ${seen.leader}`)
      })
      expect((await see(name)).term, 'its term, however long it asks').toBe(term)
      for (const follower of followers) members.start(follower)
      await eventually(() => clients.get(name)!.put({ key: 'together' }))
      expect((await leader()).term, 'the term when they are back').toBeGreaterThan(term)
    },
  )
})
