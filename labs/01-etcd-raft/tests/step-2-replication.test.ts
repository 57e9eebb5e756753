import { describe, expect } from 'vitest'
import { awaitSnapshot, isOldRefusal, noteAccepted, noteSent, probeFrom } from '#etcd/given/raft/progress.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import * as logModule from '#etcd/raft/log.ts'
import { appendAsLeader, handleAppendRequest, handleAppendResponse, sendAppend } from '#etcd/raft/replication.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { combinations } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import {
  appendRequest,
  appendResponse,
  entries,
  leaderState,
  log,
  member,
  memberState,
  onlyMessage,
  progressAt,
  progressOf,
  snapshotOf,
} from './fixtures.ts'

const { describeConflict, findConflict, holdsEntry, nextIndexAfterConflict } = withFrozenInputs(logModule)

/** Entries 11 to 14, after a snapshot. */
const COMPACTED = { compactedIndex: 10, compactedTerm: 1, entries: entries('2:a 2:b 4:c 4:d', 11) }

function noteCompacted(): void {
  noteRule('A log need not begin at index 1. termAt and lastIndex know where its entries are.')
  noteScenario('The log has a snapshot up to index 10 of term 1, and entries 11 to 14 with the terms 2, 2, 4 and 4.')
}

describe('comparing logs', () => {
  labTest(
    'holdsEntry is true only if index and term are equal',
    {
      scenario: 'The log has three entries, of terms 1, 1 and 2.',
      rule: 'The consistency check compares the index and the term of the entry before the new ones.',
      source: 'Raft §5.3',
    },
    () => {
      const held = log('1:x 1:y 2:z')
      expect(holdsEntry(held, 3, 2), 'index 3, term 2').toBe(true)
      expect(holdsEntry(held, 2, 1), 'index 2, term 1').toBe(true)
      expect(holdsEntry(held, 3, 1), 'index 3, term 1').toBe(false)
      expect(holdsEntry(held, 2, 2), 'index 2, term 2').toBe(false)
      expect(holdsEntry(held, 4, 2), 'index 4, term 2').toBe(false)

      noteRule('Index 0 with term 0 stands for the place before the first entry, and is in every log.')
      expect(holdsEntry(held, 0, 0), 'index 0, term 0').toBe(true)
      expect(holdsEntry(log(''), 0, 0), 'index 0, term 0, in an empty log').toBe(true)

      noteCompacted()
      expect(holdsEntry(COMPACTED, 13, 4), 'index 13, term 4').toBe(true)
      expect(holdsEntry(COMPACTED, 10, 1), 'index 10, term 1').toBe(true)
    },
  )

  labTest(
    'findConflict returns the first entry that is missing or different, or 0',
    {
      scenario: 'A follower with entries of terms 1, 1 and 2 receives entries from index 2 on.',
      rule: 'The result is the first entry that the log does not have with the same index and term, or 0.',
      source: 'Raft figure 2, AppendEntries rules 3 and 4',
    },
    () => {
      const rows = { '1:y 2:z': 0, '1:y': 0, '': 0, '1:y 2:z 2:v 2:w': 4, '1:y 3:v': 3, '3:v 3:w': 2, '1:y 1:v': 3 }
      for (const [sent, index] of Object.entries(rows)) {
        noteInput({ log: '1:x 1:y 2:z', 'entries from index 2': sent })
        expect(findConflict(log('1:x 1:y 2:z'), entries(sent, 2)), 'the index').toBe(index)
      }
      noteCompacted()
      expect(findConflict(COMPACTED, entries('2:b 5:v', 12)), 'for entries 12 and 13 with the terms 2 and 5').toBe(13)
    },
  )

  labTest(
    'describeConflict returns the conflicting term and its first index',
    {
      scenario: 'A follower refuses a request, because it has another term at prevLogIndex, or no entry.',
      rule: 'The refusal contains the conflicting term and its first index. If the log is too short: term 0 and the index after its last entry.',
      source: 'Raft §5.3, "optimized to reduce the number of rejected AppendEntries"',
    },
    () => {
      const rows = [
        { held: '1:a 4:b 4:c 4:d', prevLogIndex: 4, conflict: { index: 2, term: 4 } },
        { held: '1:a 4:b 4:c 5:d', prevLogIndex: 3, conflict: { index: 2, term: 4 } },
        { held: '1:a 4:b 4:c 5:d', prevLogIndex: 4, conflict: { index: 4, term: 5 } },
        { held: '1:a 1:b', prevLogIndex: 2, conflict: { index: 1, term: 1 } },
        { held: '1:a 1:b', prevLogIndex: 3, conflict: { index: 3, term: 0 } },
        { held: '1:a 1:b', prevLogIndex: 9, conflict: { index: 3, term: 0 } },
        { held: '', prevLogIndex: 2, conflict: { index: 1, term: 0 } },
      ]
      for (const { held, prevLogIndex, conflict } of rows) {
        noteInput({ log: held, prevLogIndex })
        expect(describeConflict(log(held), prevLogIndex), 'the conflict').toEqual(conflict)
      }
      noteCompacted()
      expect(describeConflict(COMPACTED, 12), 'the conflict at index 12').toEqual({ index: 11, term: 2 })
      expect(describeConflict(COMPACTED, 20), 'the conflict at index 20').toEqual({ index: 15, term: 0 })
    },
  )

  labTest(
    'nextIndexAfterConflict finds the first entry that the follower certainly lacks',
    {
      scenario:
        'A leader has entries of terms 1, 2, 2 and 5. The conflicts are in a term that it has, in one that it does not have, and at the end of a short log.',
      rule: 'The leader continues at the first index at which the conflict proves that the follower lacks its entry.',
      source: 'Raft §5.3',
    },
    () => {
      const rows = [
        { conflict: { index: 2, term: 2 }, nextIndex: 4 },
        { conflict: { index: 1, term: 1 }, nextIndex: 2 },
        { conflict: { index: 4, term: 5 }, nextIndex: 5 },
        { conflict: { index: 2, term: 4 }, nextIndex: 2 },
        { conflict: { index: 3, term: 6 }, nextIndex: 3 },
        { conflict: { index: 3, term: 0 }, nextIndex: 3 },
      ]
      for (const { conflict, nextIndex } of rows) {
        noteInput({ conflict })
        expect(nextIndexAfterConflict(log('1:a 2:b 2:c 5:d'), conflict), 'nextIndex').toBe(nextIndex)
      }
      noteCompacted()
      expect(nextIndexAfterConflict(COMPACTED, { index: 11, term: 2 }), 'after a conflict in term 2').toBe(13)
    },
  )
})

