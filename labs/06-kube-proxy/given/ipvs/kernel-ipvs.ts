/**
 * Keeps the kernel's IPVS table up to date, with the functions of step 6.13.
 *
 * Guarantee: each virtual server belongs to one Service port. If two shared one, a client that the source ranges of the
 * first Service admit could reach the pods of the second.
 *
 * Source: kubernetes `pkg/proxy/ipvs/proxier.go` (syncProxyRules).
 */
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { EndpointInfo, ServicePortInfo, ServicePortName } from '#kit/contracts/proxy.ts'
import { usableEndpoints } from '#proxy/endpoints.ts'
import { ipvsChanges, virtualServers } from '#proxy/ipvs.ts'
import { RulesRefused } from '../kernel-rules.ts'
import { chosenEndpoints } from '../rules.ts'
import type { ServiceState } from '../service-states.ts'
import type { IpvsApplier, VirtualServer } from './virtual-server.ts'

export interface KernelIpvsOptions {
  readonly applier: IpvsApplier
  readonly nodeIp: string
  readonly log: Log
  /** Records a Warning Event for the port's Service. */
  readonly warn: (port: ServicePortName, reason: string, message: string) => void
  /** Asks for another sync in a few seconds. */
  readonly syncAgain: () => void
}

type States = ReadonlyMap<string, ServiceState>
/** By protocol and address: "TCP 10.96.5.1:80". */
type Owners = Map<string, ServicePortName>

export class KernelIpvs {
  readonly #options: KernelIpvsOptions
  /** The owners of the virtual servers that were written last. */
  #owners: Owners = new Map()
  /** The warnings of the previous sync, and those of this one. A warning is given once, for as long as its cause lasts. */
  #warned = { before: new Set<string>(), now: new Set<string>() }

  constructor(options: KernelIpvsOptions) {
    this.#options = options
  }

