/** A simulation runs the same with members in a sandbox, and asks them as seldom as it can. */
import { expect, it } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { playScenario } from '#simulators/raft/scenario.ts'
import { soakScenario } from '#simulators/raft/scenarios/soak.ts'
import { RaftSimulator } from '#simulators/raft/simulator.ts'
import { RaftBeside } from './raft-beside.ts'
import { raftStandIn } from './raft-stand-in.ts'

const asked = new Set<string>()

/** In the same process, but with a state of its own. */
class Beside extends RaftBeside {
  constructor(state: RaftState) {
    super(structuredClone(state))
  }

  override tell(...call: Parameters<RaftBeside['tell']>): string {
    asked.add(call[0])
    return super.tell(...call)
  }
}

const Member = raftStandIn(Beside)

it('gives the same events with fast disks, with snapshots and with slow disks', () => {
  for (let seed = 1; seed <= 3; seed++) {
    const near = playScenario(soakScenario, seed, (start) => new Raft(createRaftState(start)), 50)
    const far = playScenario(soakScenario, seed, (start) => new Member(createRaftState(start)) as unknown as Raft, 50)
    expect(far.error, `seed ${seed}`).toBeUndefined()
    expect(far.trace, `seed ${seed}`).toEqual(near.trace)
  }
})

it('asks only for inputs while time passes', () => {
  asked.clear()
  const create = (start: Parameters<typeof createRaftState>[0]) => new Member(createRaftState(start)) as unknown as Raft
  const cluster = new RaftSimulator({ members: 3, seed: 1, create })
  cluster.run(1000)
  cluster.propose(cluster.leader()!, 'x')
  cluster.run(1000)
  expect(cluster.applied('a')).toEqual(['x'])
  expect([...asked].sort()).toEqual(['propose', 'status', 'step', 'tick'])
})
