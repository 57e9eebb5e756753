/** Process entry: a member of the small etcd of step 1.14. */
import { restoreRaft } from '#etcd/given/small/restore-raft.ts'
import { runAsProgram, type StartProgram } from './program.ts'
import { startSmallMember } from './small-etcd-flags.ts'

export const start: StartProgram = (argv) => startSmallMember(argv, restoreRaft)

runAsProgram(import.meta.url, 'etcd', start)
