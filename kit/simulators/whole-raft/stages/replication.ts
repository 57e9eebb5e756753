/** Stage 2. Clients propose commands, and no member restarts. */
import { faultyCluster, playUnderFaults } from '../faults.ts'
import {
  appendRequest,
  askWithEachLog,
  deliver,
  elect,
  heartbeat,
  holdAll,
  holdBack,
  holdNothing,
  nextElection,
  overhear,
  reconnectSilently,
  repeat,
} from './steer.ts'
import { anySize, commit, ELECTION_TIMEOUT_MS, proposeMany, type Story, settledLeader } from './story.ts'

/** Raft never reads a command. Those of a real cluster are bytes. */
const ODD_COMMANDS = ['again', 'again', ' ', '0', '\u0000\u00ff']

export const REPLICATION: readonly Story[] = [
  {
    name: 'commands-in-order',
    title: 'all members apply the commands, in order',
    scenario: 'The leader gets one command, and then many at once, of which some are equal. No message is lost.',
    rule: 'Every member applies each command once, in the order in which the leader got them.',
    source: 'Raft §5.3',
    hint: 'Follow one command: who saves it, who sends it, who counts the answers, and how does a follower learn that it is committed?',
    seeds: 4,
    stage: anySize,
    play(stage) {
      commit(stage, 'first')
      const leader = settledLeader(stage)
      const commands = [...proposeMany(stage, leader, 'x', 20), ...ODD_COMMANDS]
      stage.propose(leader, ...ODD_COMMANDS)
      commit(stage, 'last')
      for (const id of stage.ids) {
        stage.same(stage.cluster.applied(id), ['first', ...commands, 'last'], `The commands that ${id} has applied`)
      }
    },
  },
  {
    name: 'follower-catches-up',
    title: 'commits without a minority, which catches up later',
    scenario: 'A follower is cut off while the others commit. It comes back when the leader has been cut off, too.',
    rule: 'A majority is enough to commit. A leader sends a follower all that it lacks.',
    source: 'Raft §5.3',
    hint: 'A new leader assumes that each follower has its whole log. What corrects that assumption?',
    maxEntries: 2,
    seeds: 4,
    stage: anySize,
    play(stage) {
      commit(stage, 'first')
      const leader = settledLeader(stage)
      const [follower] = stage.others(leader)
      stage.disconnect(follower!)
      proposeMany(stage, leader, 'x', 12)
      commit(stage, 'without the follower')
      stage.disconnect(leader)
      stage.reconnect(follower!)
      commit(stage, 'without the first leader')
      stage.calm()
      commit(stage, 'last')
    },
  },
  {
    name: 'conflicting-entries',
    title: "replaces a former leader's entries that were never committed",
    scenario:
      'Twice, a leader takes commands while it is cut off, and its successor commits others at the same indexes.',
    rule: "No member applies a command that only a minority has. In the end, all have the newest leader's log.",
    source: 'Raft §5.3, figure 7',
    hint: 'How does the leader find the last index at which both logs agree? What does the follower do with its entries after it?',
    seeds: 8,
    stage: anySize,
    play(stage) {
      commit(stage, 'first')
      for (const round of ['a', 'b']) {
        const old = settledLeader(stage)
        stage.disconnect(old)
        proposeMany(stage, old, `lost-${round}`, 4 + stage.cluster.random.below(8))
        proposeMany(stage, settledLeader(stage), `kept-${round}`, stage.cluster.random.below(8))
        commit(stage, `committed-${round}`)
        stage.disconnect(settledLeader(stage))
        stage.reconnect(old)
        // Of four members, too few would be left.
        if (stage.present.length * 2 > stage.ids.length) commit(stage, `after-${round}`)
        stage.calm()
        commit(stage, `end-${round}`)
      }
    },
  },
  {
    name: 'late-entries',
    title: 'is not set back by late and repeated requests',
    scenario:
      'The leader commits six commands, one after the other. Then all messages of that time arrive again, newest first.',
    rule: 'A late request deletes nothing, and a late answer does not stop the replication.',
    source: 'Raft figure 2, "AppendEntries RPC", rules 3 and 5',
    hint: 'What does a follower do with entries that it has already? And a leader with an answer that tells it nothing new?',
    play(stage) {
      const seen = overhear(stage)
      for (let count = 1; count <= 6; count++) commit(stage, `x${count}`)
      holdNothing(stage)
      deliver(stage, seen.reverse())
      stage.cluster.run(5 * ELECTION_TIMEOUT_MS)
      commit(stage, 'last')
    },
  },
  {
    name: 'repeated-refusals',
    title: 'is not set back by repeated refusals',
    scenario: 'A new leader meets a follower with an empty log. The network repeats each of its refusals ten times.',
    rule: 'A leader sends a follower all that it lacks.',
    source: 'Raft §5.3',
    hint: 'How far can `nextIndex` go back? Does a refusal that you have handled already move it again?',
    play(stage) {
      stage.disconnect('c')
      commit(stage, 'first')
      reconnectSilently(stage, 'c')
      elect(stage, 'a')
      const refusals = holdBack(stage, ({ from, type }) => from === 'c' && type === 'AppendResponse')
      stage.cluster.run(ELECTION_TIMEOUT_MS / 2)
      holdNothing(stage)
      const copies = refusals.flatMap((refusal) => Array(10).fill(refusal))
      deliver(stage, copies)
      commit(stage, 'last')
    },
  },
  {
    name: 'any-request-is-heard',
    title: 'hears its leader in each request, also in one that it refuses',
    scenario:
      'For a long time, a follower gets only requests with entries. Later it is a candidate, and gets only requests of the winner that do not fit its log.',
    rule: 'A member that hears no leader begins an election.',
    source: 'Raft §5.2',
    hint: 'Which three events restart the election timer?',
    play(stage) {
      commit(stage, 'first')
      const from = settledLeader(stage)
      const to = stage.others(from)[0]!
      holdAll(stage)
      repeat(stage, [appendRequest(stage, { from, to, term: stage.cluster.status(from)!.term }, 0, 1)])
      const term = nextElection(stage, to)
      repeat(stage, [heartbeat({ from, to, term }, { prevLogIndex: 100, prevLogTerm: term })])
    },
  },
  {
    name: 'votes-by-log',
    title: 'votes by the term of the last entry first, and then by the length of the log',
    scenario:
      'A follower has entries of two terms. It is asked by candidates whose logs are longer, shorter, older and newer, and each asks twice. Then a former leader is asked by a candidate that lacks its last entry, which is not committed.',
    rule: 'A member that hears no leader begins an election, however many candidates it refuses.',
    source: 'Raft §5.4.1',
    hint: 'Which counts first, the term of the last entry or the length of the log?',
    play: askWithEachLog,
  },
]

export const REPLICATION_UNDER_FAULTS: Story = {
  name: 'replication-under-faults',
  title: 'loses no committed entry, whatever the network does',
  scenario:
    'Clients propose commands while messages are lost, late, repeated and reordered, and leaders are cut off. Then the faults end.',
  rule: 'When the faults have ended, all members apply a new command.',
  source: 'Raft §5.3, §5.4',
  hint: 'Which follower is stuck? Can a lost or late answer leave its `nextIndex` at a place from which it never moves?',
  seeds: 36,
  stage: (seed) => faultyCluster(seed, 2),
  play(stage) {
    playUnderFaults(stage, 2)
    commit(stage, 'last')
  },
}
