/** Scenes of the lessons in which a cable is cut, or there is no leader. */
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { expectItems, expectList, item } from '../../../../labs/01-etcd-raft/tests/small/expectations.ts'
import { holdEntriesFor, loseLeader } from '../../../../labs/01-etcd-raft/tests/small/fault-stages.ts'
import { logOn } from '../../../../labs/01-etcd-raft/tests/small/recording.ts'
import { EtcdWorld, type Request, type StartMember } from '../../../../labs/01-etcd-raft/tests/small/world.ts'
import { awaitCandidate, cut, MESSAGE_MS, SETTLE_MS, SOURCE, start, startAndElect } from './raft-moves.ts'

const TIMEOUT_MS = 3_000
const HOUR_MS = 3_600_000
/** A member may notice its deadline two ticks early or late. */
const TOLERANCE_MS = 200

export function cableScenes(startMember: StartMember): Scene[] {
  const scene = scenesIn((judge) => new EtcdWorld(judge, startMember))
  return [
    scene('a write gives up after three seconds', SOURCE, {
      scenario: 'The leader is cut off. A client writes through it, and a second later another one does.',
      rule: 'Each write throws an error three seconds after its own start.',
      async play(world, judge) {
        const { leader } = await startAndElect(world)
        cut(world, leader, 'the leader')
        const first = world.sendWrite(leader, '/a', 0, 'first')
        await judge.run(1_000)
        const second = world.sendWrite(leader, '/b', 0, 'second')
        for (const request of [first, second]) await expectTimeout(world, request)
      },
    }),
    scene('a follower gives up on a lost write', SOURCE, {
      scenario:
        'A follower passes on a write, which gets lost. Other writes go on. ' +
        'Just before the three seconds are over, the follower gets a second one.',
      rule: 'On each member, a write gives up three seconds after its own start. That ends no other write.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const follower = followers[0]!
        const repair = loseRequestsOf(world, follower)
        const lost = world.sendWrite(follower, '/a', 0, 'lost')
        await judge.run(TIMEOUT_MS / 2)
        world.sendWrite(leader, '/b', 0, 'blue')
        await judge.run(TIMEOUT_MS / 2 - MESSAGE_MS)
        repair()
        const second = world.sendWrite(follower, '/c', 0, 'pink')
        await expectTimeout(world, lost)
        await world.revisionOf(second, 'the key did not exist')
      },
    }),
    scene('a write gives up while the disk hangs', SOURCE, {
      scenario: "The leader's disk needs a minute for a record. A client writes through the leader.",
      rule: 'The deadline of a write holds whatever the member waits for, also for its own disk.',
      async play(world, judge) {
        const { leader } = await startAndElect(world)
        const { diskMsOf } = world.members
        judge.note(`the disk of ${leader} hangs`)
        world.members.diskMsOf = (name) => (name === leader ? 60_000 : diskMsOf(name))
        await world.end(world.sendWrite(leader, '/a', 0, 'red'))
      },
    }),
    scene('the clocks of the members differ', SOURCE, {
      scenario: 'One clock is an hour behind, and another is an hour ahead. A client writes through each member.',
      rule: 'Each member applies each committed entry, whatever its clock says. A deadline ends only the waiting.',
      async play(world, judge) {
        world.clockOffsetMs.set('etcd-1', -HOUR_MS).set('etcd-3', HOUR_MS)
        await startAndElect(world)
        const items = []
        for (const name of world.running)
          items.push(item(`/${name}`, 'red', await world.write(name, `/${name}`, 0, 'red')))
        await judge.run(SETTLE_MS)
        for (const name of world.running) await expectList(world, name, '/', items)
      },
    }),
    scene('a member that is behind asks for votes', 'Raft §5.4.1', {
      scenario: 'A follower misses /a, and the leader dies. That follower asks for votes first. A client writes /b.',
      rule: 'Only a member with all committed entries can win. A write waits until there is a leader.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const [voter, behind] = followers as [string, string]
        cut(world, behind, 'a follower')
        const a = await world.write(leader, '/a', 0, 'red')
        await judge.run(SETTLE_MS / 2)
        judge.note(`${leader}, the leader, dies`)
        world.crash(leader)
        await repairForVote(world, behind, voter)
        const request = world.sendWrite(voter, '/b', 0, 'blue')
        await expectPatience(world, request)
        const b = await world.revisionOf(request, 'the key did not exist')
        await judge.run(SETTLE_MS / 2)
        await expectList(world, behind, '/', [item('/a', 'red', a), item('/b', 'blue', b)])
      },
    }),
    scene('a write waits for the election', SOURCE, {
      scenario: 'A client writes while the members are electing their leader.',
      rule: 'Propose again as long as raft.propose returns false, and never after it has returned true.',
      async play(world, judge) {
        start(world)
        const candidate = await awaitCandidate(world)
        judge.note('the election has begun')
        const request = world.sendWrite(candidate, '/a', 0, 'red')
        await expectPatience(world, request)
        await world.revisionOf(request, 'the key did not exist')
        await judge.run(SETTLE_MS)
        expectOneEntry(world, candidate, request)
      },
    }),
    scene('a write is late, and not lost', SOURCE, {
      scenario: 'A follower passes on a write. The leader commits it, but the follower does not get the entry.',
      rule: 'After raft.propose has returned true, the command may be in the log. Do not propose it again.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        holdEntriesFor(world, followers[0]!)
        const request = world.sendWrite(followers[0]!, '/a', 0, 'red')
        await judge.run(TIMEOUT_MS)
        expectOneEntry(world, leader, request)
      },
    }),
    scene('a write outlives its leader', SOURCE, {
      scenario: 'A follower passes on a write, and does not get the entry. The leader commits it, and dies.',
      rule: 'After raft.propose has returned true, the command may be in the log, also in that of a new leader.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const release = holdEntriesFor(world, followers[0]!)
        const request = world.sendWrite(followers[0]!, '/a', 0, 'red')
        await judge.run(SETTLE_MS / 2)
        judge.note(`${leader}, the leader, dies`)
        world.crash(leader)
        release()
        const next = (await world.elect()).leader
        await judge.run(SETTLE_MS)
        expectOneEntry(world, next, request)
      },
    }),
    scene('a write does not wait for a leader forever', SOURCE, {
      scenario: 'A follower is cut off, until it knows no leader. Then a client writes through it.',
      rule: 'The deadline of a request holds for the wait for a leader, too.',
      async play(world) {
        const follower = (await startAndElect(world)).followers[0]!
        await loseLeader(world, follower)
        await expectTimeout(world, world.sendWrite(follower, '/a', 0, 'red'))
      },
    }),
    scene('both waits of a write share three seconds', SOURCE, {
      scenario: 'A follower without a leader gets a write. Later, it hears the leader, but its own messages are lost.',
      rule: 'A request has one deadline, from the moment of the call. It does not begin again when a leader is known.',
      async play(world) {
        const follower = (await startAndElect(world)).followers[0]!
        await loseLeader(world, follower)
        const request = world.sendWrite(follower, '/a', 0, 'red')
        await repairOneWay(world, follower)
        await expectTimeout(world, request)
      },
    }),
    scene('one cable is cut, and then another', 'Raft §5.3', {
      scenario: 'A client writes /a while a follower is cut off. Then it writes /b while the leader is cut off.',
      rule: 'A write is confirmed only when a majority has its entry. Then each later leader has it, too.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        cut(world, followers[0]!, 'a follower')
        const a = await world.write(leader, '/a', 0, 'red')
        await judge.run(SETTLE_MS / 2)
        judge.note('the cable is repaired')
        world.cutOff.clear()
        await judge.run(SETTLE_MS)
        cut(world, leader, 'the leader')
        const request = world.sendWrite(leader, '/b', 0, 'blue')
        const next = (await world.elect()).leader
        await judge.run(SETTLE_MS)
        await world.end(request)
        await expectList(world, next, '/', [item('/a', 'red', a)])
        if (request.answer?.succeeded) world.failFor(request, 'was confirmed, but the new leader has no /b.')
      },
    }),
    scene('a list waits for the election', SOURCE, {
      scenario: 'A client lists while the members are electing their leader.',
      rule: 'Ask again as long as raft.readIndex returns false.',
      async play(world, judge) {
        start(world)
        const candidate = await awaitCandidate(world)
        judge.note('the election has begun')
        await expectPatience(world, world.sendList(candidate, '/'))
      },
    }),
    scene('a list does not wait for a leader forever', SOURCE, {
      scenario: 'A follower is cut off, until it knows no leader. Then a client lists on it.',
      rule: 'The deadline of a list holds for the wait for a leader, too.',
      async play(world) {
        const follower = (await startAndElect(world)).followers[0]!
        await loseLeader(world, follower)
        await expectTimeout(world, world.sendList(follower, '/'))
      },
    }),
    scene('each list needs its own answer, within three seconds', SOURCE, {
      scenario:
        'A follower answers a list, and is cut off. During a second list, only its own messages are still lost.',
      rule: 'An earlier answer proves nothing about a later list. All waits of a list share one deadline.',
      async play(world) {
        const follower = (await startAndElect(world)).followers[0]!
        await expectList(world, follower, '/', [])
        await loseLeader(world, follower)
        const request = world.sendList(follower, '/')
        await repairOneWay(world, follower)
        await expectTimeout(world, request)
      },
    }),
    scene('two lists wait on one member', SOURCE, {
      scenario:
        'Right after a write, two clients list on a follower, and two on the leader. ' +
        "Then two more list on the follower, and the second one's question gets lost.",
      rule: 'Each list asks with an id of its own. It reads the keys and the revision after the answer to that id.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const follower = followers[0]!
        const revision = await world.write(leader, '/a', 0, 'red')
        for (const request of [leader, leader, follower, follower].map((name) => world.sendList(name, '/'))) {
          await world.answerTo(request)
          expectItems(world, request, [item('/a', 'red', revision)])
        }
        world.sendList(follower, '/')
        await judge.run(MESSAGE_MS)
        loseRequestsOf(world, follower)
        await expectTimeout(world, world.sendList(follower, '/'))
      },
    }),
    scene('a list does not wait for its entry forever', SOURCE, {
      scenario:
        "After a write, a client lists on each follower. One question gets lost. The other one's answer is slow, " +
        'and the entry never comes.',
      rule: 'The wait for the entry ends with an error, at the same deadline as the other waits of a list.',
      async play(world) {
        const { leader, followers } = await startAndElect(world)
        const [unheard, behind] = followers as [string, string]
        holdEntriesFor(world, behind)
        await world.write(leader, '/a', 0, 'red')
        loseRequestsOf(world, unheard)
        const { delayOf } = world.members
        world.members.delayOf = (message) => (message.type === 'ReadIndexResponse' ? SETTLE_MS : delayOf(message))
        const lost = world.sendList(unheard, '/')
        const request = world.sendList(behind, '/')
        await world.end(request)
        if (request.answer) world.failFor(request, 'has answered without the confirmed write of /a. It must throw.')
        await world.end(lost)
        // The step leaves the length of the deadline open, so the two lists are compared with each other.
        if (Math.abs(request.tookMs! - lost.tookMs!) <= TOLERANCE_MS) return
        world.failFor(request, `has given up after ${request.tookMs} ms, and the other list after ${lost.tookMs} ms.`)
      },
    }),
    scene('a list waits until its entry is applied', SOURCE, {
      scenario:
        'A follower gets the entry of /a, but hears late that it is committed. ' +
        'A client lists there. Meanwhile, /b is written, and the follower then applies both at once.',
      rule: 'A list waits until the member has applied the entry with that index, or a later one.',
      async play(world, judge) {
        const { leader, followers } = await startAndElect(world)
        const follower = followers[0]!
        const { delayOf } = world.members
        const known = world.members.raftStatus().get(leader)!.commitIndex
        judge.note(`${follower} does not hear what is committed`)
        world.members.delayOf = (message) =>
          message.to === follower && message.type === 'AppendRequest' && message.commitIndex > known
            ? undefined
            : delayOf(message)
        const revision = await world.write(leader, '/a', 0, 'red')
        const request = world.sendList(follower, '/a')
        await judge.run(2 * MESSAGE_MS)
        await world.write(leader, '/b', 0, 'blue')
        await judge.run(MESSAGE_MS)
        judge.note(`all messages reach ${follower} again`)
        world.members.delayOf = delayOf
        await world.answerTo(request)
        expectItems(world, request, [item('/a', 'red', revision)])
      },
    }),
  ]
}

