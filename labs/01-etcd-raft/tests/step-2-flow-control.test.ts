import { describe, expect } from 'vitest'
import type { AppendResponse, Message } from '#etcd/given/raft/messages.ts'
import { MAX_MESSAGES_IN_FLIGHT } from '#etcd/given/raft/progress.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { replicate } from '#etcd/raft/replication.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { appendResponse, leaderState, memberState, progressAt, progressOf } from './fixtures.ts'

/** Leader a of term 2 with three entries, which c has too; what it knows of b is what the test says. */
function leaderOf(b: Parameters<typeof progressAt>[0]) {
  const progress = { ...progressOf({ a: [3, 4], c: [3, 4] }), b: progressAt(b) }
  const state = leaderState({ log: '1:x 1:y 2:', commitIndex: 3, progress })
  const raft = new Raft(state)
  /** The requests that now go out to b, each as prevLogIndex and the indexes of its entries: `'after 3: 4,5'`. */
  const sent = () => {
    replicate(state)
    const messages = state.outbox
    state.outbox = []
    return appendsToB(messages)
  }
  return {
    state,
    raft,
    sent,
    sentAfterCommand: () => {
      raft.propose('z')
      return sent()
    },
    sentAfterTick: () => {
      raft.tick()
      return sent()
    },
    sentAfter: (answer: AppendResponse) => {
      raft.step(answer)
      return sent()
    },
  }
}

function appendsToB(messages: readonly Message[]): string[] {
  return messages.flatMap((message) => {
    if (message.type !== 'AppendRequest' || message.to !== 'b') return []
    return [`after ${message.prevLogIndex}: ${message.entries.map(({ index }) => index).join() || 'nothing'}`]
  })
}

const refused = (rejectedIndex: number, end: number) =>
  appendResponse({ accepted: false, rejectedIndex, conflict: { index: end + 1, term: 0 } })

describe('probing', () => {
  const probe = {
    scenario: 'Leader a does not know yet up to which index its log and b’s are equal. Commands keep arriving.',
    rule: 'Send one request at a time until one is accepted. More requests would probably be refused, too.',
    source: 'etcd-io/raft tracker/progress.go, StateProbe',
  }

  labTest('sends one request and waits for the answer', probe, () => {
    const leader = leaderOf({ mode: 'probe', nextIndex: 3 })
    expect(
      [leader.sentAfterCommand(), leader.sentAfterCommand(), leader.sentAfterCommand()],
      'after each command',
    ).toEqual([['after 2: 3,4'], [], []])
  })

  labTest('sends without waiting after the first acceptance', probe, () => {
    const leader = leaderOf({ mode: 'probe', nextIndex: 3 })
    leader.sentAfterCommand()
    leader.sentAfterCommand()
    leader.raft.step(appendResponse({ matchIndex: 4 }))
    expect([leader.sentAfterCommand(), leader.sentAfterCommand()], 'after each further command').toEqual([
      ['after 4: 5,6'],
      ['after 6: 7'],
    ])
  })

  labTest('tries an earlier index after a refusal', probe, () => {
    const leader = leaderOf({ mode: 'probe', nextIndex: 3 })
    leader.sentAfterCommand()
    expect(leader.sentAfter(refused(2, 0)), 'requests after the refusal').toEqual(['after 0: 1,2,3,4'])
  })

  labTest(
    'notices a lost request by the answers to heartbeats',
    {
      scenario: 'The only request to b is lost. Then the leader sends heartbeats, and b answers them.',
      rule: 'A heartbeat contains the index before nextIndex, so the answer says whether the logs are equal there.',
      source: 'Raft §5.3; etcd-io/raft raft_test.go TestProgressResumeByHeartbeatResp',
    },
    () => {
      const leader = leaderOf({ mode: 'probe', nextIndex: 3 })
      expect(leader.sentAfterCommand(), 'requests after the next command').toEqual(['after 2: 3,4'])
      expect(leader.sentAfterTick(), 'a heartbeat, in spite of waiting').toEqual(['after 2: nothing'])
      expect(leader.sentAfter(appendResponse({ matchIndex: 2 })), 'what was lost').toEqual(['after 2: 3,4'])
    },
  )
})

