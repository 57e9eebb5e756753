/** How the small scheduler, controllers, kubelet and proxy start in a simulated cluster. They run in the small cluster, and in the big one. */
import { runControllers } from '#controllers/small-controllers.ts'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { kubeletClient } from '#kubelet/given/small/kubelet-client.ts'
import { smallRuntime } from '#kubelet/given/small/small-runtime.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { simulatedIptables } from '#proxy/given/small/simulated-iptables.ts'
import { runProxy } from '#proxy/small-proxy.ts'
import { runScheduler } from '#scheduler/small-scheduler.ts'
import type { ComponentContext, StartComponent } from '../programs.ts'

export const SMALL_PROGRAMS = {
  'kube-scheduler': (context) => runScheduler(narrowed(context)),

  'kube-controller-manager': (context) => runControllers(narrowed(context)),

  kubelet: kubeletProgram(runKubelet),

  'kube-proxy': (context) => runProxy(narrowed(context), simulatedIptables(context.node!.iptables)),
} satisfies Record<string, StartComponent>

export function kubeletProgram(run: typeof runKubelet): StartComponent {
  return (context) => {
    const { name, nodeIp: ip, podCidr, runtime, host } = context.node!
    const { cpus, memoryBytes } = host.machine({ name, ip, podCidr, kubeletPort: 0, containerRuntimeVersion: '' })
    const allocatable = { cpu: String(cpus), memory: canonicalQuantity(`${memoryBytes / 1024}Ki`), pods: '110' }
    const machine = { name, ip, allocatable, runtime: smallRuntime(runtime, podCidr, context.clock) }
    return run({ ...narrowed(context), client: kubeletClient(context.client, machine) }, machine)
  }
}

/** The signal never aborts: a simulated component is only ever killed. */
export function narrowed({ client, clock, log }: ComponentContext): Context {
  return { client, clock, log, signal: new AbortController().signal }
}
