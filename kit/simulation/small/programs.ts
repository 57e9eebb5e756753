/**
 * How the small scheduler, controllers, kubelet and proxy start in a simulated cluster. They run in the small cluster,
 * and in the big one.
 */
import { runControllers } from '#controllers/small-controllers.ts'
import { runDeployments } from '#controllers/small-deployments.ts'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { kubeletClient } from '#kubelet/given/small/kubelet-client.ts'
import { smallRuntime } from '#kubelet/given/small/small-runtime.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { simulatedIptables } from '#proxy/given/small/simulated-iptables.ts'
import { runProxy } from '#proxy/small-proxy.ts'
import { runScheduler } from '#scheduler/small-scheduler.ts'
import type { StartComponent } from '../programs.ts'

export const SMALL_PROGRAMS = {
  'kube-scheduler': (context) => runComponent(runScheduler, context),

  'kube-controller-manager': (context) =>
    Promise.all([runComponent(runControllers, context), runComponent(runDeployments, context)]),

  kubelet: kubeletProgram(runKubelet),

  'kube-proxy': (context) => runComponent(runProxy, context, simulatedIptables(context.node!.iptables)),
} satisfies Record<string, StartComponent>

export function kubeletProgram(run: typeof runKubelet): StartComponent {
  return (context) => {
    const { name, nodeIp: ip, podCidr, runtime, host } = context.node!
    const { cpus, memoryBytes } = host.machine({ name, ip, podCidr, kubeletPort: 0, containerRuntimeVersion: '' })
    const allocatable = { cpu: String(cpus), memory: canonicalQuantity(`${memoryBytes / 1024}Ki`), pods: '110' }
    const machine = { name, ip, allocatable, runtime: smallRuntime(runtime, podCidr, context.clock) }
    return runComponent(run, { ...context, client: kubeletClient(context.client, machine) }, machine)
  }
}
