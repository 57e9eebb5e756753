/**
 * Lets stored moves be played on a cluster whose components have changed since. A move holds a request without its
 * answer, and what the request names may differ in this run. So this file guesses a stand-in:
 *
 * - A generated name that this run has never had stands for an object with the same prefix.
 * - A revision, a uid or a cluster IP that a write has copied from its object stands for the present one.
 *
 * Guarantee: a replay with the same components guesses nothing. If a user really sends an unknown name or an old revision,
 * the cluster records the request with `isLiteral`.
 */
import type { ApiObject, Node, ObjectMeta, Pod, Service, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Recorder } from './journal.ts'
import type { Fault, Request } from './moves.ts'

interface Target {
  readonly resource: Pick<Resource, 'group' | 'plural'>
  readonly namespace: string | undefined
  readonly name: string
}

type Preconditions = Pick<ObjectMeta, 'uid' | 'resourceVersion'>

/** The fields that can name something in the body of a write: an object, a patch, an Eviction or `DeleteOptions`. */
interface Body {
  metadata?: ObjectMeta
  spec?: Service['spec']
  preconditions?: Preconditions
  gracePeriodSeconds?: number
  deleteOptions?: { preconditions?: Preconditions }
}

/** The group, the namespace, the plural, the name, and the subresource. */
const OBJECT_PATH =
  /^\/(?:api|apis\/([^/]+))\/[^/]+\/(?:namespaces\/([^/]+)\/)?([^/]+)\/([^/?]+)(?:\/([^/?]+))?(?:\?|$)/
const GENERATED_SUFFIX = /[bcdfghjklmnpqrstvwxz2456789]{5}$/
const PRECONDITIONS = ['uid', 'resourceVersion'] as const

export class StandIns {
  readonly #journal: Recorder
  /** The keys of all objects with a generated name that this run has had. */
  readonly #generated = new Set<string>()
  /** By the key of an unknown object: the name that stands for it in all later moves. */
  readonly #chosen = new Map<string, string>()
  /** A drain cordons its node, and then lists the pods of that node. */
  #listedNode: string | undefined

  constructor(journal: Recorder) {
    this.#journal = journal
    journal.onWrite(({ verb, resource, namespace, name, after }) => {
      if (verb === 'create' && after?.metadata.generateName) this.#generated.add(keyOf(resource, namespace, name))
    })
  }

  /** Returns the move to play in the place of a stored one, which it does not change. */
  translate(move: Request | Fault): Request | Fault {
    if (move.type === 'exit-container') {
      const target = { resource: resources.pods, namespace: move.namespace, name: move.pod }
      return { ...move, pod: this.#nameFor(target, false, this.#chosen) }
    }
    if (move.type !== 'request') return move
    this.#listedNode = /^spec\.nodeName=([^,]+)$/.exec(move.query?.fieldSelector ?? '')?.[1] ?? this.#listedNode
    return this.#translateRequest(move, this.#chosen)
  }

  /** Whether a replay would send something else in the place of this request. */
  wouldChange(request: Request): boolean {
    const translated = this.#translateRequest(request, new Map(this.#chosen))
    return translated !== request && JSON.stringify(translated) !== JSON.stringify(request)
  }

  #translateRequest(request: Request, chosen: Map<string, string>): Request {
    // A read changes nothing, and a wrong guess for it would stay for the writes after it.
    const target = request.method === 'GET' || request.isLiteral ? undefined : targetOf(request.path)
    if (!target) return request
    const body = structuredClone(request.body) as Body | null | undefined
    const name = this.#nameFor(target, body?.gracePeriodSeconds === 0, chosen)
    if (body?.metadata?.name === target.name) body.metadata.name = name
    const present = this.#objectsOf(target).get(target.namespace ? `${target.namespace}/${name}` : name)
    if (body && present && !wasOutdated(request, body, present)) refresh(body, present, request.method)
    const { plural } = target.resource
    return { ...request, path: request.path.replace(`/${plural}/${target.name}`, `/${plural}/${name}`), body }
  }

