/**
 * The promise of `fence.ts`, for our etcd and for the small one: wherever a writer is stopped, and whenever it wakes, the
 * log is not damaged, and no acknowledged write is lost. A writer that never wakes is one that was killed.
 *
 * Two writers share a disk in memory. Each can be stopped before and after every operation on it.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openFileDisk } from '#cluster/small/file-disk.ts'
import { startMember } from '#etcd/given/member.ts'
import { StateMachine } from '#etcd/given/server/state-machine.ts'
import { Storage } from '#etcd/given/server/storage.ts'
import type { Disk } from '#etcd/given/wal/disk.ts'
import { isWriterMark, takeOver } from '#etcd/given/wal/fence.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { diskError, MemoryDisk } from '#simulators/memory-disk.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { eventually } from '#testing/eventually.ts'
import { startWriter, stoppable } from './stoppable-writer.ts'

/** A store as a writer finds it at its start. */
interface Opened {
  /** Who has written each entry, from the first one on. Undefined for an entry that a snapshot covers. */
  readonly authors: readonly (string | undefined)[]
  append(index: number, author: string): Promise<void>
  /** Is called when the entry has been acknowledged. */
  maintain(index: number): Promise<void>
  close(): Promise<void>
}
type Open = (disk: Disk) => Promise<Opened>

const DATA = '/data'
const CONTENTS = new StateMachine(new VirtualClock()).contents()
/** The old writer's entries are longer, so it begins a new segment where its successor does not. */
const OLD = 'the old writer, with long entries'
const entriesOf = (index: number, data: string) => [{ index, term: 1, data }]

/** A segment holds only a few entries. Every second entry is followed by a snapshot, and by a purge. */
const openBig: Open = async (shared) => {
  const disk = await takeOver(DATA, () => {}, shared)
  const options = { disk, dataDirectory: DATA, log: silentLog, segmentBytes: 110, reserveBytes: 0 }
  const { storage, found } = await Storage.open(options)
  const covered = Array.from({ length: found.snapshot?.head.index ?? 0 }, () => undefined)
  return {
    authors: [...covered, ...found.restored.entries.map(({ data }) => data)],
    append: (index, author) => storage.wal.append({ entries: entriesOf(index, author) }),
    async maintain(index) {
      if (index % 2 === 1) return
      await storage.save({ index, term: 1, voters: ['a'], learners: [] }, CONTENTS)
      await storage.removeOld()
    },
    close: () => storage.wal.close(),
  }
}

const openSmall: Open = async (shared) => {
  const { records, disk, close } = await openFileDisk(DATA, () => {}, shared)
  return {
    authors: records.flatMap(({ entries }) => entries.map(({ data }) => data)),
    append: (index, author) => disk.append({ entries: entriesOf(index, author) }),
    maintain: async () => {},
    close,
  }
}

type Acknowledgement = readonly [index: number, author: string]

/** A start, so many entries, and a clean end. */
function life(open: Open, author: string, count: number, acknowledged: Acknowledgement[]) {
  return async (disk: Disk): Promise<void> => {
    const { authors, append, maintain, close } = await open(disk)
    for (let index = authors.length + 1; index <= authors.length + count; index++) {
      await append(index, author)
      acknowledged.push([index, author])
      await maintain(index)
    }
    await close()
  }
}

/** The files of a member that has crashed in the middle of a write, and what it has acknowledged. */
async function crashedMember(open: Open) {
  const disk = new MemoryDisk()
  const acknowledged: Acknowledgement[] = []
  await startWriter(disk, life(open, 'first', 8, acknowledged)).run()
  const files = new Map<string, Buffer>()
  for (const directory of [DATA, `${DATA}/snap`, `${DATA}/wal`]) {
    for (const name of await disk.list(directory))
      files.set(`${directory}/${name}`, await disk.read(`${directory}/${name}`))
  }
  const [log, bytes] = [...files].findLast(([path]) => /\.(wal|jsonl)$/.test(path))!
  files.set(log, Buffer.concat([bytes, Buffer.from('torn')]))
  return { files, acknowledged }
}

