import { describe, expect } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import type { Message } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { lastIndex, lastTerm, type RaftLog } from '#etcd/raft/log.ts'
import * as snapshotModule from '#etcd/raft/snapshot.ts'
import { replaceLog } from '#etcd/raft/snapshot.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import {
  appendRequest,
  appendResponse,
  entries,
  installSnapshot,
  leaderState,
  log,
  member,
  memberState,
  onlyMessage,
  progressAt,
  progressOf,
  snapshotOf,
  voteRequest,
} from './fixtures.ts'

const { forgetUpTo, withoutCovered } = withFrozenInputs(snapshotModule)

/** `'deleted up to 3 of term 2, holds 2:x 3:y'`: the entry at index 3 was of term 2. */
function shownLog({ compactedIndex, compactedTerm, entries: held }: RaftLog): string {
  const isWhole = compactedIndex === 0 && compactedTerm === 0
  const deleted = isWhole ? 'nothing deleted' : `deleted up to ${compactedIndex} of term ${compactedTerm}`
  return `${deleted}, holds ${logText(held) || 'nothing'}`
}

describe('compacting the log', () => {
  const forget = {
    scenario: 'A log has five entries, of terms 1, 1, 2, 2 and 3. Its first entries are deleted.',
    rule: 'The log keeps the index and term of the last deleted entry, because the next AppendRequest is compared with them.',
    source: 'Raft §7, "last included index" and "last included term"',
  }

  labTest('keeps the index and term of the last deleted entry, and all entries after it', forget, () => {
    const whole = log('1:a 1:b 2:c 2:d 3:e')
    expect(shownLog(forgetUpTo(whole, 3)), 'the log after forgetUpTo(log, 3)').toBe(
      'deleted up to 3 of term 2, holds 2:d 3:e',
    )
    expect(forgetUpTo(whole, 3).entries[0]?.index, 'index of the first entry left').toBe(4)
    expect(shownLog(forgetUpTo(whole, 5)), 'the log after forgetUpTo(log, 5)').toBe(
      'deleted up to 5 of term 3, holds nothing',
    )
    expect(logText(whole.entries), 'the log that was given').toBe('1:a 1:b 2:c 2:d 3:e')
  })

  labTest('can delete more entries later, and never brings one back', forget, () => {
    const short = forgetUpTo(log('1:a 1:b 2:c 2:d 3:e'), 3)
    expect(shownLog(forgetUpTo(short, 4)), 'first 3, then 4').toBe('deleted up to 4 of term 2, holds 3:e')
    noteRule('Entries that are deleted stay deleted: an older index changes nothing.')
    expect(shownLog(forgetUpTo(short, 2)), 'first 3, then 2').toBe('deleted up to 3 of term 2, holds 2:d 3:e')
    expect(shownLog(forgetUpTo(short, 3)), 'first 3, then 3').toBe('deleted up to 3 of term 2, holds 2:d 3:e')
  })

  labTest(
    'deletes only entries that are applied and in a snapshot',
    {
      scenario:
        'A member has four entries, and three of them are applied. A snapshot is on disk, and compactIndex asks to delete everything.',
      rule: 'An entry may be deleted only if it is applied and a snapshot on disk contains it.',
      source: 'Raft §7',
    },
    () => {
      const raft = member({ log: '1:a 1:b 1:c 1:d', commitIndex: 3 })
      noteInput('the snapshot is at 2, and compactIndex at 4')
      raft.compact(snapshotOf(2, 1), 4)
      expect(shownLog(raft.inspect().log), 'the snapshot ends at 2').toBe('deleted up to 2 of term 1, holds 1:c 1:d')
      noteScenario('Four entries are committed, and three applied. The snapshot and compactIndex are at 4.')
      const early = member({ log: '1:a 1:b 1:c 1:d', commitIndex: 4, appliedIndex: 3 })
      early.compact(snapshotOf(4, 1), 4)
      expect(shownLog(early.inspect().log), 'applied up to 3').toBe('deleted up to 3 of term 1, holds 1:d')
    },
  )

  labTest(
    'can keep some entries for slow followers, and stores the newest snapshot',
    {
      scenario:
        'There is a snapshot of four entries, then a late one of three. The log is compacted up to 2, then up to 3.',
      rule: 'compactIndex says which entries may be deleted, also if the snapshot is not the newest.',
      source: 'etcd: server/etcdserver, SnapshotCatchUpEntries',
    },
    () => {
      const raft = member({ log: '1:a 1:b 1:c 1:d', commitIndex: 4 })
      raft.compact(snapshotOf(4, 1), 2)
      expect(shownLog(raft.inspect().log)).toBe('deleted up to 2 of term 1, holds 1:c 1:d')
      raft.compact(snapshotOf(3, 1), 3)
      expect(shownLog(raft.inspect().log)).toBe('deleted up to 3 of term 1, holds 1:d')
      noteRule('raft.snapshot is the newest snapshot, because followers may need it.')
      expect(raft.inspect().snapshot, 'raft.snapshot').toEqual(snapshotOf(4, 1))
      noteScenario('A member has one entry. Its first snapshot ends at index 1, and compactIndex is 0.')
      const young = member({ log: '1:a', commitIndex: 1 })
      young.compact(snapshotOf(1, 1), 0)
      expect(young.inspect().snapshot, 'raft.snapshot').toEqual(snapshotOf(1, 1))
      expect(shownLog(young.inspect().log)).toBe('nothing deleted, holds 1:a')
    },
  )

  labTest(
    'makes no difference for other members',
    {
      scenario:
        'A member has deleted its whole log, up to index 4 of term 2. It receives a vote request, then an AppendRequest.',
      rule: 'A log without entries ends at the last index and term of its snapshot.',
      source: 'Raft §7',
    },
    () => {
      const state = memberState({ term: 2, leader: 'b', log: '1:a 1:b 2:c 2:d', commitIndex: 4 })
      state.log = forgetUpTo(state.log, 4)
      expect({ lastIndex: lastIndex(state.log), lastTerm: lastTerm(state.log) }).toEqual({ lastIndex: 4, lastTerm: 2 })
      const raft = new Raft(state)
      raft.step(appendRequest({ term: 2, prevLogIndex: 4, prevLogTerm: 2, entries: entries('2:e', 5) }))
      expect(onlyMessage(raft.ready().messages, 'AppendResponse')).toMatchObject({ accepted: true, matchIndex: 5 })
      raft.step(voteRequest({ term: 3, lastLogIndex: 4, lastLogTerm: 2 }))
      expect(onlyMessage(raft.ready().messages, 'VoteResponse'), 'to a candidate without index 5').toMatchObject({
        granted: false,
      })
    },
  )
})