describe('the follower', () => {
  const source = 'Raft §5.3, figure 2 AppendEntries'
  const append = {
    scenario: 'Follower a has entry 1, of term 1. Its leader sends entries 2 and 3, which follow entry 1 of term 1.',
    rule: 'Accept the entries if the log has the entry before them.',
    source,
  }
  const refuse = {
    scenario: 'Follower a has only entry 1. Its leader sends entry 5, which follows entry 4.',
    rule: 'Refuse the entries if the log does not have the entry before them. The log stays as it is.',
    source,
  }
  const replace = {
    scenario:
      'Follower a has entries of terms 1, 2 and 2, all on its disk. The leader of term 3 sends another entry 2, of term 3.',
    rule: 'The log keeps no entry that the leader certainly lacks.',
    source,
  }
  const twice = {
    scenario:
      'Follower a has entries of the terms 1, 2 and 2, all on its disk. The leader of term 3 replaces entries 2 and 3 with two requests. Only then does the follower write to its disk.',
    rule: 'Up to stableIndex, the disk has what the log has.',
    source: 'etcd 3.5 raft/log_unstable.go, truncateAndAppend',
  }
  const unconfirmed = {
    scenario:
      'Follower a has three entries; two of them are left over from an older leader. The new leader has committed three entries, and sends only the first one.',
    rule: 'The leader’s commit index is about the leader’s log. Leave the commit index alone in this step: given code raises it as far as the request confirms the log.',
    source: 'Raft figure 2, AppendEntries rule 5',
  }
  const late = {
    scenario: 'Follower a has entries 1, 2 and 3 of its leader. A delayed request with entry 1 arrives once more.',
    rule: 'The log keeps every entry that the leader may also have. An answer claims as much as its request proves.',
    source,
  }

  labTest('appends new entries, and answers up to which index the logs match', append, () => {
    const raft = memberState({ leader: 'b', log: '1:x', electionElapsed: 7 })
    const request = appendRequest({ prevLogIndex: 1, prevLogTerm: 1, entries: entries('1:y 1:z', 2), readRound: 3 })
    const isAccepted = handleAppendRequest(raft, request)
    expect(logText(raft.log.entries), 'log of the follower').toBe('1:x 1:y 1:z')

    noteRule('The function returns whether it has accepted the request.')
    expect(isAccepted, 'the result').toBe(true)
    noteRule('Every request of the leader restarts the election timeout.')
    expect(raft.electionElapsed, 'electionElapsed').toBe(0)
    noteRule('An acceptance says up to which index the logs are equal, and repeats readRound. The other numbers are 0.')
    const response = { to: 'b', accepted: true, matchIndex: 3, readRound: 3 }
    const unused = { rejectedIndex: 0, conflict: { index: 0, term: 0 } }
    expect(onlyMessage(raft.outbox, 'AppendResponse')).toMatchObject({ ...response, ...unused })
    noteRule('stableIndex is the last entry up to which the disk has what the log has.')
    expect(raft.stableIndex, 'stableIndex').toBe(1)
    noteRule('Every log has the place before the first entry, also an empty one.')
    noteScenario('The log is empty, and the leader sends entry 1.')
    const empty = memberState({ leader: 'b' })
    handleAppendRequest(empty, appendRequest({ entries: entries('1:x') }))
    expect(logText(empty.log.entries), 'log of the follower').toBe('1:x')
  })

  labTest('refuses entries if the entry before them is missing, and describes the conflict', refuse, () => {
    const raft = memberState({ leader: 'b', log: '1:x', electionElapsed: 7 })
    const request = appendRequest({ prevLogIndex: 4, prevLogTerm: 1, entries: entries('1:v', 5), readRound: 3 })
    const isAccepted = handleAppendRequest(raft, request)
    expect(logText(raft.log.entries), 'log of the follower').toBe('1:x')

    noteRule('The function returns whether it has accepted the request.')
    expect(isAccepted, 'the result').toBe(false)
    noteRule('Every request of the leader restarts the election timeout, also one that is refused.')
    expect(raft.electionElapsed, 'electionElapsed').toBe(0)
    noteRule(
      'A refusal has the request’s prevLogIndex as rejectedIndex, the conflict, and its readRound. matchIndex is 0.',
    )
    const response = { to: 'b', accepted: false, rejectedIndex: 4, conflict: { index: 2, term: 0 } }
    expect(onlyMessage(raft.outbox, 'AppendResponse')).toMatchObject({ ...response, readRound: 3, matchIndex: 0 })
  })

  labTest(
    'checks the entry before, also in a heartbeat',
    {
      scenario: 'Follower a has entries of terms 1, 2 and 2. The leader of term 3 sends a request without entries.',
      rule: 'A request is accepted if the log has the entry before. It costs no entry that the leader may have, and its answer claims as much as it proves.',
      source: 'Raft §5.3',
    },
    () => {
      const rows = [
        { prevLogIndex: 1, prevLogTerm: 1, answer: { accepted: true, matchIndex: 1 } },
        { prevLogIndex: 3, prevLogTerm: 3, answer: { accepted: false, conflict: { index: 2, term: 2 } } },
      ]
      for (const { answer, ...before } of rows) {
        noteInput(before)
        const raft = memberState({ term: 3, leader: 'b', log: '1:x 2:y 2:z' })
        handleAppendRequest(raft, appendRequest({ term: 3, ...before }))
        expect(onlyMessage(raft.outbox, 'AppendResponse')).toMatchObject(answer)
        expect(logText(raft.log.entries), 'log of the follower').toBe('1:x 2:y 2:z')
      }
    },
  )

  labTest('replaces entries of an older leader, also on its disk', replace, () => {
    const raft = member({ term: 3, leader: 'b', log: '1:x 2:old 2:older', stableIndex: 3 })
    raft.step(appendRequest({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: entries('3:new', 2) }))
    expect(logText(raft.inspect().log.entries), 'log of the follower').toBe('1:x 3:new')
    noteRule('stableIndex is the last entry up to which the disk has what the log has.')
    expect(raft.inspect().stableIndex, 'stableIndex, the last entry on disk').toBe(1)
    expect(logText(raft.ready().entries), 'to be persisted').toBe('3:new')
  })

  labTest(
    'takes over only the entries that it lacks',
    {
      scenario:
        'Follower a has a snapshot up to index 10, and entries 11 to 13 on its disk. The leader sends entries 11 to 14. The first two are equal to the follower’s.',
      rule: 'After an acceptance, the log is equal to the leader’s up to the last entry of the request.',
      source: 'Raft §5.3',
    },
    () => {
      const raft = memberState({ term: 3, leader: 'b', snapshot: snapshotOf(10, 1), log: '1:x 1:y 2:old' })
      const sent = entries('1:x 1:y 3:v 3:w', 11)
      handleAppendRequest(raft, appendRequest({ term: 3, prevLogIndex: 10, prevLogTerm: 1, entries: sent }))
      expect(logText(raft.log.entries), 'log of the follower').toBe('1:x 1:y 3:v 3:w')
      noteRule('An acceptance confirms the log up to the last entry of the request.')
      expect(onlyMessage(raft.outbox, 'AppendResponse')).toMatchObject({ accepted: true, matchIndex: 14 })
      noteRule('stableIndex is the last entry up to which the disk has what the log has.')
      expect(raft.stableIndex, 'stableIndex').toBe(12)
    },
  )

  labTest('writes all replaced entries to disk, also after two requests', twice, () => {
    const raft = member({ term: 3, leader: 'b', log: '1:x 2:old 2:older', stableIndex: 3 })
    raft.step(appendRequest({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: entries('3:new', 2) }))
    raft.step(appendRequest({ term: 3, prevLogIndex: 2, prevLogTerm: 3, entries: entries('3:newer', 3) }))
    expect(raft.inspect().stableIndex, 'stableIndex, the last entry on disk').toBe(1)
    expect(logText(raft.ready().entries), 'entries to write to disk').toBe('3:new 3:newer')
  })

  labTest('does not commit what the request does not confirm', unconfirmed, () => {
    const raft = member({ term: 2, leader: 'b', log: '1:x 1:old 1:older' })
    raft.step(appendRequest({ term: 2, entries: entries('1:x'), commitIndex: 3 }))
    expect(raft.inspect().commitIndex, 'commitIndex of the follower').toBeLessThanOrEqual(1)
  })

  labTest('takes no harm from a late request', late, () => {
    const raft = member({ leader: 'b', log: '1:x 1:y 1:z' })
    raft.step(appendRequest({ entries: entries('1:x') }))
    expect(logText(raft.inspect().log.entries), 'log of the follower').toBe('1:x 1:y 1:z')
    const response = onlyMessage(raft.inspect().outbox, 'AppendResponse')
    expect(response.matchIndex, 'matchIndex of the answer').toBe(1)
    noteRule('stableIndex is the last entry up to which the disk has what the log has.')
    expect(raft.inspect().stableIndex, 'stableIndex').toBe(3)
  })
})

