/**
 * Makes the load balancer of one Service what the Service asks for. Given.
 *
 * Guarantee: the process may be killed between any two calls. The finalizer is added before the load balancer is
 * created, and removed after it is deleted. So while there is a load balancer, its Service reminds us of it.
 *
 * Source: cloud-provider `controllers/service/controller.go` (syncLoadBalancerIfNeeded).
 */
import { isDeepStrictEqual } from 'node:util'
import type { Node, Service, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { planBalancer, wantsLoadBalancer } from './balancer-spec.ts'
import { addFinalizer, addressOf, hasFinalizer, isOfOurProvider, removeFinalizer } from './finalizer.ts'
import type { BalancerSpec, LoadBalancer, LoadBalancerProvider } from './provider.ts'

export interface SyncContext {
  readonly provider: LoadBalancerProvider
  readonly nodes: readonly Stored<Node>[]
  /** Records an Event about the Service. */
  readonly record: (type: 'Normal' | 'Warning', reason: string, message: string) => void
  /** Writes to the API server. */
  readonly perform: (actions: readonly Action[]) => Promise<void>
}

/** A call writes the Service at most once. That write causes the next call, which continues from there. */
export async function syncLoadBalancer(service: Stored<Service>, context: SyncContext): Promise<void> {
  const { provider, nodes, record, perform } = context
  const balancer = await provider.get(service.metadata.uid)
  if (!wantsLoadBalancer(service)) return cleanUp(service, balancer, context)
  if (!hasFinalizer(service) || !isOfOurProvider(service)) return perform([addFinalizer(service)])

  const { spec, warnings } = planBalancer(service, nodes)
  for (const warning of warnings) record('Warning', 'UnsupportedByLoadBalancer', warning)
  if (!spec) {
    if (balancer) await deleteBalancer(service, context)
    return perform(showAddress(service, undefined))
  }
  if (spec.nodes.length === 0)
    record('Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer')
  const isUpToDate = balancer !== undefined && isDeepStrictEqual(balancer.spec, spec)
  const address = isUpToDate ? balancer.address : await ensureBalancer(service, spec, balancer, context)
  return perform(showAddress(service, address))
}

async function ensureBalancer(
  service: Stored<Service>,
  spec: BalancerSpec,
  before: LoadBalancer | undefined,
  { provider, record, perform }: SyncContext,
): Promise<string> {
  const hasOnlyNewNodes = isDeepStrictEqual(before?.spec, { ...spec, nodes: before?.spec?.nodes })
  if (!hasOnlyNewNodes) record('Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer')
  try {
    const address = await provider.ensure(service, spec)
    if (hasOnlyNewNodes) record('Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
    else record('Normal', 'EnsuredLoadBalancer', 'Ensured load balancer')
    return address
  } catch (error) {
    // The Service may still show an address from an earlier start of the cluster.
    if (!before) await perform(showAddress(service, undefined))
    throw error
  }
}

/** For a Service that is being deleted, has another type, or belongs to another controller now. */
async function cleanUp(
  service: Stored<Service>,
  balancer: LoadBalancer | undefined,
  context: SyncContext,
): Promise<void> {
  const hasOtherController = Boolean(service.spec?.loadBalancerClass)
  const showsOurAddress = !hasOtherController || (balancer !== undefined && addressOf(service) === balancer.address)
  // The address is withdrawn first, because the provider may give it to another Service at once.
  const withdrawal = showsOurAddress ? showAddress(service, undefined) : []
  if (withdrawal.length > 0) return context.perform(withdrawal)
  if (balancer) await deleteBalancer(service, context)
  if (isOfOurProvider(service) || (hasFinalizer(service) && !hasOtherController))
    await context.perform([removeFinalizer(service)])
}

async function deleteBalancer({ metadata }: Stored<Service>, { provider, record }: SyncContext): Promise<void> {
  record('Normal', 'DeletingLoadBalancer', 'Deleting load balancer')
  await provider.delete(metadata.uid)
  record('Normal', 'DeletedLoadBalancer', 'Deleted load balancer')
}

/**
 * The write that puts this address into the status, or none if it is there already. With `ipMode: Proxy`, kube-proxy
 * leaves packets for the address alone, so they reach the load balancer.
 */
export function showAddress(service: Stored<Service>, ip: string | undefined): Action[] {
  const ingress = ip === undefined ? [] : [{ ip, ipMode: 'Proxy' }]
  if (isDeepStrictEqual(service.status?.loadBalancer?.ingress ?? [], ingress)) return []
  const status = { ...service.status, loadBalancer: ip === undefined ? {} : { ingress } }
  return [{ do: 'update', resource: 'services', subresource: 'status', object: { ...service, status } }]
}
