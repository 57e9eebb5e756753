/** Scenes of the lessons in which three members begin to work together. */

import { TICK_MS } from '#etcd/given/small/member.ts'
import type { KeyValue } from '#kit/contracts/small-store.ts'
import { about } from '#simulation/judge/finding.ts'
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { expectList, expectRefusal, item } from '../../../../labs/01-etcd-raft/tests/small/expectations.ts'
import { logOn } from '../../../../labs/01-etcd-raft/tests/small/recording.ts'
import { CLUSTER, describeItems, EtcdWorld, type StartMember } from '../../../../labs/01-etcd-raft/tests/small/world.ts'
import { awaitCandidate, cut, SETTLE_MS, SOURCE, start, startAndElect } from './raft-moves.ts'

const SLOW_DISK_MS = 150
const SLOW_MESSAGE_MS = 400

export function raftScenes(startMember: StartMember): Scene[] {
  const scene = scenesIn((judge) => new EtcdWorld(judge, startMember))
  return [
    scene('a member becomes a candidate', SOURCE, {
      scenario: 'Three members start, and none of them leads.',
      rule: 'Raft needs a tick every TICK_MS. After 10 to 20 ticks without a leader, a member becomes a candidate.',
      async play(world) {
        await expectTicks(world, 3_000, 'three seconds')
        await awaitCandidate(world)
      },
    }),
    scene('the ticks go on', SOURCE, {
      scenario: 'Three members run for 15 seconds.',
      rule: 'Raft needs its ticks for as long as the member runs, whatever its role.',
      play: (world) => expectTicks(world, 15_000, '15 seconds'),
    }),
    scene('the members elect a leader', SOURCE, {
      scenario: 'Three members start. Nothing is wrong with the network.',
      rule: 'Wake the loop after each tick, and send the messages of each Ready.',
      async play(world, judge) {
        if (world.recording) Object.assign(world.recording, { hasVotes: true, hasHeartbeats: true })
        start(world)
        await world.elect()
        await judge.run(500)
      },
    }),
    scene('all members have the same keys', SOURCE, {
      scenario: 'A client writes through the leader. Later, two clients create the same key through the two followers.',
      rule: 'A member changes its keys only when it applies a committed entry. So all members have the same keys.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        await world.answerTo(world.sendWrite(leader, '/a', 0, 'red'))
        await judge.run(SETTLE_MS)
        await expectSameKeys(world, leader, '/a')
        judge.note('Ana and Ben create /b in the same moment')
        world.sendWrite(followers[0]!, '/b', 0, 'Ana')
        world.sendWrite(followers[1]!, '/b', 0, 'Ben')
        await judge.run(SETTLE_MS)
        await expectSameKeys(world, leader, '/b')
      },
    }),
    scene('a member gets several entries at once', SOURCE, {
      scenario:
        'A member is cut off from the start. Two clients race for /a, and a third creates, deletes and creates /b. ' +
        '/c gets an empty value. Then the cable is repaired.',
      rule: 'Each write goes through the log, also a deletion. A Ready can have many entries, and each is applied.',
      async play(world, judge) {
        const late = MEMBERS[2]
        world.cutOff.add(late)
        const { leader } = await startAndElect(world)
        world.sendWrite(leader, '/a', 0, 'dark red')
        world.sendWrite(leader, '/a', 0, 'too late')
        world.sendWrite(leader, '/b', 0, 'blue')
        await judge.run(SETTLE_MS)
        const { items } = await world.answerTo(world.sendList(leader, '/b'))
        world.sendWrite(leader, '/b', items[0]?.modRevision ?? 0, undefined)
        world.sendWrite(leader, '/b', 0, 'pink')
        world.sendWrite(leader, '/c', 0, '')
        await judge.run(SETTLE_MS)
        judge.note(`the cable of ${late} is repaired`)
        world.cutOff.clear()
        await judge.run(SETTLE_MS)
        const left = '/a=dark red, /b=pink, /c='
        for (const name of [leader, late]) {
          const request = world.sendList(name, '/')
          const { items } = await world.answerTo(request)
          const keys = items
            .map((each) => `${each?.key}=${each?.value}`)
            .sort()
            .join(', ')
          if (keys !== left) world.failFor(request, `has answered [${keys}]. The writes have left [${left}].`)
        }
      },
    }),
    scene('an entry without a majority is not applied', SOURCE, {
      scenario: 'The leader is cut off. A client watches it, and another one writes through it.',
      rule: 'A member executes a command only when its entry is committed. That holds for the leader, too.',
      async play(world, judge) {
        const { leader } = await startAndElect(world)
        cut(world, leader, 'the leader')
        const watch = world.watch(leader, '/', 0)
        world.sendWrite(leader, '/a', 0, 'alone')
        await judge.run(SETTLE_MS / 2)
        if (watch.changes.length > 0) world.failFor(watch, 'has reported /a, although no majority has its entry.')
      },
    }),
    scene('a write is answered when it has been applied', SOURCE, {
      scenario: 'A client creates a key through a follower. Then it tries to create the key again.',
      rule: 'The outcome of a write is known only when its entry is committed and applied. The client must wait.',
      async play(world, judge) {
        const follower = (await startAndElect(world)).followers[0]!
        const commitIndex = () => world.members.raftStatus().get(follower)!.commitIndex
        const before = commitIndex()
        const request = world.sendWrite(follower, '/a', 0, 'red')
        await world.answerTo(request)
        if (commitIndex() === before) world.failFor(request, 'was answered before its entry was committed.')
        const revision = await world.revisionOf(request, 'the key did not exist')
        await judge.run(SETTLE_MS)
        await expectRefusal(world, 'the key exists', follower, '/a', 0, 'blue')
        await expectList(world, follower, '/', [item('/a', 'red', revision)])
      },
    }),
    scene('clients take turns on a slow network', SOURCE, {
      scenario:
        'Each message takes 400 ms. Ana creates /a through the leader. Later, Ben tries that through a follower. ' +
        'Then Ana changes /a, and Ben writes as soon as she has told him the new revision.',
      rule: 'A client waits for its own entry, however long that takes. What its member knew before is no outcome.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        world.members.delayOf = () => SLOW_MESSAGE_MS
        const created = await world.write(leader, '/a', 0, 'Ana')
        await judge.run(SETTLE_MS)
        await expectRefusal(world, 'the key exists', followers[0]!, '/a', 0, 'Ben')
        const changed = await world.write(leader, '/a', created, 'Ana again')
        await world.write(followers[0]!, '/a', changed, 'Ben')
      },
    }),
    scene('each of two clients gets its own outcome', SOURCE, {
      scenario: 'In the same moment, Ana creates a key through the leader, and Ben the same key through a follower.',
      rule: 'A member applies the entries of all clients. It must give each client the outcome of its own entry.',
      async play(world) {
        const { leader, followers } = await startAndElect(world)
        const ana = world.sendWrite(leader, '/a', 0, 'Ana')
        const ben = world.sendWrite(followers[0]!, '/a', 0, 'Ben')
        await world.revisionOf(ana, 'its entry is the first in the log')
        if ((await world.answerTo(ben)).succeeded) {
          world.failFor(ben, `has succeeded, and so has Ana's write. Only one of them can have created the key.`)
        }
      },
    }),
    scene('two clients send the very same write', SOURCE, {
      scenario:
        'In the same moment, Ana and Ben create /lock with the same value, through two members. ' +
        'Then they do so with another key, through one member.',
      rule: 'Two commands can be equal in key and value. Only an id tells a member which one is its own.',
      async play(world) {
        const { leader, followers } = await startAndElect(world)
        for (const [key, memberOfBen] of Object.entries({ '/lock': followers[0]!, '/other': leader })) {
          const ana = world.sendWrite(leader, key, 0, 'taken')
          const ben = world.sendWrite(memberOfBen, key, 0, 'taken')
          await world.revisionOf(ana, 'its entry is the first in the log')
          if ((await world.answerTo(ben)).succeeded) world.failFor(ben, 'has succeeded, although Ana has the lock.')
        }
      },
    }),
    scene('three writes share a Ready', SOURCE, {
      scenario: 'In the same moment, three clients create different keys through the leader.',
      rule: 'Each client gets the revision of its own change, also if later entries are applied before it wakes.',
      async play(world) {
        const { leader } = await startAndElect(world)
        await expectList(world, leader, '/', await writeAtOnce(world, leader))
      },
    }),
    scene('a confirmed write survives a power failure', SOURCE, {
      scenario: 'The disks are slow. In the moment in which a write is confirmed, all members lose their power.',
      rule: 'The entries of a Ready are on the disk before its messages are sent, and before it is advanced.',
      async play(world, judge) {
        const { leader } = await startAndElect(world)
        world.members.diskMsOf = () => SLOW_DISK_MS
        // A member that uses its disk, but too late, is shown the line. One that does not use it sees the loss.
        world.monitor.checksDisks = world.members.disks.get(leader)!.length > 0
        const revision = await world.write(leader, '/a', 0, 'red')
        judge.note('the power of all members fails')
        world.crash(...MEMBERS)
        await judge.run(SETTLE_MS)
        judge.note('they start again')
        world.members.diskMsOf = () => 1
        world.start(...MEMBERS)
        const next = (await world.elect()).leader
        await judge.run(SETTLE_MS)
        await expectList(world, next, '/', [item('/a', 'red', revision)])
      },
    }),
    scene('a member saves all of a Ready', SOURCE, {
      scenario: 'A member is cut off from the start. After three writes, its cable is repaired.',
      rule: 'A Ready can have many entries, and a new hard state with them. All of that goes to the disk.',
      async play(world, judge) {
        const late = MEMBERS[2]
        world.cutOff.add(late)
        const { leader } = await startAndElect(world)
        await writeAtOnce(world, leader)
        judge.note(`the cable of ${late} is repaired`)
        world.cutOff.clear()
        await judge.run(SETTLE_MS)
        const { commitIndex } = world.members.raftStatus().get(late)!
        const records = world.members.disks.get(late)!
        const { length } = logOn(records)
        if (length < commitIndex) {
          judge.fail(about(CLUSTER, `${late} has ${commitIndex} entries, but its disk has only ${length}.`))
        }
        if (records.findLast(({ hardState }) => hardState)?.hardState?.commitIndex !== commitIndex) {
          judge.fail(about(CLUSTER, `The disk of ${late} lacks the hardState that came with its entries.`))
        }
      },
    }),
  ]
}