describe('the leader', () => {
  labTest(
    'appends commands to its own log, in its own term',
    {
      scenario: 'Leader a of term 2 has one entry and receives two commands.',
      rule: 'The leader appends the command to its log as a new entry of its term, with the next index.',
      source: "Raft §5.3; Ongaro's thesis §10.2.1",
    },
    () => {
      const raft = leaderState({ log: '1:x' })
      appendAsLeader(raft, ['y', 'z'])
      expect(raft.log.entries, 'log of the leader').toEqual(entries('1:x 2:y 2:z'))

      noteRule(
        'Appending is all. Given code sends the entries, and counts them for the leader when they are on its disk.',
      )
      const { progress, stableIndex, outbox } = raft
      expect({ matchIndex: progress.a!.matchIndex, stableIndex, outbox }).toEqual({
        matchIndex: 1,
        stableIndex: 1,
        outbox: [],
      })

      noteRule('A new entry follows the last one of the log, which lastIndex finds. An empty command is an entry, too.')
      noteScenario('A leader has a snapshot up to index 10. It receives the command "y", and then the command "".')
      const compacted = leaderState({ snapshot: snapshotOf(10, 1) })
      appendAsLeader(compacted, ['y'])
      appendAsLeader(compacted, [''])
      expect(compacted.log.entries, 'log of the leader').toEqual(entries('2:y 2:', 11))
    },
  )

  labTest(
    'names the entry before nextIndex in a request',
    {
      scenario:
        'Leader a of term 2 has a snapshot up to index 10 of term 1, and entries 11 and 12. Its readRound is 5. The nextIndex of b is 11, and it is to get only entry 11.',
      rule: 'A request has the given entries, index and term of the entry before nextIndex, and the leader’s commitIndex and readRound.',
      source: 'Raft §5.3',
    },
    () => {
      const progress = () => progressOf({ a: [12, 13], b: [4, 11], c: [12, 13] })
      const situation = { snapshot: snapshotOf(10, 1), log: '2:x 2:y', commitIndex: 12, readRound: 5 }
      const raft = leaderState({ ...situation, progress: progress() })
      const sent = entries('2:x', 11)
      sendAppend(raft, 'b', sent)
      const request = { to: 'b', prevLogIndex: 10, prevLogTerm: 1, entries: sent, commitIndex: 12, readRound: 5 }
      expect(onlyMessage(raft.outbox, 'AppendRequest')).toMatchObject(request)
      noteRule('sendAppend only sends. Its caller moves nextIndex.')
      expect(raft.progress.b, 'progress of b').toEqual(progress().b)
    },
  )

  labTest(
    'sends each follower the entries that it lacks, once',
    {
      scenario:
        'Leader a has three entries, and the first two are committed. Follower b has one of them, and c has all three. It is time for a heartbeat.',
      rule: 'Send the entries from nextIndex on, with index and term of the entry before. A follower that has everything receives a request without entries. Every request has the leader’s own commit index.',
      source: 'Raft §5.3, figure 2 AppendEntries',
    },
    () => {
      const progress = progressOf({ a: [3, 4], b: [1, 2], c: [3, 4] })
      const raft = new Raft(leaderState({ log: '1:x 1:y 2:z', progress, commitIndex: 2, mustAnnounce: true }))
      const { messages } = raft.ready()
      const [toB, toC] = messages.filter((message) => message.type === 'AppendRequest')
      expect(toB, 'message to b').toEqual({
        type: 'AppendRequest',
        from: 'a',
        to: 'b',
        term: 2,
        prevLogIndex: 1,
        prevLogTerm: 1,
        entries: entries('1:y 2:z', 2),
        commitIndex: 2,
        readRound: 0,
      })
      expect(toC, 'message to c').toMatchObject({
        to: 'c',
        prevLogIndex: 3,
        prevLogTerm: 2,
        entries: [],
        commitIndex: 2,
      })
      expect(raft.inspect().progress.b!.nextIndex, 'moved past what was sent').toBe(4)
      expect(raft.hasReady(), 'nothing more to send').toBe(false)
    },
  )

  labTest(
    'learns from an acceptance, and takes no harm from a late one',
    {
      scenario: 'Follower b accepts entries up to 3. Then an older answer, with matchIndex 2, arrives late.',
      rule: 'The leader never forgets what a follower has confirmed.',
      source: 'Raft figure 2, "Volatile state on leaders"',
    },
    () => {
      const progress = progressOf({ a: [3, 4], b: [1, 2], c: [0, 4] })
      const raft = new Raft(leaderState({ log: '1:x 1:y 2:z', progress }))
      raft.step(appendResponse({ matchIndex: 3 }))
      raft.step(appendResponse({ matchIndex: 2 }))
      expect(raft.inspect().progress.b, 'progress of b').toMatchObject({ matchIndex: 3, nextIndex: 4 })
      noteRule('progressChanged says that a follower has more than the leader knew.')
      expect(raft.inspect().progressChanged, 'progressChanged').toBe(true)
    },
  )

  labTest(
    'notes every acceptance, also one that confirms nothing new',
    {
      scenario:
        'The leader probes b at index 3, and knows already that their logs are equal up to index 2. b accepts a heartbeat with matchIndex 2.',
      rule: 'The modes must hear of every acceptance. Otherwise, the leader may wait for ever for the answer to a lost request.',
      source: 'etcd-io/raft tracker/progress.go',
    },
    () => {
      const b = progressAt({ mode: 'probe', isProbing: true, matchIndex: 2, nextIndex: 3 })
      const raft = leaderState({ log: '1:x 1:y 2:z', progress: { ...progressOf({ a: [3, 4], c: [3, 4] }), b } })
      handleAppendResponse(raft, appendResponse({ matchIndex: 2 }))
      expect(raft.progress.b!.mode, 'mode of b').toBe('replicate')
      noteRule('An answer only changes the progress. The next Raft.ready sends what follows.')
      expect(raft.outbox, 'messages').toEqual([])
    },
  )

  labTest(
    'lowers nextIndex after a refusal, and sends again',
    {
      scenario:
        'Leader a has entries of terms 1, 2, 2 and 2. Follower b refuses entries after index 4, because its log has only one entry.',
      rule: 'After a refusal the leader lowers nextIndex and sends again.',
      source: 'Raft §5.3',
    },
    () => {
      const progress = progressOf({ a: [4, 5], b: [0, 5], c: [0, 5] })
      const raft = new Raft(leaderState({ log: '1:x 2:y 2:z 2:w', progress }))
      raft.step(appendResponse({ accepted: false, rejectedIndex: 4, conflict: { index: 2, term: 0 } }))
      const again = onlyMessage(raft.ready().messages, 'AppendRequest')
      expect(again, 'next request to b').toMatchObject({ to: 'b', prevLogIndex: 1, prevLogTerm: 1 })
      expect(logText(again.entries), 'entries in it').toBe('2:y 2:z 2:w')
      noteRule('After a refusal, the leader probes at the first entry that the follower certainly lacks.')
      noteScenario('The leader has the terms 1, 1, 2 and 2; b refuses index 4 with the conflict { index: 1, term: 1 }.')
      const state = leaderState({ log: '1:x 1:y 2:z 2:w', progress: progressOf({ a: [4, 5], b: [0, 5], c: [0, 5] }) })
      handleAppendResponse(
        state,
        appendResponse({ accepted: false, rejectedIndex: 4, conflict: { index: 1, term: 1 } }),
      )
      expect(state.progress.b, 'progress of b').toMatchObject({ mode: 'probe', matchIndex: 0, nextIndex: 3 })
    },
  )

  labTest(
    'ignores an old refusal',
    {
      scenario: 'The matchIndex of follower b is 3. A refusal for index 2 arrives, which b sent long before.',
      rule: 'An old refusal (isOldRefusal) changes nothing: entries that match once match forever.',
      source: 'etcd-io/raft tracker/progress.go',
    },
    () => {
      const progress = progressOf({ a: [4, 5], b: [3, 5], c: [0, 5] })
      const raft = new Raft(leaderState({ log: '1:x 2:y 2:z 2:w', progress }))
      raft.step(appendResponse({ accepted: false, rejectedIndex: 2, conflict: { index: 1, term: 0 } }))
      expect(raft.inspect().progress.b, 'progress of b').toMatchObject({ matchIndex: 3, nextIndex: 5 })
      expect(raft.ready().messages, 'messages').toEqual([])
    },
  )

  labTest(
    'sends no confirmed entry again after a late refusal',
    {
      scenario:
        'The matchIndex of follower b is 3. A refusal for index 4 arrives late: b sent it when its log still ended at index 1.',
      rule: 'The leader never sends a follower entries again that it has confirmed.',
      source: 'etcd-io/raft tracker/progress.go',
    },
    () => {
      const progress = progressOf({ a: [4, 5], b: [3, 5], c: [0, 5] })
      const raft = new Raft(leaderState({ log: '1:x 2:y 2:z 2:w', progress }))
      raft.step(appendResponse({ accepted: false, rejectedIndex: 4, conflict: { index: 2, term: 0 } }))
      const again = onlyMessage(raft.ready().messages, 'AppendRequest')
      expect({ prevLogIndex: again.prevLogIndex, entries: logText(again.entries) }, 'next request to b').toEqual({
        prevLogIndex: 3,
        entries: '2:w',
      })
    },
  )
})

