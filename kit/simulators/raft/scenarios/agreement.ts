/**
 * Agreement: the second part of MIT 6.5840's Raft lab, on virtual time.
 *
 * Source: MIT 6.5840 (2023 to 2025), lab 3B; Raft §5.3, §5.4.
 */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { RaftScenario } from '../scenario.ts'
import type { RaftStage } from '../stage.ts'

/** Long enough to commit a command if there is a majority. */
const PLENTY_MS = 500
/** Without faults: two round trips and the next message to the followers. */
const CALM_AGREEMENT_MS = 60

export const agreementScenarios: readonly RaftScenario[] = [
  {
    step: '1.3',
    name: 'basic-agreement',
    title: 'commands are committed in order, and none before a client has sent it',
    scenario: 'Three members, three commands, no failures.',
    rule: 'A command is committed within two round trips, at the same index on every member.',
    source: 'MIT 6.5840, 3B "basic agreement"; Raft §5.3',
    play(stage) {
      stage.leader()
      for (const command of ['100', '200', '300']) {
        stage.same(stage.appliedBy(command), [], `who has applied ${command} before it was given`)
        const ms = stage.agree(command)
        stage.check(ms <= CALM_AGREEMENT_MS, `agreement on ${command} took ${ms} ms of virtual time`)
      }
      for (const id of stage.ids) stage.same(stage.cluster.applied(id), ['100', '200', '300'], `what ${id} applied`)
    },
  },
  {
    step: '1.2',
    name: 'byte-count',
    title: 'the leader sends each command to each follower once',
    scenario: 'Ten large commands, no failures.',
    rule: 'A leader remembers what it has sent, so each entry is sent once to each follower.',
    source: 'MIT 6.5840, 3B "RPC byte count"; Raft §5.3',
    // Everything arrives in order, so nothing has to be sent again.
    stage: { members: 3, faults: { maxDelayMs: 1 } },
    play(stage) {
      stage.leader()
      stage.agree('first')
      const before = stage.cluster.bytesSent
      const commands = Array.from({ length: 10 }, (_, number) => `${number}`.padEnd(5000, 'x'))
      for (const command of commands) stage.agree(command)
      const sent = stage.cluster.bytesSent - before
      const needed = 2 * 10 * 5000
      stage.check(sent <= needed, `${sent} bytes of commands were sent, where ${needed} are needed`)
    },
  },
  {
    step: '1.3',
    name: 'followers-fail',
    title: 'three members commit commands without one follower, but not without two',
    scenario: 'First one follower of three members is cut off, then the other one, too.',
    rule: 'Nothing is committed without a majority.',
    source: 'MIT 6.5840, 3B "progressive failure of followers"; Raft §5.3',
    play(stage) {
      stage.agree('101')
      const leader = stage.leader()
      const [one, other] = stage.others(leader) as [MemberId, MemberId]
      stage.disconnect(one)
      stage.agree('102', 2)
      stage.cluster.run(PLENTY_MS)
      stage.agree('103', 2)
      stage.disconnect(other)
      stage.propose(leader, '104')
      stage.noAgreement('104', 4 * PLENTY_MS)
    },
  },
  {
    step: '1.3',
    name: 'leaders-fail',
    title: 'a new leader commits commands; without a majority, no leader does',
    scenario: 'The leader of three members is cut off, then the next leader, too.',
    rule: 'A new leader continues with the log of a majority. A member alone commits nothing.',
    source: 'MIT 6.5840, 3B "failure of leaders"; Raft §5.4',
    play(stage) {
      stage.agree('101')
      stage.disconnect(stage.leader())
      stage.agree('102', 2)
      const second = stage.leader()
      stage.disconnect(second)
      for (const id of stage.ids) stage.cluster.propose(id, '104')
      stage.noAgreement('104', 4 * PLENTY_MS)
    },
  },
  {
    step: '1.3',
    name: 'follower-returns',
    title: 'a follower that was cut off receives the entries that it missed',
    scenario: 'A follower is cut off, the others commit four commands, and the follower returns.',
    rule: 'The leader makes the log of every follower equal to its own, however old that log is.',
    source: 'MIT 6.5840, 3B "agreement after follower reconnects"; Raft §5.3',
    play(stage) {
      stage.agree('101')
      const away = stage.others(stage.leader())[0]!
      stage.disconnect(away)
      for (const command of ['102', '103']) stage.agree(command, 2)
      stage.cluster.run(PLENTY_MS)
      for (const command of ['104', '105']) stage.agree(command, 2)
      stage.reconnect(away)
      stage.agree('106')
      stage.cluster.run(PLENTY_MS)
      stage.agree('107')
      stage.same(stage.cluster.applied(away), ['101', '102', '103', '104', '105', '106', '107'], `what ${away} applied`)
    },
  },
  {
    step: '1.3',
    name: 'majority-away',
    title: 'two of five members commit nothing, and continue when the others return',
    scenario:
      'Three followers of five are cut off. The leader receives a command. Then the three return, perhaps with another leader.',
    rule: 'Nothing is committed without a majority. A command that is not committed may be committed later, or lost.',
    source: 'MIT 6.5840, 3B "no agreement if too many followers disconnect"; Raft §5.3',
    seeds: 3,
    stage: { members: 5 },
    play(stage) {
      stage.agree('10')
      const leader = stage.leader()
      const away = stage.others(leader).slice(0, 3)
      stage.disconnect(...away)
      stage.propose(leader, '20')
      stage.noAgreement('20', 4 * PLENTY_MS)
      stage.reconnect(...away)
      stage.propose(stage.leader(), '30')
      stage.agree('1000')
      stage.allEqual()
    },
  },
  {
    step: '1.3',
    name: 'concurrent-commands',
    title: 'commands that arrive at the same moment are all committed',
    scenario: 'A leader receives five commands in the same millisecond.',
    rule: 'The leader gives each command its own index.',
    source: 'MIT 6.5840, 3B "concurrent Start()s"; Raft §5.3',
    play(stage) {
      const leader = stage.leader()
      const commands = ['100', '101', '102', '103', '104']
      stage.propose(leader, ...commands)
      const all = stage.waitFor(() => commands.every((each) => stage.appliedBy(each).length === 3), PLENTY_MS)
      stage.check(all, `of five commands, members applied ${stage.ids.map((id) => stage.cluster.applied(id).length)}`)
    },
  },
  {
    step: '1.3',
    name: 'partitioned-leader-rejoins',
    title: 'committed entries replace those that a leader appended while it was cut off',
    scenario:
      'A leader is cut off and receives three commands. The others elect a new leader, which commits one command. Then the new leader is cut off, and the first one returns.',
    rule: 'Entries of a follower that differ from the leader’s are replaced.',
    source: 'MIT 6.5840, 3B "rejoin of partitioned leader"; Raft §5.3',
    play(stage) {
      stage.agree('101')
      const first = stage.leader()
      stage.disconnect(first)
      stage.propose(first, '102', '103', '104')
      stage.agree('203', 2)
      const second = stage.leader()
      stage.disconnect(second)
      stage.reconnect(first)
      stage.agree('304', 2)
      stage.reconnect(second)
      stage.agree('405')
      stage.same(stage.cluster.applied(first), ['101', '203', '304', '405'], `what ${first} applied`)
    },
  },
  {
    step: '1.2',
    name: 'backs-up-quickly',
    title: 'a leader quickly finds where the long log of a follower begins to differ',
    scenario:
      'There are five members. Two groups in turn receive fifty commands each that are never committed, while the others commit fifty. In the end, all logs must be equal.',
    rule: 'The number of refusals depends on the terms in which two logs differ, and not on their entries.',
    source: 'MIT 6.5840, 3B "leader backs up quickly over incorrect follower logs"; Raft §5.3',
    seeds: 3,
    stage: { members: 5 },
    play: backUp,
  },
  {
    step: '1.2',
    name: 'message-count',
    title: 'elections, commands and heartbeats take few messages',
    scenario:
      'A new cluster of three elects a leader. Then it receives ten commands at once, then nothing for a second.',
    rule: 'One message to each follower carries all new entries. Without commands, only heartbeats are sent.',
    source: 'MIT 6.5840, 3B "RPC counts aren\'t too high"; Raft §5.2, §5.3',
    play(stage) {
      const { cluster } = stage
      const leader = stage.leader()
      const elected = cluster.messageCount
      stage.check(elected >= 2 && elected <= 40, `${elected} messages before there was a leader everybody follows`)
      stage.agree('first')
      cluster.run(100)
      const before = cluster.messageCount
      const term = cluster.status(leader)!.term
      const commands = Array.from({ length: 10 }, (_, number) => `x${number}`)
      stage.propose(leader, ...commands)
      stage.waitFor(() => stage.appliedBy('x9').length === 3, PLENTY_MS)
      const agreed = cluster.messageCount - before
      stage.same(cluster.status(leader)!.term, term, 'the term, without any failure')
      // For each command and follower: an append, the new commit index, and the two responses. And a few heartbeats.
      const enough = 10 * 2 * 4 + 16
      stage.check(agreed <= enough, `${agreed} messages to agree on ten commands, where ${enough} are enough`)
      const heartbeats = 1000 / 20
      const quietFrom = cluster.messageCount
      cluster.run(1000)
      const quiet = cluster.messageCount - quietFrom
      const needed = heartbeats * 2 * 2
      stage.check(quiet <= 1.2 * needed, `${quiet} messages in a silent second, where heartbeats take ${needed}`)
    },
  },
  {
    step: '1.3',
    name: 'old-entry-on-a-majority',
    title: 'no later leader overwrites a committed entry',
    scenario:
      'Figure 8 of the paper. a and b have an entry of term 2, and e has another one of term 3 at the same index. a or b is elected and copies its old entry to c, so that three of five members have it. At the moment when the leader commits something, a and b crash, and d and e come back.',
    rule: 'No member can win an election without every committed entry.',
    source: 'Raft §5.4.2, figure 8',
    seeds: 3,
    // One entry in a message, so that the old entry arrives before the first one of the new term.
    stage: { members: 5, messageBytes: 1 },
    play: figure8,
  },
]

