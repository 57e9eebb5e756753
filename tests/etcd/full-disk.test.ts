/**
 * Members in one process, each with a disk in memory that the test can fill, and with real connections between them.
 */
import { afterEach, describe, expect } from 'vitest'
import { Alarms } from '#etcd/given/server/alarms.ts'
import { createInitialCluster } from '#etcd/given/server/cluster.ts'
import type { Request } from '#etcd/given/server/command.ts'
import { Engine } from '#etcd/given/server/engine.ts'
import { Space } from '#etcd/given/server/space.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { MemoryDisk } from '#simulators/memory-disk.ts'
import { createRandom } from '#simulators/random.ts'
import { putRequest, rangeRequest } from '#testing/etcd-requests.ts'
import { until } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'

interface Member {
  readonly name: string
  /** The members' peer URLs, from which their ids are computed. */
  readonly peers: Readonly<Record<string, string>>
  readonly disk: MemoryDisk
  readonly engine: Engine
}

const NO_SPACE = 'etcdserver: mvcc: database space exceeded'

const running: Member[] = []

async function startMember(name: string, peers: Readonly<Record<string, string>>, disk: MemoryDisk, quotaBytes = 0) {
  const initialCluster = Object.entries(peers)
    .map(([peer, url]) => `${peer}=${url}`)
    .join(',')
  const engine = await Engine.start({
    cluster: createInitialCluster({ name, initialCluster, initialClusterToken: 'test' }),
    dataDirectory: '/data',
    listenPeerUrls: [peers[name]!],
    heartbeatIntervalMs: 30,
    electionTimeoutMs: 300,
    preVote: true,
    snapshots: { snapshotCount: 50, catchUpEntries: 10 },
    quotaBytes,
    disk,
    segmentBytes: 8000,
    reserveBytes: 4000,
    clock: systemClock,
    log: silentLog,
    onFatal: (error) => {
      throw error
    },
    onRemoved: () => {},
  })
  const member = { name, peers, disk, engine }
  running.push(member)
  return member
}

async function startMembers(count: number, quotaBytes?: number): Promise<Member[]> {
  const names = 'abc'.slice(0, count).split('')
  const urls: [string, string][] = []
  for (const name of names) urls.push([name, `http://127.0.0.1:${await freePort()}`])
  const peers = Object.fromEntries(urls)
  return Promise.all(names.map((name) => startMember(name, peers, new MemoryDisk(), quotaBytes)))
}

const put = (engine: Engine, key: string, value = 'x'.repeat(100)) => engine.propose({ put: putRequest(key, value) })
const count = (engine: Engine) =>
  engine.machine.store.range(rangeRequest({ key: 'k', rangeEnd: 'l', countOnly: true })).count
const messageOf = (answer: Promise<unknown>) =>
  answer.then(
    () => 'done',
    (error: Error) => error.message,
  )

/** Puts until one is refused; gives how many were acknowledged, and the refusal. */
async function putUntilRefused(engine: Engine, from = 0): Promise<{ acknowledged: number; message: string }> {
  for (let number = from; number < 5000; number++) {
    const message = await messageOf(put(engine, `k${number}`))
    if (message !== 'done') return { acknowledged: number, message }
  }
  throw new Error('nothing was ever refused')
}

afterEach(async () => {
  for (const { engine } of running.splice(0)) await engine.stop()
})

