/**
 * Deletes stale UDP flows after the rules have changed. Step 6.7 decides which flows are stale.
 *
 * Reading all flows takes time, so it happens only if UDP Services or their endpoints have changed.
 */
import { describeError, type Log } from '#kit/contracts/log.ts'
import type {
  EndpointsByServicePort,
  Flow,
  FlowTable,
  Protocol,
  ProxyConfig,
  ServicePortInfo,
} from '#kit/contracts/proxy.ts'
import { staleFlows } from '#proxy/stale-flows.ts'

export class FlowCleaner {
  readonly #table: FlowTable
  readonly #config: ProxyConfig
  readonly #log: Log
  /** The UDP Services and endpoints for which the flows are clean, as text. */
  #cleanFor = '[]'
  #gaveUp = false

  constructor(table: FlowTable, config: ProxyConfig, log: Log) {
    this.#table = table
    this.#config = config
    this.#log = log
  }

  /** Never throws: the rules are more important. After a failure, the next sync tries again. */
  async clean(services: readonly ServicePortInfo[], endpoints: EndpointsByServicePort): Promise<void> {
    if (this.#gaveUp) return
    const udpServices = services.filter(({ protocol }) => protocol === 'UDP')
    const present = JSON.stringify(udpServices.map((service) => [service, endpoints[service.name]]))
    if (present === this.#cleanFor) return
    try {
      const stale = this.#staleOf(parseFlows(await this.#table.list()), services, endpoints)
      if (stale.length > 0) await this.#table.delete(stale)
      if (stale.length > 0) this.#log.info(`deleted ${stale.length} stale UDP flows`)
      this.#cleanFor = present
    } catch (error) {
      this.#gaveUp = error instanceof NoConntrack
      this.#log.warn(`UDP clients may keep sending to endpoints that are gone: ${describeError(error)}`)
    }
  }

  /**
   * `staleFlows` compares only addresses, so it gets the flows of one reply port at a time, and is
   * promised that the endpoints which it sees listen at that port.
   */
  #staleOf(
    flows: readonly ListedFlow[],
    services: readonly ServicePortInfo[],
    endpoints: EndpointsByServicePort,
  ): Flow[] {
    const targetPorts = new Set(Object.values(endpoints).flatMap((list) => list.map(({ port }) => port)))
    const groups = new Map<number | undefined, Flow[]>()
    for (const { replyPort, ...flow } of flows) {
      const key = replyPort === undefined || targetPorts.has(replyPort) ? replyPort : NO_TARGET_PORT
      const group = groups.get(key) ?? []
      group.push(flow)
      groups.set(key, group)
    }
    return [...groups].flatMap(([port, group]) =>
      staleFlows(group, services, port === undefined ? endpoints : listeningAt(port, endpoints), this.#config),
    )
  }
}

/** Stands for all ports at which no endpoint listens. */
const NO_TARGET_PORT = 0

function listeningAt(port: number, endpoints: EndpointsByServicePort): EndpointsByServicePort {
  return Object.fromEntries(
    Object.entries(endpoints).map(([name, list]) => [name, list.filter((endpoint) => endpoint.port === port)]),
  )
}

interface ListedFlow extends Flow {
  /** The port that replies. The flows of a simulated node have none. */
  readonly replyPort: number | undefined
}

/** The node has no program `conntrack`. */
export class NoConntrack extends Error {
  override readonly name = 'NoConntrack'
}

/** Reads lines such as `udp 17 25 src=10.244.1.9 dst=10.96.0.10 sport=4000 dport=53 src=10.244.2.7 dst=… sport=… dport=… use=1`. */
export function parseFlows(text: string): ListedFlow[] {
  return text.split('\n').flatMap((line) => {
    const [protocol = ''] = line.split(' ', 1)
    const values = (name: string) => [...line.matchAll(new RegExp(`\\b${name}=(\\S+)`, 'g'))].map(([, value]) => value!)
    const [source, replySource] = values('src')
    const [destination] = values('dst')
    if (!source || !replySource || !destination) return []
    const [sourcePort = 0, replyPort] = values('sport').map(Number)
    const port = Number(values('dport')[0])
    return [
      { protocol: protocol.toUpperCase() as Protocol, source, sourcePort, destination, port, replySource, replyPort },
    ]
  })
}
