/**
 * Pre-vote and check-quorum in real processes: the leader and the term after members have been away.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import {
  type EtcdProcesses,
  STEADY_ELECTION_TIMEOUT_MS,
  startEtcdProcesses,
} from '#cluster/processes/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { askUntil, eventually } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'
import { createPeerNetwork } from '#testing/trials/peer-network.ts'

/** An election timeout is drawn from up to twice its setting. Without pre-vote, a member raises its term by then. */
const LONGER_THAN_TIMEOUT_MS = 2.2 * STEADY_ELECTION_TIMEOUT_MS

describe('three members of which some are away', () => {
  const network = createPeerNetwork()
  let members: EtcdProcesses
  let clients: Map<string, EtcdClient>

  beforeAll(async () => {
    members = await startEtcdProcesses({
      members: 3,
      electionTimeoutMs: STEADY_ELECTION_TIMEOUT_MS,
      exposePeer: network.expose,
    })
    clients = new Map(
      members.names.map((name) => [name, createEtcdClient({ endpoints: [members.endpoint(name)], timeoutMs: 5000 })]),
    )
    for (const [name, client] of clients) {
      const { header } = await eventually(() => client.put({ key: 'ready' }))
      network.introduce(name, header!.memberId)
    }
  })
  afterAll(async () => {
    for (const client of clients?.values() ?? []) client.close()
    await members?.stop()
    await network.close()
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
    'a follower that was cut off changes nothing',
    {
      scenario: 'A follower hears nothing for longer than its election timeout. Then the network works again.',
      rule: 'A member that cannot win keeps its term. So afterwards, leader and term are the same as before.',
      source: "Ongaro's thesis §9.6",
      timeoutMs: 60_000,
    },
    async () => {
      const before = await leader()
      const follower = members.names.find((name) => name !== before.name)!
      for (const name of members.names) network.cut(name, follower)
      const alone = await askUntil(
        () => see(follower),
        (seen) => seen.leader === '0',
      ).finally(network.heal)
      expect(alone.term, 'its term after its election timeout').toBe(before.term)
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
      await sleep(LONGER_THAN_TIMEOUT_MS)
      expect((await see(name)).term, 'its term, however long it asks').toBe(term)
      for (const follower of followers) members.start(follower)
      await eventually(() => clients.get(name)!.put({ key: 'together' }))
      expect((await leader()).term, 'the term when they are back').toBeGreaterThan(term)
    },
  )
})
