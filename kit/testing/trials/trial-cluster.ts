/**
 * The cluster of a trial: member processes, clients that use all of them, and a network between them that can be cut.
 */
import { type EtcdProcesses, type EtcdProcessesOptions, startEtcdProcesses } from '#cluster/processes/etcd-processes.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import type { Random } from '#simulators/random.ts'
import { eventually, until } from '../eventually.ts'
import { createPeerNetwork, type PeerNetwork } from './peer-network.ts'
import { startWorkload, type Workload } from './workload.ts'

export type MemberOptions = Pick<EtcdProcessesOptions, 'members' | 'program' | 'flags'>

const HEARTBEAT_MS = 30
const ELECTION_MS = 300
/** After this time, a client gives up. Its write may still take effect. */
const CLIENT_TIMEOUT_MS = 800

export class TrialCluster {
  readonly network: PeerNetwork = createPeerNetwork()
  readonly random: Random
  readonly #clients = new Map<string, EtcdClient>()
  readonly #down = new Set<string>()
  readonly #paused = new Set<string>()
  #processes!: EtcdProcesses
  #workload!: Workload

  constructor(random: Random) {
    this.random = random
  }

  /** Resolves when all members answer. */
  async begin({ members, program, flags }: MemberOptions): Promise<void> {
    this.#processes = await startEtcdProcesses({
      members,
      program,
      flags,
      heartbeatIntervalMs: HEARTBEAT_MS,
      electionTimeoutMs: ELECTION_MS,
      exposePeer: this.network.expose,
    })
    for (const name of this.names) {
      const endpoints = [this.#processes.endpoint(name)]
      this.#clients.set(name, createEtcdClient({ endpoints, timeoutMs: CLIENT_TIMEOUT_MS }))
    }
    await this.leader()
    for (const name of this.names) {
      const { header } = await eventually(() => this.client(name).status())
      this.network.introduce(name, header!.memberId)
    }
    this.#workload = startWorkload(this.#clients, (name) => !this.#down.has(name), this.random)
  }

  get names(): readonly string[] {
    return this.#processes.names
  }

  get endpoints(): readonly string[] {
    return this.#processes.endpoints
  }

  get workload(): Workload {
    return this.#workload
  }

  client(name: string): EtcdClient {
    return this.#clients.get(name)!
  }

  /** As `kill -9`. */
  async kill(name: string): Promise<void> {
    this.#down.add(name)
    await this.#processes.kill(name)
  }

  start(name: string): void {
    this.#processes.start(name)
    this.#down.delete(name)
  }

  /** SIGSTOP, until `wake`. */
  pause(name: string): void {
    this.#paused.add(name)
    this.#processes.signal(name, 'SIGSTOP')
  }

  wake(name: string): void {
    this.#processes.signal(name, 'SIGCONT')
    this.#paused.delete(name)
  }

  /** Waits for a leader that is not in `except`. If several members report that they lead, it is the one with the highest term. */
  leader(except: readonly string[] = []): Promise<string> {
    const asked = this.names.filter((name) => ![...this.#down, ...this.#paused, ...except].includes(name))
    return eventually(async () => {
      const answers = await Promise.allSettled(asked.map((name) => this.client(name).status()))
      const terms = answers.map((answer) => {
        const { leader, header, raftTerm } = answer.status === 'fulfilled' ? answer.value : {}
        return leader !== '0' && leader === header?.memberId ? (raftTerm ?? 0) : 0
      })
      const highest = Math.max(...terms)
      if (highest === 0) throw new Error('there is no leader')
      return asked[terms.indexOf(highest)]!
    })
  }

  /** Waits until clients have got so many more answers. */
  answered(times: number): Promise<void> {
    return this.#counted(({ answered }) => answered, times)
  }

  /** Waits until so many more operations have ended, with or without success. */
  tried(times: number): Promise<void> {
    return this.#counted(({ answered, failed }) => answered + failed, times)
  }

  #counted(count: (counts: Workload['counts']) => number, times: number): Promise<void> {
    const enough = count(this.#workload.counts) + times
    return until(() => count(this.#workload.counts) >= enough, `clients were answered ${times} times`)
  }

  /** The last lines that members have written to standard error. */
  lastWords(): string {
    const said = (name: string) => this.#processes.output(name).trim().split('\n').slice(-6).join('\n  ')
    return this.#processes?.names.map((name) => `Member ${name} said last:\n  ${said(name)}`).join('\n') ?? ''
  }

  /** Stops all clients and processes, also after a failed start. */
  async stop(): Promise<void> {
    await this.#workload?.stop()
    for (const client of this.#clients.values()) client.close()
    await this.#processes?.stop()
    await this.network.close()
  }
}