describe('a member that has only a snapshot', () => {
  labTest(
    'becomes a candidate with the last index and term of its snapshot',
    {
      scenario:
        'Member a starts with a snapshot up to index 4 of term 2, and without entries. It receives no messages.',
      rule: 'Logs are compared by their last index and term, and a snapshot has both.',
      source: 'Raft §5.4.1, §7',
    },
    () => {
      const state = memberState({ term: 2, log: '1:a 1:b 2:c 2:d', commitIndex: 4 })
      state.log = forgetUpTo(state.log, 4)
      const raft = new Raft(state)
      raft.campaign()
      const [request] = raft.ready().messages
      expect(request).toMatchObject({ type: 'VoteRequest', term: 3, lastLogIndex: 4, lastLogTerm: 2 })
    },
  )

  labTest(
    'applies only the entries after it, when it starts',
    {
      scenario: 'The disk has a snapshot up to 4, entries 5 to 7, and the commit index 6, or, after a crash, 2.',
      rule: 'The entries in a snapshot are committed and applied already. No entry is applied twice.',
      source: 'Raft §7; etcd-io/raft raft.go newRaft',
    },
    () => {
      const start = (commitIndex: number) => {
        const raft = new Raft(
          createRaftState({
            id: 'a',
            voters: ['a', 'b', 'c'],
            seed: 7,
            hardState: { term: 2, votedFor: null, commitIndex },
            snapshot: snapshotOf(4, 1),
            entries: entries('2:e 2:f 2:g', 5),
          }),
        )
        const { appliedIndex, compactedIndex, lastIndex: end } = raft.status()
        raft.compact(snapshotOf(4, 1), 4)
        return { appliedIndex, compactedIndex, end, handedOut: logText(raft.ready().committedEntries) }
      }
      const started = { appliedIndex: 4, compactedIndex: 4, end: 7 }
      expect(start(6), 'with a commit index of 6').toEqual({ ...started, handedOut: '2:e 2:f' })
      expect(start(2), 'with a commit index of 2').toEqual({ ...started, handedOut: '' })
    },
  )
})

