/**
 * The client that a fake cluster hands to the learner's component. It loses the requests that the scene asks for, and
 * it records what is on its way and what the component has been told.
 */
import type { ApiObject, Binding, Pod, Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { type Status, StatusError } from '#kit/api/status-error.ts'
import { type ApiCall, createRestClient } from '#kit/client/rest-client.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import { isSelected } from '#simulators/api-server/answer.ts'
import { copy, type Link } from '../network.ts'
import type { Process } from '../process.ts'
import { titleOf } from './describe-change.ts'
import { describeCall, type JudgedCall, queryOf, type SeenRequest, sentenceOf } from './fake-api-server.ts'
import type { Judge } from './judge.ts'
import { SERVER, type SentMessage, YOU } from './messages.ts'
import { ToldObjects } from './told-objects.ts'

/** What goes wrong with one request. The component cannot know whether a write has happened. */
export interface Mishap {
  readonly type:
    | 'lost request'
    | 'lost answer'
    | 'late request'
    | 'refused with 500'
    | 'unstored with 5xx'
    | 'stored with 5xx'
  /** For a late request: how long after its sending it reaches the API server. */
  readonly lateMs?: number
}

export type MishapOf = (request: SeenRequest) => Mishap | undefined

/** A write that the API server has refused. */
export interface Refusal {
  readonly request: string
  readonly reason: string
}

/** After this time, a client gives up on a request that the scene has lost. */
const LOST_AFTER_MS = 1_000
/** The API server, its store, or a proxy before it has given up. The requests get these in turn. */
const UNCERTAIN_ERRORS = [
  [504, 'Timeout'],
  [503, 'ServiceUnavailable'],
  [504, 'Timeout'],
  [500, 'InternalError'],
  [504, 'Timeout'],
] as const
const READS: readonly SeenRequest['verb'][] = ['get', 'list', 'watch']

export class FakeConnection {
  /** All requests of the learner's code so far. */
  readonly requests: SeenRequest[] = []
  /** The same requests, as they were sent. */
  readonly calls: ApiCall[] = []
  readonly told = new ToldObjects()
  /** The first one that has a mishap for a request counts. */
  readonly mishaps = new Set<MishapOf>()
  /** Is called when the component sends a request. */
  onSend: (request: SeenRequest, call: ApiCall) => void = () => {}
  /** The numbers of their requests. */
  readonly openWatches = new Set<number>()
  /** Of the last write that was answered. */
  refusal: Refusal | undefined
  readonly #judge: Judge
  readonly #link: Link
  /** It carries late requests, which outlive a crash of their sender. */
  readonly #network: Process
  readonly #onCall: () => void
  /**
   * By the number of a request: its messages that are on their way. For a watch, these are its events, the oldest
   * first.
   */
  readonly #underWay = new Map<number, SentMessage[]>()
  /** The numbers of the watches that end with an error. */
  readonly #cutWatches = new Set<number>()

  constructor(judge: Judge, link: Link, network: Process, onCall: () => void) {
    this.#network = network
    this.#judge = judge
    this.#link = link
    this.#onCall = onCall
  }

  clientFor(process: Process): ApiClient {
    process.onEnd(() => {
      this.told.clear()
      this.openWatches.clear()
      this.refusal = undefined
      for (const number of this.#underWay.keys()) this.#loseMessagesOf(number)
    })
    return createRestClient({
      call: (call) => this.#call(process, this.#see(call)),
      watch: (call, signal) => this.#watch(process, this.#see(call), signal),
      close() {},
    })
  }

  cutWatches(): void {
    for (const number of this.openWatches) this.#cutWatches.add(number)
    this.#link.breakWatches()
  }

  /** The server tells when a request reaches it. */
  arrives({ number }: JudgedCall): void {
    this.#underWay.get(number)?.shift()?.deliver()
  }

  /** The server tells when it sends a watch event. */
  sendsEvent({ number }: JudgedCall, { type, object }: WatchStreamEvent): void {
    if (!isChange(type)) return
    this.#underWay.get(number)?.push(this.#judge.messages.send(SERVER, YOU, describeEvent(type, object as Stored<Pod>)))
  }

  #see(sent: ApiCall): JudgedCall {
    this.#onCall()
    const call = { ...sent, number: this.requests.length, caller: this.#judge.caller(), sentMs: this.#judge.nowMs }
    this.calls.push(call)
    const request = describeCall(call)
    this.requests.push(request)
    this.onSend(request, call)
    return call
  }

  async #call<T>(process: Process, call: JudgedCall): Promise<T> {
    const request = this.requests[call.number]!
    const { messages } = this.#judge
    const mishap = this.#mishapOf(request)
    const text = describeRequest(request, call.body)
    if (isWrite(request)) this.#underWay.set(call.number, [messages.send(YOU, SERVER, text)])
    if (mishap?.type === 'late request') this.#sendLate(call, mishap.lateMs ?? 0)

    const arrives = !mishap || mishap.type === 'lost answer' || mishap.type === 'stored with 5xx'
    const sending = arrives ? this.#link.send(process, call) : Promise.resolve(undefined)
    const answer = await sending.finally(() => this.#loseMessagesOf(call.number))
    if (mishap || answer?.kind !== 'object') {
      if (mishap?.type === 'lost answer') messages.send(SERVER, YOU, `answer to "${text}"`).lose()
      return this.#fail(process, call, mishap?.type ?? 'lost answer')
    }
    const error = answer.code >= 400 ? StatusError.from(answer.object as unknown as Status) : undefined
    if (isWrite(request)) this.refusal = error && { request: text, reason: error.reason }
    if (error) throw error
    if (request.verb === 'get' && request.subresource !== 'scale') this.told.hearGet(answer.object as Stored<object>)
    if (request.verb === 'list') {
      const { resource, namespace } = request
      const isCovered = (object: Stored<object>) =>
        (!namespace || object.metadata.namespace === namespace) && isSelected(object, queryOf(call))
      const items = answer.object.items as Stored<object>[]
      this.told.hearList(resource!, items, isCovered)
      if (items.length > 0) this.#judge.activity.hear(resource!.plural, describeList(resource!, items))
    }
    return copy(answer.object) as T
  }

  #mishapOf(request: SeenRequest): Mishap | undefined {
    for (const mishapOf of this.mishaps) {
      const mishap = mishapOf(request)
      if (mishap) return mishap
    }
    return undefined
  }

  #sendLate(call: JudgedCall, lateMs: number): void {
    const messages = this.#underWay.get(call.number) ?? []
    this.#underWay.delete(call.number)
    const sent = copy(call)
    this.#network.plan(lateMs, undefined, () => {
      for (const message of messages) message.deliver()
      // Nobody waits for the answer any more.
      this.#link.send(this.#network, sent).catch(() => {})
    })
  }

  async #fail(process: Process, call: JudgedCall, type: Mishap['type']): Promise<never> {
    const request = `your request to ${sentenceOf(this.requests[call.number]!)}`
    const [code, reason] = UNCERTAIN_ERRORS[call.number % UNCERTAIN_ERRORS.length]!
    const notes = {
      'lost request': `${request} is lost`,
      'lost answer': `the answer to ${request} is lost`,
      'late request': `${request} is held up on its way`,
      'refused with 500': `${request} fails with the code 500`,
      'unstored with 5xx': `${request} fails with the code ${code}`,
      'stored with 5xx': `${request} has arrived, but fails with the code ${code}`,
    }
    this.#judge.note(notes[type])
    await process.sleep(LOST_AFTER_MS)
    if (type === 'refused with 500') throw new StatusError(500, 'InternalError', 'the API server has failed')
    if (type.endsWith('5xx')) throw new StatusError(code, reason, 'the store has not answered in time')
    throw new ConnectionError(`${call.method} ${call.path}: no answer`)
  }

  async *#watch(process: Process, call: JudgedCall, signal: AbortSignal): AsyncIterable<WatchStreamEvent> {
    const resource = this.requests[call.number]!.resource as Resource
    const mishap = this.#mishapOf(this.requests[call.number]!)
    if (mishap) return await this.#fail(process, call, mishap.type)
    const events: SentMessage[] = []
    this.#underWay.set(call.number, events)
    this.openWatches.add(call.number)
    try {
      for await (const event of this.#link.watch(process, call, signal)) {
        if (isChange(event.type)) {
          events.shift()?.deliver()
          this.told.hearEvent(resource, event.type, copy(event.object) as Stored<object>)
          const news = `the event ${event.type} for ${titleOf(event.object as Stored<ApiObject>)}`
          this.#judge.activity.hear(resource.plural, news)
        }
        yield event
      }
      if (this.#cutWatches.delete(call.number)) throw new ConnectionError(`watch ${call.path}: aborted`)
    } finally {
      this.openWatches.delete(call.number)
      this.#loseMessagesOf(call.number)
    }
  }

  #loseMessagesOf(number: number): void {
    for (const message of this.#underWay.get(number) ?? []) message.lose()
    this.#underWay.delete(number)
  }
}

