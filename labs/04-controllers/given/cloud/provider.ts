/**
 * What the cloud controller manager needs from a cloud. Given.
 *
 * A cloud is slow, and a call that fails may still have had its effect. So a load balancer is known by the uid of its
 * Service, and every call may be repeated: a second `ensure` finds the load balancer of the first one.
 *
 * Source: cloud-provider `cloud.go` (GetLoadBalancer, EnsureLoadBalancer, EnsureLoadBalancerDeleted).
 */
import type { Service, Stored } from '#kit/api/objects.ts'

export interface LoadBalancerProvider {
  /** Undefined if the Service with this uid has no load balancer. */
  get(uid: string): Promise<LoadBalancer | undefined>
  /** Creates the load balancer of the Service, or changes it. Resolves with its address, when it works as specified. */
  ensure(service: Stored<Service>, spec: BalancerSpec): Promise<string>
  /** It is not an error if there is none. */
  delete(uid: string): Promise<void>
  /**
   * The uids of all Services that have a load balancer. Upstream has no such call, and so it never finds the load
   * balancer of a Service whose finalizer was removed by hand.
   */
  list(): Promise<string[]>
}

export interface LoadBalancer {
  readonly address: string
  /** What it does now. Undefined if it does not work, for example because it is only half made. */
  readonly spec: BalancerSpec | undefined
}

/** All that a load balancer knows. It knows nothing about Kubernetes. */
export interface BalancerSpec {
  /** It accepts TCP connections at each `port`, and passes them on to the `nodePort` of a healthy node. */
  readonly listeners: readonly { readonly port: number; readonly nodePort: number }[]
  /** The addresses of the nodes, sorted. */
  readonly nodes: readonly string[]
  /** A node is healthy while it answers `GET /healthz` on this port with 200. */
  readonly healthCheckPort: number
  /** Only clients in these ranges may connect: "10.244.0.0/16". */
  readonly sourceRanges: readonly string[]
  /** Whether all connections of a client go to the same node. */
  readonly isSticky: boolean
}