/** A disk with these files, for all writers of one order. */
function sharedData(open: Open, crashed: Awaited<ReturnType<typeof crashedMember>>) {
  const disk = new MemoryDisk()
  for (const [path, bytes] of crashed.files) disk.put(path, bytes)
  const acknowledged = [...crashed.acknowledged]
  return {
    disk,
    start: (author: string, count: number) => startWriter(disk, life(open, author, count, acknowledged)),
    /** What the next start finds wrong. */
    async faults(): Promise<string[]> {
      const { authors } = await open(stoppable(disk, async () => {}))
      const isKept = (index: number, author: string) =>
        index <= authors.length &&
        (authors[index - 1] ?? author) === author &&
        acknowledged.filter(([other]) => other === index).length === 1
      return acknowledged.flatMap(([index, author]) => (isKept(index, author) ? [] : `${author} has lost ${index}`))
    },
  }
}

function numbersOf(points: readonly string[], wanted: RegExp): number[] {
  return points.flatMap((name, at) => (wanted.test(name) ? [at + 1] : []))
}

describe.each([
  ['our etcd', openBig],
  ['the small etcd', openSmall],
])('a writer of %s', (_name, open) => {
  const crashed = crashedMember(open)
  const pointsOf = async (count: number) =>
    sharedData(open, await crashed)
      .start(OLD, count)
      .run()

  /**
   * The old writer is stopped at one point, and the new one runs until one of its own. Then the old one wakes and runs
   * as long as it can, and at last the new one does.
   */
  async function play(oldPoint: number, newPoint: number, newCount = 3): Promise<void> {
    const member = sharedData(open, await crashed)
    const old = member.start(OLD, 3)
    const successor = member.start('new', newCount)
    const oldPlace = (await old.run(oldPoint)).at(-1)
    const newPlace = (await successor.run(newPoint)).at(-1)
    await old.run()
    await successor.run()
    const faults = await member.faults().catch((error) => [String(error)])
    expect(faults, `old: point ${oldPoint}, ${oldPlace}; new: point ${newPoint}, ${newPlace}`).toEqual([])
  }

  it('does no harm if it is stopped anywhere, and wakes when its successor has ended', async () => {
    const points = await pointsOf(3)
    const changes = ['create', 'open', 'write', 'resize', 'sync', 'rename', 'remove']
    expect(points).toEqual(expect.arrayContaining(changes.map((change) => `before ${change}`)))
    // With no entry, the successor only repairs. With one, it stays in the segment. With eight, it purges that, too.
    for (const newCount of [0, 1, 8]) {
      for (let point = 1; point <= points.length; point++) await play(point, Number.POSITIVE_INFINITY, newCount)
    }
  })

  it('does no harm if it is stopped anywhere, and wakes anywhere in the start of its successor', async () => {
    // The order of two operations matters only if the other writer can see or undo their effects.
    const oldPoints = numbersOf(await pointsOf(3), /^before (create|open|write|resize|rename|remove)$/)
    const newPoints = numbersOf(await pointsOf(0), /^before (list|read|open|rename|remove)$/)
    for (const newPoint of newPoints) for (const oldPoint of oldPoints) await play(oldPoint, newPoint, 1)
  })

  it('does no harm if it wakes between two operations, and the disk had no room for a copy', async () => {
    for (const point of numbersOf(await pointsOf(3), /^after /)) {
      const member = sharedData(open, await crashed)
      const old = member.start(OLD, 3)
      await old.run(point)
      member.disk.before = (operation, path) => {
        if (operation !== 'write' || !path.endsWith('.tmp')) return
        member.disk.before = () => {}
        throw diskError('ENOSPC', 'write', path)
      }
      await member.start('new', 1).run()
      await old.run()
      expect(await member.faults(), `point ${point}`).toEqual([])
    }
  })
})