export function isWrite({ verb }: SeenRequest): boolean {
  return !READS.includes(verb)
}

function describeRequest(request: SeenRequest, body: unknown): string {
  if (request.subresource !== 'binding') return sentenceOf(request)
  return `bind ${request.name} to ${(body as Binding | undefined)?.target?.name}`
}

/** "a list of pods, with web and 2 more" */
function describeList({ plural }: Resource, [first, ...others]: readonly Stored<object>[]): string {
  return `a list of ${plural}, with ${first!.metadata.name}${others.length > 0 ? ` and ${others.length} more` : ''}`
}

function isChange(type: string): boolean {
  return type !== 'BOOKMARK' && type !== 'ERROR'
}

/** "web is on node-1" */
function describeEvent(type: string, { kind, metadata, spec, status }: Stored<Pod>): string {
  const name = kind === 'Pod' || kind === 'Node' ? metadata.name : `${kind} ${metadata.name}`
  if (type === 'DELETED') return `${name} is gone`
  if (type === 'ADDED') return `${name} is new`
  if (metadata.deletionTimestamp) return `${name} is being deleted`
  if (kind !== 'Pod' || !spec?.nodeName) return `${name} has changed`
  return status?.phase === 'Pending' ? `${name} is on ${spec.nodeName}` : `${name} is ${status?.phase}`
}
