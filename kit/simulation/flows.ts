/**
 * The connection tracking of a simulated node, for UDP. The packet rules decide only about the first packet of a flow.
 * Its clients keep sending, so a flow stays until kube-proxy deletes it.
 */
import type { Flow, FlowTable } from '#kit/contracts/proxy.ts'

export interface TrackedFlow extends Flow {
  /** Since the start of the cluster. */
  readonly openedMs: number
}

export class MemoryFlows implements FlowTable {
  /** The flows that kube-proxy has deleted. */
  readonly deleted: TrackedFlow[] = []
  readonly #open = new Map<string, TrackedFlow>()

  get open(): TrackedFlow[] {
    return [...this.#open.values()]
  }

  /** Does nothing if the client has a flow to this address already. */
  add(flow: TrackedFlow): void {
    if (!this.#open.has(keyOf(flow))) this.#open.set(keyOf(flow), flow)
  }

  async list(): Promise<string> {
    const lines = this.open.map(
      ({ source, sourcePort, destination, port, replySource }) =>
        `udp 17 30 src=${source} dst=${destination} sport=${sourcePort} dport=${port} src=${replySource} dst=${source}`,
    )
    return lines.join('\n')
  }

  async delete(flows: readonly Flow[]): Promise<void> {
    for (const key of flows.map(keyOf)) {
      const flow = this.#open.get(key)
      if (flow) this.deleted.push(flow)
      this.#open.delete(key)
    }
  }

  /** The node restarts. */
  reset(): void {
    this.#open.clear()
  }
}

function keyOf({ source, sourcePort, destination, port }: Flow): string {
  return `${source}:${sourcePort} ${destination}:${port}`
}
