/**
 * Leadership: reads of a leader that may have been replaced, members that return and must not disturb, leadership transfer.
 *
 * Source: Raft §8; Ongaro's thesis §3.10, §4.2.3, §6.2, §6.4, §9.6.
 */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { RaftScenario } from '../scenario.ts'

const PLENTY_MS = 500

export const leadershipScenarios: readonly RaftScenario[] = [
  {
    step: '1.9',
    name: 'deposed-leader-reads',
    title: 'a leader that was replaced, and does not know it, answers no read',
    scenario:
      'The leader is cut off. The others elect a new one and commit a command. The old leader, which does not know this, receives a read. Then it returns.',
    rule: 'A read must see every write that was confirmed before the read began.',
    source: 'Raft §8, "read-only operations"',
    play(stage) {
      const { cluster } = stage
      stage.agree('before')
      const old = stage.leader()
      stage.disconnect(old)
      stage.agree('behind its back', 2)
      stage.same(cluster.status(old)!.role, 'leader', `what ${old} believes to be, since it has heard nothing`)
      cluster.read(old, 'too late')
      cluster.run(PLENTY_MS)
      stage.same(cluster.reads(old), [], `the reads that ${old} served`)
      const leader = stage.leader()
      cluster.read(leader, 'fresh')
      cluster.run(PLENTY_MS)
      stage.same(
        cluster.reads(leader).map(({ context }) => context),
        ['fresh'],
        `the reads that ${leader} served`,
      )
      stage.reconnect(old)
      stage.agree('after')
    },
  },
  {
    step: '1.9',
    name: 'followers-read',
    title: 'reads at followers see every committed write',
    scenario: 'The network loses some messages. After each command that is committed, every member receives a read.',
    rule: 'A read that begins after a write was confirmed sees this write, on every member.',
    source: "Ongaro's thesis §6.4",
    seeds: 3,
    stage: { members: 3, faults: { loss: 0.05, maxDelayMs: 20 } },
    play(stage) {
      const { cluster } = stage
      for (let round = 0; round < 20; round++) {
        stage.agree(`${round}`, 1)
        for (const id of stage.ids) cluster.read(id, `after ${round} by ${id}`)
        cluster.run(100)
      }
      const served = stage.ids.map((id) => cluster.reads(id).length)
      stage.check(Math.min(...served) >= 10, `of 20 reads each, members served ${served.join(', ')}`)
    },
  },
  {
    step: '1.11',
    name: 'returning-member',
    title: 'a member that was cut off returns, and the leader stays',
    scenario:
      'A follower is cut off for many election timeouts, and returns. All this time it has asked for votes and received none.',
    rule: 'A member that could not win an election does not increase the term.',
    source: "Ongaro's thesis §9.6",
    stage: { members: 3, features: { preVote: true, checkQuorum: true } },
    play(stage) {
      const { cluster } = stage
      stage.agree('before')
      const leader = stage.leader()
      const { term } = cluster.status(leader)!
      const away = stage.others(leader)[0]!
      stage.disconnect(away)
      cluster.run(5 * PLENTY_MS)
      stage.agree('meanwhile', 2)
      stage.reconnect(away)
      stage.agree('after')
      const { role, term: now } = cluster.status(leader)!
      stage.same([role, now], ['leader', term], `role and term of ${leader}, after ${away} has come back`)
    },
  },
  {
    step: '1.11',
    name: 'leader-that-hears-nobody',
    title: 'a leader that hears from no majority steps down',
    scenario: 'The leader’s messages reach everybody, but no message reaches the leader.',
    rule: 'A leader that gets no answer from a majority within an election timeout steps down, so that another can be elected.',
    source: "Ongaro's thesis §6.2",
    stage: { members: 3, features: { preVote: true, checkQuorum: true } },
    play(stage) {
      const { cluster } = stage
      stage.agree('before')
      const old = stage.leader()
      for (const id of stage.others(old)) cluster.cut(id, old)
      const replaced = stage.waitFor(() => stage.others(old).some((id) => cluster.status(id)!.role === 'leader'), 3000)
      stage.check(replaced, `${old} hears nobody, and within 3000 ms of virtual time nobody has taken its place`)
      stage.check(cluster.status(old)!.role !== 'leader', `${old} hears nobody, and still believes to lead`)
      cluster.heal()
      stage.agree('after')
    },
  },
  {
    step: '1.12',
    name: 'hand-over',
    title: 'a leadership transfer is fast, and no command is lost',
    scenario:
      'The leader of five members transfers its leadership to each of the others in turn, while commands arrive.',
    rule: 'A transfer takes one round trip and an election with a single candidate.',
    source: "Ongaro's thesis §3.10",
    seeds: 3,
    stage: { members: 5, features: { preVote: true, checkQuorum: true } },
    play(stage) {
      const { cluster } = stage
      stage.agree('begin')
      const first = stage.leader()
      for (const next of stage.others(first) as MemberId[]) {
        const leader = stage.leader()
        stage.agree(`before ${next}`)
        cluster.transferLeadership(leader, next)
        const done = stage.waitFor(() => cluster.leader() === next, 100)
        stage.check(done, `${next} did not lead within 100 ms of virtual time after ${leader} handed over`)
        stage.agree(`under ${next}`)
      }
      stage.allEqual()
    },
  },
]
