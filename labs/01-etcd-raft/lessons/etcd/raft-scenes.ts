/** Scenes of the lessons in which three members begin to work together. */
import { TICK_MS } from '#etcd/given/small/member.ts'
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { expectList, expectRefusal, item } from '../../tests/small/expectations.ts'
import { describeItems, EtcdWorld, type StartMember } from '../../tests/small/world.ts'
import { awaitCandidate, SETTLE_MS, SOURCE, start, startAndElect } from './raft-moves.ts'

const SLOW_DISK_MS = 150

export function raftScenes(startMember: StartMember): Scene[] {
  const scene = scenesIn((judge) => new EtcdWorld(judge, startMember))
  return [
    scene('a member becomes a candidate', SOURCE, {
      scenario: 'Three members start, and none of them leads.',
      rule: 'Raft needs a tick every TICK_MS. After 10 to 20 ticks without a leader, a member becomes a candidate.',
      async play(world, judge) {
        world.start(...MEMBERS)
        await judge.run(3_000)
        const ticks = Math.round(world.monitor.ticks / MEMBERS.length)
        const expected = 3_000 / TICK_MS
        if (ticks < expected * 0.75 || ticks > expected * 1.25) {
          judge.fail(`In three seconds, a member has called raft.tick() ${ticks} times. It should be ${expected}.`)
        }
        await awaitCandidate(world)
      },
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
    scene('a write is answered when it has been applied', SOURCE, {
      scenario: 'A client creates a key through a follower. Then it tries to create the key again.',
      rule: 'The outcome of a write is known only when its entry is committed and applied. The client must wait.',
      async play(world, judge) {
        const follower = (await startAndElect(world)).followers[0]!
        const commitIndex = () => world.members.raftStatus().get(follower)!.commitIndex
        const before = commitIndex()
        const request = world.sendWrite(follower, '/a', 0, 'red')
        await world.answerTo(request)
        if (commitIndex() === before) judge.fail(`${request.text} was answered before its entry was committed.`)
        const revision = await world.revisionOf(request, 'the key did not exist')
        await judge.run(SETTLE_MS)
        await expectRefusal(world, 'the key exists', follower, '/a', 0, 'blue')
        await expectList(world, follower, '/', [item('/a', 'red', revision)])
      },
    }),
    scene('each of two clients gets its own outcome', SOURCE, {
      scenario: 'In the same moment, Ana creates a key through the leader, and Ben the same key through a follower.',
      rule: 'A member applies the entries of all clients. It must give each client the outcome of its own entry.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const ana = world.sendWrite(leader, '/a', 0, 'Ana')
        const ben = world.sendWrite(followers[0]!, '/a', 0, 'Ben')
        await world.revisionOf(ana, 'its entry is the first in the log')
        if ((await world.answerTo(ben)).succeeded) {
          judge.fail(`${ben.text} has succeeded, and so has Ana's write. Only one of them can have created the key.`)
        }
      },
    }),
    scene('two clients send the very same write', SOURCE, {
      scenario: 'In the same moment, Ana and Ben create /lock with the same value, through two members.',
      rule: 'Two commands can be equal in key and value. Only an id tells a member which one is its own.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const ana = world.sendWrite(leader, '/lock', 0, 'taken')
        const ben = world.sendWrite(followers[0]!, '/lock', 0, 'taken')
        await world.revisionOf(ana, 'its entry is the first in the log')
        if ((await world.answerTo(ben)).succeeded) judge.fail(`${ben.text} has succeeded, although Ana has the lock.`)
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
  ]
}

/** @param key all members must have it */
async function expectSameKeys(world: EtcdWorld, leader: string, key: string): Promise<void> {
  let leadersKeys: string | undefined
  for (const name of new Set([leader, ...MEMBERS])) {
    const request = world.sendList(name, key)
    const { items } = await world.answerTo(request)
    if (items.length === 0) world.judge.fail(`${request.text} finds nothing, a second after the key was written.`)
    const keys = describeItems(items)
    leadersKeys ??= keys
    if (keys !== leadersKeys) {
      world.judge.fail(
        `${request.text} has answered ${keys}, but the leader has ${leadersKeys}. ` +
          'Execute a command only when its entry is committed.',
      )
    }
  }
}
