/**
 * The shell around `reconcileLoadBalancer`: a Service is looked at when it changes, all of them when the nodes change.
 * With `npm start -- --cloud`, `provider-controller.ts` runs instead.
 */

import { reconcileLoadBalancer } from '#controllers/cloud/load-balancer.ts'
import { objectKey, type Service, type Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { addressOf, isOfOurProvider, removeFinalizer } from './finalizer.ts'
import { showAddress } from './sync-load-balancer.ts'

export function startServiceController(context: ControllerContext): Controller {
  const [services, nodes] = context.informers.all('services', 'nodes')

  const controller = createController(context, 'service-controller', [services, nodes], async (key) => {
    const service = services.get(key)
    if (service && isOfOurProvider(service)) return release(service)
    return service && reconcileLoadBalancer({ service, nodes: nodes.list() })
  })
  services.subscribe(({ object }) => controller.loop.enqueue(objectKey(object)))
  nodes.subscribe(() => {
    for (const service of services.list()) {
      if (service.spec?.type === 'LoadBalancer') controller.loop.enqueue(objectKey(service))
    }
  })
  return controller
}

/**
 * The Service is left from a start with `--cloud`, and its load balancer was removed with that cluster's containers.
 * Nobody else would remove its finalizer. The Services of other providers keep theirs.
 */
function release(service: Stored<Service>): Action[] {
  const showsOurAddress = addressOf(service) !== undefined && !service.spec?.loadBalancerClass
  return showsOurAddress ? showAddress(service, undefined) : [removeFinalizer(service)]
}
