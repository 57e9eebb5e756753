/** Stage 1. No client asks for anything, and no member restarts. */
import { TICK_MS, TIMING } from '../../raft/options.ts'
import { faultyCluster, playUnderFaults } from '../faults.ts'
import { STEP_DOWN_TIMEOUTS } from '../rules.ts'
import {
  appendResponse,
  delayAll,
  deliver,
  holdAll,
  holdNothing,
  nextElection,
  tickNow,
  voteResponse,
} from './steer.ts'
import { anySize, ELECTION_TIMEOUT_MS, type Story, settledLeader, staysLeader, stepsDown } from './story.ts'

/** An idle cluster may send this many times the messages that its heartbeats and their answers need. */
const IDLE_FACTOR = 4
/** A leader that waits for half an election timeout still gets its answers in time. */
const SLOW_MESSAGE_MS = 0.22 * ELECTION_TIMEOUT_MS
/** In this time, each member draws about 100 timeouts. So the shortest and the longest that it can draw are among them. */
const MANY_TIMEOUTS_MS = 150 * ELECTION_TIMEOUT_MS

export const ELECTIONS: readonly Story[] = [
  {
    name: 'first-election',
    title: 'elects a leader, and keeps it',
    scenario: 'Three to five new members start. No message is lost.',
    rule: 'The members elect a leader. Its heartbeats keep it in office, and an idle cluster sends little else.',
    source: 'Raft §5.2',
    hint: 'Who ticks towards an election, who asks for votes, and who sends heartbeats? Does `status` name the leader?',
    seeds: 6,
    stage: anySize,
    play(stage) {
      const { cluster } = stage
      const leader = settledLeader(stage)
      cluster.run(ELECTION_TIMEOUT_MS)
      const before = cluster.messageCount
      staysLeader(stage, leader, 1_000)
      const needed = (2 * (stage.ids.length - 1) * 1_000) / (TIMING.heartbeatTicks * TICK_MS)
      const sent = cluster.messageCount - before
      stage.check(
        sent <= IDLE_FACTOR * needed,
        `The idle members send ${sent} messages in a second. Heartbeats need ${needed}.`,
      )
    },
  },
  {
    name: 'leader-cut-off',
    title: 'replaces a leader that is cut off, and that leader steps down',
    scenario: 'The leader is cut off from all others. Later it comes back.',
    rule: `The others elect a new leader. A leader without answers from a majority steps down within ${STEP_DOWN_TIMEOUTS} times \`electionTicks\`.`,
    source: "Raft §5.2; Ongaro's thesis §6.2",
    hint: 'Nobody tells a leader that it is cut off. What can it count to notice that?',
    seeds: 6,
    stage: anySize,
    play(stage) {
      const old = settledLeader(stage)
      stage.cluster.run(stage.cluster.random.below(3 * ELECTION_TIMEOUT_MS))
      stage.disconnect(old)
      stepsDown(stage, old)
      settledLeader(stage)
      stage.reconnect(old)
      settledLeader(stage)
    },
  },
  {
    name: 'deaf-leader',
    title: 'a leader steps down if only a minority answers',
    scenario:
      "The leader's messages still arrive, so no follower begins an election. But it hears the answers of too few.",
    rule: `A leader without answers from a majority steps down within ${STEP_DOWN_TIMEOUTS} times \`electionTicks\`.`,
    source: "Ongaro's thesis §6.2",
    hint: 'Do you count the members that have answered lately, or only whether any answer has come?',
    seeds: 6,
    stage: anySize,
    play(stage) {
      const leader = settledLeader(stage)
      stage.cluster.run(ELECTION_TIMEOUT_MS)
      const silent = stage.others(leader).slice(0, Math.ceil(stage.ids.length / 2))
      for (const id of silent) stage.cluster.cut(id, leader)
      stepsDown(stage, leader)
      stage.calm()
      settledLeader(stage)
    },
  },
  {
    name: 'last-answer',
    title: 'a leader steps down in time, whenever its last answer arrives',
    scenario:
      'A member wins one election after another. Each time, its followers answer for one tick longer, and then no more.',
    rule: `A leader without answers from a majority steps down within ${STEP_DOWN_TIMEOUTS} times \`electionTicks\`.`,
    source: "Ongaro's thesis §6.2",
    hint: 'What does a leader still remember from its earlier terms?',
    play(stage) {
      holdAll(stage)
      // A leader that counts its answers in periods stays longest if the last one arrives at the start of a period.
      for (let ticks = 0; ticks <= 3 * TIMING.electionTicks; ticks++) {
        const term = nextElection(stage, 'a')
        deliver(stage, [voteResponse({ from: 'b', to: 'a', term }, true)])
        const answers = stage.others('a').map((from) => appendResponse({ from, to: 'a', term }, 0))
        deliver(stage, answers)
        for (let tick = 0; tick < ticks; tick++) {
          tickNow(stage, 'a')
          deliver(stage, answers)
        }
        stepsDown(stage, 'a')
      }
    },
  },
  {
    name: 'bare-majority',
    title: 'keeps and elects a leader with the smallest majority',
    scenario: 'As many followers are cut off as the cluster can spare. Then the leader swaps places with one of them.',
    rule: 'A majority is more than half of all members, and the leader or candidate itself is one of them.',
    source: 'Raft §5.2',
    hint: 'How many of three members are a majority, and how many of four? Do you count the member itself?',
    seeds: 6,
    stage: anySize,
    play(stage) {
      const leader = settledLeader(stage)
      const away = stage.others(leader).slice(0, Math.floor((stage.ids.length - 1) / 2))
      stage.disconnect(...away)
      staysLeader(stage, leader, 600)
      stage.disconnect(leader)
      stage.reconnect(away[0]!)
      settledLeader(stage)
    },
  },
  {
    name: 'no-majority',
    title: 'elects nobody without a majority, and goes on trying',
    scenario:
      'From the start, at most half of the members hear each other, and the network repeats messages. Then it heals.',
    rule: 'A candidate without a majority begins another election after a new random timeout.',
    source: 'Raft §5.2',
    hint: 'What happens to a candidate whose election nobody wins?',
    seeds: 3,
    stage: (seed) => ({ ...anySize(seed), faults: { duplication: 0.5 } }),
    play(stage) {
      stage.disconnect(...stage.ids.slice(Math.floor(stage.ids.length / 2)))
      stage.noLeaderFor(30 * ELECTION_TIMEOUT_MS)
      stage.calm()
      settledLeader(stage)
    },
  },
  {
    name: 'many-timeouts',
    title: 'keeps each election timeout within its bounds',
    scenario: 'No message arrives, so each member begins one election after another. Then the network heals.',
    rule: 'When messages arrive again, the members elect a leader.',
    source: 'Raft §5.2',
    hint: 'What does a member still remember from the elections that it has not won?',
    play(stage) {
      holdAll(stage)
      stage.cluster.run(MANY_TIMEOUTS_MS)
      holdNothing(stage)
      settledLeader(stage)
    },
  },
  {
    name: 'slow-network',
    title: 'keeps its leader on a slow network',
    scenario: 'No message is lost, but each answer arrives almost half an election timeout after its request.',
    rule: 'While a majority is running and connected, it elects a leader, and that leader stays.',
    source: "Raft §5.6; Ongaro's thesis §6.2",
    hint: 'How long does your leader wait for answers before it steps down? Does a new leader wait as long?',
    seeds: 2,
    play(stage) {
      delayAll(stage, SLOW_MESSAGE_MS)
      settledLeader(stage)
      // The requests of a rival may still be on their way.
      stage.cluster.run(3 * ELECTION_TIMEOUT_MS)
      staysLeader(stage, settledLeader(stage), 5 * ELECTION_TIMEOUT_MS)
    },
  },
  {
    name: 'other-timing',
    title: 'takes its times from the host',
    scenario: 'The host has other numbers for `heartbeatTicks` and `electionTicks`. The first leader is cut off.',
    rule: 'The members elect a leader, and replace it.',
    source: 'given/whole-raft/host.ts',
    hint: 'Does your code have a number of its own, or assume that a heartbeat takes more than one tick?',
    seeds: 2,
    // A real cluster sends a heartbeat with each tick.
    stage: (seed) => ({ ...anySize(seed), timing: { heartbeatTicks: 1, electionTicks: 25 } }),
    play(stage) {
      const old = settledLeader(stage)
      staysLeader(stage, old, 1_000)
      stage.disconnect(old)
      settledLeader(stage)
      stage.cluster.run(10_000)
    },
  },
]

export const ELECTIONS_UNDER_FAULTS: Story = {
  name: 'elections-under-faults',
  title: 'has at most one leader in a term, whatever the network does',
  scenario:
    'Messages are lost, late, repeated and reordered. Partitions come and go, also in one direction. Then the faults end.',
  rule: 'When the faults have ended, all members follow one leader.',
  source: 'Raft §5.2',
  hint: 'Which member is stuck, and in which role? What would have to happen to get it out of there?',
  seeds: 24,
  stage: (seed) => faultyCluster(seed, 1),
  play(stage) {
    playUnderFaults(stage, 1)
    settledLeader(stage)
  },
}
