/** The later stages: one fault after the other, and then all together. */
import { TICK_MS } from '#etcd/given/small/member.ts'
import { about } from '#simulation/judge/finding.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { expectChanges, expectItems, expectList, item } from './expectations.ts'
import type { MemberScene } from './member-scene.ts'
import { playRandomRun } from './random-run.ts'
import { expectNoSharedCounter } from './shared-counter.ts'
import { DEADLINE_MS, type EtcdWorld, MIN_TIMEOUT_MS, type Request } from './world.ts'

export const FAULT_STAGES: Readonly<Record<string, readonly MemberScene[]>> = {
  'A follower that is behind': [
    {
      title: 'lists nothing old',
      scenario:
        'New entries reach one follower late. A write is confirmed without it. Then a client lists on this follower.',
      rule:
        'A list has every write that was confirmed before. ' +
        'So ask Raft for the index of the read, and wait until this member has applied that entry.',
      source: "Ongaro's thesis §6.4",
      async play(world, { leader, follower }) {
        const release = holdEntriesFor(world, follower)
        const revision = await world.write(leader, '/a', 0, 'new')
        const request = world.sendList(follower, '/')
        await world.judge.run(400)
        release()
        await world.answerTo(request)
        expectItems(world, request, [item('/a', 'new', revision)])
      },
    },
    {
      title: 'does not use the answer to an earlier list',
      scenario:
        "The answer to a follower's readIndex is slow. Meanwhile, a write is confirmed without this follower. " +
        'A second list begins there before the answer arrives, and a third one just after it.',
      rule:
        'An answer to readIndex says how far the log was committed when you asked. ' +
        'A list that has begun later needs a later question.',
      source: "Ongaro's thesis §6.4",
      async play(world, { leader, follower }) {
        const { judge, members } = world
        const { delayOf } = members
        judge.note('each answer to readIndex takes 600 ms')
        members.delayOf = (message) => (message.type === 'ReadIndexResponse' ? 600 : delayOf(message))
        world.sendList(follower, '/')
        await judge.run(250)
        const release = holdEntriesFor(world, follower)
        const revision = await world.write(leader, '/a', 0, 'new')
        const second = world.sendList(follower, '/')
        await judge.run(400)
        const third = world.sendList(follower, '/')
        await judge.run(200)
        release()
        for (const request of [second, third]) {
          await world.end(request)
          if (request.answer) expectItems(world, request, [item('/a', 'new', revision)])
        }
      },
    },
    {
      title: 'refuses no write because of its own copy',
      scenario:
        'A follower misses the deletion of one key, and the creation of another. ' +
        'Through it, clients create the first key again, and change the second.',
      rule: 'Only the log says whether a comparison holds. The keys of this member may be old.',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader, follower }) {
        const old = await world.write(follower, '/a', 0, 'old')
        const release = holdEntriesFor(world, follower)
        await world.write(leader, '/a', old, undefined)
        const created = await world.write(leader, '/b', 0, 'old')
        const requests = [world.sendWrite(follower, '/a', 0, 'new'), world.sendWrite(follower, '/b', created, 'new')]
        release()
        for (const request of requests) await world.revisionOf(request, 'the confirmed writes have left that revision')
      },
    },
    {
      title: 'repeats nothing in a watch',
      scenario:
        'A client has seen a revision on the leader. ' +
        'It watches from there on a follower that does not have this revision yet.',
      rule: 'A watch reports only changes after its revision, also if the member has yet to reach it.',
      source: 'etcd API guarantees, Unique',
      async play(world, { leader, follower }) {
        const release = holdEntriesFor(world, follower)
        const seen = await world.write(leader, '/a', 0, 'one')
        const watch = world.watch(follower, '/', seen)
        release()
        const revision = await world.write(leader, '/a', seen, 'two')
        await expectChanges(world, watch, [{ revision, key: '/a', previous: 'one', value: 'two' }])
      },
    },
  ],

  Crashes: [
    {
      title: 'has all keys and their history after a restart',
      scenario: 'After three writes, the power of all members fails. They start again.',
      rule:
        'The disk has the log, and the log has everything. ' +
        'Applying it again gives the same keys, revisions and changes.',
      source: 'Raft figure 2, Persistent state',
      async play(world, { leader, follower }) {
        const first = await world.write(leader, '/a', 0, 'one')
        const second = await world.write(follower, '/a', first, 'two')
        const third = await world.write(follower, '/b', 0, 'three')
        await world.judge.run(500)
        world.judge.note('all members crash, and start again')
        world.crash(...MEMBERS)
        world.start(...MEMBERS)
        await world.elect()
        await expectList(world, follower, '/', [item('/a', 'two', second), item('/b', 'three', third)])
        await expectChanges(world, world.watch(leader, '/a', first), [
          { revision: second, key: '/a', previous: 'one', value: 'two' },
        ])
        await world.write(follower, '/a', second, 'four')
      },
    },
    {
      title: 'serves a watch that begins right after a restart',
      scenario:
        'After two writes, a follower restarts. At once, a client watches there from the first write, ' +
        'as an API server does. Then the leader crashes, and the new leader gets a write.',
      rule:
        'A watch reports every change after its revision: also one that the member applies again after its restart, ' +
        'and also under a new leader.',
      source: 'etcd API guarantees, Resumable',
      async play(world, { leader, follower }) {
        const key = '/a'
        const first = await world.write(leader, key, 0, 'one')
        const second = await world.write(follower, key, first, 'two')
        await world.judge.run(500)
        world.judge.note(`${follower} crashes, and starts again`)
        world.crash(follower)
        world.start(follower)
        const watch = world.watch(follower, '/', first)
        await world.judge.run(500)
        world.judge.note(`${leader} crashes`)
        world.crash(leader)
        const third = await world.write((await world.elect()).leader, key, second, 'three')
        await expectChanges(world, watch, [
          { revision: second, key, previous: 'one', value: 'two' },
          { revision: third, key, previous: 'two', value: 'three' },
        ])
      },
    },
    {
      title: 'takes no entry from before its restart for its own',
      scenario:
        'A follower passes on a write, and crashes before it gets the entry. ' +
        'After its restart, a client creates the same key through it.',
      rule:
        'The log has entries from before the restart, when a counter had the same values. ' +
        'Take each id from uniqueId().',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader, follower }) {
        await world.judge.run(500)
        const release = holdEntriesFor(world, follower)
        world.sendWrite(follower, '/a', 0, 'first')
        await world.judge.run(500)
        world.judge.note(`${follower} crashes, and starts again`)
        world.crash(follower)
        world.start(follower)
        await world.elect()
        const request = world.sendWrite(follower, '/a', 0, 'second')
        release()
        await world.end(request)
        if (request.answer?.succeeded)
          await expectList(world, leader, '/', [item('/a', 'second', request.answer.revision)])
        await world.write(follower, '/b', 0, 'third')
      },
    },
    {
      title: 'takes no ids from a counter outside startMember',
      scenario: 'A new cluster gets its first write. Then another new cluster gets the same write.',
      rule:
        'In a cluster, each member is a process. A counter in your file then has the same values on all members, ' +
        'and again after each restart. Take each id from uniqueId().',
      source: "Ongaro's thesis §6.3",
      play: (world, { leader }) => expectNoSharedCounter(world, leader),
    },
    {
      title: 'loses no confirmed write',
      scenario:
        'The disks of the followers are slow. In the moment in which a write is confirmed, all power fails. ' +
        'Only the followers come back.',
      rule:
        'A confirmed write is on the disks of a majority. ' +
        'A follower may say that it has an entry only when its disk has it.',
      source: 'Raft figure 2: "Updated on stable storage before responding to RPCs"',
      async play(world, { leader, follower, other }) {
        await world.judge.run(500)
        world.members.diskMsOf = (name) => (name === leader ? 1 : 400)
        const revision = await world.write(leader, '/a', 0, 'confirmed')
        world.judge.note(`all members crash, and only ${follower} and ${other} start again`)
        world.crash(...MEMBERS)
        world.members.diskMsOf = () => 1
        world.start(follower, other)
        await world.elect()
        await world.judge.run(1_000)
        await expectList(world, follower, '/', [item('/a', 'confirmed', revision)])
      },
    },
    {
      title: 'promises only what is on its disk',
      scenario: 'The judge compares each message with the disk of its sender, through two elections and two writes.',
      rule:
        'Term, vote and entries of a Ready are on the disk before its messages are sent, ' +
        'and before it is advanced.',
      source: 'Raft figure 2, Persistent state',
      prepare(world) {
        world.monitor.checksDisks = true
        world.members.diskMsOf = () => 20
      },
      async play(world, { leader, follower }) {
        const revision = await world.write(follower, '/a', 0, 'one')
        world.judge.note(`${leader} crashes`)
        world.crash(leader)
        await world.elect()
        await world.write(follower, '/a', revision, 'two')
      },
    },
  ],

  'A leader that is cut off': [
    {
      title: 'confirms no write, and says so in time',
      scenario: 'After a first write, the leader can reach nobody. A client writes through it.',
      rule:
        'Only a committed entry may be confirmed. Raft never says that a request is lost, so each needs a deadline: ' +
        'five seconds at most.',
      source: "Ongaro's thesis §6.2",
      async play(world, { leader }) {
        await world.write(leader, '/b', 0, 'together')
        cutOff(world, leader)
        const request = world.sendWrite(leader, '/a', 0, 'alone')
        await world.end(request)
        if (request.answer)
          world.failFor(request, 'has an outcome, but no majority has committed it. It must fail with an error.')
      },
    },
    {
      title: 'gives Raft at least a second to answer',
      scenario: 'The leader can reach nobody, and does not know it. A client writes and lists through it.',
      rule: 'If Raft accepts a request at once, it gets at least a second to answer. A real disk can be that slow.',
      source: "Ongaro's thesis §6.2",
      async play(world, { leader }) {
        await world.write(leader, '/b', 0, 'together')
        await world.judge.run(500)
        cutOff(world, leader)
        const requests = [world.sendWrite(leader, '/a', 0, 'alone'), world.sendList(leader, '/')]
        // A member that counts ticks may be one tick early.
        await world.judge.run(MIN_TIMEOUT_MS - TICK_MS - 1)
        const early = requests.find(({ state }) => state === 'failed')
        if (early) world.failFor(early, `has failed after only ${early.tookMs} ms, with "${early.error}".`)
      },
    },
    {
      title: 'lists nothing old, although it believes that it leads',
      scenario:
        'The leader is cut off, and does not notice. The others elect a new one, and change a key. ' +
        'A client lists on the old leader.',
      rule:
        'Believing to be the leader proves nothing. ' +
        'A list needs the confirmation of a majority, or must fail within five seconds.',
      source: "Ongaro's thesis §6.4",
      async play(world, { leader }) {
        const old = await world.write(leader, '/a', 0, 'old')
        cutOff(world, leader)
        const revision = await world.write((await world.elect()).leader, '/a', old, 'new')
        const request = world.sendList(leader, '/')
        await world.end(request)
        if (request.answer) expectItems(world, request, [item('/a', 'new', revision)])
      },
    },
    {
      title: 'takes no other entry for its own',
      scenario:
        'A leader that is cut off gets two writes. A new leader fills the same places of the log with others. ' +
        'Then the network heals.',
      rule:
        'An entry that is not committed may be replaced. ' +
        'A member recognizes its own entry by what is in it, not by its index.',
      source: 'Raft §5.3',
      async play(world, { leader }) {
        await world.judge.run(500)
        cutOff(world, leader)
        const next = (await world.elect()).leader
        const lost = ['/a', '/b'].map((key) => world.sendWrite(leader, key, 0, 'lost'))
        const items = []
        for (const key of ['/a', '/b']) items.push(item(key, 'won', await world.write(next, key, 0, 'won')))
        world.judge.note('the network heals')
        world.cutOff.clear()
        for (const request of lost) {
          await world.end(request)
          if (request.answer?.succeeded)
            world.failFor(request, 'was confirmed, but another client has created this key.')
        }
        await world.elect()
        await expectList(world, leader, '/', items)
      },
    },
    {
      title: 'ends each request while there is no leader',
      scenario: 'A follower is cut off, until it knows no leader. Then a client writes and lists through it.',
      rule:
        'Without a leader, propose and readIndex return false. ' +
        'The request may wait, but must fail within five seconds.',
      source: "Ongaro's thesis §6.2",
      async play(world, { follower }) {
        await world.write(follower, '/b', 0, 'together')
        await loseLeader(world, follower)
        await expectErrors(world, [world.sendWrite(follower, '/a', 0, 'alone'), world.sendList(follower, '/')], 0)
      },
    },
    {
      title: 'counts the wait for a leader into the five seconds',
      scenario:
        'A follower without a leader gets a write and a list. ' +
        'Later, it hears the leader again, but its own messages are still lost.',
      rule: 'A request has one deadline, from the moment of the call. It does not begin again when a leader is known.',
      source: "Ongaro's thesis §6.2",
      async play(world, { follower }) {
        await world.write(follower, '/b', 0, 'together')
        await loseLeader(world, follower)
        const requests = [world.sendWrite(follower, '/a', 0, 'alone'), world.sendList(follower, '/')]
        await world.judge.run(2_500)
        world.judge.note(`messages reach ${follower} again, but none leaves it`)
        const { delayOf } = world.members
        world.cutOff.clear()
        world.members.delayOf = (message) => (message.from === follower ? undefined : delayOf(message))
        await expectErrors(world, requests, 2_500)
      },
    },
    {
      title: 'ends a list whose entries never arrive',
      scenario: 'No new entry reaches one follower. A write is confirmed without it. Then a client lists there.',
      rule: 'The five seconds also hold while a list waits until this member has applied the index of its read.',
      source: "Ongaro's thesis §6.4",
      async play(world, { leader, follower }) {
        holdEntriesFor(world, follower)
        const revision = await world.write(leader, '/a', 0, 'new')
        const request = world.sendList(follower, '/')
        await world.end(request)
        if (request.answer) expectItems(world, request, [item('/a', 'new', revision)])
      },
    },
    {
      title: 'goes on when Raft answers after a request has ended',
      scenario: 'A write and a list on a follower run out of time. Then the entry and the answer to readIndex arrive.',
      rule: 'Every member applies every committed entry, even if its client has gone. A late read is no error.',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader, follower }) {
        const { judge, members } = world
        await judge.run(500)
        const release = holdEntriesFor(world, follower)
        const { delayOf } = members
        members.delayOf = (message) => (message.type === 'ReadIndexResponse' ? DEADLINE_MS : delayOf(message))
        const { id, text, changes } = world.watch(leader, '/', 0)
        world.sendWrite(follower, '/a', 0, 'late')
        world.sendList(follower, '/')
        await judge.eventually(() => (changes[0] ? undefined : about(id, `${text} has not reported /a.`)), 3_000)
        await judge.run(DEADLINE_MS + 500)
        release()
        await expectList(world, follower, '/', [item('/a', 'late', changes[0]!.revision)])
      },
    },
    {
      title: 'carries out a write only once',
      scenario:
        'A follower passes on the creation of a key, and never gets the entry. ' +
        'While its client waits, another client deletes the key.',
      rule:
        'A proposal without an answer may be committed already. ' +
        'If it takes effect a second time, it undoes a confirmed write.',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader, follower }) {
        const { judge } = world
        await judge.run(500)
        holdEntriesFor(world, follower)
        const { id, text, changes } = world.watch(leader, '/', 0)
        const request = world.sendWrite(follower, '/a', 0, 'once')
        await judge.eventually(() => (changes[0] ? undefined : about(id, `${text} has not reported /a.`)), 3_000)
        await world.write(leader, '/a', changes[0]!.revision, undefined)
        await world.end(request)
        await judge.run(500)
        if (changes.filter(({ value }) => value === 'once').length > 1)
          world.failFor(request, 'has created the key a second time, after its deletion was confirmed.')
      },
    },
  ],

  'Everything at once': [
    {
      title: 'gives answers that one history explains',
      scenario:
        'Clients write, list and watch on random members. Meanwhile, members crash, are paused or are cut off, ' +
        'disks are slow, clocks differ, and messages are late or lost.',
      rule:
        'One order of changes explains every answer: ' +
        'each confirmed write is in it once, and each list is a recent state of it. Each request ends within five seconds.',
      source: 'Herlihy and Wing, Linearizability',
      seeds: 22,
      isPlanned: true,
      prepare(world) {
        world.monitor.checksDisks = true
      },
      play: playRandomRun,
    },
  ],
}

