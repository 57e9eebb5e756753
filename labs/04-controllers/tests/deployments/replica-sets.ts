/** The rest of the cluster in the scenes. It gives each ReplicaSet its pods and its status. The pods are no objects. */
import { objectKey, type ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'

export interface PlayedPod {
  readonly number: number
  readonly setUid: string
  isReady: boolean
  /** When it has last become ready. */
  readyMs?: number
}

/** Pods whose image begins like this never become ready. */
export const BROKEN = 'web:broken'
const REACTION_MS = 300
const POD_START_MS = 2_000

export function imageOf({ spec }: Pick<ReplicaSet, 'spec'>): string | undefined {
  return spec?.template?.spec?.containers?.[0]?.image
}

/** `kubectl rollout restart` sets this annotation of a template. */
export const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt'

/** Compares the parts of a template that the scenes change. */
export function hasSameTemplate(one: Pick<ReplicaSet, 'spec'>, other: Pick<ReplicaSet, 'spec'>): boolean {
  const partsOf = ({ spec }: Pick<ReplicaSet, 'spec'>) => ({
    env: spec?.template?.spec?.containers?.[0]?.env ?? [],
    restartedAt: spec?.template?.metadata?.annotations?.[RESTARTED_AT] ?? '',
  })
  return imageOf(one) === imageOf(other) && isSameJson(partsOf(one), partsOf(other))
}

export class PlayedReplicaSets {
  /** While this is true, no ReplicaSet gets a new pod. */
  areNewPodsRefused = false
  readonly #world: FakeCluster
  #pods: PlayedPod[] = []
  #lastNumber = 0

  constructor(world: FakeCluster) {
    this.#world = world
    world.onChange<ReplicaSet>(resources.replicaSets, ({ before, after }) => {
      if (after && before?.spec?.replicas === after.spec?.replicas) return
      world.clock.setTimer(REACTION_MS, () => this.#sync((after ?? before)!.metadata.uid))
    })
  }

  podsOf(setUid: string): PlayedPod[] {
    return this.#pods.filter((pod) => pod.setUid === setUid)
  }

  /** A ready pod of this ReplicaSet is not ready, until the returned function is called. */
  spoilPodOf(setUid: string): () => void {
    const pod = this.podsOf(setUid).find(({ isReady }) => isReady)!
    pod.isReady = false
    this.#writeStatus(setUid)
    return () => this.#makeReady(pod)
  }

  /** Ends `areNewPodsRefused`. The ReplicaSets get the pods that they lack. */
  acceptNewPods(): void {
    this.areNewPodsRefused = false
    for (const { metadata } of this.#world.list(resources.replicaSets)) this.#sync(metadata.uid)
  }

  #sync(setUid: string): void {
    const set = this.#find(setUid)
    const wanted = set?.spec?.replicas ?? 0
    const readyFirst = this.podsOf(setUid).sort((a, b) => Number(b.isReady) - Number(a.isReady))
    const surplus = readyFirst.slice(wanted)
    this.#pods = this.#pods.filter((pod) => !surplus.includes(pod))
    for (let count = this.podsOf(setUid).length; count < wanted && !this.areNewPodsRefused; count++) {
      const pod = { number: ++this.#lastNumber, setUid, isReady: false }
      this.#pods.push(pod)
      if (imageOf(set!)?.startsWith(BROKEN)) continue
      this.#world.clock.setTimer(POD_START_MS, () => this.#makeReady(pod))
    }
    this.#writeStatus(setUid)
  }

  #makeReady(pod: PlayedPod): void {
    pod.isReady = true
    pod.readyMs = this.#world.elapsedMs
    this.#writeStatus(pod.setUid)
  }

  #writeStatus(setUid: string): void {
    const set = this.#find(setUid)
    if (!set) return
    const pods = this.podsOf(setUid)
    const readyReplicas = pods.filter(({ isReady }) => isReady).length
    // The API server of a cluster leaves this count out if it is 0.
    const status = { replicas: pods.length, ...(readyReplicas > 0 && { readyReplicas }) }
    this.#world.change<ReplicaSet>(resources.replicaSets, objectKey(set), (stored) => Object.assign(stored, { status }))
  }

  #find(uid: string) {
    return this.#world.list<ReplicaSet>(resources.replicaSets).find(({ metadata }) => metadata.uid === uid)
  }
}