/** The five members of the paper's figure 8, from (c) on. */
export function figure8(stage: RaftStage): void {
  const { cluster } = stage
  const [a, b, c, d, e] = stage.ids as [MemberId, MemberId, MemberId, MemberId, MemberId]
  stage.crash(a, b, c, d, e)
  const first = { term: 1, index: 1, data: 'first' }
  const old = { term: 2, index: 2, data: 'old' }
  const other = { term: 3, index: 2, data: 'other' }
  for (const id of [a, b]) cluster.setDisk(id, { term: 2, votedFor: a, commitIndex: 1 }, [first, old])
  for (const id of [c, d]) cluster.setDisk(id, { term: 3, votedFor: e, commitIndex: 1 }, [first])
  cluster.setDisk(e, { term: 3, votedFor: e, commitIndex: 1 }, [first, other])
  stage.restart(a, b, c)
  const isCommitted = () => [a, b].some((id) => cluster.status(id)!.commitIndex > 1)
  stage.check(cluster.runUntil(isCommitted, 10 * PLENTY_MS), 'a, b and c together are a majority and commit nothing')
  stage.crash(a, b)
  stage.restart(d, e)
  stage.agree('end', 3)
  stage.restart(a, b)
  stage.allEqual()
}

const fifty = (word: string) => Array.from({ length: 50 }, (_, number) => `${word}-${number}`)

