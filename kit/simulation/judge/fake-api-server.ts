/**
 * The API server of a fake cluster: the test double of `kit/simulators`, on simulated time. It answers the
 * requests that the small API server of lab 2 answers, and fails the scene for any other. Its store applies the rules of
 * the big API server. Its faults can hit a single kind or request.
 */
import { type PolicyRule, ruleAllows } from '#apiserver/auth/rbac.ts'
import { parseRequestInfo } from '#apiserver/request-info.ts'
import { parseFieldSelector } from '#apiserver/selectors/field-selector.ts'
import { type ApiObject, type Binding, controllerOf } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource } from '#kit/api/resources.ts'
import { SMALL_RESOURCES, SMALL_SUBRESOURCES } from '#kit/api/small-resources.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import { describeError } from '#kit/contracts/log.ts'
import { Channel } from '#kubelet/given/fake-runtime/channel.ts'
import { answerTo, parseTarget } from '#simulators/api-server/answer.ts'
import { storeName } from '#simulators/api-server/store.ts'
import { follow } from '#simulators/api-server/watch.ts'
import { requestOf } from '#simulators/memory-client.ts'
import type { Answer, ApiServer } from '../api-server.ts'
import type { Process } from '../process.ts'
import type { Caller, Judge } from './judge.ts'
import type { SentWrite, WriteTarget } from './last-write.ts'
import type { ValidatingStore } from './validating-store.ts'

/** A request of the learner's code. */
export interface SeenRequest {
  readonly verb: 'get' | 'list' | 'watch' | 'create' | 'update' | 'delete'
  /** Undefined if it is not served. */
  readonly resource: Resource | undefined
  readonly namespace: string | undefined
  readonly name: string | undefined
  readonly subresource: string
  readonly caller: Caller
}

/** A call as the fake connection sends it. */
export interface JudgedCall extends ApiCall {
  /** Counts the requests of a scene, from 0. */
  readonly number: number
  readonly caller: Caller
  readonly sentMs: number
}

/** What RBAC allows a component in a cluster. */
export interface Permissions {
  readonly rules: readonly PolicyRule[]
  /** A sentence for the report of a request that they do not allow. */
  readonly advice: string
}

/** Hears of the messages that reach and leave the server. */
export interface ServerObserver {
  arrives(call: JudgedCall): void
  sendsEvent(watch: JudgedCall, event: WatchStreamEvent): void
}

const VERBS: Readonly<Record<string, SeenRequest['verb']>> = { POST: 'create', DELETE: 'delete', GET: 'get' }

/** What a field selector may name in a cluster, beside `metadata.name` and `metadata.namespace`. */
export const SELECTABLE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  Node: ['spec.unschedulable'],
  Pod: [
    'spec.nodeName',
    'spec.restartPolicy',
    'spec.schedulerName',
    'spec.serviceAccountName',
    'spec.hostNetwork',
    'status.phase',
    'status.podIP',
    'status.nominatedNodeName',
  ],
  Service: ['spec.clusterIP', 'spec.type'],
  ReplicaSet: ['status.replicas'],
  Deployment: [],
  EndpointSlice: [],
  Lease: [],
}

export function describeCall({ method, path, query, caller }: JudgedCall): SeenRequest {
  const { resource, namespace, name, subresource } = parseTarget(path)
  const verb = method === 'GET' && !name ? (query?.watch ? 'watch' : 'list') : (VERBS[method] ?? 'update')
  const served = SMALL_RESOURCES.find((each) => storeName(each) === resource)
  return { verb, resource: served, namespace, name, subresource, caller }
}

/** "create the binding of Pod web-1" */
export function sentenceOf({ verb, resource, name, subresource }: SeenRequest): string {
  const kind = String(resource?.kind)
  if (verb === 'list' || verb === 'watch') return `${verb} ${resource?.plural}`
  const object = name ? `${kind} ${name}` : `${/^[AEIOU]/.test(kind) ? 'an' : 'a'} ${kind}`
  return subresource ? `${verb} the ${subresource} of ${object}` : `${verb} ${object}`
}

export function asSentWrite({ method, path, body }: ApiCall, atMs: number): SentWrite {
  return { request: `${method} ${path}`, body, atMs }
}