describe.each([
  ['no space', { code: 'ENOSPC' }],
  ['a quota, which Node has no name for', { code: 'UNKNOWN', errno: -constants.errno.EDQUOT }],
])('on a disk that refuses new files because of %s', (_cause, fields) => {
  const refuse = () => {
    throw Object.assign(new Error('The disk is full.'), fields)
  }

  it.each([openBig, openSmall])('a member starts with all its entries, and fences the earlier one', async (open) => {
    const disk = new MemoryDisk()
    const old = await open(stoppable(disk, async () => {}))
    await old.append(1, 'old')
    const successor = await open({ ...stoppable(disk, async () => {}), create: refuse })
    expect(successor.authors).toEqual(['old'])
    await expect(old.append(2, 'old')).rejects.toThrow('has taken over')
  })

  it("a copy of the data, which has no mark, gives up the log's reserve for one", async () => {
    const disk = new MemoryDisk()
    disk.put(`${DATA}/wal/reserve`, Buffer.from('reserve'))
    const files = stoppable(disk, async () => {})
    const create = (path: string) => (disk.exists(`${DATA}/wal/reserve`) ? refuse() : files.create(path))
    await takeOver(DATA, () => {}, { ...files, create })
    expect((await disk.list(DATA)).filter(isWriterMark)).toHaveLength(1)
  })
})

it.each(['listenPeerUrls', 'listenClientUrls'])(
  'a second start with the same %s leaves the member alone',
  async (same) => {
    const dataDirectory = mkdtempSync(join(tmpdir(), 'one-writer-'))
    const freeUrls = async () => [`http://127.0.0.1:${await freePort()}`]
    const urls = { listenClientUrls: await freeUrls(), listenPeerUrls: await freeUrls() }
    const options = { name: 'a', dataDirectory, initialCluster: `a=${urls.listenPeerUrls}`, log: silentLog, ...urls }
    const member = await startMember(options)
    const client = createEtcdClient({ endpoints: urls.listenClientUrls })
    onTestFinished(async () => {
      client.close()
      await member.stop()
      rmSync(dataDirectory, { recursive: true })
    })
    const other = Object.keys(urls).find((name) => name !== same)!
    await expect(startMember({ ...options, [other]: await freeUrls() })).rejects.toThrow('EADDRINUSE')
    await eventually(() => client.put({ key: 'after' }))
    expect((await client.range({ key: 'after' })).count).toBe(1)
  },
)

it('a member whose directory another one has taken over answers no read or write, and says why', async () => {
  const dataDirectory = mkdtempSync(join(tmpdir(), 'one-writer-'))
  onTestFinished(() => rmSync(dataDirectory, { recursive: true }))
  async function start() {
    const clientUrl = `http://127.0.0.1:${await freePort()}`
    const peerUrl = `http://127.0.0.1:${await freePort()}`
    const onFatal = vi.fn()
    const urls = { listenClientUrls: [clientUrl], listenPeerUrls: [peerUrl], initialCluster: `a=${peerUrl}` }
    const member = await startMember({ name: 'a', dataDirectory, ...urls, log: silentLog, onFatal })
    const client = createEtcdClient({ endpoints: [clientUrl] })
    onTestFinished(() => client.close())
    return { member, client, onFatal }
  }
  const old = await start()
  await eventually(() => old.client.put({ key: 'k-before' }))
  const successor = await start()
  await eventually(() => successor.client.put({ key: 'k-outside' }))

  await expect(old.client.range({ key: 'k-outside' })).rejects.toThrow()
  old.onFatal.mockClear()
  const refused = expect(old.client.put({ key: 'k-inside' })).rejects.toThrow()
  await expect.poll(() => String(old.onFatal.mock.lastCall)).toContain(`has taken over ${dataDirectory}`)
  await expect(old.member.stop()).rejects.toThrow('has taken over')
  await refused
  await successor.member.stop()

  const last = await start()
  const { kvs } = await eventually(() => last.client.range({ key: 'k', rangeEnd: 'l' }))
  await last.member.stop()
  expect(kvs.map(({ key }) => String(key))).toEqual(['k-before', 'k-outside'])
})