/** Repairs the candidate's cable just as it asks for a vote, so that it is the first to ask. Waits for the refusal. */
async function repairForVote(world: EtcdWorld, candidate: string, voter: string): Promise<void> {
  const { judge, members, cutOff, recording } = world
  const hasLeader = () => members.raftStatus().get(voter)!.leader
  await judge.eventually(() => (hasLeader() ? `${voter} has started no election.` : undefined), 5_000)
  if (recording) recording.hasVotes = true
  const { delayOf } = members
  let isRefused = false
  members.delayOf = (message) => {
    if (message.type === 'PreVoteRequest' && message.from === candidate && cutOff.delete(candidate)) {
      judge.note(`the cable of ${candidate} is repaired, and it asks for a vote`)
    }
    if (message.type === 'PreVoteResponse' && message.from === voter && !message.granted) isRefused = true
    return delayOf(message)
  }
  await judge.eventually(() => (isRefused ? undefined : `${voter} has not answered ${candidate}.`), 5_000)
  judge.note(`${voter} refuses, because the log of ${candidate} is behind`)
  members.delayOf = delayOf
}

/** The member's proposals and questions get lost, and its other messages do not. Returns a function that ends it. */
function loseRequestsOf({ judge, members }: EtcdWorld, name: string): () => void {
  const { delayOf } = members
  judge.note(`the requests that ${name} passes on get lost`)
  members.delayOf = (message) =>
    message.from === name && ['ProposeRequest', 'ReadIndexRequest'].includes(message.type)
      ? undefined
      : delayOf(message)
  return () => {
    judge.note(`the requests of ${name} arrive again`)
    members.delayOf = delayOf
  }
}