/** `'1:x 2:y'` has the terms `'1 2'`. */
const termsOf = (text: string) => text.replaceAll(/:\S*/g, '')

describe('figure 7 of the paper', () => {
  const leaderLog = '1:a 1:b 1:c 4:d 4:e 5:f 5:g 6:h 6:i 6:j'
  const followers = {
    'a, which lacks an entry': '1:a 1:b 1:c 4:d 4:e 5:f 5:g 6:h 6:i',
    'b, which lacks many': '1:a 1:b 1:c 4:d',
    'c, with one entry more': '1:a 1:b 1:c 4:d 4:e 5:f 5:g 6:h 6:i 6:j 6:k',
    'd, which led term 7 for a moment': '1:a 1:b 1:c 4:d 4:e 5:f 5:g 6:h 6:i 6:j 7:k 7:l',
    'e, which lacks and has too much': '1:a 1:b 1:c 4:d 4:e 4:x 4:y',
    'f, which led terms 2 and 3 alone': '1:a 1:b 1:c 2:p 2:q 2:r 3:s 3:t 3:u 3:v 3:w',
  }
  for (const [which, followerLog] of Object.entries(followers)) {
    labTest(
      `the leader of term 8 brings follower ${which}, to its own log`,
      {
        scenario: 'The leader of term 8 begins with an empty entry. The follower has one of the six logs of figure 7.',
        rule: 'Entries that differ from the leader’s log are replaced, and missing ones are sent.',
        source: 'Raft §5.3, figure 7',
      },
      () => {
        noteInput({ leader: termsOf(leaderLog), follower: termsOf(followerLog) })
        const progress = progressOf({ a: [10, 11], b: [0, 11] })
        const leader = new Raft(leaderState({ term: 8, voters: ['a', 'b'], log: leaderLog, progress }))
        const follower = new Raft(memberState({ id: 'b', term: 7, voters: ['a', 'b'], log: followerLog }))
        leader.propose('')
        let response = { accepted: false }
        for (let turn = 0; turn < 5 && !response.accepted; turn++) {
          follower.step(onlyMessage(leader.ready().messages, 'AppendRequest'))
          const answer = onlyMessage(follower.inspect().outbox, 'AppendResponse')
          follower.ready()
          if (!answer.accepted) leader.step(answer)
          response = answer
        }
        expect(response, 'the last answer').toMatchObject({ accepted: true, matchIndex: 11 })
        expect(logText(follower.inspect().log.entries), 'log of the follower').toBe(`${leaderLog} 8:`)
      },
    )
  }
})