export function queryOf({ query = {} }: ApiCall): URLSearchParams {
  return new URLSearchParams(Object.entries(query).filter((entry): entry is [string, string] => entry[1] !== undefined))
}

export class FakeApiServer implements ApiServer {
  readonly process: Process
  /** Watch events of these kinds are late by so many milliseconds. */
  readonly watchLagMs = new Map<Resource, number>()
  /** Lists of these kinds take so many milliseconds. */
  readonly listDelayMs = new Map<Resource, number>()
  /** A request that they do not allow fails the scene. Without them, all is allowed. */
  permissions: Permissions | undefined
  refuses: (request: SeenRequest) => boolean = () => false
  /** Is called directly after a request was carried out. */
  onServed: (request: SeenRequest) => void = () => {}
  /** The writes of the learner's code that have arrived, the oldest first. */
  readonly writes: SentWrite[] = []
  /** The write that is being served right now. A problem that is reported meanwhile belongs to it. */
  presentWrite: SentWrite | undefined
  /** When the component has sent that write. A late write is judged by what its sender could know then. */
  presentWriteSentMs = 0
  observer: ServerObserver | undefined
  readonly #watches = new Set<{ sendBookmark(): void; catchUp(): void }>()
  readonly #store: ValidatingStore
  readonly #judge: Judge

  constructor(process: Process, store: ValidatingStore, judge: Judge) {
    this.process = process
    this.#store = store
    this.#judge = judge
  }

  sendBookmarks(): void {
    for (const watch of this.#watches) watch.sendBookmark()
  }

  /** Ends all lags, and sends the events that are late at once. */
  catchUp(): void {
    this.watchLagMs.clear()
    for (const watch of this.#watches) watch.catchUp()
  }

  async serve(sent: ApiCall): Promise<Answer> {
    const call = sent as JudgedCall
    this.observer?.arrives(call)
    const write = asSentWrite(call, this.#judge.nowMs)
    const isWrite = call.method !== 'GET'
    if (isWrite) {
      this.writes.push(write)
      this.presentWrite = write
      this.presentWriteSentMs = call.sentMs
    }
    try {
      const request = describeCall(call)
      const { verb, resource, name, subresource } = request
      if (isWrite) write.target = this.#targetOf(request, call.body)
      if (!resource || !['', ...SMALL_SUBRESOURCES].includes(subresource) || (verb === 'delete' && !name)) {
        const served = `${SMALL_RESOURCES.map(({ plural }) => plural).join(', ')}; ${SMALL_SUBRESOURCES.join(', ')}`
        throw new Error(`It serves ${served}. It deletes one object at a time.`)
      }
      if (parseTarget(call.path).apiVersion !== apiVersionOf(resource)) {
        throw new StatusError(404, 'NotFound', `only ${apiVersionOf(resource)} has ${resource.plural} here`)
      }
      checkFieldSelector(resource, call)
      this.#checkPermission(request, call)
      if (this.refuses(request)) throw new StatusError(403, 'Forbidden', 'the scene refuses this request')
      const delayMs = verb === 'list' && this.listDelayMs.get(resource)
      if (delayMs) await this.process.sleep(delayMs)
      if (subresource === 'binding') this.#checkUid(request, call.body as Binding)
      return this.#judge.actFor(call.caller, () => {
        const query = queryOf(call)
        const answer = verb === 'watch' ? this.#watch(resource, call, query) : this.#answer(call, query)
        // A new object has its uid, and perhaps its name, only now.
        if (verb === 'create' && !subresource && answer.kind === 'object')
          write.target = this.#targetOf(request, answer.object)
        if (verb === 'list' || verb === 'watch') this.#judge.record(`you ${verb}ed ${resource.plural}`)
        this.onServed(request)
        return answer
      })
    } catch (error) {
      if (error instanceof StatusError) {
        write.refusal = `${error.reason}: ${error.message}`
        const request = describeCall(call)
        const refuses = `refuses to ${sentenceOf(request)}. ${write.refusal}`
        const findsNothing = request.verb === 'get' && hasReason(error, 'NotFound')
        this.#judge.record(findsNothing ? `you ${sentenceOf(request)}: NotFound` : `the API server ${refuses}`)
        // Such a request is wrong whatever the cache says, so a second try cannot help.
        if (hasReason(error, 'Invalid', 'BadRequest')) this.#judge.report(`The API server ${refuses}`, call.caller)
      } else {
        const request = `${call.method} ${call.path}`
        this.#judge.report(
          `The small API server cannot answer your request ${request}. ${describeError(error)}`,
          call.caller,
        )
      }
      const status = error instanceof StatusError ? error : new StatusError(400, 'BadRequest', describeError(error))
      return { kind: 'object', code: status.code, object: { ...status.toStatus() } }
    } finally {
      if (isWrite) this.presentWrite = undefined
    }
  }

