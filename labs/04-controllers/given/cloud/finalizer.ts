/**
 * The finalizer that keeps a Service until its load balancer is deleted. Given.
 *
 * The controllers of all clouds use the same finalizer. So an annotation, which is added in the same write, says that
 * this one is ours. Its value is the Service's uid, so a copy of the Service in another cluster does not count as ours.
 *
 * Source: cloud-provider `service/helpers/helper.go` (LoadBalancerCleanupFinalizer).
 */
import type { Service, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'

export const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup'
export const PROVIDER_ANNOTATION = 'brain-and-muscle/load-balancer'
/** Where a browser finds the load balancer: "http://localhost:8000". Several URLs are separated by spaces. */
export const URL_ANNOTATION = 'brain-and-muscle/url'

export function hasFinalizer({ metadata }: Stored<Service>): boolean {
  return metadata.finalizers?.includes(FINALIZER) ?? false
}

export function isOfOurProvider({ metadata }: Stored<Service>): boolean {
  const owner = metadata.annotations?.[PROVIDER_ANNOTATION]
  return owner !== undefined && owner === metadata.uid
}

export function addFinalizer(service: Stored<Service>): Action {
  const { finalizers = [], annotations, uid } = service.metadata
  const metadata = {
    ...service.metadata,
    finalizers: hasFinalizer(service) ? finalizers : [...finalizers, FINALIZER],
    annotations: { ...annotations, [PROVIDER_ANNOTATION]: uid },
  }
  return { do: 'update', resource: 'services', object: { ...service, metadata } }
}

/** It also removes our annotations. */
export function removeFinalizer(service: Stored<Service>): Action {
  const { [PROVIDER_ANNOTATION]: _owner, [URL_ANNOTATION]: _url, ...annotations } = service.metadata.annotations ?? {}
  const finalizers = service.metadata.finalizers?.filter((name) => name !== FINALIZER) ?? []
  const metadata = { ...service.metadata, finalizers, annotations }
  return { do: 'update', resource: 'services', object: { ...service, metadata } }
}

/** The address of the load balancer, as the Service shows it. */
export function addressOf({ status }: Service): string | undefined {
  return status?.loadBalancer?.ingress?.find(({ ipMode }) => ipMode === 'Proxy')?.ip
}
