/**
 * Elections: the first part of MIT 6.5840's Raft lab, on virtual time.
 *
 * Source: MIT 6.5840 (2023 to 2025), lab 3A; Raft §5.2.
 */
import type { RaftScenario } from '../scenario.ts'
import { ELECTION_LIMIT_MS } from '../stage.ts'

/** Twice the longest election timeout. */
const QUIET_MS = 400

export const electionScenarios: readonly RaftScenario[] = [
  {
    step: '1.1',
    name: 'initial-election',
    title: 'a new cluster elects one leader and keeps it',
    scenario: 'Three members start. Then nothing fails for a while.',
    rule: 'There is one leader in a term. While the members hear from it, no new term begins.',
    source: 'MIT 6.5840, 3A "initial election"; Raft §5.2',
    play(stage) {
      const { cluster, ids } = stage
      const leader = stage.leader()
      stage.waitFor(() => new Set(ids.map((id) => cluster.status(id)!.term)).size === 1, 100)
      const terms = ids.map((id) => cluster.status(id)!.term)
      stage.check(Math.min(...terms) >= 1, `terms begin at 1, but are ${terms.join(', ')}`)
      stage.check(
        new Set(terms).size === 1,
        `all members are in the leader's term, but they are in ${terms.join(', ')}`,
      )
      cluster.run(2 * QUIET_MS)
      stage.same(stage.leader(), leader, 'the leader after a while without failures')
      stage.same(
        ids.map((id) => cluster.status(id)!.term),
        terms,
        'the terms after a while without failures',
      )
    },
  },
  {
    step: '1.1',
    name: 're-election',
    title: 'the others replace a leader that is cut off; it becomes a follower when it returns',
    scenario:
      'The leader of three is cut off. The others elect a new leader, and the old one returns. Then the leader and one more member are cut off, so that there is no majority. They return one after the other.',
    rule: 'Only a majority can elect a leader.',
    source: 'MIT 6.5840, 3A "election after network failure"; Raft §5.2',
    play(stage) {
      const first = stage.leader()
      stage.disconnect(first)
      const second = stage.leader()
      stage.check(second !== first, `${first} is cut off and cannot be the leader of the others`)
      stage.reconnect(first)
      stage.cluster.run(QUIET_MS)
      stage.same(stage.leader(), second, 'the leader, after the old one has come back')
      const third = stage.others(second)[0]!
      stage.disconnect(second, third)
      stage.noLeaderFor(2 * QUIET_MS)
      stage.reconnect(third)
      stage.leader()
      stage.reconnect(second)
      stage.leader()
    },
  },
  {
    step: '1.1',
    name: 'many-elections',
    title: 'four of seven members always elect a leader',
    scenario: 'Three of seven members are cut off and return, ten times. The leader is often one of them.',
    rule: 'Election timeouts are random, so split votes are rare: an election takes a few timeouts at most.',
    source: 'MIT 6.5840, 3A "multiple elections"; Raft §5.2',
    seeds: 2,
    stage: { members: 7 },
    play(stage) {
      const { random } = stage.cluster
      for (let round = 0; round < 10; round++) {
        stage.leader()
        const away = new Set<string>()
        while (away.size < 3) away.add(random.pick(stage.ids))
        stage.disconnect(...away)
        stage.leader()
        stage.reconnect(...away)
        stage.check(
          stage.waitFor(() => isSettled(stage), ELECTION_LIMIT_MS),
          'seven members do not agree on a leader',
        )
      }
    },
  },
]

/** True if all connected members follow the same leader in the same term. */
function isSettled({ present, cluster }: Parameters<RaftScenario['play']>[0]): boolean {
  const views = new Set(present.map((id) => `${cluster.status(id)!.leader} ${cluster.status(id)!.term}`))
  return views.size === 1 && cluster.leader() !== undefined
}