  /** Begins a sync. Returns the Services without the external addresses that belong to another Service. */
  withOwnAddresses(states: States): States {
    this.#warned = { before: this.#warned.now, now: new Set() }
    const all = [...states.values()].flatMap(({ ports, endpoints }) =>
      ports.map((port) => ({ port, isIdle: usableEndpoints(endpoints[port.name] ?? []).length === 0 })),
    )
    const owners: Owners = new Map()
    // The API server gives out each cluster IP and each node port only once, so these are claimed first.
    for (const { port } of all) {
      owners.set(`${port.protocol} ${port.clusterIP}:${port.port}`, port.name)
      owners.set(`${port.protocol} ${this.#options.nodeIp}:${port.nodePort}`, port.name)
    }
    // As with iptables, the first Service that has endpoints gets an address that several want.
    all.sort((a, b) => Number(a.isIdle) - Number(b.isIdle) || (a.port.name < b.port.name ? -1 : 1))
    const claimed = new Map(all.map(({ port }) => [port, this.#claimAddresses(port, owners)]))
    return new Map(
      [...states].map(([key, state]) => [key, { ...state, ports: state.ports.map((port) => claimed.get(port)!) }]),
    )
  }

  /** @param served the Service ports whose iptables rules are in the kernel. No other gets a virtual server. */
  async apply(states: States, served: ReadonlySet<ServicePortName>): Promise<void> {
    const { applier, syncAgain } = this.#options
    const wanted = [...states.values()].flatMap((state) =>
      state.ports
        .filter(({ name }) => served.has(name))
        .flatMap((port) => this.#serversOf(port, state).map((server) => ({ server, owner: port.name }))),
    )
    const present = await applier.list()
    if (present.some(({ realServers }) => realServers.some(({ weight }) => weight === 0))) syncAgain()
    const changes = ipvsChanges(
      present,
      wanted.map(({ server }) => server),
    )
    if (changes.trim() !== '') await this.#write(withPlainDeletions(changes), wanted)
    this.#owners = new Map(wanted.map(({ server, owner }) => [keyOf(server), owner]))
  }

  #claimAddresses(service: ServicePortInfo, owners: Owners): ServicePortInfo {
    const { name, protocol, port } = service
    const claim = (ip: string): boolean => {
      const key = `${protocol} ${ip}:${port}`
      const owner = owners.get(key)
      if (owner === undefined) owners.set(key, name)
      else if (owner !== name)
        this.#warn(name, 'AddressInUse', `${key} is not served for ${name}, because IPVS already uses it for ${owner}.`)
      // The virtual server of a former owner is deleted first. The next sync then serves the new one.
      return owner === undefined && (this.#owners.get(key) ?? name) === name
    }
    const externalIPs = service.externalIPs.filter(claim)
    return { ...service, externalIPs, loadBalancerIPs: service.loadBalancerIPs.filter(claim) }
  }

  /** `virtualServers` knows no traffic policies, so it is asked separately for the cluster IP and the other addresses. */
  #serversOf(service: ServicePortInfo, { endpoints, near }: ServiceState): VirtualServer[] {
    const { name, internalPolicyLocal, externalPolicyLocal } = service
    const { cluster, local } = chosenEndpoints(service, endpoints[name] ?? [], near.get(name))
    const leadingTo = (chosen: readonly EndpointInfo[]) =>
      virtualServers([service], { [name]: chosen }, this.#options.nodeIp)
    // Without a local endpoint, iptables drops the clients from outside, and pods may still reach all endpoints.
    const staysLocal = externalPolicyLocal && local.length > 0
    const external = leadingTo(staysLocal ? local : cluster).slice(1)
    if (staysLocal && external.length > 0 && cluster.some(({ isLocal }) => !isLocal)) {
      const message =
        `With IPVS, externalTrafficPolicy: Local also applies to pods that use an external address or the node port of ${name}. ` +
        'To reach the endpoints on other nodes, they must use the cluster IP.'
      this.#warn(name, 'LocalEndpointsOnly', message)
    }
    return [...leadingTo(internalPolicyLocal ? local : cluster).slice(0, 1), ...external]
  }

  /** `ipvsadm` goes on after a command that the kernel refuses, so that costs only the Service to which it belongs. */
  async #write(changes: string, wanted: readonly { server: VirtualServer; owner: ServicePortName }[]): Promise<void> {
    const { applier, log, syncAgain } = this.#options
    // One call of `ipvsChanges` only brings the table closer to the wanted one.
    syncAgain()
    try {
      await applier.restore(changes)
      log.info(`applied ${changes.trim().split('\n').length} commands of ipvsadm`)
    } catch (error) {
      const present = new Map((await applier.list()).map((server) => [keyOf(server), server.realServers]))
      log.error('rules not applied', new RulesRefused(describeError(error), { cause: error }))
      for (const { server, owner } of wanted) {
        const written = present.get(keyOf(server))?.map(({ address }) => address)
        if (written && server.realServers.every(({ address }) => written.includes(address))) continue
        this.#warn(
          owner,
          'RulesRefused',
          `IPVS refuses ${keyOf(server)} or one of its endpoints. ${describeError(error)}`,
        )
      }
    }
  }

  #warn(port: ServicePortName, reason: string, message: string): void {
    this.#warned.now.add(message)
    if (!this.#warned.before.has(message)) this.#options.warn(port, reason, message)
  }
}

/**
 * The tests of step 6.13 accept any options in a deletion, but `ipvsadm` accepts only those that
 * say what to delete.
 */
function withPlainDeletions(changes: string): string {
  const lines = changes.split('\n').map((line) => {
    const [command, service, address, ...options] = line.trim().split(/\s+/)
    if (command === '-D') return `-D ${service} ${address}`
    return command === '-d' ? `-d ${service} ${address} -r ${options[options.indexOf('-r') + 1]}` : line
  })
  return lines.join('\n')
}

function keyOf({ protocol, address }: VirtualServer): string {
  return `${protocol} ${address}`
}
