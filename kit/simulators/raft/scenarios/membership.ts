/**
 * Membership changes, also together with other faults.
 *
 * Source: Ongaro's thesis §4.
 */
import type { MemberId, MembershipChange } from '#etcd/given/raft/messages.ts'
import type { RaftScenario } from '../scenario.ts'
import type { RaftStage } from '../stage.ts'
import { playUnderFaults } from './soak.ts'

export const membershipScenarios: readonly RaftScenario[] = [
  {
    step: '1.13',
    name: 'grow-under-load',
    title: 'a cluster grows from one member to five and shrinks again, and loses nothing',
    scenario:
      'A cluster of one member receives commands all the time. Four more join as learners and are promoted. Then the leader is removed, twice, and two more members.',
    rule: 'Membership changes lose no command, and the cluster has the members that its last change says.',
    source: "Ongaro's thesis §4.1, §4.2",
    seeds: 2,
    stage: { members: 1, compaction: { everyEntries: 20, keepEntries: 5 } },
    play: growAndShrink,
  },
  {
    step: '1.13',
    name: 'two-changes-at-once',
    title: 'two membership changes at once cannot split the cluster',
    scenario:
      'The leader of three receives requests for two more voters at the same moment. As soon as it has committed them, the network separates it and the new members from its two followers, which do not know about the change. Both sides elect a leader.',
    rule: 'Only one change at a time: then every majority before the change shares a member with every majority after it.',
    source: "Ongaro's thesis §4.1, figure 4.2",
    seeds: 12,
    stage: { members: 3, faults: { maxDelayMs: 1 } },
    play: partWithNewcomers,
  },
  {
    step: '1.13',
    name: 'churn',
    title: 'Raft’s rules hold while members join, leave and crash',
    scenario:
      'Messages get lost, arrive late, twice or out of order. Members crash, and the network is partitioned. Meanwhile members are added, promoted and removed.',
    rule: 'Raft’s safety rules hold after every event. Once the faults end, all remaining members apply the same commands.',
    source: "Raft figure 3; Ongaro's thesis §4",
    seeds: 20,
    stage: {
      members: 3,
      compaction: { everyEntries: 25, keepEntries: 5 },
      faults: { loss: 0.08, duplication: 0.08, maxDelayMs: 40, crash: 0.003, maxSyncMs: 20 },
    },
    play: (stage) => playUnderFaults(stage, { changesMembers: true }),
  },
]

function growAndShrink(stage: RaftStage): void {
  const { cluster } = stage
  let count = 0
  const agree = () => stage.agree(`command ${++count}`, cluster.judge.voters.length)
  for (let size = 2; size <= 5; size++) {
    agree()
    const newcomer = cluster.join()
    change(stage, { kind: 'AddLearner', member: newcomer })
    for (let more = 0; more < 10; more++) agree()
    change(stage, { kind: 'AddVoter', member: newcomer })
  }
  for (const removed of [
    () => stage.leader(),
    () => stage.leader(),
    () => followerOf(stage),
    () => followerOf(stage),
  ]) {
    const id = removed()
    change(stage, { kind: 'Remove', member: id })
    agree()
    // A removed member is stopped after some time. Until then, it must not disturb the others.
    cluster.run(500)
    stage.check(cluster.status(id)?.role !== 'leader', `${id} leads although it was removed`)
    stage.crash(id)
  }
  agree()
  const [last] = cluster.judge.voters
  const wanted = Array.from({ length: count }, (_, place) => `command ${place + 1}`)
  stage.same([...new Set(cluster.applied(last!))], wanted, `what ${last}, the only member left, has applied`)
}

/** Sends the change to the leader until it is committed. */
function change(stage: RaftStage, wanted: MembershipChange): void {
  const { cluster } = stage
  const isDone = () => {
    const { voters, learners } = cluster.judge
    if (wanted.kind === 'AddLearner') return learners.includes(wanted.member)
    return voters.includes(wanted.member) === (wanted.kind === 'AddVoter') && !learners.includes(wanted.member)
  }
  const ask = () => {
    if (isDone()) return true
    const leader = cluster.leader()
    if (leader) cluster.proposeChange(leader, wanted)
    return false
  }
  stage.check(stage.waitFor(ask, 5000), `${wanted.kind} ${wanted.member} was not committed within 5 s of virtual time`)
}

function followerOf(stage: RaftStage): MemberId {
  const leader = stage.leader()
  return stage.cluster.judge.voters.find((id) => id !== leader)!
}

function partWithNewcomers(stage: RaftStage): void {
  const { cluster } = stage
  const leader = stage.leader()
  const others = stage.others(leader)
  stage.agree('before')
  const newcomers = [cluster.join(), cluster.join()]
  for (const member of newcomers) cluster.proposeChange(leader, { kind: 'AddVoter', member })
  const isCommitted = () => cluster.status(leader)!.commitIndex === cluster.status(leader)!.lastIndex
  stage.check(cluster.runUntil(isCommitted, 1000), 'what the leader was asked for was not committed')
  // Its followers have the change in their logs, but do not know that it is committed: they still count three voters.
  cluster.partition([leader, ...newcomers], others)
  stage.crash(...others)
  cluster.run(100)
  stage.crash(leader)
  cluster.run(50)
  stage.restart(leader)
  cluster.run(500)
  stage.restart(...others)
  cluster.run(500)
  for (let round = 0; round < 10; round++) {
    for (const id of cluster.ids) cluster.propose(id, `${round}${id}`)
    cluster.run(100)
  }
  stage.calm()
  stage.agree('after', cluster.judge.voters.length)
}