describe('a leader and a follower with any two logs', () => {
  labTest(
    'end with the same log, after at most one refusal for each differing term',
    {
      scenario:
        'Both logs are random, as after many failures. The leader sends entries until the follower accepts them.',
      rule: 'Log Matching: in the end, the follower has exactly the leader’s log. The leader skips whole terms when it goes back.',
      source: 'Raft §5.3',
    },
    ({ seed }) => {
      for (const number of seeds(300)) {
        seed(number)
        const random = createRandom(number)
        const tail = (terms: number[]) => Array.from({ length: random.below(12) }, () => random.pick(terms)).sort()
        const words = (terms: number[]) => terms.map((term, offset) => `${term}:${term}-${offset}`)
        // Odd terms had other leaders, which only the follower heard.
        const leaderWords = words([1, ...tail([2, 4, 6])])
        const followerWords = leaderWords.slice(0, 1 + random.below(leaderWords.length))
        const sharedTerm = Number.parseInt(followerWords.at(-1)!, 10)
        const strayTerms = tail([3, 5, 7].filter((term) => term > sharedTerm))
        const stray = strayTerms.map((term, offset) => `${term}:stray-${offset}`)
        const leaderLog = leaderWords.join(' ')
        const followerLog = [...followerWords, ...stray].join(' ')
        const length = leaderLog.split(' ').filter(Boolean).length
        const progress = progressOf({ a: [length, length + 1], b: [0, length + 1] })
        const situation = { term: 8, voters: ['a', 'b'], mustAnnounce: true, progress }
        const leader = new Raft(leaderState({ ...situation, log: leaderLog }))
        const follower = new Raft(memberState({ id: 'b', term: 8, leader: 'a', voters: ['a', 'b'], log: followerLog }))

        noteInput({ leader: termsOf(leaderLog), follower: termsOf(followerLog) })
        let refusals = 0
        let request = onlyMessage(leader.ready().messages, 'AppendRequest')
        for (;;) {
          follower.step(request)
          const response = onlyMessage(follower.ready().messages, 'AppendResponse')
          if (response.accepted) break
          expect(++refusals, `refusals with seed ${number}`).toBeLessThan(5)
          leader.step(response)
          request = onlyMessage(leader.ready().messages, 'AppendRequest')
        }
        expect(logText(follower.inspect().log.entries).startsWith(leaderLog), `seed ${number}`).toBe(true)
      }
    },
  )
})

