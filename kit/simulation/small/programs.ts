/**
 * How the small scheduler, controllers, kubelet and proxy start in a simulated cluster, with the given code around them.
 * They run in the small cluster, and in the big one.
 */
import { startApiServer } from '#apiserver/small-api-server.ts'
import { deploymentsInCluster } from '#controllers/given/small/in-cluster.ts'
import { clientForSmallCluster } from '#controllers/given/small-client.ts'
import { runControllers } from '#controllers/small-controllers.ts'
import { runDeployments } from '#controllers/small-deployments.ts'
import { startMember } from '#etcd/small-etcd.ts'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { kubeletInCluster } from '#kubelet/given/small/in-cluster.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { simulatedIptables } from '#proxy/given/small/simulated-iptables.ts'
import { runProxy } from '#proxy/small-proxy.ts'
import { schedulerInCluster } from '#scheduler/given/small/in-cluster.ts'
import { runScheduler } from '#scheduler/small-scheduler.ts'
import type { StartComponent } from '../programs.ts'

/** The function that each of the files `small-*.ts` exports. */
export const SMALL_CODE = {
  startMember,
  startApiServer,
  runScheduler,
  runControllers,
  runDeployments,
  runKubelet,
  runProxy,
}

export type SmallCode = typeof SMALL_CODE

export function smallPrograms(code: SmallCode = SMALL_CODE) {
  return {
    'kube-scheduler': (context) => schedulerInCluster(code.runScheduler, context),

    'kube-controller-manager': (context) =>
      Promise.all([
        runComponent(code.runControllers, { ...context, client: clientForSmallCluster(context.client) }),
        deploymentsInCluster(code.runDeployments, context),
      ]),

    kubelet: kubeletProgram(code.runKubelet),

    'kube-proxy': (context) => runComponent(code.runProxy, context, simulatedIptables(context.node!.iptables)),
  } satisfies Record<string, StartComponent>
}

export function kubeletProgram(run: typeof runKubelet, { isAmongBig = false } = {}): StartComponent {
  return (context) => {
    const { name, nodeIp: ip, podCidr, runtime: cri, host } = context.node!
    const { cpus, memoryBytes } = host.machine({ name, ip, podCidr, kubeletPort: 0, containerRuntimeVersion: '' })
    const allocatable = { cpu: String(cpus), memory: canonicalQuantity(`${memoryBytes / 1024}Ki`), pods: '110' }
    return kubeletInCluster(run, context, { name, ip, allocatable, podCidr, cri, isAmongBig })
  }
}
