/**
 * A whole kube-proxy. No packet passes through it: it tells the kernel to replace the
 * address of a Service by that of a ready pod.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Iptables } from '#proxy/given/small/iptables.ts'

/**
 * Keeps the packet rules of this node so that the cluster IP of each Service leads to
 * its ready pods, until `context.signal` aborts. The guide has the rules and the
 * stages.
 *
 * @lab 6.14 Turn Services and EndpointSlices into packet rules
 */
export async function runProxy(context: Context, iptables: Iptables): Promise<void> {
  throw new NotImplemented(
    '6.14',
    'runProxy',
    'Turn Services and EndpointSlices into packet rules',
    'labs/06-kube-proxy/src/small-proxy.ts',
  )
}
