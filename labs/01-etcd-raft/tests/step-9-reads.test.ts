import { describe, expect } from 'vitest'
import type { MemberId } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { beginRead, releaseReads } from '#etcd/raft/read-index.ts'
import { expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { appendResponse, leaderState, progressAt, progressOf, settle } from './fixtures.ts'

const committed = { log: '1:x 2:', commitIndex: 2 }
const source = "Ongaro's thesis §6.4"

/** An append request that a member can answer. Request 1 is the first one that it has got. */
interface Request {
  readonly number: number
  readonly to: MemberId
  readonly readRound: number
}

/** Leader a, as its clients and the other members see it. It tells a failed test what has happened so far. */
function leaderOf(situation: Parameters<typeof leaderState>[0] = {}) {
  const raft = new Raft(leaderState({ ...committed, ...situation }))
  const events: string[] = []
  const requests: Request[] = []
  const released: string[] = []
  const requestsTo = (id: MemberId) => requests.filter(({ to }) => to === id)

  function work(): void {
    for (const { reads, messages } of settle(raft)) {
      for (const { context, index } of reads) released.push(`${context} for a at index ${index}`)
      for (const message of messages) {
        const { type, to } = message
        if (type === 'ReadIndexResponse') released.push(`${message.context} for ${to} at index ${message.index}`)
        if (type === 'AppendRequest')
          requests.push({ number: requestsTo(to).length + 1, to, readRound: message.readRound })
      }
    }
  }

  return {
    waiting: () => raft.inspect().pendingReads.map(({ context }) => context),
    read(context: string, from: MemberId = 'a') {
      events.push(`${from} asks for read ${context}`)
      if (from === 'a') raft.readIndex(context)
      else raft.step({ type: 'ReadIndexRequest', from, to: 'a', term: 2, context })
    },
    tick() {
      events.push('a heartbeat is due')
      raft.tick()
    },
    /** Lets the leader send. Returns a function that finds the newest request to a member, as of now. */
    send() {
      events.push('a sends')
      work()
      const sent = [...requests]
      return (id: MemberId): Request => {
        noteInput(events.join('; '))
        const request = sent.findLast(({ to }) => to === id)
        expect(request !== undefined, `whether ${id} has got a request, without waiting for a heartbeat`).toBe(true)
        return request!
      }
    },
    answer({ number, to, readRound }: Request, matchIndex = 2) {
      events.push(`${to} answers its request ${number}`)
      raft.step(appendResponse({ from: to, matchIndex, readRound }))
    },
    /** Checks the reads that were released since the last check. */
    expectReleased(...reads: string[]) {
      work()
      noteInput(events.join('; '))
      expectSameItems(released.splice(0), reads, 'the reads that are released now')
    },
  }
}

describe('beginRead', () => {
  labTest(
    'lets a read wait',
    {
      scenario: 'Leader a of three has committed its whole log. Follower b asks for a read.',
      rule: 'The leader may have been replaced, so the read waits in pendingReads.',
      source,
    },
    () => {
      const raft = leaderState(committed)
      beginRead(raft, 'r1', 'b')
      expect(raft.pendingReads, 'pendingReads').toMatchObject([{ context: 'r1', from: 'b' }])
      expect([...raft.confirmedReads, ...raft.outbox], 'what is answered at once').toEqual([])
    },
  )
})

describe('noteReadRound', () => {
  labTest(
    'knows the newest round that a member has answered',
    {
      scenario:
        'The leader has sent rounds 2 and 3. b answers round 2, then round 3, and the old answer arrives again.',
      rule: 'The progress of a member has the newest round that it has answered.',
      source,
    },
    () => {
      const raft = new Raft(leaderState({ ...committed, readRound: 3 }))
      const roundOf = (id: string) => raft.inspect().progress[id]!.readRound
      raft.step(appendResponse({ matchIndex: 2, readRound: 2 }))
      expect(roundOf('b'), 'after the answer to round 2').toBe(2)
      raft.step(appendResponse({ matchIndex: 2, readRound: 3 }))
      raft.step(appendResponse({ matchIndex: 2, readRound: 2 }))
      expect(roundOf('b'), 'after answers to rounds 3 and 2').toBe(3)
      expect(roundOf('c'), 'the round of c, which has not answered').toBe(0)
    },
  )
})

describe('releaseReads', () => {
  labTest(
    'releases a read for which all members have answered',
    {
      scenario:
        'Read r1 of leader a waits for round 1, and all members have answered round 5. r0 is in confirmedReads.',
      rule: 'A read that is safe moves to confirmedReads. The reads there stay until the next Ready takes them.',
      source,
    },
    () => {
      const progress = Object.fromEntries(['a', 'b', 'c'].map((id) => [id, progressAt({ readRound: 5 })]))
      const pendingReads = [{ context: 'r1', from: 'a', index: 2, round: 1 }]
      const confirmedReads = [{ context: 'r0', index: 2 }]
      const raft = leaderState({ ...committed, readRound: 5, progress, pendingReads, confirmedReads })
      releaseReads(raft)
      const contexts = raft.confirmedReads.map(({ context }) => context)
      expectSameItems(contexts, ['r0', 'r1'], 'confirmedReads')
      expect(raft.pendingReads, 'pendingReads').toEqual([])
    },
  )
})

describe('a read at the leader', () => {
  labTest(
    'is released after one round trip, once, to the member that has asked',
    {
      scenario: 'a leads a, b and c, and has committed its whole log, up to index 2. The cluster is idle.',
      rule: 'A read is released as soon as it is certain that no other leader had been elected when it arrived, and only once.',
      source,
    },
    () => {
      const leader = leaderOf()
      leader.read('r1')
      leader.read('r2', 'c')
      leader.read('r3')
      const sent = leader.send()
      leader.expectReleased()
      leader.answer(sent('b'))
      leader.expectReleased('r1 for a at index 2', 'r2 for c at index 2', 'r3 for a at index 2')
      leader.answer(sent('c'))
      leader.expectReleased()
    },
  )

  labTest(
    'is not released by an answer that proves nothing about it',
    {
      scenario: 'a leads a, b and c, and has committed up to index 2. Answers are on their way for a long time.',
      rule: 'A read is released exactly when it is certain that no other leader had been elected when it arrived.',
      source,
    },
    () => {
      const leader = leaderOf()
      leader.tick()
      const heartbeat = leader.send()
      leader.read('r1')
      const first = leader.send()
      leader.answer(heartbeat('b'))
      leader.expectReleased()

      leader.tick()
      leader.read('r2')
      leader.read('r3', 'b')
      const second = leader.send()
      leader.answer(first('b'))
      leader.expectReleased('r1 for a at index 2')

      noteRule('The reads that still wait stay in pendingReads, in order.')
      expect(leader.waiting(), 'pendingReads, after r1 is released').toEqual(['r2', 'r3'])

      noteRule('A read is released exactly when it is certain that no other leader had been elected when it arrived.')
      leader.answer(second('c'))
      leader.expectReleased('r2 for a at index 2', 'r3 for b at index 2')
      leader.read('r4')
      const third = leader.send()
      leader.answer(second('b'))
      leader.expectReleased()
      leader.answer(third('b'))
      leader.expectReleased('r4 for a at index 2')
    },
  )

  labTest(
    'needs enough answers of the right members',
    {
      scenario: 'a leads the voters a to e, and has committed up to index 2. The learners f and g have no vote.',
      rule: 'A read is released exactly when the answers for it rule out that another leader has been elected.',
      source: "Ongaro's thesis §6.4, §4.2.1",
    },
    () => {
      const all = [2, 3] as const
      const progress = progressOf({ a: all, b: all, c: all, d: all, e: all, f: all, g: all })
      const leader = leaderOf({ voters: ['a', 'b', 'c', 'd', 'e'], learners: ['f', 'g'], progress })
      leader.read('r1')
      const first = leader.send()
      leader.read('r2')
      leader.read('r3', 'e')
      const second = leader.send()
      for (const id of ['f', 'g', 'b', 'b']) leader.answer(second(id))
      leader.answer(first('b'))
      leader.expectReleased()
      leader.answer(first('c'))
      leader.answer(second('d'))
      leader.expectReleased('r1 for a at index 2', 'r2 for a at index 2', 'r3 for e at index 2')
    },
  )

  labTest(
    'sees all that may have been confirmed when it arrived, and no more',
    {
      scenario:
        'a leads a, b and c. It has four entries, of which two are committed and one is applied. A request 0 with the other two is on its way to b.',
      rule: 'The index of a read covers every write that may have been confirmed when the read arrived, and no other.',
      source,
    },
    () => {
      const progress = progressOf({ a: [4, 5], b: [2, 5], c: [2, 5] })
      const leader = leaderOf({ log: '1:x 2: 2:y 2:z', appliedIndex: 1, progress })
      leader.read('r1')
      leader.read('r2', 'c')
      const sent = leader.send()
      // The answer to an earlier request commits the entries while the reads wait.
      leader.answer({ ...sent('b'), number: 0, readRound: 0 }, 4)
      leader.expectReleased()
      leader.answer(sent('b'), 4)
      leader.expectReleased('r1 for a at index 2', 'r2 for c at index 2')
    },
  )

  labTest(
    'sees the writes that an earlier leader has confirmed',
    {
      scenario:
        'a has just been elected in term 2. Its log has the terms 1 1 2, and its commit index is 1. The old leader may have confirmed entry 2. The first answer of b confirms two entries, and its later ones all three.',
      rule: 'A read sees every write that was confirmed before it arrived, also by an earlier leader.',
      source: 'Raft §8',
    },
    () => {
      const progress = progressOf({ a: [3, 4], b: [1, 4], c: [1, 4] })
      const leader = leaderOf({ log: '1:x 1:y 2:', commitIndex: 1, progress })
      leader.read('r1', 'c')
      leader.read('r2')
      leader.read('r3', 'c')
      leader.read('r4')
      leader.tick()
      const sent = leader.send()
      leader.answer(sent('b'), 2)
      leader.expectReleased()
      leader.answer(sent('b'), 3)
      leader.answer(leader.send()('b'), 3)
      leader.expectReleased('r1 for c at index 3', 'r2 for a at index 3', 'r3 for c at index 3', 'r4 for a at index 3')
    },
  )

  labTest(
    'needs no answer in a cluster of one, and one answer in a cluster of two',
    {
      scenario: 'a is the only voter, and has committed up to index 2.',
      rule: 'A read waits for no answer that it does not need.',
      source,
    },
    () => {
      const leader = leaderOf({ voters: ['a'], progress: progressOf({ a: [2, 3] }) })
      leader.read('r1')
      leader.expectReleased('r1 for a at index 2')

      noteRule('A read is released when more than half of the voters have answered for it.')
      noteScenario('a leads the voters a and b, and has committed up to index 2.')
      const pair = leaderOf({ voters: ['a', 'b'], progress: progressOf({ a: [2, 3], b: [2, 3] }) })
      pair.read('r1')
      const sent = pair.send()
      pair.expectReleased()
      pair.answer(sent('b'))
      pair.expectReleased('r1 for a at index 2')
    },
  )
})

labTest(
  'in any order of reads and answers, a read is released when it is safe, and no sooner',
  {
    scenario:
      'a leads, and its readRound is 8. f is a learner. Read c1 is from a client of c, and so on. Reads are repeated. Answers arrive late, twice and in any order.',
    rule: 'A read is safe once a majority of the voters, which includes a, has answered requests that were sent after the read arrived. It is released once, with the commit index of its arrival.',
    source,
  },
  (context) => {
    for (const voters of [
      ['a', 'b', 'c'],
      ['b', 'c', 'a', 'd'],
      ['b', 'c', 'd', 'e', 'a'],
    ]) {
      const followers = [...voters.filter((id) => id !== 'a'), 'f']
      checkSequences<ReadEvent>(context, {
        count: 20,
        length: 20,
        draw: (random) => ({
          ...(random.chance(0.4)
            ? { read: random.pick(['a1', 'a2', 'b1', 'c1', 'c2', 'f1']) }
            : { follower: random.pick(followers), requestsAgo: random.below(4), matchIndex: random.pick([2, 3, 4]) }),
          isBatched: random.chance(0.2),
        }),
        play: (events, tell) => playReads(voters, events, tell),
      })
    }
  },
)

type ReadEvent = {
  /** The next event comes before the leader has sent anything. */
  readonly isBatched: boolean
} & (
  | { readonly read: string }
  | { readonly follower: MemberId; readonly requestsAgo: number; readonly matchIndex: number }
)

function playReads(voters: MemberId[], events: readonly ReadEvent[], tell: Tell): void {
  tell(`the voters are ${voters.join(', ')}`)
  const progress = progressOf(Object.fromEntries([...voters, 'f'].map((id) => [id, [id === 'a' ? 4 : 2, 5]])))
  const raft = new Raft(
    leaderState({ ...committed, log: '1:x 2: 2:y 2:z', voters, learners: ['f'], readRound: 8, progress }),
  )
  const arrived: string[] = []
  /** Each request, with the reads that had arrived when it was sent. */
  const requests: { to: MemberId; readRound: number; reads: string[] }[] = []
  const answered: typeof requests = []
  const witnessesOf = (read: string) =>
    new Set(['a', ...answered.filter(({ reads }) => reads.includes(read)).map(({ to }) => to)])
  const released = new Set<string>()
  const owed: string[] = []
  function release({ context, index }: { context: string; index: number }, to: MemberId): void {
    const answer = `${context} for ${to} at index ${index}`
    if (!owed.includes(answer))
      expect.fail(`${answer} is released, but the reads that wait are: ${owed.join(', ') || 'none'}`)
    owed.splice(owed.indexOf(answer), 1)
    released.add(context)
  }
  for (const event of events) {
    if ('read' in event) {
      const from = event.read[0]!
      const { commitIndex } = raft.status()
      tell(`read ${event.read} arrives at commit index ${commitIndex}`)
      owed.push(`${event.read} for ${from} at index ${commitIndex}`)
      arrived.push(event.read)
      if (from === 'a') raft.readIndex(event.read)
      else raft.step({ type: 'ReadIndexRequest', from, to: 'a', term: 2, context: event.read })
    } else {
      const sent = requests.filter(({ to }) => to === event.follower)
      const request = sent.at(-1 - event.requestsAgo) ?? sent[0]
      if (!request) continue
      tell(`${request.to} answers the request that was sent after ${request.reads.join(', ')}`)
      if (voters.includes(request.to)) answered.push(request)
      raft.step(appendResponse({ from: request.to, matchIndex: event.matchIndex, readRound: request.readRound }))
    }
    if (event.isBatched) continue
    tell('a sends')
    for (const { reads, messages } of settle(raft)) {
      for (const read of reads) release(read, 'a')
      for (const message of messages) {
        if (message.type === 'AppendRequest') requests.push({ ...message, reads: [...arrived] })
        if (message.type === 'ReadIndexResponse') release(message, message.to)
      }
    }
    const safe = new Set(arrived.filter((read) => witnessesOf(read).size > voters.length / 2))
    const tooEarly = [...released].filter((read) => !safe.has(read))
    expectEqual(tooEarly, [], 'the reads that are released, but not safe')
    // A read that was repeated may wait for the proof of its repetition.
    const late = [...safe].filter((read) => !released.has(read) && arrived.indexOf(read) === arrived.lastIndexOf(read))
    expectEqual(late, [], 'the reads that are safe, but not released')
  }
}