labTest(
  'nextIndexAfterConflict is right for a conflict in each term, also after a snapshot',
  {
    scenario:
      'A follower has refused the last entry of the leader. Their logs are equal before the index of the conflict.',
    rule: 'The leader continues at the first index at which the conflict proves that the follower lacks its entry.',
    source: 'Raft §5.3',
  },
  () => {
    const cases = combinations({
      compactedIndex: [0, 10],
      terms: ['6', '2 4 6', '2 2 2 4 6', '2 4 4 4 4 6 6'],
      term: [2, 3, 4, 5],
    })
    for (const { compactedIndex, terms, term } of cases) {
      const held = entries(terms, compactedIndex + 1)
      const conflict = { index: held.find((entry) => entry.term >= term)!.index, term }
      noteInput({ compactedIndex, 'terms in the log': terms, conflict })
      const ofLeader = { compactedIndex, compactedTerm: compactedIndex > 0 ? 1 : 0, entries: held }
      expectEqual(
        nextIndexAfterConflict(ofLeader, conflict),
        held.find((entry) => entry.term > term)!.index,
        'nextIndex',
      )
    }
  },
)

labTest(
  'a follower handles every request of its leader, whatever its log and its disk have',
  {
    scenario: 'The entries of the leader have the terms 1 1 3 3 5. Any of its requests may arrive next.',
    rule: 'A follower accepts a request if it has the entry before. It then has the entries of the request, and loses only those that the leader lacks. Up to stableIndex, the disk has what the log has.',
    source: 'Raft §5.3',
  },
  () => {
    const ofLeader = entries('1 1 3 3 5')
    const terms = (held: typeof ofLeader) => held.map(({ term }) => term).join(' ')
    const cases = combinations({
      follower: [
        { held: '', equalUpTo: 0 },
        { held: '1 1 3', equalUpTo: 3 },
        { held: '1 1 3 3 5', equalUpTo: 5 },
        { held: '2 2', equalUpTo: 0 },
        { held: '1 1 1 1', equalUpTo: 2 },
        { held: '1 1 3 4 4 4', equalUpTo: 3 },
      ],
      atMost: [
        { onDisk: 6, committed: 0 },
        { onDisk: 1, committed: 0 },
        { onDisk: 6, committed: 3 },
      ],
      prevLogIndex: [0, 1, 2, 3, 4, 5],
      count: [0, 1, 2, 4],
    })
    for (const { follower, atMost, prevLogIndex, count } of cases) {
      const { held, equalUpTo } = follower
      const last = prevLogIndex + count
      if (last > ofLeader.length) continue
      const stableIndex = Math.min(atMost.onDisk, entries(held).length)
      const commitIndex = Math.min(atMost.committed, equalUpTo)
      const raft = memberState({ term: 5, leader: 'b', electionElapsed: 7, log: held, stableIndex, commitIndex })
      const sent = ofLeader.slice(prevLogIndex, last)
      const prevLogTerm = ofLeader[prevLogIndex - 1]?.term ?? 0
      noteInput({
        'terms in the log': held,
        stableIndex,
        commitIndex,
        prevLogIndex,
        'terms in the request': terms(sent),
      })
      const result = handleAppendRequest(
        raft,
        appendRequest({ term: 5, prevLogIndex, prevLogTerm, entries: sent, readRound: 3 }),
      )

      const { accepted, readRound, matchIndex, rejectedIndex } = onlyMessage(raft.outbox, 'AppendResponse')
      expectEqual(result, prevLogIndex <= equalUpTo, 'the result')
      // etcd ignores the entries of a request that begins before the commit index, and confirms only that index.
      const confirmsCommitted = prevLogIndex < commitIndex && matchIndex === commitIndex
      const bringsNews = result && last > equalUpTo && !confirmsCommitted
      expectEqual(terms(raft.log.entries), bringsNews ? terms(ofLeader.slice(0, last)) : held, 'the terms in the log')
      expectEqual(raft.stableIndex, bringsNews ? Math.min(stableIndex, equalUpTo) : stableIndex, 'stableIndex')
      expectEqual(raft.electionElapsed, 0, 'electionElapsed')
      expectEqual(raft.commitIndex, commitIndex, 'commitIndex')
      const confirmed = confirmsCommitted ? commitIndex : last
      const indexes = result
        ? { matchIndex: confirmed, rejectedIndex: 0 }
        : { matchIndex: 0, rejectedIndex: prevLogIndex }
      expectEqual(
        { accepted, readRound, matchIndex, rejectedIndex },
        { accepted: result, readRound: 3, ...indexes },
        'the answer',
      )
    }
  },
)