describe('pipelining', () => {
  labTest(
    'after a lost request, the leader sends everything again only once',
    {
      scenario:
        'The leader has sent five requests to b, and the first one is lost. b refuses the other four, one after the other.',
      rule: 'The first refusal lowers nextIndex. The others say the same, and change nothing.',
      source: 'etcd-io/raft tracker/progress.go MaybeDecrTo',
    },
    () => {
      const leader = leaderOf({ matchIndex: 3, nextIndex: 4 })
      const sent = Array.from({ length: 5 }, () => leader.sentAfterCommand()).flat()
      expect(sent, 'sent without waiting').toEqual([
        'after 3: 4',
        'after 4: 5',
        'after 5: 6',
        'after 6: 7',
        'after 7: 8',
      ])
      const again = [4, 5, 6, 7].map((prevLogIndex) => {
        return leader.sentAfter(refused(prevLogIndex, 3))
      })
      expect(again, 'sent after each refusal').toEqual([['after 3: 4,5,6,7,8'], [], [], []])
    },
  )

  labTest(
    'limits the number of unanswered requests, but still sends heartbeats',
    {
      scenario: `b answers nothing while more than ${MAX_MESSAGES_IN_FLIGHT} commands arrive. Then it answers the first two requests.`,
      rule: 'A slow follower must not fill memory and network. But it must receive heartbeats.',
      source: 'etcd-io/raft tracker/inflights.go',
    },
    () => {
      const leader = leaderOf({ matchIndex: 3, nextIndex: 4 })
      const sent = Array.from({ length: MAX_MESSAGES_IN_FLIGHT + 3 }, () => leader.sentAfterCommand().length)
      expect(sent.filter((count) => count === 1).length, 'appends sent').toBe(MAX_MESSAGES_IN_FLIGHT)
      const end = 3 + MAX_MESSAGES_IN_FLIGHT
      expect(leader.sentAfterTick(), 'a heartbeat').toEqual([`after ${end}: nothing`])
      expect(leader.sentAfter(appendResponse({ matchIndex: 5 })), 'what had to wait, in one append').toEqual([
        `after ${end}: ${end + 1},${end + 2},${end + 3}`,
      ])
    },
  )

  labTest(
    'sends entries again if there is no answer for an election timeout',
    {
      scenario: 'b crashes before it has answered three requests. There is no answer for ten ticks.',
      rule: 'Requests without an answer count as lost.',
      source: 'etcd-io/raft tracker/progress.go; raft.go MsgUnreachable',
    },
    () => {
      const leader = leaderOf({ matchIndex: 3, nextIndex: 4 })
      for (let command = 0; command < 3; command++) leader.sentAfterCommand()
      const sent = Array.from({ length: 12 }, () => {
        return leader.sentAfterTick()
      })
      const heartbeats = (count: number, prevLogIndex: number) =>
        Array.from({ length: count }, () => [`after ${prevLogIndex}: nothing`])
      expect(sent, 'sent in each tick').toEqual([...heartbeats(9, 6), ['after 3: 4,5,6'], ...heartbeats(2, 3)])
    },
  )

  labTest(
    'a leader’s progress keeps its rules with any answers',
    {
      scenario:
        'A leader receives right, wrong, old and repeated answers in random order, with ticks and commands between them.',
      rule: '0 ≤ matchIndex < nextIndex, and nextIndex is at most the last index + 1.',
      source: 'etcd-io/raft tracker/progress.go, "0 <= Match < Next"',
    },
    ({ seed }) => {
      for (const number of seeds(100)) {
        seed(number)
        const random = createRandom(number)
        const leader = leaderOf({ mode: 'probe', nextIndex: 4 })
        for (let step = 0; step < 40; step++) {
          const last = leader.raft.status().lastIndex
          const doings = [
            () => leader.raft.propose('z'),
            () => leader.raft.tick(),
            () => leader.raft.step(appendResponse({ matchIndex: random.below(last + 1) })),
            () => leader.raft.step(refused(random.below(last + 1), random.below(last + 1))),
          ]
          random.pick(doings)()
          leader.sent()
          const { matchIndex, nextIndex } = leader.state.progress.b!
          // `expect` is slow, and there are thousands of checks.
          if (0 <= matchIndex && matchIndex < nextIndex && nextIndex <= leader.raft.status().lastIndex + 1) continue
          const said = `matchIndex ${matchIndex}, nextIndex ${nextIndex}, seed ${number}`
          expect(matchIndex, said).toBeGreaterThanOrEqual(0)
          expect(nextIndex, said).toBeGreaterThan(matchIndex)
          expect(nextIndex, said).toBeLessThanOrEqual(leader.raft.status().lastIndex + 1)
        }
      }
    },
  )
})

describe('a leader and a follower on a bad network', () => {
  labTest(
    'end with the same log although messages are lost, repeated and reordered',
    {
      scenario:
        'Commands keep arriving. Requests and answers arrive in any order, some twice, some never. Then the network works again.',
      rule: 'In the end, the follower has the leader’s log, whatever the order of the messages was.',
      source: 'Raft §5.3; etcd-io/raft raft_test.go TestLogReplicationWithReorderedMessage',
    },
    ({ seed }) => {
      for (const number of seeds(40)) {
        seed(number)
        const random = createRandom(number)
        const state = leaderState({
          voters: ['a', 'b'],
          term: 4,
          log: '1:x 3:y 4:',
          progress: progressOf({ a: [3, 4], b: [0, 4] }),
        })
        const leader = new Raft(state)
        const followerState = memberState({
          id: 'b',
          term: 4,
          leader: 'a',
          voters: ['a', 'b'],
          log: '1:x 2:stray 2:stray',
        })
        const follower = new Raft(followerState)
        let onTheirWay: Message[] = []
        const send = () => {
          replicate(state)
          onTheirWay.push(...state.outbox, ...followerState.outbox)
          state.outbox = []
          followerState.outbox = []
        }
        const deliver = (message: Message) => (message.to === 'a' ? leader : follower).step(message)
        for (let turn = 0; turn < 150; turn++) {
          if (random.chance(0.3)) leader.propose(String(turn))
          if (random.chance(0.3)) leader.tick()
          send()
          onTheirWay = onTheirWay.filter(() => !random.chance(0.1))
          if (onTheirWay.length === 0) continue
          const message = random.pick(onTheirWay)
          if (random.chance(0.8)) onTheirWay = onTheirWay.filter((other) => other !== message)
          deliver(message)
        }
        onTheirWay = []
        for (let turn = 0; turn < 20; turn++) {
          leader.tick()
          send()
          for (const message of onTheirWay.splice(0)) deliver(message)
        }
        expect(logText(followerState.log.entries), `b’s log, seed ${number}`).toBe(logText(state.log.entries))
        expect(state.progress.b!.matchIndex, `matchIndex of b, seed ${number}`).toBe(leader.status().lastIndex)
      }
    },
  )
})
