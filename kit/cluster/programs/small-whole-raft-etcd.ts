/** Process entry: a member of the small etcd of step 1.14 that runs the Raft of step 1.15. */
import { restoreWholeRaft } from '#etcd/given/small/restore-whole-raft.ts'
import { runAsProgram, type StartProgram } from './program.ts'
import { startSmallMember } from './small-etcd-flags.ts'

export const start: StartProgram = (argv) => startSmallMember(argv, restoreWholeRaft)

runAsProgram(import.meta.url, 'etcd', start)