describe('a full disk', () => {
  const story = {
    rule: 'What was acknowledged is kept. The alarm makes the cluster refuse what needs room; reading and deleting go on.',
    source: 'etcd, "Space quota"; server/etcdserver/api/v3alarm',
  }

  labTest(
    'raises the alarm, loses nothing, and accepts writes again when there is space',
    {
      scenario:
        'A member on a disk of 20,000 bytes gets values until it refuses. Then the power fails. At the next start, the disk is larger.',
      timeoutMs: 60_000,
      ...story,
    },
    async () => {
      const [member] = await startMembers(1)
      const { engine, disk } = member!
      disk.capacityBytes = 20_000
      await until(() => engine.status.isLeader(), 'a leader')
      const { acknowledged, message } = await putUntilRefused(engine)
      expect(message).toBe(NO_SPACE)
      expect(acknowledged).toBeGreaterThan(20)
      expect(engine.machine.alarms.list().map(({ alarm }) => alarm)).toEqual(['NOSPACE'])
      await engine.waitForFreshRead()
      expect(count(engine), 'reads go on').toBe(acknowledged)
      expect(await messageOf(engine.propose({ deleteRange: { key: 'k0', rangeEnd: '', prevKv: false } }))).toBe('done')

      running.splice(0)
      const after = disk.crash(createRandom(1))
      await engine.stop()
      after.capacityBytes = Number.POSITIVE_INFINITY
      const again = await startMember('a', member!.peers, after)
      await until(() => again.engine.status.isLeader(), 'a leader')
      await again.engine.waitForFreshRead()
      expect(count(again.engine)).toBe(acknowledged - 1)
      again.engine.space.resume()
      await until(() => again.engine.machine.alarms.list().length === 0, 'the alarm is disarmed: there is room')
      expect(await messageOf(put(again.engine, 'k'))).toBe('done')
    },
  )

  labTest(
    'makes all members of the cluster refuse writes',
    {
      scenario: 'The disk of one follower is full. Then values are put through another member.',
      timeoutMs: 60_000,
      ...story,
    },
    async () => {
      const members = await startMembers(3)
      await until(() => members.some(({ engine }) => engine.status.isLeader()), 'a leader')
      const [full, other] = members.filter(({ engine }) => !engine.status.isLeader())
      await put(other!.engine, 'k0')
      full!.disk.capacityBytes = 12_000
      const { acknowledged, message } = await putUntilRefused(other!.engine, 1)
      expect(message).toBe(NO_SPACE)
      for (const { name, engine } of members) {
        await engine.waitForFreshRead()
        expect(count(engine), name).toBe(acknowledged)
      }
    },
  )

  labTest(
    'stops a leader that cannot write at all, and the others elect a new one',
    {
      scenario:
        'The disk of the leader is full, and its reserve is used up. Values are put through the others. Later there is space again.',
      rule: 'A leader that cannot write sends nothing more, and answers nothing. So for the others, it has failed.',
      source: "Raft figure 2; Ongaro's thesis §10.2.1",
      timeoutMs: 60_000,
    },
    async () => {
      const members = await startMembers(3)
      await until(() => members.some(({ engine }) => engine.status.isLeader()), 'a leader')
      const leader = members.find(({ engine }) => engine.status.isLeader())!
      const others = members.filter((member) => member !== leader)
      await put(leader.engine, 'k0')
      leader.disk.capacityBytes = 0
      leader.disk.before = (operation) => {
        if (operation === 'write') throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' })
      }
      const last = messageOf(put(leader.engine, 'last'))
      await until(() => others.some(({ engine }) => engine.status.isLeader()), 'another leader')
      const settled = async (number: number) => {
        await until(() => others.some(({ engine }) => engine.status.isLeader()), 'a leader among the others')
        return put(others[0]!.engine, `k${number}`)
      }
      for (let number = 1; number <= 20; number++) await settled(number)
      expect(count(leader.engine), 'the full one knows of none of them').toBe(1)
      expect(leader.engine.machine.store.get('last'), 'and has applied nothing').toBeUndefined()

      leader.disk.capacityBytes = Number.POSITIVE_INFINITY
      leader.disk.before = () => {}
      await until(() => count(leader.engine) === 21, 'the full one has caught up')
      expect(leader.engine.machine.store.hash()).toBe(others[0]!.engine.machine.store.hash())
      const isStored = leader.engine.machine.store.get('last') !== undefined
      expect(isStored || (await last) !== 'done', 'what is acknowledged is stored').toBe(true)
    },
  )
})

describe('a store that reaches its quota', () => {
  labTest(
    'refuses puts until there is space again',
    {
      scenario:
        'The quota is 8,000 bytes. Values are put until one is refused. Then most are deleted, and the history is compacted.',
      rule: 'With the alarm, puts are refused; deletions and compactions are not. When there is space, the member disarms the alarm.',
      source: 'etcd, "Space quota"; server/etcdserver/api/v3rpc/quota.go',
      timeoutMs: 60_000,
    },
    async () => {
      const [member] = await startMembers(1, 8000)
      const { engine } = member!
      await until(() => engine.status.isLeader(), 'a leader')
      const { acknowledged, message } = await putUntilRefused(engine)
      expect(message).toBe(NO_SPACE)
      expect(acknowledged).toBeGreaterThan(30)
      await until(() => engine.machine.alarms.list('NOSPACE').length === 1, 'the alarm')
      expect(await messageOf(put(engine, 'k', ''))).toBe(NO_SPACE)
      await engine.propose({ deleteRange: { key: 'k1', rangeEnd: 'l', prevKv: false } })
      await engine.propose({ compaction: { revision: engine.machine.store.revision } })
      await until(() => engine.machine.alarms.list().length === 0, 'the alarm is disarmed')
      expect(await messageOf(put(engine, 'k'))).toBe('done')
    },
  )

  labTest(
    'keeps an alarm that an operator has raised',
    {
      scenario: 'An operator raises the alarm on a member with enough space. The member checks its space regularly.',
      rule: 'A member disarms only an alarm that it has raised itself.',
      source: 'etcd server/etcdserver/api/v3alarm',
      timeoutMs: 60_000,
    },
    () => {
      const proposed: Request[] = []
      const alarms = new Alarms()
      const propose = async (request: Request) => {
        proposed.push(request)
        alarms.perform(request.alarm!)
      }
      const space = new Space({ selfId: '1', quotaBytes: 100, store: { bytes: 0 }, alarms, propose, log: silentLog })
      space.resume()
      alarms.perform({ action: 'ACTIVATE', memberID: '1', alarm: 'NOSPACE' })
      space.spaceFound()
      expect(proposed, 'after an operator raised it').toEqual([])
      space.resume()
      space.spaceFound()
      expect(
        proposed.map(({ alarm }) => alarm!.action),
        'after it was there at a start',
      ).toEqual(['DEACTIVATE'])
    },
  )
})
