/** Process entry: a member of the small etcd of step 1.14 that runs the Raft of step 1.15. */
import { createWholeCore } from '#etcd/given/whole-raft/server-core.ts'
import { replay } from '#etcd/wal/replay.ts'
import { runAsProgram, type StartProgram } from './program.ts'
import { startSmallMember } from './small-etcd-flags.ts'

export const start: StartProgram = (argv) =>
  startSmallMember(argv, (id, voters, records, seed) => createWholeCore({ id, voters, seed, ...replay(records) }))

runAsProgram(import.meta.url, 'etcd', start)
