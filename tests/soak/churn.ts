/**
 * Clients that write to a cluster all the time, and record each write in a ledger.
 *
 * Each object has one writer and a name that is never used again. Each change is a JSON Patch that first tests for the previous
 * value, so the last value of an object proves all earlier ones. After a failed write, an object is only deleted.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { Ledger, type Value } from './ledger.ts'

/** The prefix of the names of all objects here. */
export const PREFIX = 'soak-'
const ANNOTATION = 'soak-value'
const CHANGES = 5
const AFTER_FAILURE_MS = 500
/** With so many pods, clients wait until some are deleted. So a slow machine has less load. */
const MAX_PODS = 12

interface Churned {
  readonly resource: Resource
  /** The pause between two changes. Containers are started slowly enough for a machine with two processors. */
  readonly pauseMs: number
  readonly makesPods?: boolean
  /** The number of last objects that are not deleted yet. */
  readonly kept: number
  content(name: string): object
  /** More JSON Patch operations. */
  change?(turn: number): readonly object[]
}

const command = ['sh', '-c', 'trap exit TERM; while true; do sleep 1; done']
const podSpec = {
  terminationGracePeriodSeconds: 1,
  containers: [{ name: 'main', image: 'brain-and-muscle/demo:1', command }],
}

const churned: readonly Churned[] = [
  { resource: resources.configMaps, pauseMs: 150, kept: 20, content: () => ({ data: { text: 'x'.repeat(500) } }) },
  {
    resource: resources.services,
    pauseMs: 500,
    kept: 3,
    content: () => ({ spec: { selector: { soak: 'true' }, ports: [{ port: 80 }] } }),
    change: (turn) => [{ op: 'replace', path: '/spec/ports/0/port', value: 80 + turn }],
  },
  { resource: resources.pods, makesPods: true, pauseMs: 5_000, kept: 1, content: () => ({ spec: podSpec }) },
  {
    resource: resources.deployments,
    makesPods: true,
    pauseMs: 6_000,
    kept: 1,
    content(app) {
      const template = { metadata: { labels: { app, soak: 'true' } }, spec: podSpec }
      return { spec: { replicas: 1, selector: { matchLabels: { app } }, template } }
    },
    change: (turn) => [
      { op: 'replace', path: '/spec/replicas', value: 1 + (turn % 3) },
      // Every other change replaces the pods.
      { op: 'add', path: '/spec/template/metadata/annotations', value: { change: String(Math.floor(turn / 2)) } },
    ],
  },
]

export class Churn {
  readonly ledger = new Ledger()
  readonly #client: ApiClient
  readonly #running: readonly Promise<void>[]
  readonly #stopping = new AbortController()

  constructor(client: ApiClient) {
    this.#client = client
    this.#running = churned.map((one) => this.#work(one))
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    await Promise.all(this.#running)
    this.ledger.noteGap()
  }

  async #work(one: Churned): Promise<void> {
    const kept: string[] = []
    for (let count = 1; !this.#stopping.signal.aborted; count++) {
      const name = `${PREFIX}${one.resource.singular}-${count}`
      if (!(await this.#createAndChange(one, name))) await this.#pause(AFTER_FAILURE_MS)
      kept.push(name)
      while (kept.length > one.kept && (await this.#delete(one.resource, kept[0]!))) kept.shift()
    }
  }

  async #createAndChange(one: Churned, name: string): Promise<boolean> {
    const { resource, content, change } = one
    const ref = { namespace: 'default', name }
    const object = { metadata: { ...ref, annotations: { [ANNOTATION]: '0' } }, ...content(name) }
    const key = keyOf(resource, name)
    let isDone = await this.ledger.write(key, '0', () => this.#client.create<ApiObject>(resource, object))
    for (let turn = 1; turn <= CHANGES && isDone; turn++) {
      await this.#untilNext(one)
      if (this.#stopping.signal.aborted) break
      const path = `/metadata/annotations/${ANNOTATION}`
      const patch = [
        { op: 'test', path, value: String(turn - 1) },
        { op: 'replace', path, value: String(turn) },
        ...(change?.(turn) ?? []),
      ]
      isDone = await this.ledger.write(key, String(turn), () =>
        this.#client.patch(resource, ref, 'application/json-patch+json', patch),
      )
    }
    return isDone
  }

  /** Keeps an object with a wrong value, for the report. @returns false if the deletion must be tried again. */
  async #delete(resource: Resource, name: string): Promise<boolean> {
    const ref = { namespace: 'default', name }
    const key = keyOf(resource, name)
    try {
      const found = await this.#client.get(resource, ref)
      if (!this.ledger.allows(key, writtenValue(found))) return true
    } catch (error) {
      return hasReason(error, 'NotFound')
    }
    return this.ledger.write(key, undefined, () => this.#client.delete(resource, ref))
  }

  async #untilNext({ pauseMs, makesPods }: Churned): Promise<void> {
    let isFull = false
    do {
      await this.#pause(pauseMs)
      const list =
        makesPods && (await this.#client.list(resources.pods, { namespace: 'default' }).catch(() => undefined))
      isFull = list ? list.items.length >= MAX_PODS : false
    } while (isFull && !this.#stopping.signal.aborted)
  }

  #pause(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#stopping.signal }).catch(() => {})
  }
}

/** The values of all objects in the cluster, to compare with the ledger. */
export async function readValues(client: ApiClient): Promise<Map<string, Value>> {
  const values = new Map<string, Value>()
  for (const { resource } of churned) {
    for (const object of (await client.list(resource, { namespace: 'default' })).items) {
      // The deletion of a pod is acknowledged before its containers have ended.
      if (!object.metadata.deletionTimestamp) values.set(keyOf(resource, object.metadata.name), writtenValue(object))
    }
  }
  return values
}

/** Deletes all objects that clients have created. The garbage collector deletes the rest. */
export async function deleteAll(client: ApiClient): Promise<void> {
  for (const { resource } of churned) {
    for (const { metadata } of (await client.list(resource, { namespace: 'default' })).items) {
      const isOurs = metadata.name.startsWith(PREFIX) && !metadata.ownerReferences && !metadata.deletionTimestamp
      if (isOurs) await client.delete(resource, { namespace: 'default', name: metadata.name })
    }
  }
}

function keyOf({ singular }: Resource, name: string): string {
  return `${singular}/${name}`
}

function writtenValue({ metadata }: Stored<ApiObject>): Value {
  return metadata.annotations?.[ANNOTATION]
}