  /** @param isForced a forced deletion is meant for a pod that is stuck in its termination */
  #nameFor(target: Target, isForced: boolean, chosen: Map<string, string>): string {
    const { resource, namespace, name } = target
    const key = keyOf(resource.plural, namespace, name)
    if (!GENERATED_SUFFIX.test(name) || this.#generated.has(key)) return name
    if (chosen.has(key)) return chosen.get(key)!
    const objects = [...this.#objectsOf(target).values()].filter(({ metadata }) => metadata.namespace === namespace)
    if (objects.some(({ metadata }) => metadata.name === name)) return name
    const taken = new Set(chosen.values())
    const candidates = objects.filter(
      ({ metadata }) =>
        metadata.generateName && prefixOf(metadata.name) === prefixOf(name) && !taken.has(metadata.name),
    )
    // The journal has the objects in the order of their creation, so the oldest wins a tie.
    const [best] = candidates.sort((a, b) => this.#rank(b, isForced) - this.#rank(a, isForced))
    if (best) chosen.set(key, best.metadata.name)
    return best?.metadata.name ?? name
  }

  /** Each condition outweighs all that follow it. */
  #rank(object: Stored<ApiObject>, isForced: boolean): number {
    const nodeName = (object as Pod).spec?.nodeName ?? ''
    const node = this.#journal.objectsOf(resources.nodes).get(nodeName) as Node | undefined
    const isCordoned = node?.spec?.unschedulable === true
    const isTerminating = object.metadata.deletionTimestamp !== undefined
    const conditions = [isCordoned && nodeName === this.#listedNode, isCordoned, isTerminating === isForced]
    return conditions.reduce((rank, holds) => 2 * rank + Number(holds), 0)
  }

  #objectsOf({ resource }: Target): ReadonlyMap<string, Stored<ApiObject>> {
    return this.#journal.objectsOf(resource)
  }
}

const keyOf = (plural: string, namespace: string | undefined, name: string) => `${plural}/${namespace}/${name}`
const prefixOf = (name: string) => name.replace(GENERATED_SUFFIX, '')

/** Undefined for a path that names no object. */
function targetOf(path: string): Target | undefined {
  const [, group = '', namespace, plural, name, subresource] = OBJECT_PATH.exec(path) ?? []
  const isCollection = plural === 'namespaces' && ![undefined, 'status', 'finalize'].includes(subresource)
  return plural && name && !isCollection ? { resource: { group, plural }, namespace, name } : undefined
}

/** Whether the write shows that it has met a conflict when it was first played, too. */
function wasOutdated({ query }: Request, { metadata }: Body, present: Stored<ApiObject>): boolean {
  // The patch of `kubectl apply` has only the fields that differ from the stored object.
  if (query?.fieldManager === 'kubectl-client-side-apply') return true
  return (metadata?.generation ?? Number.POSITIVE_INFINITY) < (present.metadata.generation ?? 0)
}

/** Replaces the values in the body that the API server has chosen. A hand-in may have any JSON there. */
function refresh(body: Body, present: Stored<ApiObject>, method: string): void {
  const { metadata, spec, preconditions, deleteOptions } = body
  for (const field of PRECONDITIONS) {
    for (const named of [metadata, preconditions, deleteOptions?.preconditions]) {
      if (named?.[field]) Object.assign(named, { [field]: present.metadata[field] })
    }
    for (const operation of Array.isArray(body) ? body : []) {
      if (operation?.path === `/metadata/${field}` && operation.value) operation.value = present.metadata[field]
    }
  }
  for (const owner of Array.isArray(metadata?.ownerReferences) ? metadata.ownerReferences : []) {
    const same = present.metadata.ownerReferences?.find(({ kind, name }) => kind === owner?.kind && name === owner.name)
    if (same) owner.uid = same.uid
  }
  const { clusterIP, clusterIPs } = (present as Service).spec ?? {}
  const isAddress = (text: string | undefined) => Boolean(text) && text !== 'None'
  if (method === 'PUT' && isAddress(spec?.clusterIP) && isAddress(clusterIP))
    Object.assign(spec!, { clusterIP }, spec!.clusterIPs && { clusterIPs })
}
