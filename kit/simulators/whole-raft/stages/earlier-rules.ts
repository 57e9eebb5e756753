/** Stage 5, continued. The rules of the earlier stages must still hold when a snapshot replaces a message or an entry. */
import {
  appendRequest,
  askWithEachLog,
  compact,
  deliver,
  elect,
  follow,
  holdAll,
  holdNothing,
  installSnapshot,
  nextElection,
  splitLogs,
} from './steer.ts'
import { commit, ELECTION_TIMEOUT_MS, proposeMany, type Story, settledLeader } from './story.ts'

/** A member's log is empty whenever it has applied all its entries. */
const ALWAYS_COMPACTING = { members: 3, compaction: { everyEntries: 1, keepEntries: 0 } }
/** With two in each `electionTicks`, they go on for longer than a follower and then a candidate may wait. */
const COMPACTIONS = 10

export const EARLIER_RULES: readonly Story[] = [
  {
    name: 'snapshot-in-each-role',
    title: 'compares the term of a snapshot, in every role',
    scenario:
      'As a follower, a candidate and a leader, a member gets snapshots of an older and a newer term. As a candidate, it also gets one from the winner of its term.',
    rule: 'A member wins an election in which it is the only candidate.',
    source: 'Raft §5.1, figure 13',
    hint: 'What does a member still remember from its earlier roles and terms?',
    stage: ALWAYS_COMPACTING,
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      cluster.run(ELECTION_TIMEOUT_MS)
      holdAll(stage)
      const snapshot = (term: number) =>
        installSnapshot(stage, { from: 'c', to: 'a', term }, cluster.judge.committed.length)
      deliver(stage, [snapshot(nextElection(stage, 'a'))])
      for (const takeRole of [follow, nextElection, elect]) {
        takeRole(stage, 'a')
        const { term } = cluster.status('a')!
        deliver(stage, [snapshot(term - 1), snapshot(term + 1)])
      }
    },
  },
  {
    name: 'timer-under-compaction',
    title: 'does not restart its election timer for a compaction',
    scenario: 'No more messages arrive. Meanwhile, the host of a follower takes one snapshot after another.',
    rule: 'When messages arrive again, all members apply a new command.',
    source: 'Raft §5.2, §7',
    hint: 'What does `compact` change, apart from the log and the snapshot?',
    play(stage) {
      proposeMany(stage, settledLeader(stage), 'x', COMPACTIONS)
      commit(stage, 'first')
      const [follower] = stage.others(settledLeader(stage))
      holdAll(stage)
      for (let index = 1; index <= COMPACTIONS; index++) {
        stage.cluster.run(ELECTION_TIMEOUT_MS / 2)
        compact(stage, follower!, index)
      }
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'votes-by-snapshot',
    title: 'votes by its snapshot when its log is empty',
    scenario:
      'A snapshot covers all entries of a follower. It is asked by candidates whose logs are longer, shorter, older and newer. Then a former leader is asked by a candidate that lacks its last entry.',
    rule: 'A member that hears no leader begins an election, however many candidates it refuses.',
    source: 'Raft §5.4.1, §7',
    hint: 'What are the index and the term of the last entry, if the log is empty?',
    stage: ALWAYS_COMPACTING,
    play: askWithEachLog,
  },
  {
    name: 'requests-around-snapshot',
    title: 'compares the entries after its snapshot, wherever a request begins',
    scenario:
      'A former leader has a snapshot, and after it entries that were never committed. It gets a heartbeat from before the snapshot, a request from just after it, and one that reaches across it.',
    rule: "In the end, all members have the newest leader's log.",
    source: 'Raft §5.3, §7',
    hint: 'What does a follower answer to entries that its snapshot covers?',
    maxEntries: 64,
    play(stage) {
      const { old, sharedIndex, toOld } = splitLogs(stage)
      // After a restart, it no longer knows what is committed, so it has a use for this snapshot.
      stage.crash(old)
      stage.restart(old)
      deliver(stage, [
        installSnapshot(stage, toOld, sharedIndex),
        appendRequest(stage, toOld, sharedIndex - 1, 0),
        appendRequest(stage, toOld, sharedIndex + 1, 1),
        appendRequest(stage, toOld, sharedIndex - 1, 3),
      ])
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
]
