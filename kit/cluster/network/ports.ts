/** Free TCP ports for a cluster: the same ones as last time where possible, and none that another cluster counts on. */
import { createServer } from 'node:net'
import { claimPort } from '#kit/port-claims.ts'

/** A port that another cluster of this folder had when it last ran. */
export interface RememberedPort {
  readonly port: number
  readonly cluster: string
}

export class FreePorts {
  readonly #others: ReadonlyMap<number, string>
  readonly #taken = new Set<number>()
  readonly #owner: string

  /** @param owner the cluster's folder */
  constructor(owner: string, others: readonly RememberedPort[]) {
    this.#owner = owner
    this.#others = new Map(others.map(({ port, cluster }) => [port, cluster]))
  }

  /** The previous port if it is still free; otherwise, the first free one from `first` on. */
  async prefer(lastTime: number | undefined, first: number): Promise<number> {
    if (lastTime !== undefined && (await this.#take(lastTime))) return lastTime
    for (let port = first; port < 65_536; port++) if (await this.#take(port)) return port
    throw new Error(`There is no free port above ${first}.`)
  }

  /** A port that the user asked for. It may be one that a stopped cluster had: that one gets another at its next start. */
  async demand(port: number): Promise<number> {
    const obstacle = await obstacleTo(port)
    if (!obstacle) {
      this.#taken.add(port)
      return port
    }
    if (obstacle === 'EACCES')
      throw new Error(`Port ${port} needs root privileges. Choose a port above 1023 with --port.`)
    const cluster = this.#others.get(port)
    const holder = cluster
      ? ` by your cluster "${cluster}", which "npm run cluster -- down --name ${cluster}" stops`
      : ''
    throw new Error(`Port ${port} is in use${holder}. Choose another with --port, or omit --port to use a free one.`)
  }

  async #take(port: number): Promise<boolean> {
    if (this.#others.has(port) || this.#taken.has(port) || (await obstacleTo(port))) return false
    if (!claimPort(port, this.#owner)) return false
    this.#taken.add(port)
    return true
  }
}

/**
 * The code of the error if nobody can listen there. Without a host, every address is tried: two clusters must not meet on one port even
 * when they listen on different bridges.
 */
export async function obstacleTo(port: number, host?: string): Promise<string | undefined> {
  if (host !== undefined) return tryToListen(port, host)
  // On macOS and Windows, two listeners collide only if they name the same address.
  return (await tryToListen(port)) ?? (await tryToListen(port, '0.0.0.0')) ?? tryToListen(port, '127.0.0.1')
}

function tryToListen(port: number, host?: string): Promise<string | undefined> {
  return new Promise((resolve) => {
    const probe = createServer()
    probe.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code ?? 'unknown'))
    probe.listen({ port, host, exclusive: true }, () => probe.close(() => resolve(undefined)))
  })
}