/** Starts the members, and counts their ticks. A tenth more or less does no harm. */
async function expectTicks(world: EtcdWorld, ms: number, duration: string): Promise<void> {
  world.start(...MEMBERS)
  await world.judge.run(ms)
  const ticks = Math.round(world.monitor.ticks / MEMBERS.length)
  const expected = ms / TICK_MS
  if (Math.abs(ticks - expected) <= expected / 10) return
  const message = `In ${duration}, a member has called raft.tick() ${ticks} times. It should be ${expected}.`
  world.judge.fail(about(CLUSTER, message))
}

/** Creates three keys in the same moment, and returns them with the revisions that their clients were told. */
async function writeAtOnce(world: EtcdWorld, name: string): Promise<KeyValue[]> {
  const writes = ['/a', '/b', '/c'].map((key) => ({ key, request: world.sendWrite(name, key, 0, 'red') }))
  const items = []
  for (const { key, request } of writes) {
    items.push(item(key, 'red', await world.revisionOf(request, 'the key did not exist')))
  }
  return items
}

/** @param key all members must have it */
async function expectSameKeys(world: EtcdWorld, leader: string, key: string): Promise<void> {
  let leadersKeys: string | undefined
  for (const name of new Set([leader, ...MEMBERS])) {
    const request = world.sendList(name, key)
    const { items } = await world.answerTo(request)
    if (items.length === 0) world.failFor(request, 'finds nothing, a second after the key was written.')
    const keys = describeItems(items)
    leadersKeys ??= keys
    if (keys !== leadersKeys) {
      world.failFor(
        request,
        `has answered ${keys}, but the leader has ${leadersKeys}. ` +
          'Execute a command only when its entry is committed.',
      )
    }
  }
}
