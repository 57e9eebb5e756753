/** The composition root of cloud-controller-manager: the controllers that depend on the cloud provider. */
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { startServiceController } from './cloud/controller.ts'
import type { LoadBalancerProvider } from './cloud/provider.ts'
import { startProviderController } from './cloud/provider-controller.ts'
import type { ControllerContext } from './framework/controller.ts'
import { type CommonOptions, runControllers } from './run-controllers.ts'

export interface CloudOptions extends CommonOptions {
  /** Without one, the nodes themselves stand for the load balancers, as in step 4.9. */
  readonly provider?: LoadBalancerProvider | undefined
}

export async function startCloudControllerManager(options: CloudOptions): Promise<RunningComponent> {
  const { provider } = options
  const service = (context: ControllerContext) =>
    provider ? startProviderController(context, provider) : startServiceController(context)
  return runControllers('cloud-controller-manager', { service }, options)
}
