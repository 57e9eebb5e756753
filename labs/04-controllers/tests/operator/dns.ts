/** The DNS provider of the tests. It lives outside the cluster, so its records survive a crash of the operator. */
import type { DnsProvider, DnsRecord } from '#controllers/given/operator/website.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'

/** A request takes this time, and so does its answer. An operator can crash in between. */
const LATENCY_MS = 10

export interface DnsListener {
  /** A call of `create` or `delete`, also one that changes nothing. */
  requested(description: string): void
  changed(verb: 'creates' | 'deletes', record: DnsRecord): void
  failed(description: string): void
}

export class SimulatedDns {
  isDown = false
  /** Each of these faults hits the next call of its function. A call whose answer is lost has had its effect. */
  readonly faults = new Map<keyof DnsProvider, 'is refused' | 'loses its answer'>()
  #records: DnsRecord[] = []
  #created = 0
  readonly #listener: DnsListener

  constructor(listener: DnsListener) {
    this.#listener = listener
  }

  recordsOf(host: string): DnsRecord[] {
    return this.#records.filter((record) => record.host === host).map((record) => ({ ...record }))
  }

  /** Adds a record without the operator. */
  add(host: string, address: string): DnsRecord {
    const record = { id: `record-${++this.#created}`, host, address }
    this.#records.push(record)
    return record
  }

  /** The provider for one process of the operator. The clock is that of the process, so a crash ends its calls. */
  providerFor(clock: Clock): DnsProvider {
    const travel = () => new Promise<void>((resolve) => clock.setTimer(LATENCY_MS, resolve))
    const call = async <T>(name: keyof DnsProvider, serve: () => T): Promise<T> => {
      await travel()
      if (this.isDown) throw new ConnectionError('the DNS provider does not answer')
      const fault = this.faults.get(name)
      this.faults.delete(name)
      if (fault) this.#listener.failed(`the operator's call of dns.${name} ${fault}`)
      if (fault === 'is refused') throw new Error('the DNS provider refuses the call')
      const answer = serve()
      await travel()
      if (fault) throw new ConnectionError('the DNS provider does not answer')
      return answer
    }
    return {
      find: (host) => call('find', () => this.recordsOf(host)),
      create: (host, address) => call('create', () => this.#create(String(host), String(address))),
      delete: (id) => call('delete', () => this.#delete(id)),
    }
  }

  #create(host: string, address: string): DnsRecord {
    this.#listener.requested(`create a DNS record for ${host}`)
    const record = this.add(host, address)
    this.#listener.changed('creates', record)
    return { ...record }
  }

  #delete(id: string): void {
    const record = this.#records.find((each) => each.id === id)
    this.#listener.requested(`delete the DNS record ${id}`)
    this.#records = this.#records.filter((each) => each !== record)
    if (record) this.#listener.changed('deletes', record)
  }
}
