/**
 * The recent past of a cluster, to look at. Playing an hour again takes minutes. Taking back the newest writes takes no
 * time, however long the cluster has run.
 */
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Write } from '#simulation/journal.ts'
import type { SimulatedNode } from '#simulation/machine.ts'

/** What the picture and the explanations read. A cluster is its own present state. */
export interface ClusterState
  extends Pick<SimulatedCluster, 'elapsedMs' | 'isSmall' | 'components' | 'raftStatus' | 'list' | 'get'> {
  readonly nodes: readonly Pick<SimulatedNode, 'name' | 'state'>[]
}

/** A write or a fault, and the processes and machines after it. */
interface Entry extends Pick<ClusterState, 'components' | 'nodes'> {
  readonly atMs: number
  readonly write: Write | undefined
  /** How many moves had begun. */
  readonly moveCount: number
  readonly raft: ReturnType<ClusterState['raftStatus']>
}

/** More than the timeline shows. */
const KEPT_ENTRIES = 1_000

export class Past {
  readonly #cluster: SimulatedCluster
  #entries: Entry[] = []

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
  }

  /** Forgets all that was before now. */
  begin(): void {
    this.#entries = []
    this.record()
  }

  record(write?: Write): void {
    const cluster = this.#cluster
    this.#entries.push({
      atMs: cluster.elapsedMs,
      write,
      moveCount: cluster.moves.length,
      components: cluster.components.map((status) => ({ ...status })),
      nodes: cluster.nodes.map(({ name, state }) => ({ name, state })),
      raft: cluster.raftStatus(),
    })
    if (this.#entries.length > 2 * KEPT_ENTRIES) this.#entries.splice(0, KEPT_ENTRIES)
  }

  /** How many moves it takes to reach the state of this millisecond. */
  moveCountAt(elapsedMs: number): number {
    return this.#entries.findLast(({ atMs }) => atMs <= elapsedMs)?.moveCount ?? 0
  }

  /** The state at the end of this millisecond. Undefined if that is too long ago. */
  stateAt(elapsedMs: number): ClusterState | undefined {
    const last = this.#entries.findLastIndex(({ atMs }) => atMs <= elapsedMs)
    if (last < 0) return undefined
    const { components, nodes, raft } = this.#entries[last]!
    const laterWrites = this.#entries.slice(last + 1).flatMap(({ write }) => write ?? [])
    const objectsOf = (resource: Resource) => objectsBefore(laterWrites, resource, this.#cluster.list(resource))
    return {
      elapsedMs,
      components,
      nodes,
      isSmall: this.#cluster.isSmall,
      raftStatus: () => raft,
      list: <T>(resource: Resource, namespace?: string) =>
        [...objectsOf(resource).values()].filter(
          ({ metadata }) => !namespace || metadata.namespace === namespace,
        ) as Stored<T>[],
      get: <T>(resource: Resource, name: string, namespace = 'default') =>
        objectsOf(resource).get(keyOf({ name, ...(resource.namespaced && { namespace }) })) as Stored<T> | undefined,
    }
  }
}

function objectsBefore(
  writes: readonly Write[],
  { plural }: Resource,
  present: readonly Stored<ApiObject>[],
): Map<string, Stored<ApiObject>> {
  const objects = new Map(present.map((object) => [keyOf(object.metadata), object]))
  for (const write of writes.filter(({ resource }) => resource === plural).reverse()) {
    if (write.before) objects.set(keyOf(write), write.before)
    else objects.delete(keyOf(write))
  }
  return objects
}

function keyOf({ namespace = '', name }: Pick<Write, 'namespace' | 'name'>): string {
  return `${namespace}/${name}`
}
