/** The Raft of step 1.15 for a small member, from the records on its disk. */
import { replay } from '#etcd/wal/replay.ts'
import { createWholeCore } from '../whole-raft/server-core.ts'
import type { restoreRaft } from './restore-raft.ts'

export const restoreWholeRaft: typeof restoreRaft = (id, voters, records, seed) =>
  createWholeCore({ id, voters, seed, ...replay(records) })
