/** Stage 4. Clients read, and clocks may run slowly. */
import { faultyCluster, playUnderFaults } from '../faults.ts'
import { deliver, elect, holdAll, holdBack, holdNothing, keepOnly, overhear } from './steer.ts'
import { answers, anySize, commit, ELECTION_TIMEOUT_MS, readFrom, type Story, settledLeader } from './story.ts'

/** A design may wait for its next heartbeat before it asks. */
const ROUND_TRIP_MS = 0.35 * ELECTION_TIMEOUT_MS

export const READS: readonly Story[] = [
  {
    name: 'reads-are-answered',
    title: 'answers reads, also without any write',
    scenario:
      'Clients read from each member of a new cluster, some of them at the same time. Then they write, and read again.',
    rule: 'A leader with a majority confirms each read, even if no client has written in its term.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'What must a new leader commit before it can answer? Which event lets it look at the waiting reads again?',
    seeds: 4,
    stage: anySize,
    play(stage) {
      settledLeader(stage)
      for (const id of stage.ids) readFrom(stage, id, `${id}1`, `${id}2`, `${id}3`)
      commit(stage, 'x')
      const leader = settledLeader(stage)
      stage.disconnect(...stage.others(leader).slice(0, Math.floor((stage.ids.length - 1) / 2)))
      readFrom(stage, leader, 'with the smallest majority')
    },
  },
  {
    name: 'paused-leader',
    title: 'a replaced leader answers no read, even if its clock has stood still',
    scenario:
      'The leader is cut off, and its clock nearly stops, as in a paused virtual machine. The others commit a write. Then a client reads from the old leader.',
    rule: 'A read sees every write that was committed before the read began.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'How can a leader be sure that it still leads, without trusting any clock?',
    seeds: 3,
    stage: anySize,
    play(stage) {
      const { cluster } = stage
      commit(stage, 'old value')
      const old = settledLeader(stage)
      readFrom(stage, old, 'before the pause')
      stage.disconnect(old)
      cluster.setClockSpeed(old, 0.01)
      commit(stage, 'new value')
      cluster.read(old, 'in the pause')
      cluster.run(100)
      stage.reconnect(old)
      cluster.run(100)
    },
  },
  {
    name: 'read-from-new-leader',
    title: 'a new leader waits until it knows what is committed',
    scenario:
      'The leader commits an entry, and crashes before it has told the others so. A client reads from its successor at once.',
    rule: 'A read sees every write that was committed before the read began.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'What does a new leader do with a read that arrives before its first entry is committed?',
    seeds: 3,
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      const old = settledLeader(stage)
      const [behind, successor] = stage.others(old)
      const { commitIndex } = cluster.status(old)!
      holdBack(stage, (message) => {
        const tellsCommit = message.type === 'AppendRequest' && message.commitIndex > commitIndex
        return tellsCommit || [message.from, message.to].includes(behind!)
      })
      stage.propose(old, 'x')
      stage.waitFor(() => cluster.applied(old).includes('x'), ELECTION_TIMEOUT_MS)
      stage.crash(old)
      elect(stage, successor!)
      // The follower that is behind refuses the first requests. That proves who leads, but commits nothing.
      holdBack(stage, (message) => message.type === 'AppendResponse' && message.accepted)
      cluster.read(successor!, 'at once')
      cluster.run(ROUND_TRIP_MS)
      holdNothing(stage)
      answers(stage, successor!, 'at once')
    },
  },
  {
    name: 'late-proof',
    title: 'confirms a read only with answers to later requests',
    scenario:
      'The answers for one read are delayed until a second read has begun. Then only one of four followers answers, and the network repeats its messages.',
    rule: 'A leader that keeps its majority confirms each read in the end, even if its first messages are lost.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'If the requests for a read are lost, which later message asks again?',
    stage: { members: 5 },
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      const leader = settledLeader(stage)
      readFrom(stage, leader, 'undisturbed')
      const late = holdBack(stage, ({ to }) => to === leader)
      cluster.read(leader, 'earlier')
      cluster.run(ROUND_TRIP_MS)
      keepOnly(stage, leader, stage.others(leader)[0]!)
      const heard = overhear(stage)
      cluster.read(leader, 'later')
      deliver(stage, late)
      cluster.run(ROUND_TRIP_MS)
      deliver(stage, [...heard, ...late])
      holdNothing(stage)
      answers(stage, leader, 'earlier', 'later')
    },
  },
  {
    name: 'proof-from-earlier-term',
    title: 'confirms no read with the answers to requests of an earlier term',
    scenario:
      'The requests for several reads are delayed. The leader is elected again, and gets a read. Only now do the old requests arrive. Then all this happens again, with a restart before the election.',
    rule: 'A leader that keeps its majority confirms each read in the end.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'If the requests for a read are lost, which later message asks again?',
    play(stage) {
      const { cluster } = stage
      commit(stage, 'first')
      const leader = settledLeader(stage)
      for (const round of ['first', 'second']) {
        for (let count = 1; count <= 30; count++) readFrom(stage, leader, `${round} ${count}`)
        const requests = holdAll(stage)
        cluster.read(leader, `${round} forgotten`)
        cluster.run(ROUND_TRIP_MS)
        if (round === 'second') {
          stage.crash(leader)
          stage.restart(leader)
        }
        elect(stage, leader)
        holdNothing(stage)
        commit(stage, `after the ${round} election`)
        holdBack(stage, ({ from }) => from === leader)
        cluster.read(leader, `${round} in the new term`)
        deliver(stage, requests)
        cluster.run(ROUND_TRIP_MS)
        holdNothing(stage)
        answers(stage, leader, `${round} in the new term`)
      }
    },
  },
  {
    name: 'reads-under-faults',
    title: 'answers no read with old data, whatever happens',
    scenario:
      'Clients write and read while the network has faults, members crash, and clocks run slowly. Then the faults end.',
    rule: 'When the faults have ended, the leader answers a read.',
    source: "Raft §8; Ongaro's thesis §6.4",
    hint: 'Can a read from an earlier term, or one whose messages were lost, block those that come after it?',
    seeds: 18,
    stage: (seed) => faultyCluster(seed, 4),
    play(stage) {
      playUnderFaults(stage, 4)
      commit(stage, 'last')
      // No late message of an old election can arrive after this pause.
      stage.cluster.run(2_000)
      readFrom(stage, settledLeader(stage), 'last read')
    },
  },
]
