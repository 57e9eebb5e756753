/**
 * Where a small simulated cluster stores its objects: on three members that run step 1.14, or in one store in memory.
 */
import { connectToMembers, type MemberConnection, NotSentError } from '#apiserver/given/small/store-client.ts'
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import type { Change, Store } from '#kit/contracts/small-store.ts'
import { frozenCopy } from '#kit/frozen-copy.ts'
import { MemoryStore } from '#simulators/small-store.ts'
import type { EventLoop } from '../event-loop.ts'
import { REGISTRY, type Recorder } from '../journal.ts'
import type { Process } from '../process.ts'
import { MEMBERS, Members } from './members.ts'
import type { SmallCode } from './programs.ts'

export class SmallEtcd {
  readonly members: readonly string[]
  readonly #replicas: Members | MemoryStore
  readonly #journal: Recorder
  readonly #running = new Map<string, { readonly process: Process; readonly store: Store }>()
  readonly #startMember: SmallCode['startMember']
  #recorded = 0

  constructor(
    loop: EventLoop,
    seed: number,
    journal: Recorder,
    isQuick: boolean,
    startMember: SmallCode['startMember'],
    restoreRaft?: Members['restoreRaft'],
  ) {
    this.#startMember = startMember
    this.members = isQuick ? MEMBERS.slice(0, 1) : MEMBERS
    this.#replicas = isQuick ? new MemoryStore() : new Members(loop, seed)
    if (restoreRaft && this.#replicas instanceof Members) this.#replicas.restoreRaft = restoreRaft
    this.#journal = journal
  }

  async start(name: string, process: Process): Promise<void> {
    const replicas = this.#replicas
    const store = replicas instanceof Members ? this.#startMember(replicas.handTo(name, process)) : replicas
    this.#running.set(name, { process, store })
    process.onEnd(() => this.#running.delete(name))
    // The journal hears of a change from the first member that applies it.
    process.onEnd(store.watch(REGISTRY, this.#recorded, (change) => this.#record(change)))
  }

  /** Of the members that run. Empty for the store in memory. */
  raftStatus(): ReadonlyMap<string, RaftStatus> {
    return this.#replicas instanceof Members ? this.#replicas.raftStatus() : new Map()
  }

  /** The store as one life of the API server sees it. The journal learns who is behind each write. */
  storeFor(client: Process): Store {
    const connections = this.members.map((name) => this.#connect(name, client))
    const { compareAndPut, list, watch } = connectToMembers(connections, client.clock)
    return {
      list,
      watch,
      compareAndPut: async (key, modRevision, value) => {
        const success = value === undefined ? { delete: { key } } : { put: { key, value } }
        const refused = this.#journal.expect({ compare: { key, modRevision }, success })
        const outcome = await compareAndPut(key, modRevision, value)
        if (!outcome.succeeded) refused()
        return outcome
      },
    }
  }

  #record({ revision, key, value }: Change): void {
    if (revision <= this.#recorded) return
    this.#recorded = revision
    const type = value === undefined ? 'delete' : 'put'
    this.#journal.record({ type, key, value, modRevision: revision, bytes: value?.length ?? 0 })
  }

  #connect(name: string, client: Process): MemberConnection {
    const ask = <T>(question: (store: Store) => Promise<T>): Promise<T> => {
      const member = this.#running.get(name)
      if (!member) return Promise.reject(new NotSentError(`${name} does not run`))
      return client.receive(
        new Promise<T>((resolve, reject) => {
          const withdraw = member.process.onEnd(() => reject(new Error(`the connection to ${name} was lost`)))
          // As on a socket, the answer is copied at once. The member may change its objects afterwards.
          const answer = async () => frozenCopy(await question(member.store))
          member.process.plan(0, undefined, () => void answer().then(resolve, reject).finally(withdraw))
        }),
      )
    }
    return {
      compareAndPut: (key, modRevision, value) => ask((store) => store.compareAndPut(key, modRevision, value)),
      list: (prefix) => ask((store) => store.list(prefix)),
      watch: (prefix, revision, onChange, onEnd) => {
        const member = this.#running.get(name)
        if (!member) {
          onEnd()
          return () => {}
        }
        const underWay: Change[] = []
        const stop = member.store.watch(prefix, revision, (change) => {
          underWay.push(frozenCopy(change))
          client.plan(0, undefined, () => onChange(underWay.shift()!))
        })
        const close = () => {
          for (const end of [stop, ...withdrawals]) end()
        }
        const withdrawals = [
          client.onEnd(close),
          member.process.onEnd(() => {
            close()
            onEnd()
          }),
        ]
        return close
      },
    }
  }
}
