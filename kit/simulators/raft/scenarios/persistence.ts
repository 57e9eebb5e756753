/**
 * Crashes and bad networks: the third part of MIT 6.5840's Raft lab, on virtual time.
 *
 * Source: MIT 6.5840 (2023 to 2025), lab 3C; Raft §5.4.2, §5.5, figure 2.
 */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { RaftScenario } from '../scenario.ts'
import type { RaftStage } from '../stage.ts'
import { figure8 } from './agreement.ts'

/** A tenth of the messages is lost, and the others arrive in any order. */
export const UNRELIABLE = { loss: 0.1, maxDelayMs: 27 }

export const persistenceScenarios: readonly RaftScenario[] = [
  {
    step: '1.4',
    name: 'basic-persistence',
    title: 'members that crash and restart lose nothing',
    scenario: 'All three members crash and restart, then the leader, then a follower.',
    rule: 'Term, vote and log are on disk before a message tells another member about them.',
    source: 'MIT 6.5840, 3C "basic persistence"; Raft figure 2, "Persistent state"',
    play(stage) {
      stage.agree('11')
      stage.crash(...stage.ids)
      stage.restart(...stage.ids)
      stage.agree('12')
      const leader = stage.leader()
      stage.crash(leader)
      stage.restart(leader)
      stage.agree('13')
      const lost = stage.leader()
      stage.crash(lost)
      stage.agree('14', 2)
      stage.restart(lost)
      stage.agree('15')
      const follower = stage.others(stage.leader())[0]!
      stage.crash(follower)
      stage.agree('16', 2)
      stage.restart(follower)
      stage.agree('17')
      const all = ['11', '12', '13', '14', '15', '16', '17']
      for (const id of stage.ids) stage.same(stage.cluster.applied(id), all, `what ${id} applied`)
    },
  },
  {
    step: '1.4',
    name: 'more-persistence',
    title: 'two groups of three share one member, and this member has everything that was committed',
    scenario:
      'Five rounds: two of five are away while three decide; the three crash; one of them comes back to the two.',
    rule: 'Any two majorities share a member, and its log survives a crash.',
    source: 'MIT 6.5840, 3C "more persistence"; Raft §5.4',
    seeds: 2,
    stage: { members: 5 },
    play(stage) {
      for (let round = 0; round < 5; round++) {
        stage.agree(`${round} all`)
        const leader = stage.leader()
        const [one, other, ...two] = stage.others(leader) as [MemberId, MemberId, ...MemberId[]]
        stage.disconnect(...two)
        stage.agree(`${round} three`, 3)
        stage.crash(leader, one, other)
        stage.reconnect(...two)
        stage.restart(one)
        stage.agree(`${round} others`, 3)
        stage.restart(leader, other)
      }
      stage.agree('end')
      stage.allEqual()
    },
  },
  {
    step: '1.4',
    name: 'leader-and-follower-crash',
    title: 'a partitioned leader that crashes comes back as a good follower',
    scenario:
      'One of three members is cut off. The other two commit a command and crash. Only the leader restarts, together with the member that was cut off.',
    rule: 'The member that has the committed entry on disk wins the election.',
    source: 'MIT 6.5840, 3C "partitioned leader and one follower crash, leader restarts"; Raft §5.4.1',
    play(stage) {
      stage.agree('101')
      const leader = stage.leader()
      const [away, companion] = stage.others(leader) as [MemberId, MemberId]
      stage.disconnect(away)
      stage.agree('102', 2)
      stage.crash(leader, companion)
      stage.reconnect(away)
      stage.restart(leader)
      stage.agree('103', 2)
      stage.restart(companion)
      stage.agree('104')
      for (const id of stage.ids)
        stage.same(stage.cluster.applied(id), ['101', '102', '103', '104'], `what ${id} applied`)
    },
  },
  {
    step: '1.4',
    name: 'figure-8',
    title: 'members apply the same commands although leaders crash before they commit',
    scenario:
      'First comes exactly what figure 8 of the paper shows. Then leaders of five members crash again and again, mostly before they have committed their commands.',
    rule: 'No later leader overwrites a committed entry.',
    source: 'MIT 6.5840, 3C "Figure 8"; Raft §5.4.2',
    seeds: 2,
    stage: { members: 5, messageBytes: 1 },
    play(stage) {
      const { cluster } = stage
      figure8(stage)
      for (let round = 0; round < 60; round++) {
        const leaders = stage.ids.filter(
          (id) => cluster.propose(id, `${round}`) && cluster.status(id)?.role === 'leader',
        )
        cluster.run(cluster.random.chance(0.1) ? cluster.random.below(100) : cluster.random.below(13))
        stage.crash(...leaders)
        if (stage.present.length < 3) stage.restart(cluster.random.pick(stage.ids.filter((id) => !cluster.isUp(id))))
      }
      stage.restart(...stage.ids)
      stage.agree('end')
      stage.allEqual()
    },
  },
  {
    step: '1.4',
    name: 'unreliable-agreement',
    title: 'all commands are committed although a tenth of all messages is lost',
    scenario: 'Five members have a bad network. Forty times, they receive four commands at once and one more.',
    rule: 'Lost messages are sent again. Messages that arrive twice or late do no harm.',
    source: 'MIT 6.5840, 3C "unreliable agreement"; Raft §5.3',
    seeds: 1,
    stage: { members: 5, faults: UNRELIABLE },
    play(stage) {
      for (let round = 1; round < 40; round++) {
        for (let number = 0; number < 4; number++) stage.cluster.propose(stage.leader(), `${round}.${number}`)
        stage.agree(`${round}`, 1)
      }
      stage.calm()
      stage.agree('end')
      stage.allEqual()
    },
  },
  {
    step: '1.4',
    name: 'figure-8-unreliable',
    title: 'members apply the same commands although messages arrive seconds late',
    scenario:
      'As in figure 8, but the leaders are cut off instead of crashing. Messages get lost, and many arrive up to two seconds late, from leaders that have been replaced.',
    rule: 'A message from an older term changes nothing, whenever it arrives.',
    source: 'MIT 6.5840, 3C "Figure 8 (unreliable)"; Raft §5.1, §5.4.2',
    seeds: 1,
    stage: { members: 5, faults: UNRELIABLE },
    play(stage) {
      const { cluster } = stage
      stage.agree('begin', 1)
      for (let round = 0; round < 200; round++) {
        if (round === 60) cluster.faults = { ...UNRELIABLE, straggling: 0.4 }
        const leaders = stage.ids.filter(
          (id) => cluster.propose(id, `${round}`) && cluster.status(id)?.role === 'leader',
        )
        cluster.run(cluster.random.chance(0.1) ? cluster.random.below(100) : cluster.random.below(13))
        for (const id of leaders) if (cluster.random.chance(0.5)) stage.disconnect(id)
        if (stage.present.length < 3) stage.reconnect(cluster.random.pick(stage.ids.filter((id) => stage.isAway(id))))
      }
      stage.calm()
      stage.agree('end')
      stage.allEqual()
    },
  },
  {
    step: '1.4',
    name: 'churn',
    title: 'a command that was confirmed to a client is never lost, although members crash',
    scenario: 'Three clients send commands to five members. Any member may be cut off, crash and return at any moment.',
    rule: 'A command that was confirmed is never lost.',
    source: 'MIT 6.5840, 3C "churn"; Raft §5.4',
    seeds: 1,
    stage: { members: 5 },
    play: churn,
  },
  {
    step: '1.4',
    name: 'unreliable-churn',
    title: 'a confirmed command is never lost, although a tenth of all messages is lost',
    scenario:
      'Three clients send commands to five members. Any member may be cut off, crash and return. Messages get lost or arrive late.',
    rule: 'A command that was confirmed is never lost.',
    source: 'MIT 6.5840, 3C "unreliable churn"; Raft §5.4',
    seeds: 1,
    stage: { members: 5, faults: UNRELIABLE },
    play: churn,
  },
]

function churn(stage: RaftStage): void {
  const { cluster } = stage
  const { random } = cluster
  const acknowledged: string[] = []
  for (let round = 0; round < 20; round++) {
    if (random.chance(0.2)) stage.disconnect(random.pick(stage.ids))
    if (random.chance(0.5)) {
      const id = random.pick(stage.ids)
      cluster.restart(id)
      stage.reconnect(id)
    }
    if (random.chance(0.2)) stage.crash(random.pick(stage.ids))
    const asked = [0, 1, 2].flatMap((client) =>
      stage.ids.flatMap((id) => {
        const command = `${round} of ${client} to ${id}`
        return cluster.propose(id, command) ? [{ id, command }] : []
      }),
    )
    cluster.run(140)
    // A member answers its client when it has applied the command itself.
    for (const { id, command } of asked) if (cluster.applied(id).includes(command)) acknowledged.push(command)
  }
  stage.calm()
  stage.agree('end')
  stage.allEqual()
  const held = new Set(cluster.applied(stage.ids[0]!))
  const lost = acknowledged.filter((command) => !held.has(command))
  stage.same(lost, [], 'commands that were acknowledged, and then lost')
}