labTest(
  'in any order of answers, the leader keeps what a follower has confirmed',
  {
    scenario:
      'The leader has sent its six entries to b, c and the learner d, which have confirmed none yet. Answers arrive late and twice.',
    rule: 'matchIndex is the most that a follower has confirmed, and progressChanged tells of each increase. Each acceptance needs noteAccepted, and each refusal that is not old needs probeFrom.',
    source: 'etcd-io/raft tracker/progress.go',
  },
  (context) =>
    checkSequences<LeaderEvent>(context, {
      count: 50,
      length: 16,
      draw: (random) => {
        const index = 1 + random.below(6)
        const kind = random.pick(['accept', 'accept', 'refuse', 'refuse', 'ready', 'snapshot'] as const)
        return { kind, from: random.pick(['b', 'b', 'c', 'd']), index, logEnd: random.below(index) }
      },
      play: playAnswers,
    }),
)

interface LeaderEvent {
  readonly kind: 'accept' | 'refuse' | 'ready' | 'snapshot'
  readonly from: string
  /** The entry that the follower refuses. */
  readonly index: number
  /** The last entry that the follower had when it answered. */
  readonly logEnd: number
}

function playAnswers(events: readonly LeaderEvent[], tell: Tell): void {
  const atFirst = () => progressOf({ a: [6, 7], b: [0, 7], c: [0, 7], d: [0, 7] })
  const raft = leaderState({ log: '1 1 2 2 2 2', learners: ['d'], progress: atFirst() })
  const expected = atFirst()
  let hasNews = false
  for (const { kind, from, index, logEnd } of events) {
    const model = expected[from]!
    const both = [raft.progress[from]!, model]
    // Ticks pass, so that a missing noteAccepted shows.
    for (const progress of both) progress.silentTicks = 1
    if (kind === 'ready') {
      tell(`given code sends ${from} what it may, and clears progressChanged`)
      const sent = model.mode === 'snapshot' ? [] : raft.log.entries.slice(model.nextIndex - 1)
      for (const progress of both) noteSent(progress, sent)
      raft.progressChanged = false
      hasNews = false
    } else if (kind === 'snapshot') {
      if (logEnd < model.nextIndex) continue
      tell(`given code sends ${from} a snapshot up to ${logEnd}`)
      for (const progress of both) awaitSnapshot(progress, logEnd)
    } else if (kind === 'accept') {
      tell(`${from} accepts up to ${logEnd}`)
      handleAppendResponse(raft, appendResponse({ from, matchIndex: logEnd }))
      hasNews ||= logEnd > model.matchIndex
      model.matchIndex = Math.max(model.matchIndex, logEnd)
      noteAccepted(model)
    } else {
      tell(`${from} refuses ${index}, because its log ended at ${logEnd}`)
      const conflict = { index: logEnd + 1, term: 0 }
      handleAppendResponse(raft, appendResponse({ from, accepted: false, rejectedIndex: index, conflict }))
      if (!isOldRefusal(model, index)) probeFrom(model, Math.max(model.matchIndex, logEnd) + 1)
    }
    for (const [id, progress] of Object.entries(expected)) expectEqual(raft.progress[id], progress, `progress of ${id}`)
    if (hasNews) expectEqual(raft.progressChanged, true, 'progressChanged')
    expectEqual(raft.outbox, [], 'what handleAppendResponse has sent')
  }
}
