/** Process entry: the small scheduler of step 3.13. */
import { schedulerInCluster } from '#scheduler/given/small/in-cluster.ts'
import { runScheduler } from '#scheduler/small-scheduler.ts'
import { REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { parseSmallFlags, startSmall } from './small-program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseSmallFlags(argv, 'small-kube-scheduler', 'Assigns pods to nodes.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
  })
  return startSmall('kube-scheduler', flags.kubeconfig, (context) => schedulerInCluster(runScheduler, context))
}

runAsProgram(import.meta.url, 'kube-scheduler', start)