describe('the leader', () => {
  /** Leader a of term 2, whose log holds entries 5 and 6, behind a snapshot of term 1. */
  const leader = (b = progressAt({ matchIndex: 4, nextIndex: 7 })) =>
    new Raft(
      leaderState({
        snapshot: snapshotOf(4, 1),
        log: '2: 2:x',
        commitIndex: 6,
        progress: { ...progressOf({ a: [6, 7], c: [6, 7] }), b },
      }),
    )
  const sentTo = (to: string, messages: readonly Message[]) => messages.filter((message) => message.to === to)
  const refused = (rejectedIndex: number, end: number) =>
    appendResponse({ accepted: false, rejectedIndex, conflict: { index: end + 1, term: 0 } })

  const send = {
    scenario:
      'Leader a has entries 5 and 6, and a snapshot of all entries before them. Follower b was away for a long time and has only two entries.',
    rule: 'The leader sends a snapshot when it has already discarded the next log entry that it needs to send.',
    source: 'Raft §7',
  }

  labTest('sends its snapshot to a follower that needs a deleted entry', send, () => {
    const raft = leader(progressAt({ matchIndex: 0, nextIndex: 7 }))
    raft.step(refused(6, 2))
    const messages = sentTo('b', raft.ready().messages)
    expect(messages).toEqual([{ type: 'InstallSnapshot', from: 'a', to: 'b', term: 2, snapshot: snapshotOf(4, 1) }])
    expect(raft.hasReady(), 'more to do, while the snapshot is on its way').toBe(false)
  })

  labTest('sends entries as long as it has them', send, () => {
    const raft = leader(progressAt({ matchIndex: 0, nextIndex: 7 }))
    raft.step(refused(6, 4))
    const [append] = sentTo('b', raft.ready().messages)
    expect(append).toMatchObject({
      type: 'AppendRequest',
      prevLogIndex: 4,
      prevLogTerm: 1,
      entries: entries('2: 2:x', 5),
    })
  })

  labTest(
    'sends the newest snapshot, also if its log begins earlier',
    {
      scenario: 'Leader a has snapshots up to 4 and up to 6, and has kept entry 6 for slow followers. b needs entry 5.',
      rule: 'After a newer snapshot, fewer entries must be sent.',
      source: 'etcd: server/etcdserver, SnapshotCatchUpEntries',
    },
    () => {
      const raft = leader(progressAt({ matchIndex: 0, nextIndex: 7 }))
      raft.compact(snapshotOf(6, 2), 5)
      raft.step(refused(6, 4))
      expect(onlyMessage(raft.ready().messages, 'InstallSnapshot').snapshot).toEqual(snapshotOf(6, 2))
      expect(raft.inspect().progress.b!.nextIndex, 'what b gets next').toBe(7)
    },
  )

  const wait = {
    scenario:
      'The leader has sent b a snapshot up to 4. A command arrives, then the leader sends a heartbeat, and b refuses it.',
    rule: 'Until the snapshot is installed, b can use no entries. But without heartbeats, it would start an election.',
    source: "Ongaro's thesis §5.1; etcd-io/raft tracker/progress.go, StateSnapshot",
  }

  labTest('sends only heartbeats while a snapshot is on its way', wait, () => {
    const raft = leader(progressAt({ matchIndex: 0, nextIndex: 4 }))
    onlyMessage(raft.ready().messages, 'InstallSnapshot')
    raft.propose('y')
    const { messages } = raft.ready()
    expect({ b: sentTo('b', messages).length, c: sentTo('c', messages).length }, 'messages').toEqual({ b: 0, c: 1 })
    raft.tick()
    const [heartbeat, ...others] = sentTo('b', raft.ready().messages)
    expect(heartbeat).toMatchObject({ type: 'AppendRequest', prevLogIndex: 4, prevLogTerm: 1, entries: [] })
    expect(others, 'other messages to b').toEqual([])
    raft.step(refused(4, 2))
    expect(sentTo('b', raft.ready().messages), 'messages after b refused the heartbeat').toEqual([])
  })

  labTest('sends the entries after the snapshot when it is installed', wait, () => {
    const raft = leader(progressAt({ matchIndex: 0, nextIndex: 4 }))
    onlyMessage(raft.ready().messages, 'InstallSnapshot')
    raft.step(appendResponse({ matchIndex: 4 }))
    const append = onlyMessage(raft.ready().messages, 'AppendRequest')
    expect(append).toMatchObject({ to: 'b', prevLogIndex: 4, prevLogTerm: 1, entries: entries('2: 2:x', 5) })
  })

  labTest(
    'sends the snapshot again if there is no answer for an election timeout',
    {
      scenario: 'A snapshot for b is lost. Ten ticks pass, which is the election timeout.',
      rule: 'Messages can get lost, so a message without an answer is sent again.',
      source: 'Raft §5.1, "servers retry RPCs"',
    },
    () => {
      const raft = leader(progressAt({ matchIndex: 0, nextIndex: 4 }))
      onlyMessage(raft.ready().messages, 'InstallSnapshot')
      const snapshotsSent = (ticks: number) => {
        for (let tick = 0; tick < ticks; tick++) raft.tick()
        return sentTo('b', raft.ready().messages).filter(({ type }) => type === 'InstallSnapshot').length
      }
      expect(snapshotsSent(9), 'snapshots sent in the first nine ticks').toBe(0)
      expect(snapshotsSent(1), 'snapshots sent in the tenth').toBe(1)
    },
  )
})

