/**
 * A trial of etcd: member processes, clients that write and read, watchers, and one fault after another. Afterwards, all answers and events
 * must be consistent, and all members must have the same data.
 *
 * The seed decides the requests and the faults. The rest depends on the machine, so a failure is likely to happen again with the same seed,
 * but not certain.
 * Source: Jepsen's etcd tests; etcd `tests/robustness`.
 */

import { createRandom } from '#simulators/random.ts'
import { eventually } from '../eventually.ts'
import type { Fault } from './faults.ts'
import { differencesOf, type Standing } from './judge-trial.ts'
import type { StoreAnswer, StoreOperation } from './store-operations.ts'
import { type MemberOptions, TrialCluster } from './trial-cluster.ts'
import { isWanted, type WatchedEvent, type WatchRecording } from './watch-guarantees.ts'
import { type RecordingWatcher, readWholeHistory, startRecordingWatcher } from './watch-recorder.ts'
import { PREFIX } from './workload.ts'

export interface TrialOptions extends MemberOptions {
  readonly seed: number
  readonly faults: readonly Fault[]
  /** Whether watchers request progress notifications. Etcd before 3.4.25 and 3.5.8 sends wrong ones (etcd issue 15220). */
  readonly askProgress?: boolean
}

/** Flags for our members, with which members often need snapshots after a restart. */
export const SNAPSHOTS_OFTEN = ['--snapshot-count', '40', '--experimental-snapshot-catchup-entries', '10']

/** The recording, which is checked afterwards. */
export interface TrialRecord {
  readonly operations: readonly StoreOperation[]
  readonly watches: readonly WatchRecording[]
  /** Differences between members, and watches that never got their last events. */
  readonly differences: readonly string[]
  /** All events, from a new watch after the faults. */
  readonly history: readonly WatchedEvent[]
  readonly story: string
}

/** The longest wait for the last events. */
const WATCH_TIMEOUT_MS = 10_000

export async function runTrial({ seed, faults, askProgress = true, ...members }: TrialOptions): Promise<TrialRecord> {
  const random = createRandom(seed)
  const cluster = new TrialCluster(random)
  const watchers: RecordingWatcher[] = []
  const happened: string[] = []
  const story = () => `Seed ${seed}, ${members.members} members: ${happened.join('; ') || 'nothing happened yet'}.`
  try {
    await cluster.begin(members)
    // If a watch begins in the past, the real etcd can send its first events without previous values.
    watchers.push(...startWatchers(cluster, askProgress, members.program !== 'real'))
    await cluster.answered(30)
    for (const fault of faults) {
      happened.push(fault.name)
      // Some watchers move to another member during the fault.
      const moving = watchers.filter(() => random.chance(0.4))
      const running = fault.run(cluster)
      for (const watcher of moving) watcher.move()
      await running
      cluster.network.heal()
      await cluster.answered(30)
    }
    await cluster.workload.stop()
    const { names, endpoints } = cluster
    for (const name of names) await readAll(cluster, name)
    const { revision } = await readAll(cluster, names[0]!)
    const history = await readWholeHistory(random.pick(endpoints), revision)
    const late = await Promise.all(watchers.map((watcher) => missingEvents(watcher, history, askProgress)))
    const before = await standingsOf(cluster, revision, 'before')
    happened.push('all were killed and started again')
    await Promise.all(names.map((name) => cluster.kill(name)))
    for (const name of names) cluster.start(name)
    const after = await standingsOf(cluster, revision, 'after the restart of all')
    return {
      operations: cluster.workload.operations,
      watches: watchers.map(({ recording }) => recording),
      history,
      differences: [...late.flat(), ...differencesOf([...before, ...after])],
      story: story(),
    }
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${story()}\n${cluster.lastWords()}`, { cause: error })
  } finally {
    for (const watcher of watchers) watcher.stop()
    await cluster.stop()
  }
}

function startWatchers({ names, endpoints }: TrialCluster, askProgress: boolean, prevKv: boolean): RecordingWatcher[] {
  const watch = (name: string, turn: number, what: Partial<WatchRecording> = {}) => {
    const order = [...endpoints.slice(turn), ...endpoints.slice(0, turn)]
    return startRecordingWatcher({ name, endpoints: order, prevKv, askProgressEvery: askProgress ? 5 : 0, ...what })
  }
  return [
    ...names.map((name, turn) => watch(`all keys, first through ${name}`, turn)),
    watch('puts only, without previous values', 0, { filters: ['NODELETE'], prevKv: false }),
    watch('deletions of one key', 1, { key: `${PREFIX}0`, filters: ['NOPUT'] }),
  ]
}

/** Waits until a watcher has its last events. Returns a problem if it never gets them. */
async function missingEvents(
  watcher: RecordingWatcher,
  history: readonly WatchedEvent[],
  askProgress: boolean,
): Promise<string[]> {
  const last = history.findLast((event) => isWanted(watcher.recording, event))?.modRevision ?? 0
  const arrives = async () => {
    if (watcher.reached >= last) return
    // A watcher without new events learns from a progress notification that it has them all.
    if (askProgress) watcher.askProgress()
    throw new Error('not yet')
  }
  const problem = `The watch "${watcher.recording.name}" is not reliable: revision ${last} was never sent to it`
  return eventually(arrives, WATCH_TIMEOUT_MS).then(
    () => [],
    () => [problem],
  )
}

/** The hash and the keys of each member at a revision. */
async function standingsOf(cluster: TrialCluster, revision: number, when: string): Promise<Standing[]> {
  const standings: Standing[] = []
  for (const name of cluster.names) {
    const { found } = await readAll(cluster, name)
    const hash = () => cluster.client(name).hashKV({ revision })
    standings.push({ who: `member ${name} ${when}`, found, ...(await eventually(hash)) })
  }
  return standings
}

function readAll({ workload }: TrialCluster, name: string): Promise<StoreAnswer> {
  return eventually(async () => {
    const answer = await workload.ask('checker', name, { kind: 'list' })
    if (!answer) throw new Error(`member ${name} does not answer`)
    return answer
  })
}
