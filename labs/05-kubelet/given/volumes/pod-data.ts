/**
 * What pods use of the API server's data: ConfigMaps, Secrets, and the folders of their claims.
 *
 * Guarantee: only a pod's first read of each waits for a request. So a crashed container restarts at once, even if the
 * API server is away or hangs. Watches keep the ConfigMaps and Secrets up to date, and a claim keeps its folder.
 */
import type { ConfigMap, Secret } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { StatusError, unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import { createObjectWatches, type ObjectPlace } from './object-watches.ts'
import { type EnsureFolder, persistentVolumes } from './persistent-volumes.ts'

interface PodDataOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
  readonly ensureFolder: EnsureFolder
}

type DataObject = ConfigMap | Secret

interface DataOfPod {
  /** By resource and name. Undefined stands for one that is missing. */
  readonly objects: Map<string, DataObject | undefined>
  /** By the same keys, the functions that end the pod's part in a watch. */
  readonly subscriptions: Map<string, () => void>
  /** By the name of the claim. */
  readonly folders: Map<string, string>
  /** A read that comes after the pod's end must start no watch. */
  isForgotten?: boolean
}

export function createPodData({ client, clock, log, ensureFolder }: PodDataOptions) {
  const pods = new Map<string, DataOfPod>()
  const watches = createObjectWatches<DataObject>({ client, clock, log })
  const findFolder = persistentVolumes(client, ensureFolder)
  let isStopped = false

  async function read<T>(known: Map<string, T>, key: string, request: () => Promise<T>): Promise<T> {
    if (known.has(key)) return known.get(key) as T
    try {
      const answer = await request()
      // If the watch has reported the object in the meantime, this answer may be the older one.
      if (!known.has(key)) known.set(key, answer)
    } catch (error) {
      if (isRefusal(error) || !known.has(key)) throw error
    }
    return known.get(key) as T
  }

  /** A pod keeps the data of an immutable object, even if another object takes the name. */
  async function readObject(data: DataOfPod, resource: Resource, place: ObjectPlace) {
    const { objects, subscriptions, isForgotten } = data
    const key = `${resource.plural}/${place.name}`
    const isFinal = () => objects.get(key)?.immutable
    if (isFinal()) return objects.get(key)
    if (!isStopped && !isForgotten && !subscriptions.has(key)) {
      const update = (object: DataObject | undefined) => {
        if (!isFinal()) objects.set(key, object)
      }
      subscriptions.set(key, watches.follow(resource, place, update))
    }
    try {
      return await read(objects, key, () => unlessMissing(client.get<DataObject>(resource, place)))
    } catch (error) {
      // If another pod uses the same object, the watch has it already.
      const cached = watches.cached(resource, place)
      if (isRefusal(error) || !cached) throw error
      objects.set(key, cached)
      return cached
    }
  }

  function forget(podUid: string): void {
    const data = pods.get(podUid)
    if (!data) return
    data.isForgotten = true
    for (const unsubscribe of data.subscriptions.values()) unsubscribe()
    pods.delete(podUid)
  }

  return {
    sourcesOf(podUid: string) {
      const data: DataOfPod = pods.get(podUid) ?? { objects: new Map(), subscriptions: new Map(), folders: new Map() }
      pods.set(podUid, data)
      return {
        configMap: (namespace: string, name: string) =>
          readObject(data, resources.configMaps, { namespace, name }) as Promise<ConfigMap | undefined>,
        secret: (namespace: string, name: string) =>
          readObject(data, resources.secrets, { namespace, name }) as Promise<Secret | undefined>,
        persistentVolume: (namespace: string, name: string) =>
          read(data.folders, name, () => findFolder(namespace, name)),
      }
    },
    /** For a pod that will start no more containers. */
    forget,
    stop() {
      isStopped = true
      for (const podUid of pods.keys()) forget(podUid)
    },
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof StatusError && error.code < 500
}
