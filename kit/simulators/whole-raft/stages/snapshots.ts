/** Stage 5. The host takes snapshots, and deletes the entries that they cover. */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import { CATCH_UP_MS, faultyCluster, playUnderFaults } from '../faults.ts'
import {
  deliver,
  elect,
  holdAll,
  holdBack,
  holdNothing,
  installSnapshot,
  nextElection,
  repeat,
  splitLogs,
} from './steer.ts'
import { anySize, commit, ELECTION_TIMEOUT_MS, proposeMany, readFrom, type Story, settledLeader } from './story.ts'

/** With a snapshot after each entry, the log is often empty. */
const compacting = (seed: number) => ({
  ...anySize(seed),
  compaction: { everyEntries: seed % 2 ? 5 : 1, keepEntries: 0 },
})

export const SNAPSHOTS: readonly Story[] = [
  {
    name: 'restart-from-snapshot',
    title: 'goes on after a compaction, and after a restart from a snapshot',
    scenario: 'The members take snapshots while they commit. Then all of them crash, and start from their snapshots.',
    rule: 'A snapshot stands in for the entries up to its index.',
    source: 'Raft §7',
    hint: "Which of your computations still assume that the log begins at index 1? What is an empty log's last term?",
    seeds: 4,
    stage: compacting,
    play(stage) {
      proposeMany(stage, settledLeader(stage), 'x', 12)
      commit(stage, 'before')
      stage.crash(...stage.ids)
      stage.restart(...stage.ids)
      commit(stage, 'after')
      readFrom(stage, settledLeader(stage), 'r')
    },
  },
  {
    name: 'snapshot-for-a-follower',
    title: 'sends a snapshot to a member that needs deleted entries',
    scenario:
      'A leader takes commands while it is cut off. The others commit more, compact their logs, and restart. Then it comes back.',
    rule: 'A leader sends its snapshot to a follower that needs entries which it has deleted, and then goes on with its log.',
    source: 'Raft §7, figure 13',
    hint: 'When does the leader notice that it lacks an entry to send? What do both sides change once the snapshot has arrived?',
    seeds: 8,
    stage: compacting,
    play(stage) {
      commit(stage, 'first')
      const old = settledLeader(stage)
      stage.disconnect(old)
      proposeMany(stage, old, 'lost', stage.cluster.random.below(30))
      proposeMany(stage, settledLeader(stage), 'kept', 12)
      commit(stage, 'committed')
      // Without a restart, a Raft could still send the deleted entries from its memory.
      stage.crash(...stage.others(old))
      stage.restart(...stage.others(old))
      const { compactedIndex } = stage.cluster.status(old)!
      settledLeader(stage)
      stage.reconnect(old)
      // If it is cut off again just after the snapshot, its requests for votes show which entries it has kept.
      stage.cluster.runUntil(() => stage.cluster.status(old)!.compactedIndex > compactedIndex, 1_000)
      stage.disconnect(old)
      stage.cluster.run(3 * ELECTION_TIMEOUT_MS)
      stage.reconnect(old)
      commit(stage, 'after')
      stage.crash(old)
      stage.restart(old)
      commit(stage, 'last')
    },
  },
  {
    name: 'newest-snapshot',
    title: 'sends its newest snapshot, wherever that has come from',
    scenario:
      'A member gets a snapshot from its leader, later starts from one, and later makes one itself. Each time, it then leads a follower that is far behind.',
    rule: 'A leader sends its newest snapshot to a follower that needs deleted entries.',
    source: 'Raft §7',
    hint: 'A snapshot can come from `compact`, from a leader, or from the disk at the start. Do you remember it in all three cases?',
    stage: { members: 5, compaction: { everyEntries: 10, keepEntries: 0 } },
    play(stage) {
      commit(stage, 'first')
      const [id, behind] = stage.others(settledLeader(stage)) as [MemberId, MemberId]
      const goOnWithout = (round: string, ...away: MemberId[]) => {
        stage.crash(...away)
        proposeMany(stage, settledLeader(stage), round, 11)
        commit(stage, round)
      }
      const leadsFollower = (round: string) => {
        stage.restart(behind)
        elect(stage, id)
        holdNothing(stage)
        commit(stage, `after ${round}`)
      }
      goOnWithout('installed', id, behind)
      stage.restart(id)
      commit(stage, 'with the snapshot')
      leadsFollower('installed')
      goOnWithout('stored', behind)
      stage.crash(id)
      stage.restart(id)
      leadsFollower('stored')
      goOnWithout('compacted', behind)
      // With this restart, the entries that the follower needs are no longer in memory.
      stage.crash(id)
      stage.restart(id)
      goOnWithout('compacted again')
      leadsFollower('compacted')
    },
  },
  {
    name: 'lost-snapshot',
    title: 'goes on after a snapshot or its answer is lost',
    scenario:
      "A follower needs a snapshot. For a while, all snapshots are lost, and then the follower's confirmations. These arrive after a read has begun.",
    rule: 'A leader tries again until its follower has the snapshot, and has said so.',
    source: 'Raft §7, figure 13',
    hint: 'When does the leader send a snapshot again? What does a follower answer to a snapshot that it has already?',
    stage: { members: 3, compaction: { everyEntries: 5, keepEntries: 0 } },
    play(stage) {
      commit(stage, 'first')
      const [follower] = stage.others(settledLeader(stage))
      stage.crash(follower!)
      proposeMany(stage, settledLeader(stage), 'x', 12)
      commit(stage, 'without the follower')
      // Without a restart, a Raft could still send the deleted entries from its memory.
      stage.crash(...stage.present)
      stage.restart(...stage.others(follower!))
      settledLeader(stage)
      stage.restart(follower!)
      holdBack(stage, ({ type }) => type === 'InstallSnapshot')
      stage.cluster.run(10 * ELECTION_TIMEOUT_MS)
      const late = holdBack(
        stage,
        (message) => message.from === follower && message.type === 'AppendResponse' && message.accepted,
      )
      // A new command could cause a newer snapshot, which would hide that the leader has given up.
      const hasSnapshot = stage.waitFor(() => stage.cluster.applied(follower!).includes('x1'), CATCH_UP_MS)
      stage.check(hasSnapshot, `Snapshots are no longer lost, but ${follower} has not installed one.`)
      stage.cluster.run(10 * ELECTION_TIMEOUT_MS)
      const leader = settledLeader(stage)
      holdAll(stage)
      stage.cluster.read(leader, 'after the confirmations')
      deliver(stage, late)
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'late-snapshot',
    title: 'is not set back by a late snapshot, or by late entries',
    scenario:
      'A follower has confirmed entries, and does not know that they are committed. It gets a snapshot of some of them, again and again, and then older messages. Later, it gets snapshots of an earlier term, and one that it does not need.',
    rule: 'A follower answers the snapshots of its leader, never undoes what it has applied, and keeps what it has confirmed.',
    source: 'Raft §7, figure 13',
    hint: 'What does a follower do with a snapshot that it does not need?',
    maxEntries: 64,
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      const from = settledLeader(stage)
      const [to] = stage.others(from) as [MemberId]
      const known = cluster.judge.committed.length
      const requests = holdBack(stage, (message) => message.to === to)
      stage.crash(to)
      proposeMany(stage, from, 'x', 5)
      commit(stage, 'without the follower')
      const { term, commitIndex } = cluster.status(from)!
      const sent = holdAll(stage)
      const { committed } = cluster.judge
      stage.restart(to)
      const previous = { prevLogIndex: known, prevLogTerm: committed[known - 1]!.term }
      const entries = committed.slice(known)
      const request = {
        type: 'AppendRequest',
        from,
        to,
        term,
        ...previous,
        entries,
        commitIndex: known,
        readRound: 0,
      } as const
      deliver(stage, [{ message: request }])
      const snapshot = (inTerm: number, index: number) => installSnapshot(stage, { from, to, term: inTerm }, index)
      for (const which of ['a new snapshot', 'a snapshot that it has already']) {
        sent.length = 0
        repeat(stage, [snapshot(term, commitIndex - 2)])
        const hasAnswered = sent.some(({ message }) => message.from === to && message.type === 'AppendResponse')
        stage.check(hasAnswered, `${to} does not answer ${which}.`)
      }
      // Its requests for votes show which entries it has kept.
      deliver(stage, [...requests.slice(0, 3), snapshot(term, commitIndex - 3)])
      nextElection(stage, to)
      repeat(stage, [snapshot(term, commitIndex)])
      holdNothing(stage)
      commit(stage, 'after')
      const leader = settledLeader(stage)
      const envelope = { from: leader, to: stage.others(leader)[0]!, term: cluster.status(leader)!.term }
      deliver(stage, [installSnapshot(stage, envelope, commitIndex)])
      commit(stage, 'last')
    },
  },
  {
    name: 'snapshot-over-conflict',
    title: 'replaces a long log that conflicts with a snapshot',
    scenario:
      'A former leader has many entries that were never committed. It gets a snapshot that ends before them, and one that ends among them.',
    rule: 'A follower installs a snapshot that conflicts with its log, and deletes all its entries.',
    source: 'Raft §7, figure 13',
    hint: 'Does a long log prove that a follower has what the snapshot covers?',
    play(stage) {
      const { cluster } = stage
      const { old, sharedIndex, toOld } = splitLogs(stage)
      for (const index of [sharedIndex, cluster.judge.committed.length]) {
        deliver(stage, [installSnapshot(stage, toOld, index)])
      }
      // Its requests for votes show which entries it has kept.
      nextElection(stage, old)
      stage.check(cluster.applied(old).includes('committed'), `${old} has not installed the snapshot.`)
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'late-compaction',
    title: 'keeps the entries after a snapshot that comes late',
    scenario:
      'The disks are slow, and commands keep coming. So each snapshot covers less than the member has applied by then.',
    rule: 'A member deletes only the entries up to the index of the snapshot.',
    source: 'Raft §7',
    hint: 'Which index does `compact` use: that of the snapshot, or one of your own?',
    stage: { members: 3, faults: { maxSyncMs: 20 }, compaction: { everyEntries: 3, keepEntries: 0 } },
    play(stage) {
      commit(stage, 'first')
      for (let count = 1; count <= 60; count++) {
        stage.propose(settledLeader(stage), `x${count}`)
        stage.cluster.run(4)
      }
      commit(stage, 'last')
    },
  },
]

export const SNAPSHOTS_UNDER_FAULTS: Story = {
  name: 'snapshots-under-faults',
  title: 'keeps every rule while snapshots are lost, late and repeated',
  scenario:
    'All faults of the earlier stages come together, and the members take a snapshot every few entries. Then the faults end.',
  rule: 'When the faults have ended, all members apply a new command.',
  source: 'Raft §7, figure 13',
  hint: 'Which follower is stuck? What does it answer to a snapshot that it does not need, or to entries that its snapshot covers?',
  seeds: 30,
  stage: (seed) => faultyCluster(seed, 5),
  play(stage) {
    playUnderFaults(stage, 5)
    commit(stage, 'last')
  },
}
