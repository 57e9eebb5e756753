/**
 * Checks that the history of the store explains the requests of the random stage, and the other way round.
 *
 * - Each answer is right for a version that the object had between the request and the answer.
 * - Each change in the store is the work of a request of its own, which was not refused. A request whose outcome is
 *   unknown may take effect at any later time, but only once.
 *
 * Source: Herlihy and Wing, "Linearizability".
 */
import type { ApiObject } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Change } from '#kit/contracts/small-store.ts'
import { about } from '#simulation/judge/finding.ts'
import { describeFacts, factsOf, fits, type Version } from './facts.ts'
import type { Decision, Operation } from './operations.ts'
import { objectOfKey, parseObject, StoreHistory } from './store-history.ts'
import { type ApiServerWorld, type Request, UNKNOWN_OUTCOMES } from './world.ts'

interface Entry {
  readonly what: string
  readonly request: Request
  readonly operation: Operation
  /** Of the store, when the request was sent. */
  readonly revision: number
  /** The changes that can be the work of this request. */
  candidates: Version[]
  /** Its answer is true only if one of these changes is its work. */
  mustHaveWritten: boolean
}

export class RequestMonitor {
  readonly history = new StoreHistory()
  /** The object that the last problem is about. */
  subject: string | undefined
  readonly #world: ApiServerWorld
  readonly #entries: Entry[] = []

  constructor(world: ApiServerWorld) {
    this.#world = world
    world.store.watch('/registry/', world.store.revision, (change) => this.#judgeChange(change))
  }

  /** Call it when the request has just been sent. */
  follow(what: string, operation: Operation, request: Request): void {
    const { revision } = this.#world.store
    this.#entries.push({ what, request, operation, revision, candidates: [], mustHaveWritten: false })
  }

  judgeAnswer(request: Request): void {
    const entry = this.#entries.find((each) => each.request === request)
    if (!entry || !hasKnownOutcome(request)) return
    const { what, operation, revision } = entry
    const versions = this.history.since(what, revision)
    entry.mustHaveWritten = !versions.some((version) => isRightWithoutWrite(entry, version))
    entry.candidates = entry.candidates.filter((version) => isRightForWrite(request, version))
    if (entry.mustHaveWritten && entry.candidates.length === 0) {
      const right = versions.slice(-3).map((version) => `\n  ${describeDecision(operation.decide(version), version)}`)
      const problem = `No version explains an answer: "${request.text}" ${describeAnswer(request)}.`
      this.#report(
        what,
        request.id,
        `${problem} While the request was open, this would have been right:${right.join('')}`,
      )
    }
    this.#checkOneChangeEach(what)
  }

  #judgeChange(change: Change): void {
    const what = objectOfKey(change.key)
    if (!what) return
    const before = this.history.at(what, change.revision)
    this.history.add(what, change)
    const after = this.history.at(what, change.revision)
    for (const { request, operation, candidates } of this.#entriesOf(what)) {
      if (hasKnownOutcome(request) || request.call.method === 'GET') continue
      const decision = operation.decide(before)
      if ('next' in decision && fits(after.facts, decision.next)) candidates.push(after)
    }
    if (isSameJson(contentOf(change.previous), contentOf(change.value))) {
      this.#report(
        what,
        what,
        `Nothing has changed in ${what}, but your server has written it as version ${after.revision}.`,
      )
    }
    const address = after.facts?.clusterIP
    const hasAddress = (other: string) => this.history.at(other, change.revision).facts?.clusterIP === address
    const twin = address && this.history.objects.find((other) => other !== what && hasAddress(other))
    if (twin) this.#report(what, what, `Two Services have the address ${address}: ${twin} and ${what}.`)
    this.#checkOneChangeEach(what)
  }

  #checkOneChangeEach(what: string): void {
    const entries = this.#entriesOf(what).filter(({ candidates }) => candidates.length > 0)
    const authorsOf = (version: Version) => entries.filter(({ candidates }) => candidates.includes(version))
    const change = firstWithoutPartner(this.history.versionsOf(what).slice(1), authorsOf)
    if (change) {
      const problem = `No request explains version ${change.revision} of ${what} (${describeFacts(change.facts)}).`
      const rule =
        'A request changes the version that it replaces as the contract says, once, and not if it is refused.'
      this.#report(what, what, `${problem} ${rule}`)
    }
    const confirmed = entries.filter(({ mustHaveWritten }) => mustHaveWritten)
    const { request } = firstWithoutPartner(confirmed, ({ candidates }) => candidates) ?? {}
    if (request)
      this.#report(what, request.id, `One write has confirmed two requests. The second is "${request.text}".`)
  }

  #entriesOf(what: string): Entry[] {
    return this.#entries.filter((entry) => entry.what === what)
  }

  #report(what: string, id: string, message: string): void {
    this.subject = what
    this.#world.judge.report(about(id, message))
  }
}

function hasKnownOutcome({ response, refusal }: Request): boolean {
  return response !== undefined && !UNKNOWN_OUTCOMES.includes(refusal?.reason ?? '')
}

function isRightWithoutWrite({ request, operation }: Entry, version: Version): boolean {
  const decision = operation.decide(version)
  if ('refusals' in decision) return decision.refusals.some((reason) => reason === request.refusal?.reason)
  return !request.refusal && fits(version.facts, decision.next) && isAnsweredWith(request, version)
}

/** The answer to a binding has no object, and that to a removal has no version of the store. */
function isRightForWrite(request: Request, version: Version): boolean {
  if (request.refusal) return false
  return !version.facts || request.call.path.endsWith('/binding') || isAnsweredWith(request, version)
}

function isAnsweredWith(request: Request, { revision, facts }: Version): boolean {
  const object = objectOf(request)
  return object.metadata?.resourceVersion === String(revision) && fits(factsOf(object), facts)
}

function objectOf({ response }: Request): ApiObject {
  return response?.kind === 'object' ? Object(response.object) : {}
}

/** A server may store an old version with the object. */
function contentOf(value: string | undefined): ApiObject | undefined {
  if (value === undefined) return undefined
  const object = parseObject(value)
  return { ...object, metadata: { ...object.metadata, resourceVersion: undefined } }
}

/** Gives each item a partner of its own. If that is impossible, it returns the first item that gets none. */
function firstWithoutPartner<Item, Partner>(items: readonly Item[], partnersOf: (item: Item) => Partner[]) {
  const itemOf = new Map<Partner, Item>()
  function place(item: Item, tried: Set<Partner>): boolean {
    for (const partner of partnersOf(item)) {
      if (tried.has(partner)) continue
      tried.add(partner)
      const rival = itemOf.get(partner)
      if (rival && !place(rival, tried)) continue
      itemOf.set(partner, item)
      return true
    }
    return false
  }
  return items.find((item) => !place(item, new Set()))
}

function describeAnswer(request: Request): string {
  if (request.refusal) return `was refused with ${request.refusal.reason}`
  const object = objectOf(request)
  if (!object.metadata?.resourceVersion) return 'has succeeded'
  return `was answered with ${request.answer} (${describeFacts(factsOf(object))})`
}

function describeDecision(decision: Decision, { revision, facts }: Version): string {
  const when = facts ? `For version ${revision}` : 'Without an object'
  if ('refusals' in decision) return `${when}: a refusal with ${decision.refusals.join(' or ')}.`
  if (fits(facts, decision.next)) return `${when}: no write, and this version as the answer.`
  return `${when}: ${decision.next ? `a write of a new version (${describeFacts(decision.next)})` : 'its removal'}.`
}
