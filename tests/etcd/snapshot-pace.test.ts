/**
 * Frequency of a member's snapshots: the given code around `dueSnapshot`.
 */
import { expect } from 'vitest'
import { Snapshotter } from '#etcd/given/server/snapshotter.ts'
import { StateMachine } from '#etcd/given/server/state-machine.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { labTest } from '#testing/lab-test.ts'

/** The entries at which snapshots were taken. */
async function snapshotsOf(entries: number, versionsAt: (index: number) => number): Promise<number[]> {
  const taken: number[] = []
  let index = 0
  const snapshotter = new Snapshotter(
    {
      core: { snapshotMetadata: () => ({ index, term: 1, voters: ['a'], learners: [] }), compact: () => {} },
      contents: () => new StateMachine(new VirtualClock()).contents(),
      versionCount: () => versionsAt(index),
      storage: { save: async (snapshot) => void taken.push(snapshot.index), removeOld: async () => {} },
      policy: { snapshotCount: 10_000, catchUpEntries: 5_000 },
      log: silentLog,
      onFull: () => {},
    },
    0,
  )
  while (index < entries) {
    index += 1_000
    snapshotter.consider(index)
    await snapshotter.stop()
  }
  return taken
}

labTest(
  'snapshots of more data are less frequent',
  {
    scenario:
      'Every entry adds a version, and nothing is compacted. In two other cases, there are always 1,000 or 30,000 versions.',
    rule: 'Each snapshot writes the whole history. With a fixed interval, a long history would make each entry expensive.',
    source: 'etcd server/etcdserver/server.go, triggerSnapshot (whose snapshots hold no data)',
  },
  async () => {
    expect(await snapshotsOf(100_000, (index) => index)).toEqual([10_000, 20_000, 40_000, 80_000])
    expect(await snapshotsOf(40_000, () => 1_000)).toEqual([10_000, 20_000, 30_000, 40_000])
    expect(await snapshotsOf(100_000, () => 30_000)).toEqual([10_000, 40_000, 70_000, 100_000])
  },
)