function backUp(stage: RaftStage): void {
  const { cluster } = stage
  stage.agree('begin')
  const first = stage.leader()
  const [companion, ...three] = stage.others(first) as [MemberId, ...MemberId[]]
  // Only the first leader and one follower get these fifty commands.
  stage.disconnect(...three)
  stage.propose(first, ...fifty('lost-with-the-first'))
  cluster.run(PLENTY_MS / 2)
  stage.disconnect(first, companion)
  // The three others commit fifty.
  stage.reconnect(...three)
  stage.propose(stage.leader(), ...fifty('decided'))
  stage.check(
    stage.waitFor(() => stage.appliedBy('decided-49').length >= 3, 4 * PLENTY_MS),
    'three of five did not decide fifty commands',
  )
  // Only the second leader and one of the three get these fifty.
  const second = stage.leader()
  const behind = three.find((id) => id !== second)!
  stage.disconnect(behind)
  stage.propose(second, ...fifty('lost-with-the-second'))
  cluster.run(PLENTY_MS / 2)
  stage.disconnect(...stage.ids)
  // The first leader, its follower, and the member with the committed commands: only this one can win.
  stage.reconnect(first, companion, behind)
  stage.propose(stage.leader(), ...fifty('decided-too'))
  stage.check(
    stage.waitFor(() => stage.appliedBy('decided-too-49').length >= 3, 4 * PLENTY_MS),
    'the first leader, its companion and one of the others did not decide fifty commands',
  )
  const refusalsBefore = cluster.refusalCount
  stage.reconnect(...stage.ids)
  stage.agree('end')
  stage.allEqual()
  const refusals = cluster.refusalCount - refusalsBefore
  stage.check(refusals <= 30, `${refusals} refused appends until two long wrong logs were set right`)
}
