/** Stage 2, continued. Each scenario tempts a member to commit an entry that can still be lost. */
import {
  appendRequest,
  appendResponse,
  deliver,
  elect,
  holdAll,
  holdBack,
  holdNothing,
  keepOnly,
  nextElection,
  overhear,
  splitLogs,
} from './steer.ts'
import { commit, ELECTION_TIMEOUT_MS, proposeMany, type Story, settledLeader, stepsDown } from './story.ts'

const SHORT_WAIT_MS = ELECTION_TIMEOUT_MS / 2

export const COMMITS: readonly Story[] = [
  {
    name: 'late-answers',
    title: 'does not commit because of late answers',
    scenario:
      'A leader reaches nobody, and takes a command. Then answers arrive: to its earlier requests, and from the term before. More arrive when it has stepped down.',
    rule: 'An answer confirms only the entries of its own request, and one from an earlier term confirms nothing.',
    source: 'Raft §5.1, §5.3',
    hint: 'What do you do with an answer whose term is not yours? And which index does an answer confirm?',
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      elect(stage, 'a')
      holdNothing(stage)
      commit(stage, 'second')
      const answers = holdBack(stage, ({ to }) => to === 'a')
      stage.propose('a', 'confirmed')
      cluster.run(SHORT_WAIT_MS / 2)
      holdAll(stage)
      stage.propose('a', 'alone')
      cluster.run(SHORT_WAIT_MS / 2)
      const { term, lastIndex } = cluster.status('a')!
      const old = stage.others('a').map((from) => appendResponse({ from, to: 'a', term: term - 1 }, lastIndex))
      deliver(stage, [...answers, ...old])
      stage.noAgreement('alone', SHORT_WAIT_MS)
      stepsDown(stage, 'a')
      const tooLate = stage.others('a').map((from) => appendResponse({ from, to: 'a', term }, lastIndex))
      deliver(stage, tooLate)
    },
  },
  {
    name: 'half-confirms',
    title: 'commits only what more than half of the members have',
    scenario:
      'A leader of four members takes twelve commands, and the network repeats messages. Two followers get none, or only the first ones.',
    rule: 'An entry that only half of the members have is not committed.',
    source: 'Raft §5.3',
    hint: 'Do you count members or answers? If you sort the indexes, do you sort them as numbers, and from which end do you count?',
    stage: { members: 4 },
    play(stage) {
      commit(stage, 'first')
      const leader = settledLeader(stage)
      const [near, middle] = stage.others(leader)
      keepOnly(stage, leader, near!, middle!)
      proposeMany(stage, leader, 'x', 3)
      stage.cluster.run(SHORT_WAIT_MS)
      keepOnly(stage, leader, near!)
      const heard = overhear(stage)
      const last = proposeMany(stage, leader, 'y', 9).at(-1)!
      stage.cluster.run(SHORT_WAIT_MS)
      deliver(stage, heard)
      stage.noAgreement(last, SHORT_WAIT_MS / 2)
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'figure-8',
    title: 'does not commit an entry of an earlier term because a majority has it',
    scenario:
      'A leader takes commands while it reaches nobody, and is elected again. It sends these old entries to one follower, one at a time.',
    rule: 'When all members are connected again, they apply a new command.',
    source: 'Raft §5.4.2, figure 8',
    hint: 'How are the entries of earlier terms committed in the end?',
    maxEntries: 1,
    play(stage) {
      commit(stage, 'first')
      const leader = settledLeader(stage)
      holdAll(stage)
      proposeMany(stage, leader, 'old', 3)
      elect(stage, leader)
      const { lastIndex } = stage.cluster.status(leader)!
      stage.propose(leader, 'new')
      const [follower] = stage.others(leader)
      holdBack(stage, (message) => {
        if (![message.from, message.to].includes(follower!)) return true
        if (message.type !== 'AppendRequest') return false
        // A leader may need the refusal of a new entry before it sends the old ones.
        const fits = message.prevLogIndex <= stage.cluster.status(follower!)!.lastIndex
        return fits && message.entries.some(({ index }) => index >= lastIndex)
      })
      stage.cluster.run(3 * ELECTION_TIMEOUT_MS)
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'second-leadership',
    title: 'forgets what it knew about its followers in an earlier term',
    scenario:
      "One of four followers confirms a leader's entries, which another leader then replaces. The first leader is elected again, and reaches only one other follower.",
    rule: 'An entry that only two of five members have is not committed.',
    source: 'Raft figure 2, "Volatile state on leaders"',
    hint: 'What does a new leader know about the logs of its followers?',
    stage: { members: 5 },
    maxEntries: 64,
    play(stage) {
      commit(stage, 'first')
      const leader = settledLeader(stage)
      const [witness, follower] = stage.others(leader)
      keepOnly(stage, leader, witness!)
      proposeMany(stage, leader, 'lost', 12)
      stage.cluster.run(SHORT_WAIT_MS)
      stage.disconnect(leader, witness!)
      holdNothing(stage)
      commit(stage, 'without the first leader')
      stage.reconnect(leader)
      commit(stage, 'with the first leader')
      elect(stage, leader)
      keepOnly(stage, leader, follower!)
      stage.propose(leader, 'alone')
      stage.noAgreement('alone', ELECTION_TIMEOUT_MS)
    },
  },
  {
    name: 'commit-beyond-request',
    title: "takes the leader's commit index only as far as a request has compared the logs",
    scenario:
      'A former leader has entries that were never committed. It gets two heartbeats with a high commit index: one conflicts with these entries, and one fits before them.',
    rule: "In the end, all members have the newest leader's log.",
    source: 'Raft figure 2, "AppendEntries RPC", rule 5',
    hint: 'How does the leader find the last index at which both logs agree?',
    maxEntries: 1,
    play(stage) {
      const { old, sharedIndex, toOld } = splitLogs(stage)
      for (const index of [sharedIndex + 2, sharedIndex]) deliver(stage, [appendRequest(stage, toOld, index, 0)])
      // Its requests for votes show whether it has deleted entries without saving that.
      nextElection(stage, old)
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
]
