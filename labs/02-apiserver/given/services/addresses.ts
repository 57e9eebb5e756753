/**
 * Allocates the cluster IPs (cluster-ips.ts) and the node ports of a Service.
 *
 * Guarantee: two Services never have the same one. Numbers are allocated before the Service is stored, and released
 * after it is deleted, or if it could not be stored. So a crash in between can only lose a number, and `repair` finds
 * it again.
 *
 * Source: kubernetes `pkg/registry/core/service/storage/alloc.go`, `pkg/registry/core/service/{ipallocator,portallocator}`.
 */

import type { ApiObject, Service } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { internalError } from '../errors.ts'
import { invalidValue } from '../validation/field-errors.ts'
import { needsHealthCheck } from '../validation/service.ts'
import { ClusterIps } from './cluster-ips.ts'
import { type Bitmaps, RangeAllocator, unsavedBitmaps } from './range-allocator.ts'

const FIRST_NODE_PORT = 30_000
const LAST_NODE_PORT = 32_767
const NODE_PORT_RANGE = `${FIRST_NODE_PORT}-${LAST_NODE_PORT}`

/** The allocated numbers of a Service. `release` is called only if the Service could not be stored. */
export interface Claims {
  readonly errors: readonly FieldError[]
  release(): Promise<void>
}

export class ServiceAddresses {
  readonly ips: ClusterIps
  readonly #ports: RangeAllocator
  /** The same addresses for a dry run, which allocates nothing. */
  readonly forDryRun: () => ServiceAddresses

  constructor(objects: Bitmaps, clusterIpRanges: string, random: () => number) {
    this.forDryRun = () => new ServiceAddresses(unsavedBitmaps(objects), clusterIpRanges, random)
    this.ips = new ClusterIps(objects, clusterIpRanges, random)
    this.#ports = new RangeAllocator(objects, {
      key: '/registry/ranges/servicenodeports',
      range: NODE_PORT_RANGE,
      size: LAST_NODE_PORT - FIRST_NODE_PORT + 1,
      random,
    })
  }

  /**
   * Allocates the addresses that the new object needs in addition to those of the old one, including those that it asks
   * for. If there are errors, nothing is allocated.
   */
  async claim(draft: ApiObject, old?: ApiObject): Promise<Claims> {
    const undo: (() => Promise<void>)[] = []
    const release = async () => {
      for (const step of undo.splice(0)) await step()
    }
    const { spec } = draft as Service
    try {
      const errors = [
        ...(spec ? await this.ips.claim(spec, (old as Service | undefined)?.spec, undo) : []),
        ...(await this.#claimPorts(draft as Service, old as Service | undefined, undo)),
      ]
      if (errors.length > 0) await release()
      else await this.#claimHealthCheckPort(draft as Service, old as Service | undefined, undo)
      return { errors, release }
    } catch (error) {
      await release()
      throw error
    }
  }

  /** Releases the addresses of `old` that `kept` does not have. Without `kept`: all of them. */
  async release(old: ApiObject, kept?: ApiObject): Promise<void> {
    const had = numbersOf(old)
    const has = kept ? numbersOf(kept) : { ips: [], ports: [] }
    for (const ip of had.ips) if (!has.ips.includes(ip)) await this.ips.release(ip)
    for (const offset of had.ports) if (!has.ports.includes(offset)) await this.#ports.release(offset)
  }

  /** Sets both ranges to the allocations of these Services. */
  async repair(services: readonly ApiObject[]): Promise<void> {
    const all = services.map(numbersOf)
    await this.ips.repair(all.flatMap(({ ips }) => ips))
    await this.#ports.repair(all.flatMap(({ ports }) => ports))
  }

  async #claimPorts({ spec }: Service, old: Service | undefined, undo: (() => Promise<void>)[]): Promise<FieldError[]> {
    const needsPorts =
      spec?.type === 'NodePort' || (spec?.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false)
    if (!needsPorts) return []
    const errors: FieldError[] = []
    // Several protocols of a Service may use the same number.
    const ours = new Set((old?.spec?.ports ?? []).map(({ nodePort }) => nodePort))
    for (const [i, port] of (spec.ports ?? []).entries()) {
      const wanted = port.nodePort
      if (wanted && ours.has(wanted)) continue
      const offset = wanted ? wanted - FIRST_NODE_PORT : await this.#ports.takeAny()
      if (wanted) {
        const problem = await this.#takePort(wanted)
        if (problem) {
          errors.push(invalidValue(`spec.ports[${i}].nodePort`, String(wanted), problem))
          continue
        }
      }
      if (offset === undefined) {
        errors.push(invalidValue(`spec.ports[${i}].nodePort`, '0', 'failed to allocate a nodePort: range is full'))
        continue
      }
      undo.push(() => this.#ports.release(offset))
      port.nodePort = FIRST_NODE_PORT + offset
      ours.add(port.nodePort)
    }
    return errors
  }

  /** A load balancer asks at this port whether the node has endpoints. The API has no field error for a port that is taken. */
  async #claimHealthCheckPort({ spec }: Service, old: Service | undefined, undo: (() => Promise<void>)[]) {
    if (!spec || !needsHealthCheck(spec)) return
    const wanted = spec.healthCheckNodePort
    if (wanted && wanted === old?.spec?.healthCheckNodePort) return
    const problem = wanted ? await this.#takePort(wanted) : undefined
    if (problem) throw internalError(`failed to allocate requested HealthCheck NodePort ${wanted}: ${problem}`)
    const offset = wanted ? wanted - FIRST_NODE_PORT : await this.#ports.takeAny()
    if (offset === undefined) throw internalError('failed to allocate a HealthCheck NodePort 0: range is full')
    undo.push(() => this.#ports.release(offset))
    spec.healthCheckNodePort = FIRST_NODE_PORT + offset
  }

  /** Allocates this port, or says why that is not possible. */
  async #takePort(port: number): Promise<string | undefined> {
    if (port < FIRST_NODE_PORT || port > LAST_NODE_PORT) {
      return `provided port is not in the valid range. The range of valid ports is ${NODE_PORT_RANGE}`
    }
    return (await this.#ports.take(port - FIRST_NODE_PORT)) ? undefined : 'provided port is already allocated'
  }
}

/** The cluster IPs of a Service, and its ports as offsets. */
function numbersOf(service: ApiObject): { ips: readonly string[]; ports: number[] } {
  const { spec } = service as Service
  const ips = spec?.clusterIPs ?? (spec?.clusterIP ? [spec.clusterIP] : [])
  const numbers = [...(spec?.ports ?? []).map(({ nodePort = 0 }) => nodePort), spec?.healthCheckNodePort ?? 0]
  const ports = numbers.filter((port) => port >= FIRST_NODE_PORT && port <= LAST_NODE_PORT)
  return { ips, ports: [...new Set(ports)].map((port) => port - FIRST_NODE_PORT) }
}
