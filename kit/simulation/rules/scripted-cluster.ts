/** For the tests of the rules: a cluster without components. The test makes every write, in the name of any writer. */
import type { ApiObject, ObjectMeta, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import type { SimulatedCluster } from '../cluster.ts'
import { MemoryFlows } from '../flows.ts'
import type { Write } from '../journal.ts'
import type { Move } from '../moves.ts'

type StoredObject = Stored<ApiObject>
export type Writer = Pick<Write, 'by' | 'controller' | 'request'>

export class ScriptedCluster {
  elapsedMs = 0
  /** By default, this is long enough for every component to have seen a write. */
  betweenWritesMs = 5_000
  readonly moves: Move[] = []
  readonly components = [{ name: 'kube-proxy-node-1' }]
  readonly addedComponents = []
  readonly refusals = []
  readonly errors: object[] = []
  /** What the runtime of node-1 lists. */
  readonly containers: object[] = []
  readonly sandboxes: object[] = []
  readonly clock = { now: () => this.elapsedMs }
  readonly client = { list: async () => ({ items: [] }) }
  readonly connect = () => ({ outcome: 'unknown-host', walks: [] })
  readonly lookUp = () => undefined
  readonly nodes = [
    {
      name: 'node-1',
      nodeIp: '10.244.0.11',
      podCidr: '10.244.1.0/24',
      iptables: new MemoryIptables(() => {}),
      flows: new MemoryFlows(),
      runtime: {
        listContainers: async () => this.containers,
        listPodSandbox: async () => this.sandboxes,
        usage: async () => ({ containers: this.containers }),
      },
    },
  ]
  readonly journal = {
    writes: [],
    onWrite: (listener: (write: Write) => void) => {
      this.#listener = listener
      return () => {}
    },
  }
  readonly #objects = new Map<string, StoredObject>()
  #listener: (write: Write) => void = () => {}
  #revision = 0

  asCluster(): SimulatedCluster {
    return this as unknown as SimulatedCluster
  }

  list({ kind }: Resource): StoredObject[] {
    return [...this.#objects.values()].filter((object) => object.kind === kind)
  }

  get(resource: Resource, name: string): StoredObject | undefined {
    return this.list(resource).find(({ metadata }) => metadata.name === name)
  }

  create(
    kind: string,
    name: string,
    fields: { metadata?: ObjectMeta; [field: string]: unknown } = {},
    writer?: Writer,
  ): StoredObject {
    const uid = `uid-${this.#revision}`
    const metadata = { name, uid, resourceVersion: '1', creationTimestamp: '', ...fields.metadata }
    return this.#write(undefined, { kind, ...fields, metadata }, writer)
  }

  update(object: StoredObject, fields: object, writer?: Writer): StoredObject {
    return this.#write(object, { ...object, ...fields }, writer)
  }

  delete(object: StoredObject, writer?: Writer): void {
    this.#write(object, undefined, writer)
  }

  #write(
    before: StoredObject | undefined,
    after: StoredObject | undefined,
    writer: Writer = { by: 'user' },
  ): StoredObject {
    const object = (after ?? before)!
    const { uid, name } = object.metadata
    if (after) this.#objects.set(uid, after)
    else this.#objects.delete(uid)
    this.elapsedMs += this.betweenWritesMs
    const resource = Object.values(resources).find(({ kind }) => kind === object.kind)!.plural
    const verb = after ? (before ? 'update' : 'create') : 'delete'
    this.#listener({ revision: ++this.#revision, atMs: this.elapsedMs, verb, resource, name, before, after, ...writer })
    return object
  }
}
