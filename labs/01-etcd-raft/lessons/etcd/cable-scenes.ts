/** Scenes of the lessons in which a cable is cut, or there is no leader. */
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { expectList, item } from '../../tests/small/expectations.ts'
import { loseLeader } from '../../tests/small/fault-stages.ts'
import { logOn } from '../../tests/small/recording.ts'
import { EtcdWorld, type Request, type StartMember } from '../../tests/small/world.ts'
import { awaitCandidate, MESSAGE_MS, SETTLE_MS, SOURCE, start, startAndElect } from './raft-moves.ts'

const TIMEOUT_MS = 3_000
/** A member may notice its deadline a few ticks early or late. */
const TOLERANCE_MS = 400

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
        const { length } = logOn(world.members.disks.get(candidate)!).filter(({ data }) => data !== '')
        if (length > 1) judge.fail(`One write is in the log ${length} times. Stop when raft.propose returns true.`)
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
        if (request.answer?.succeeded) judge.fail(`${request.text} was confirmed, but the new leader has no /b.`)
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
  ]
}

function cut(world: EtcdWorld, name: string, role: string): void {
  world.judge.note(`${name}, ${role}, is cut off`)
  world.cutOff.add(name)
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

/** After a while, the member hears the leader again. So Raft takes a request, which then gets lost. */
async function repairOneWay({ judge, members, cutOff }: EtcdWorld, name: string): Promise<void> {
  await judge.run(TIMEOUT_MS / 2)
  judge.note(`messages reach ${name} again, but none leaves it`)
  cutOff.clear()
  members.delayOf = ({ from }) => (from === name ? undefined : MESSAGE_MS)
}

async function expectPatience(world: EtcdWorld, request: Request<unknown>): Promise<void> {
  await world.end(request)
  if (request.state !== 'failed') return
  world.judge.fail(`${request.text} has failed after ${request.tookMs} ms. It should have waited for the leader.`)
}

async function expectTimeout(world: EtcdWorld, request: Request<unknown>): Promise<void> {
  await world.end(request)
  const { text, state, tookMs = 0 } = request
  if (state === 'answered') world.judge.fail(`${text} has an answer that no majority has confirmed. It must throw.`)
  if (Math.abs(tookMs - TIMEOUT_MS) <= TOLERANCE_MS) return
  world.judge.fail(`${text} has given up after ${tookMs} ms. It should do so three seconds after its start.`)
}
