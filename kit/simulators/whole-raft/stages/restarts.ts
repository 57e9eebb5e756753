/** Stage 3. Members crash, and start again with only their disks. */
import { faultyCluster, playUnderFaults } from '../faults.ts'
import {
  appendResponse,
  deliver,
  elect,
  heartbeat,
  holdAll,
  holdNothing,
  nextElection,
  rivalRequests,
  voteRequest,
} from './steer.ts'
import { anySize, commit, ELECTION_TIMEOUT_MS, proposeMany, type Story, settledLeader, staysLeader } from './story.ts'

/** A search that skips a term at a time needs this many refusals, which take several election timeouts. */
const CONFLICTING_TERMS = 40

export const RESTARTS: readonly Story[] = [
  {
    name: 'power-failure',
    title: 'keeps its log when all members crash',
    scenario: 'The members commit some commands. Then all of them crash, and start again with empty stores.',
    rule: 'After a restart, a member applies all committed commands again, from the first one on.',
    source: 'Raft figure 2, "Persistent state" and "Volatile state"',
    hint: 'Which values come from `host.stored`, and which begin anew? The store is not on the disk.',
    seeds: 4,
    stage: anySize,
    play(stage) {
      const commands = proposeMany(stage, settledLeader(stage), 'x', 5)
      commit(stage, 'before')
      stage.crash(...stage.ids)
      stage.restart(...stage.ids)
      commit(stage, 'after')
      for (const id of stage.ids) {
        stage.same(stage.cluster.applied(id), [...commands, 'before', 'after'], `The commands that ${id} has applied`)
      }
    },
  },
  {
    name: 'vote-after-restart',
    title: 'remembers its vote after a restart',
    scenario: 'Each member restarts after an election. Then the late request of a rival candidate arrives.',
    rule: 'A vote holds for the whole term, also across a restart.',
    source: 'Raft figure 2, "Persistent state"',
    hint: 'Which values come from `host.stored`?',
    seeds: 3,
    stage: anySize,
    play(stage) {
      const leader = settledLeader(stage)
      const { term } = stage.cluster.status(leader)!
      stage.crash(...stage.ids)
      stage.restart(...stage.ids)
      deliver(stage, rivalRequests(stage, leader, term))
      stage.cluster.run(ELECTION_TIMEOUT_MS)
      commit(stage, 'after')
    },
  },
  {
    name: 'each-change-is-saved',
    title: 'saves each new term and each vote',
    scenario:
      'A member learns of new terms in different ways, and votes in a term that it knows already. It restarts after each step, and has an entry that is not committed.',
    rule: 'After its restarts, the member applies a new command.',
    source: 'Raft figure 2, "Persistent state"',
    hint: 'Which values come from `host.stored`, and which begin anew?',
    play(stage) {
      commit(stage, 'first')
      const id = settledLeader(stage)
      const [other, rival] = stage.others(id) as [string, string]
      const restart = () => {
        stage.crash(id)
        stage.restart(id)
      }
      holdAll(stage)
      stage.propose(id, 'alone')
      const term = nextElection(stage, id)
      restart()
      deliver(stage, [voteRequest({ from: rival, to: id, term }), heartbeat({ from: other, to: id, term: term + 1 })])
      restart()
      const next = { to: id, term: term + 2 }
      deliver(stage, [appendResponse({ from: other, ...next }), voteRequest({ from: other, ...next })])
      restart()
      deliver(stage, [voteRequest({ from: rival, ...next }), voteRequest({ from: other, ...next })])
      const last = { to: id, term: term + 3 }
      const outdated = voteRequest({ from: rival, ...last }, { lastLogIndex: 0, lastLogTerm: 0 })
      deliver(stage, [outdated, voteRequest({ from: other, ...last })])
      holdNothing(stage)
      commit(stage, 'last')
    },
  },
  {
    name: 'long-search',
    title: 'keeps its leader while a follower refuses request after request',
    scenario: `Two of three members start with logs that differ in ${CONFLICTING_TERMS} terms. The third is down, and the network is slow.`,
    rule: 'A refusal is an answer, too. The leader stays in office until it has found where the logs agree.',
    source: "Raft §5.3; Ongaro's thesis §6.2",
    hint: 'Which answers tell your leader that a follower still hears it?',
    stage: { members: 3, faults: { maxDelayMs: 15 } },
    play(stage) {
      const { cluster } = stage
      holdAll(stage)
      // Idle time adds to the number of messages that the referee allows.
      cluster.run(20 * ELECTION_TIMEOUT_MS)
      stage.crash(...stage.ids)
      // a and b have led in turns, with c's vote, and each has saved one entry in each of its terms.
      const firstTerm = 100
      const hardState = { term: firstTerm + 2 * CONFLICTING_TERMS, votedFor: null, commitIndex: 0 }
      for (const [turn, id] of ['b', 'a'].entries()) {
        const entry = (place: number) => ({ index: place + 1, term: firstTerm + 2 * place + turn, data: '' })
        cluster.setDisk(id, hardState, [...Array(CONFLICTING_TERMS).keys()].map(entry))
      }
      stage.restart('a', 'b')
      elect(stage, 'a')
      holdNothing(stage)
      staysLeader(stage, 'a', 6 * ELECTION_TIMEOUT_MS)
      commit(stage, 'last')
    },
  },
  {
    name: 'restarts-under-faults',
    title: 'loses no committed entry, whenever members crash',
    scenario:
      'Besides the faults of the network, disks are slow, and members crash, also in the middle of a write. Then the faults end.',
    rule: 'When the faults have ended, all members apply a new command.',
    source: 'Raft §5.5',
    hint: 'Which member is stuck? What did the leader know about it that is no longer true after its restart?',
    seeds: 18,
    stage: (seed) => faultyCluster(seed, 3),
    play(stage) {
      playUnderFaults(stage, 3)
      commit(stage, 'last')
    },
  },
]