  /** @param sent the object of the request, which has the name if the path has none */
  #targetOf({ resource, namespace, name: nameInPath }: SeenRequest, sent: unknown): WriteTarget | undefined {
    const name = nameInPath ?? (sent as ApiObject | undefined)?.metadata?.name
    if (!resource || !name) return undefined
    const stored = this.#store.find(storeName(resource), namespace, name)
    const ownerUid = stored && controllerOf(stored)?.uid
    return { kind: resource.kind, namespace, name, uid: stored?.metadata.uid, ownerUid }
  }

  #checkPermission(request: SeenRequest, call: JudgedCall): void {
    if (!this.permissions) return
    const info = parseRequestInfo(requestOf(call, {}))
    const { rules, advice } = this.permissions
    if (rules.some((rule) => ruleAllows(rule, info))) return
    const forbidden = `In a cluster, your component is not allowed to ${sentenceOf(request)}.`
    this.#judge.report(`${forbidden} ${advice}`, call.caller)
  }

  #checkUid({ namespace, name = '' }: SeenRequest, { metadata }: Binding): void {
    if (!metadata?.uid || metadata.uid === this.#store.get('pods', namespace, name).metadata.uid) return
    throw new StatusError(409, 'Conflict', 'the uid of the Binding is not that of the pod')
  }

  #answer({ method, path, body, contentType = '' }: ApiCall, query: URLSearchParams): Answer {
    this.#store.isServing = true
    try {
      const object = answerTo(this.#store, parseTarget(path), { method, path, body }, query, contentType) as ApiObject
      return { kind: 'object', code: 200, object }
    } finally {
      this.#store.isServing = false
    }
  }

  #watch(resource: Resource, call: JudgedCall, query: URLSearchParams): Answer {
    const channel = new Channel<WatchStreamEvent>()
    const underWay: WatchStreamEvent[] = []
    const send = (type: string, object: unknown) => {
      const event = { type, object } as WatchStreamEvent
      this.observer?.sendsEvent(call, event)
      // Each timer takes the oldest event, so the order stays when the lag ends.
      underWay.push(event)
      this.process.plan(this.watchLagMs.get(resource) ?? 0, undefined, () => deliver(1))
    }
    const deliver = (count: number) => {
      for (const event of underWay.splice(0, count)) channel.push(event)
    }
    const sendBookmark = () => {
      const metadata = { resourceVersion: String(this.#store.revision) }
      send('BOOKMARK', { apiVersion: apiVersionOf(resource), kind: resource.kind, metadata })
    }
    const unsubscribe = follow(this.#store, parseTarget(call.path), query, send)
    const watch = { sendBookmark, catchUp: () => deliver(underWay.length) }
    this.#watches.add(watch)
    const stop = () => {
      this.#watches.delete(watch)
      unsubscribe?.()
      channel.end()
    }
    // The row of a kind is for tables, which no component asks for.
    return { kind: 'watch', events: channel, stop } as unknown as Answer
  }
}

function checkFieldSelector({ kind }: Resource, { query }: ApiCall): void {
  const own = SELECTABLE_FIELDS[kind]
  if (!own || !query?.fieldSelector) return
  const fields = ['metadata.name', 'metadata.namespace', ...own]
  const unknown = parseFieldSelector(query.fieldSelector).find(({ field }) => !fields.includes(field))
  if (unknown) throw new Error(`A field selector cannot name ${unknown.field}, but only ${fields.join(', ')}.`)
}
