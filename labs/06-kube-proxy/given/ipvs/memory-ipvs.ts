/** An IPVS table in memory, for tests and for clusters whose nodes only pretend. */
import { type IpvsApplier, restoreIpvs, type VirtualServer } from './virtual-server.ts'

export class MemoryIpvs implements IpvsApplier {
  servers: readonly VirtualServer[] = []
  readonly #restored: (text: string) => void

  constructor(restored: (text: string) => void = () => {}) {
    this.#restored = restored
  }

  async list(): Promise<readonly VirtualServer[]> {
    return this.servers
  }

  async restore(text: string): Promise<void> {
    this.servers = restoreIpvs(this.servers, text)
    this.#restored(text)
  }
}