function cutOff(world: EtcdWorld, name: string): void {
  world.judge.note(`${name} is cut off`)
  world.cutOff.add(name)
}

/** Cuts the member off, and waits until it has given up on its leader. */
export async function loseLeader(world: EtcdWorld, name: string): Promise<void> {
  cutOff(world, name)
  const hasLeader = () => world.members.raftStatus().get(name)!.leader
  await world.judge.eventually(() => (hasLeader() ? `${name} has started no election.` : undefined), 10_000)
}

/** @param waitedMs how long ago the requests were sent */
async function expectErrors(
  { judge }: EtcdWorld,
  requests: readonly Request<unknown>[],
  waitedMs: number,
): Promise<void> {
  await judge.run(DEADLINE_MS - waitedMs)
  for (const { id, text, state } of requests) {
    if (state === 'waiting') judge.fail(about(id, `${text} has neither an answer nor an error after five seconds.`))
    if (state === 'answered')
      judge.fail(about(id, `${text} has an answer that no majority has confirmed. It must fail with an error.`))
  }
}

/** Other messages still arrive. Returns a function that ends it. */
export function holdEntriesFor({ members, judge }: EtcdWorld, follower: string): () => void {
  const { delayOf } = members
  judge.note(`no new entry reaches ${follower}`)
  members.delayOf = (message) =>
    message.to === follower && message.type === 'AppendRequest' && message.entries.length > 0
      ? undefined
      : delayOf(message)
  return () => {
    judge.note(`entries reach ${follower} again`)
    members.delayOf = delayOf
  }
}