/** After a while, the member hears the leader again. So Raft takes a request, which then gets lost. */
async function repairOneWay({ judge, members, cutOff }: EtcdWorld, name: string): Promise<void> {
  await judge.run(TIMEOUT_MS / 2)
  judge.note(`messages reach ${name} again, but none leaves it`)
  cutOff.clear()
  members.delayOf = ({ from }) => (from === name ? undefined : MESSAGE_MS)
}

/** For a scene with only this one write. */
function expectOneEntry(world: EtcdWorld, name: string, write: Request<unknown>): void {
  const { length } = logOn(world.members.disks.get(name)!).filter(({ data }) => data !== '')
  if (length > 1) world.failFor(write, `is in the log ${length} times. Stop when raft.propose returns true.`)
}

async function expectPatience(world: EtcdWorld, request: Request<unknown>): Promise<void> {
  await world.end(request)
  if (request.state !== 'failed') return
  world.failFor(request, `has failed after ${request.tookMs} ms. It should have waited for the leader.`)
}

async function expectTimeout(world: EtcdWorld, request: Request<unknown>): Promise<void> {
  await world.end(request)
  const { state, tookMs = 0 } = request
  if (state === 'answered') world.failFor(request, 'has an answer that no majority has confirmed. It must throw.')
  if (Math.abs(tookMs - TIMEOUT_MS) <= TOLERANCE_MS) return
  world.failFor(request, `has given up after ${tookMs} ms. It should do so three seconds after its start.`)
}
