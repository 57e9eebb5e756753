/**
 * Step 2.19 in another shape, which shows that its tests demand no design. It is a class that changes its drafts in
 * place. The writes of one server take turns, all cluster IPs are in one key, objects are stored with their old
 * version, and all clients share one watch of the store.
 */
import type {
  Api,
  Collection,
  DeleteOptions,
  Item,
  Preconditions,
  Ref,
  Selection,
  Server,
  WatchEvent,
} from '#apiserver/given/small/api.ts'
import { alreadyExists, conflict, invalid, notFound } from '#apiserver/given/small/errors.ts'
import type { ApiObject, Binding, PodSpec, ServiceSpec } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Change } from '#kit/contracts/small-store.ts'

type Draft = Item & { spec?: Partial<PodSpec> & ServiceSpec }

export function startApiServer(server: Server): Api {
  return new ApiServer(server)
}

class ApiServer implements Api {
  readonly #server: Server
  readonly #changes: Change[] = []
  readonly #watches = new Set<() => void>()
  #lastWrite: Promise<unknown> = Promise.resolve()

  constructor(server: Server) {
    this.#server = server
    server.store.watch('/registry/', 0, (change) => {
      this.#changes.push(change)
      for (const catchUp of this.#watches) catchUp()
    })
  }

  async create(collection: Collection, object: ApiObject): Promise<Item> {
    const { store, newUid, timestamp, randomSuffix } = this.#server
    const draft = object as Draft
    Object.assign(draft.metadata, { uid: newUid(), creationTimestamp: timestamp() })
    draft.metadata.name ??= `${draft.metadata.generateName}${randomSuffix()}`
    if (collection.kind === 'Pod') draft.status = { phase: 'Pending' }
    if (collection.kind === 'Service') draft.spec!.clusterIP ??= await this.#allocate()
    const outcome = await store.compareAndPut(collection.prefix + draft.metadata.name, 0, JSON.stringify(draft))
    if (!outcome.succeeded) throw alreadyExists({ ...collection, name: draft.metadata.name })
    return at(outcome.revision, JSON.stringify(draft))
  }

  async get(ref: Ref): Promise<Item> {
    const { items } = await this.list({ ...ref, matches: ({ metadata }) => metadata.name === ref.name })
    if (!items[0]) throw notFound(ref)
    return items[0]
  }

  async list(selection: Selection) {
    const { revision, items } = await this.#server.store.list('/registry/')
    const objects = items.flatMap(({ key, value, modRevision }) =>
      key.startsWith(selection.prefix) ? [at(modRevision, value)] : [],
    )
    return { resourceVersion: `${revision}`, items: objects.filter((object) => selection.matches(object)).reverse() }
  }

  watch(selection: Selection, resourceVersion: string, send: (event: WatchEvent) => void): () => void {
    let position = 0
    const catchUp = () => {
      for (const { key, revision, previous, value } of this.#changes.slice(position)) {
        if (revision <= Number(resourceVersion) || !key.startsWith(selection.prefix)) continue
        const [was, is] = [previous, value].map((json) => json !== undefined && selection.matches(at(revision, json)))
        if (was || is)
          send({ type: !was ? 'ADDED' : is ? 'MODIFIED' : 'DELETED', object: at(revision, (value ?? previous)!) })
      }
      position = this.#changes.length
    }
    this.#watches.add(catchUp)
    catchUp()
    return () => void this.#watches.delete(catchUp)
  }

  update(ref: Ref, object: ApiObject): Promise<Item> {
    return this.patch(ref, () => structuredClone(object))
  }

  patch(ref: Ref, applyPatch: (present: Item) => ApiObject): Promise<Item> {
    return this.#edit(ref, (draft) => {
      const { metadata, status, ...rest } = applyPatch(structuredClone(draft)) as Draft
      demand(ref, draft, metadata)
      if (ref.isStatus) return void Object.assign(draft, { status })
      if (ref.kind === 'Pod' && !isSameJson(rest.spec, draft.spec)) throw invalid(ref, 'spec', 'is immutable')
      if (ref.kind === 'Service') rest.spec = { ...rest.spec, clusterIP: draft.spec?.clusterIP }
      const { labels, annotations, ownerReferences } = metadata
      Object.assign(draft, rest)
      Object.assign(draft.metadata, { labels, annotations, ownerReferences })
      return undefined
    })
  }

  delete(ref: Ref, options: DeleteOptions): Promise<Item> {
    return this.#edit(ref, (draft) => {
      demand(ref, draft, options.preconditions)
      if (ref.kind !== 'Pod' || !draft.spec?.nodeName) return 'remove'
      const { phase } = Object(draft.status)
      if (phase === 'Succeeded' || phase === 'Failed') return 'remove'
      const seconds = options.gracePeriodSeconds ?? draft.spec.terminationGracePeriodSeconds
      if (seconds === 0) return 'remove'
      const mark = { deletionTimestamp: this.#server.timestamp(), deletionGracePeriodSeconds: seconds }
      draft.metadata = { ...mark, ...draft.metadata }
      return undefined
    })
  }

  async bind(ref: Ref, binding: Binding): Promise<void> {
    await this.#edit(ref, (draft) => {
      demand(ref, draft, binding.metadata)
      if (draft.spec!.nodeName) throw conflict(ref, 'it has a node')
      draft.spec!.nodeName = binding.target.name
      return undefined
    })
  }

  #edit(ref: Ref, edit: (draft: Draft) => 'remove' | undefined): Promise<Item> {
    const attempt = async (): Promise<Item> => {
      const old = await this.get(ref)
      const draft = structuredClone(old) as Draft
      const json = edit(draft) === 'remove' ? undefined : JSON.stringify(draft)
      if (json && isSameJson(draft, old)) return old
      const outcome = await this.#server.store.compareAndPut(
        ref.prefix + ref.name,
        Number(old.metadata.resourceVersion),
        json,
      )
      return outcome.succeeded ? at(outcome.revision, JSON.stringify(draft)) : attempt()
    }
    const result = this.#lastWrite.then(attempt)
    this.#lastWrite = result.catch(() => {})
    return result
  }

  async #allocate(): Promise<string> {
    const { store, randomClusterIp } = this.#server
    const [range] = (await store.list('/range')).items
    const used: string[] = JSON.parse(range?.value ?? '[]')
    const ip = randomClusterIp()
    if (used.includes(ip)) return this.#allocate()
    const { succeeded } = await store.compareAndPut('/range', range?.modRevision ?? 0, JSON.stringify([...used, ip]))
    return succeeded ? ip : this.#allocate()
  }
}

function at(revision: number, json: string): Item {
  const object: Item = JSON.parse(json)
  return { ...object, metadata: { ...object.metadata, resourceVersion: `${revision}` } }
}

function demand(ref: Ref, { metadata }: Item, preconditions: Preconditions = {}): void {
  for (const field of ['uid', 'resourceVersion'] as const) {
    if ((preconditions[field] ?? metadata[field]) !== metadata[field]) throw conflict(ref, `its ${field} is another`)
  }
}
