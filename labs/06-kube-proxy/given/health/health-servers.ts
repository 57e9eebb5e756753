/**
 * Answers health checks: one HTTP server for kube-proxy itself, and one for each Service with a `healthCheckNodePort`.
 *
 * kube-proxy does not run in the node's network stack. So each server listens on a free port of this machine, and a rule of the node
 * leads there from the port that clients use.
 */

import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { EndpointsByServicePort, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { HEALTHZ_PORT } from '#kit/contracts/proxy-health.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { comment } from '../rule-text.ts'
import { countLocalEndpoints, type HealthAnswer, serviceHealth } from './answers.ts'

export interface HealthServersOptions {
  /** Where to listen. The node must reach this address. */
  readonly address: string
  readonly isHealthy: () => boolean
  /** The answers of kube-proxy itself, by their paths. */
  readonly own: Readonly<Record<string, () => HealthAnswer>>
  readonly log: Log
}

type Answer = (path: string) => HealthAnswer | undefined

export class HealthServers {
  readonly #options: HealthServersOptions
  /** By the port of the node. */
  readonly #servers = new Map<number, Server>()
  #answers: ReadonlyMap<number, Answer> = new Map()

  constructor(options: HealthServersOptions) {
    this.#options = options
  }

  /** Starts and stops servers as these Services need it, and returns the rules that lead to the servers. */
  async update(services: readonly ServicePortInfo[], endpoints: EndpointsByServicePort): Promise<Partial<Rules>> {
    const { own, isHealthy } = this.#options
    const answers = new Map<number, Answer>([[HEALTHZ_PORT, (path) => own[path]?.()]])
    const checked = services.filter(({ healthCheckNodePort }) => healthCheckNodePort > 0)
    for (const { name, healthCheckNodePort: port } of checked) {
      const [service = ''] = name.split(':')
      const portsOfService = checked.filter(({ healthCheckNodePort }) => healthCheckNodePort === port)
      const count = countLocalEndpoints(portsOfService, endpoints)
      answers.set(port, () => serviceHealth(service, count, isHealthy()))
    }
    this.#answers = answers
    for (const port of this.#servers.keys()) if (!answers.has(port)) this.#close(port)
    for (const port of answers.keys()) if (!this.#servers.has(port)) await this.#open(port)
    return { nat: { 'KUBE-NODEPORTS': [...this.#servers].flatMap((entry) => this.#rulesTo(...entry)) } }
  }

  stop(): void {
    for (const port of this.#servers.keys()) this.#close(port)
  }

  async #open(port: number): Promise<void> {
    const server = createServer(({ url = '/' }, response) => {
      const answer = this.#answers.get(port)?.(url.split('?', 1)[0]!)
      if (!answer) return response.writeHead(404).end()
      const headers = { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff', ...answer.headers }
      response.writeHead(answer.code, headers).end(answer.body)
    })
    try {
      await once(server.listen(0, this.#options.address), 'listening')
      this.#servers.set(port, server)
    } catch (error) {
      this.#options.log.warn(`health checks cannot be served on port ${port}: ${describeError(error)}`)
    }
  }

  #close(port: number): void {
    const server = this.#servers.get(port)
    this.#servers.delete(port)
    server?.close()
    server?.closeAllConnections()
  }

  /** Replies must pass the node again, so these packets are masqueraded. */
  #rulesTo(port: number, server: Server): string[] {
    const match = `-p tcp ${comment('health checks are answered outside of the node')} -m tcp --dport ${port}`
    const target = `${this.#options.address}:${(server.address() as AddressInfo).port}`
    return [`${match} -j KUBE-MARK-MASQ`, `${match} -j DNAT --to-destination ${target}`]
  }
}
