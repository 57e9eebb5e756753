/**
 * The ports on 127.0.0.1 that lead to the load balancers.
 *
 * Guarantee: a Service can choose a port of this machine only from 8000 to 8999, and only one that nobody uses and no
 * cluster remembers. Otherwise it could pose as a database, or as the API server of a stopped cluster.
 */
import { once } from 'node:events'
import { createServer, type Server, type Socket } from 'node:net'
import { type Duplex, pipeline } from 'node:stream'
import { isDeepStrictEqual } from 'node:util'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { readLocalhostPorts, writeLocalhostPorts } from '../data/localhost-ports.ts'
import { portsOfClusters } from '../network/layout.ts'
import { FreePorts } from '../network/ports.ts'

/** Opens a connection on the cluster's network. */
export type Connect = (address: string, port: number) => Promise<Duplex>

/** A port of a Service. */
export interface Route {
  /** It stays the same as long as the Service has the port. */
  readonly key: string
  readonly port: number
  /** Of the load balancer. Undefined while there is none. */
  readonly address: string | undefined
}

interface Listener {
  readonly server: Server
  readonly clients: Set<Socket>
  readonly address: string
}

const FIRST_OWN_CHOICE = 8000
const LAST_OWN_CHOICE = 8999
/** It is outside of that range, so that a Service that asks for port 80 does not take the port of another one. */
const FIRST_OTHER_PORT = 18_000
export const MAX_CONNECTIONS = 256

export class LocalhostListeners {
  readonly #directory: ClusterDirectory
  readonly #connect: Connect
  readonly #log: (line: string) => void
  /** By the key of the route. */
  readonly #listeners = new Map<string, Listener>()
  #ports: Map<string, number>

  constructor(directory: ClusterDirectory, connect: Connect, log: (line: string) => void) {
    this.#directory = directory
    this.#connect = connect
    this.#log = log
    this.#ports = new Map(readLocalhostPorts(directory))
  }

  /** Listens for each route that has an address. One without keeps its port for later. Calls must not overlap. */
  async update(routes: readonly Route[]): Promise<void> {
    const addresses = new Map(routes.map(({ key, address }) => [key, address]))
    for (const [key, { address }] of this.#listeners) if (addresses.get(key) !== address) this.#close(key)
    this.#remember(new Map([...this.#ports].filter(([key]) => addresses.has(key))))
    for (const { key, port, address } of routes) {
      if (address !== undefined && !this.#listeners.has(key)) await this.#open(key, address, port)
    }
  }

  /** Undefined if nothing listens for this route. */
  portOf(key: string): number | undefined {
    return this.#listeners.has(key) ? this.#ports.get(key) : undefined
  }

  stop(): void {
    for (const key of this.#listeners.keys()) this.#close(key)
  }

  async #open(key: string, address: string, port: number): Promise<void> {
    const localPort = await this.#choosePort(key, port)
    this.#remember(new Map(this.#ports).set(key, localPort))
    const clients = new Set<Socket>()
    let hasLoggedLimit = false
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
      // Under a load test, there is room again every moment, which must not fill the log.
      if (clients.size < MAX_CONNECTIONS / 2) hasLoggedLimit = false
      clients.add(client)
      client.on('close', () => clients.delete(client)).on('error', () => {})
      this.#connect(address, port).then(
        (balancer) => (client.destroyed ? balancer.destroy() : pipeline(client, balancer, client, () => {})),
        () => client.destroy(),
      )
    })
    server.maxConnections = MAX_CONNECTIONS
    server.on('drop', () => {
      if (hasLoggedLimit) return
      hasLoggedLimit = true
      this.#log(`localhost:${localPort} closes new connections, because it has ${MAX_CONNECTIONS}, which is its limit.`)
    })
    await once(server.listen(localPort, '127.0.0.1'), 'listening')
    // If a connection cannot be accepted, for lack of file handles, the cluster must go on.
    server.on('error', () => {})
    this.#listeners.set(key, { server, clients, address })
  }

  #choosePort(key: string, port: number): Promise<number> {
    const { name, root } = this.#directory
    const lastTime = this.#ports.get(key)
    const others = portsOfClusters(this.#directory)
    // The route's own record is no obstacle. A second one with this port is, as after `--port` for the API server.
    const own = others.findIndex((each) => each.cluster === name && each.port === lastTime)
    if (own >= 0) others.splice(own, 1)
    const mayChoose = port >= FIRST_OWN_CHOICE && port <= LAST_OWN_CHOICE
    return new FreePorts(root, others).prefer(lastTime ?? (mayChoose ? port : undefined), FIRST_OTHER_PORT)
  }

  #close(key: string): void {
    const { server, clients } = this.#listeners.get(key)!
    this.#listeners.delete(key)
    server.close()
    for (const client of clients) client.destroy()
  }

  #remember(ports: Map<string, number>): void {
    if (!isDeepStrictEqual(ports, this.#ports)) writeLocalhostPorts(this.#directory, ports)
    this.#ports = ports
  }
}
