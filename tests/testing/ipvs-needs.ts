/** Many kernels have no IPVS, and no package can add it. So tests that need it are skipped without it, even in CI. */
import { findProgram } from '#cluster/images/host-program.ts'
import { hasIpvs } from '#cluster/network/node-ipvs.ts'

/** What this machine lacks for `--proxy-mode ipvs`, in words for `skipWithout`. */
export const missingForIpvs: readonly string[] = [
  ...((await hasIpvs()) ? [] : ['a kernel with IPVS']),
  ...((await findProgram('ipvsadm')) ? [] : ['ipvsadm']),
]
