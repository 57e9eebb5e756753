/** Process entry: the small controllers of steps 4.18 and 4.20. */

import { deploymentsInCluster } from '#controllers/given/small/in-cluster.ts'
import { clientForBigCluster, clientForSmallCluster } from '#controllers/given/small-client.ts'
import { runControllers } from '#controllers/small-controllers.ts'
import { runDeployments } from '#controllers/small-deployments.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { REPLACED_CONTROLLERS } from '../components/component-list.ts'
import { REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { parseSmallFlags, startSmall } from './small-program.ts'

const WITH_BIG = '--with-big=true'

export const start: StartProgram = async (argv) => {
  const others = argv.filter((arg) => arg !== WITH_BIG)
  const isWithBig = others.length < argv.length
  const description =
    'Keeps the ReplicaSets of Deployments, the pods of ReplicaSets and the EndpointSlices of Services, and ' +
    `deletes the pods of dead nodes. With ${WITH_BIG}, the other controllers of kube-controller-manager ` +
    'run, too, and take its flags.'
  const table = { 'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED] } as const
  const { kubeconfig } = parseSmallFlags(others, 'small-kube-controller-manager', description, table, isWithBig)
  const small = await startSmall('kube-controller-manager', kubeconfig, (context) =>
    // The big cluster has a Deployment controller of its own.
    isWithBig
      ? runComponent(runControllers, { ...context, client: clientForBigCluster(context.client) })
      : Promise.race([
          runComponent(runControllers, { ...context, client: clientForSmallCluster(context.client) }),
          deploymentsInCluster(runDeployments, context),
        ]),
  )
  if (!isWithBig) return small
  const { startFromFlags } = await import('./controller-manager-flags.ts')
  const big = await startFromFlags(others, REPLACED_CONTROLLERS)
  return { stop: () => small.stop().then(() => big.stop()) }
}

runAsProgram(import.meta.url, 'kube-controller-manager', start)