const COVERED = 'All that the snapshot covers is committed, and on our disk.'
const ALIVE = 'Every snapshot shows that the leader is alive, and restarts the election timeout.'
const ANSWER = 'In all cases, the answer is an accepted AppendResponse whose matchIndex is our commit index.'

describe('the follower', () => {
  const replace = {
    scenario:
      'Follower a has entries that differ from the leader’s, or too few. It receives a snapshot up to index 5 of term 2.',
    rule: 'The snapshot replaces the whole log and the whole store.',
    source: 'Raft figure 13, InstallSnapshot rules 7 and 8',
  }

  for (const [whose, text] of Object.entries({ short: '1:a 1:b', different: '1:a 1:b 1:c 1:d 1:e 1:f' })) {
    labTest(
      `puts the snapshot in the place of a log that is too ${whose === 'short' ? 'short' : 'different'}`,
      replace,
      () => {
        const raft = member({ term: 2, leader: 'b', log: text, commitIndex: 1, electionElapsed: 7 })
        raft.step(installSnapshot(snapshotOf(5, 2), { term: 2 }))
        const { log: held, commitIndex, stableIndex, electionElapsed } = raft.inspect()
        expect(shownLog(held)).toBe('deleted up to 5 of term 2, holds nothing')
        noteRule(COVERED)
        expect({ commitIndex, stableIndex }).toEqual({ commitIndex: 5, stableIndex: 5 })
        noteRule(ALIVE)
        expect(electionElapsed, 'electionElapsed').toBe(0)
      },
    )
  }

  labTest('deletes its old log, and begins with the index of the snapshot', replace, () => {
    const state = memberState({ term: 2, leader: 'b', log: '1:a 1:b 1:c 1:d 1:e 1:f', commitIndex: 1 })
    replaceLog(state, snapshotOf(5, 2))
    expect(shownLog(state.log)).toBe('deleted up to 5 of term 2, holds nothing')
    const { commitIndex, stableIndex, appliedIndex, receivedSnapshot } = state
    noteRule(COVERED)
    expect({ commitIndex, stableIndex }).toEqual({ commitIndex: 5, stableIndex: 5 })
    noteRule('The snapshot waits in receivedSnapshot. Given code replaces the store, and only then sets appliedIndex.')
    expect(receivedSnapshot, 'receivedSnapshot').toEqual(snapshotOf(5, 2))
    expect(appliedIndex, 'appliedIndex, before the snapshot is installed').toBe(1)
  })

  labTest('answers in the same Ready that stores the snapshot', replace, () => {
    const raft = member({ term: 2, leader: 'b', log: '1:a 1:b' })
    raft.step(installSnapshot(snapshotOf(5, 2), { term: 2 }))
    expect(raft.hasReady(), 'hasReady').toBe(true)
    const ready = raft.ready()
    expect(ready.snapshot, 'the snapshot to store and install').toEqual(snapshotOf(5, 2))
    expect(ready.hardState, 'the hard state to store').toMatchObject({ term: 2, commitIndex: 5 })
    expect([...ready.entries, ...ready.committedEntries], 'entries to persist or apply').toEqual([])
    expect(raft.ready().snapshot, 'handed out again, until it is done').toEqual(snapshotOf(5, 2))
    raft.advance(ready)
    expect(raft.hasReady(), 'hasReady, when it is done').toBe(false)
    noteRule(ANSWER)
    expect(onlyMessage(ready.messages, 'AppendResponse')).toMatchObject({ to: 'b', accepted: true, matchIndex: 5 })
    noteRule('A snapshot carries no read round, so its answer must not confirm one.')
    expect(onlyMessage(ready.messages, 'AppendResponse').readRound, 'readRound').toBe(0)
  })

  labTest(
    'gets the members from the snapshot when it is installed, not before',
    {
      scenario: 'A member of the cluster a, b, c receives a snapshot in which d is a voter, too, and e is a learner.',
      rule: 'The applied index and the members belong to the store, and change together with it.',
      source: 'Raft §7; etcd-io/raft raft.go restore',
    },
    () => {
      const raft = member({ term: 2, leader: 'b', log: '1:a 1:b', commitIndex: 1 })
      const snapshot = { ...snapshotOf(5, 2, ['a', 'b', 'c', 'd']), learners: ['e'] }
      raft.step(installSnapshot(snapshot, { term: 2 }))
      expect(raft.snapshotMetadata(), 'a snapshot taken now').toEqual(snapshotOf(1, 1))
      raft.advance(raft.ready())
      expect(raft.status()).toMatchObject({ appliedIndex: 5, commitIndex: 5, lastIndex: 5, voters: snapshot.voters })
      expect(raft.snapshotMetadata(), 'a snapshot taken afterwards').toEqual(snapshot)
    },
  )

  labTest(
    'loses nothing by a snapshot that it does not need',
    {
      scenario:
        'Follower a has entries of terms 1, 2 and 2, and the first one is committed and on its disk. It receives a snapshot up to index 2 of term 2.',
      rule: 'The log keeps every entry that the leader may also have.',
      source: 'Raft figure 13, InstallSnapshot rule 6',
    },
    () => {
      const raft = member({
        term: 2,
        leader: 'b',
        log: '1:a 2:b 2:c',
        commitIndex: 1,
        stableIndex: 1,
        electionElapsed: 7,
      })
      raft.step(installSnapshot(snapshotOf(2, 2), { term: 2 }))
      expect(shownLog(raft.inspect().log)).toBe('nothing deleted, holds 1:a 2:b 2:c')
      expect(raft.inspect().receivedSnapshot, 'receivedSnapshot').toBeNull()
      noteRule(
        'The snapshot shows that its entries are committed. Only the commit index rises: nothing is applied or stored by it.',
      )
      const { commitIndex, appliedIndex, stableIndex, electionElapsed } = raft.inspect()
      expect({ commitIndex, appliedIndex, stableIndex }).toEqual({ commitIndex: 2, appliedIndex: 1, stableIndex: 1 })
      noteRule(ALIVE)
      expect(electionElapsed, 'electionElapsed').toBe(0)
      noteRule(ANSWER)
      const response = onlyMessage(raft.inspect().outbox, 'AppendResponse')
      expect(response, 'the answer; entry 3 may not be the leader’s').toMatchObject({ accepted: true, matchIndex: 2 })
    },
  )

  labTest(
    'ignores a snapshot that is older than its log',
    {
      scenario: 'Follower a has committed four entries. An old snapshot up to 3 arrives late.',
      rule: 'A late snapshot undoes nothing.',
      source: 'etcd-io/raft raft.go handleSnapshot, restore',
    },
    () => {
      const logs = {
        'nothing deleted, holds 1:a 1:b 1:c 1:d 1:e': { log: '1:a 1:b 1:c 1:d 1:e' },
        'deleted up to 4 of term 1, holds 1:e': { snapshot: snapshotOf(4, 1), log: '1:e' },
      }
      for (const [held, situation] of Object.entries(logs)) {
        noteRule('A late snapshot undoes nothing.')
        noteInput({ log: held })
        const raft = member({ leader: 'b', commitIndex: 4, electionElapsed: 7, ...situation })
        raft.step(installSnapshot(snapshotOf(3, 1)))
        const { log: after, receivedSnapshot, electionElapsed, outbox } = raft.inspect()
        expect(shownLog(after)).toBe(held)
        expect(receivedSnapshot, 'receivedSnapshot').toBeNull()
        noteRule(ALIVE)
        expect(electionElapsed, 'electionElapsed').toBe(0)
        noteRule(ANSWER)
        expect(onlyMessage(outbox, 'AppendResponse')).toMatchObject({ accepted: true, matchIndex: 4 })
      }
    },
  )

  labTest(
    'accepts entries that its snapshot contains',
    {
      scenario:
        'Follower a has deleted all entries up to 4 of term 2. A late request contains entries 3 to 6, and another one only entry 3.',
      rule: 'The entries in a snapshot are committed, so they are equal in the leader’s log. Only the others are compared.',
      source: 'Raft §7; etcd-io/raft raft.go handleAppendEntries',
    },
    () => {
      const request = appendRequest({ term: 2, prevLogIndex: 2, prevLogTerm: 1, commitIndex: 6, readRound: 3 })
      const state = memberState({ term: 2, leader: 'b', snapshot: snapshotOf(4, 2) })
      expect(withoutCovered(state.log, { ...request, entries: entries('2:c 2:d 2:e 2:f', 3) })).toEqual({
        ...request,
        prevLogIndex: 4,
        prevLogTerm: 2,
        entries: entries('2:e 2:f', 5),
      })
      const raft = member({ term: 2, leader: 'b', snapshot: snapshotOf(4, 2) })
      raft.step({ ...request, entries: entries('2:c 2:d 2:e 2:f', 3) })
      expect(shownLog(raft.inspect().log)).toBe('deleted up to 4 of term 2, holds 2:e 2:f')
      expect(onlyMessage(raft.ready().messages, 'AppendResponse')).toMatchObject({ accepted: true, matchIndex: 6 })
      noteInput('the request with only entry 3')
      raft.step({ ...request, entries: entries('2:c', 3) })
      const { accepted, matchIndex } = onlyMessage(raft.ready().messages, 'AppendResponse')
      expect(accepted, 'accepted').toBe(true)
      // etcd confirms its commit index.
      expect(matchIndex, 'matchIndex').toBeOneOf([4, raft.status().commitIndex])
    },
  )

  labTest(
    'handles a snapshot that arrives while it writes to its disk',
    {
      scenario:
        'Follower a writes entry 2 and applies entry 1. Meanwhile a snapshot up to 5 arrives. Then the disk has finished.',
      rule: 'Messages may arrive between ready and advance. What advance reports then belongs to the old log.',
      source: 'etcd-io/raft doc.go',
    },
    () => {
      const raft = member({ term: 2, leader: 'b', log: '1:a' })
      raft.step(appendRequest({ term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: entries('1:b', 2), commitIndex: 1 }))
      const before = raft.ready()
      raft.step(installSnapshot(snapshotOf(5, 2), { term: 2 }))
      raft.advance(before)
      const { stableIndex, appliedIndex, commitIndex } = raft.inspect()
      expect({ stableIndex, appliedIndex, commitIndex }).toEqual({ stableIndex: 5, appliedIndex: 1, commitIndex: 5 })
      const after = raft.ready()
      expect(after.snapshot, 'the snapshot to store and install').toEqual(snapshotOf(5, 2))
      raft.advance(after)
      expect(raft.inspect().appliedIndex, 'appliedIndex, once it is installed').toBe(5)
    },
  )

  labTest(
    'refuses a snapshot of an older term',
    {
      scenario: 'A snapshot of term 1 arrives at a member of term 3.',
      rule: 'A message of an older term is refused, and the answer contains the newer term.',
      source: 'Raft §5.1, figure 13 InstallSnapshot rule 1',
    },
    () => {
      const raft = member({ term: 3, log: '1:a' })
      raft.step(installSnapshot(snapshotOf(5, 1)))
      expect(shownLog(raft.inspect().log)).toBe('nothing deleted, holds 1:a')
      expect(onlyMessage(raft.ready().messages, 'AppendResponse')).toMatchObject({ term: 3, accepted: false })
    },
  )
})
