/**
 * Judges the kernel's rules during the random stage, in two ways.
 *
 * - At each moment, a connection ends at a place that the proxy can have computed. Its two caches lag by different
 *   times, so that is any recent state of the Services together with any recent state of the slices.
 * - By its deadline, each connection ends where the present objects say.
 */
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Finding, inFull } from '#simulation/judge/finding.ts'
import type { Debt } from '#simulation/judge/random-stage.ts'
import { CHANGE_MS, type Connection, type ProxyWorld } from '../small-world.ts'
import { CLUSTER_IPS, CONNECTIONS, type Objects, objectsAt, type Route, routeOf } from './routes.ts'

/** After a failure, the guide gives a proxy a minute to try again. */
export const RECOVERY_MS = 60_000 + CHANGE_MS
/** A state is forgotten so long after its deadline, so that a proxy that is only late is reported as late. */
const SLACK_MS = 3_000

interface PastState extends Objects {
  /** When the next change came. */
  readonly untilMs: number
}

export class RouteMonitor {
  readonly #world: ProxyWorld
  #present: Objects
  /** The states that the rules may still show, the newest first. */
  #past: PastState[] = []
  /** By cluster IP: when its Service, or a slice of that Service, has last changed. */
  readonly #changedMs = new Map<string, number>()
  /** No deadline ends before this time. */
  #excusedUntilMs = 0
  #faultEndMs = 0
  #openFaults = 0
  #hasLostRules = false
  /** The rules that were judged last, and their text. Most writes change nothing. */
  #judged: { readonly rules?: object; readonly text?: string } = {}
  /** It is computed again when the rules or the objects have changed. */
  #wrong: { connection: Connection; finding: Finding }[] | undefined

  /** The rules must be right at this moment. */
  constructor(world: ProxyWorld) {
    this.#world = world
    this.#present = this.#read()
    world.onChange(resources.services, () => this.#noteChange())
    world.onChange(resources.endpointSlices, () => this.#noteChange())
  }

  /** A fault begins. Call the returned function at its end. The proxy then has `withinMs` to catch up. */
  excuse(withinMs: number): () => void {
    this.#openFaults++
    return () => {
      this.#openFaults--
      this.#faultEndMs = this.#world.elapsedMs
      this.#excusedUntilMs = Math.max(this.#excusedUntilMs, this.#faultEndMs + withinMs)
    }
  }

  /** Until the deadline, a connection may miss its pods. */
  noteLostRules(): void {
    this.#hasLostRules = true
  }

  /** For `judge.always`. */
  check(): Finding | undefined {
    const { rules } = this.#world
    if (rules === this.#judged.rules) return undefined
    const text = JSON.stringify(rules)
    const isNew = text !== this.#judged.text
    this.#judged = { rules, text }
    if (!isNew) return undefined
    this.#wrong = undefined
    this.#forgetOldStates()
    for (const connection of CONNECTIONS) {
      const rightEnds = [routeOf(connection, this.#present)].flat()
      const otherEnds = this.#world.endsOf(connection).filter((end) => !rightEnds.includes(end))
      if (otherEnds.every((end) => this.#canEndAt(connection, end))) continue
      const finding = inFull(this.#findingOf(connection)!)
      const reason = 'Your write has disturbed connections, and no recent Service or slice explains it.'
      return { ...finding, message: `${reason} ${finding.message}` }
    }
    return undefined
  }

  debts(): Debt[] {
    this.#forgetOldStates()
    this.#wrong ??= CONNECTIONS.flatMap((connection) => {
      const finding = this.#findingOf(connection)
      return finding ? [{ connection, finding }] : []
    })
    return this.#wrong.map(({ connection, finding }) => {
      const changedMs = this.#changedMs.get(connection.destination) ?? 0
      const excusedMs = this.#excusedUntilMs - Math.max(changedMs, this.#faultEndMs)
      return {
        key: `${JSON.stringify(connection)} ${changedMs}`,
        finding: this.#world.firstProblem([() => finding])!,
        withinMs: Math.max(CHANGE_MS, Math.ceil(excusedMs / 1000) * 1000),
      }
    })
  }

  #findingOf(connection: Connection): Finding | undefined {
    const route = routeOf(connection, this.#present)
    if (route === 'anywhere') return undefined
    return this.#world.leadsTo(connection, route)() ?? this.#checkSenders(connection, route)
  }

  #checkSenders(connection: Connection, route: Route): Finding | undefined {
    if (!Array.isArray(route) || connection.from === 'node') return undefined
    const pods = route.map((target) => target.split(':')[0]!)
    const pod = pods.find((source) =>
      this.#world.walks({ ...connection, source }).some((walk) => walk.source === walk.destination),
    )
    return pod && `The pod ${pod} connects to ${connection.destination}, and gets a packet from its own address.`
  }

  #canEndAt(connection: Connection, end: string): boolean {
    const isPod = end !== 'rejected' && end !== 'untouched'
    if (this.#hasLostRules && !isPod) return true
    const states = [this.#present, ...this.#past]
    const allSlices = new Set(states.map(({ slices }) => slices))
    const kindsOfRoutes = new Set<string>()
    for (const services of new Set(states.map((state) => state.services))) {
      for (const slices of allSlices) {
        const route = routeOf(connection, { services, slices })
        if (route === 'anywhere' || [route].flat().includes(end)) return true
        kindsOfRoutes.add(Array.isArray(route) ? 'pods' : route)
      }
    }
    // Each table is a transaction of its own. Between the two, a REJECT can be missing, or be left over.
    return !isPod && kindsOfRoutes.size > 1
  }

  #forgetOldStates(): void {
    const nowMs = this.#world.elapsedMs
    if (this.#openFaults > 0 || nowMs < this.#excusedUntilMs + SLACK_MS) return
    this.#hasLostRules = false
    this.#past = this.#past.filter(({ untilMs }) => nowMs < untilMs + CHANGE_MS + SLACK_MS)
  }

  #noteChange(): void {
    const nowMs = this.#world.elapsedMs
    const before = this.#present
    const { services, slices } = this.#read()
    // A list that has not changed stays the same array, so that each pair of lists is tried only once.
    this.#present = {
      services: versionsOf(services) === versionsOf(before.services) ? before.services : services,
      slices: versionsOf(slices) === versionsOf(before.slices) ? before.slices : slices,
    }
    this.#past.unshift({ ...before, untilMs: nowMs })
    this.#wrong = undefined
    for (const ip of CLUSTER_IPS) {
      const versionsAt = (all: Objects) => versionsOf(Object.values(objectsAt(ip, all)).flat())
      if (versionsAt(before) !== versionsAt(this.#present)) this.#changedMs.set(ip, nowMs)
    }
  }

  #read(): Objects {
    return {
      services: this.#world.list<Service>(resources.services),
      slices: this.#world.list<EndpointSlice>(resources.endpointSlices),
    }
  }
}

function versionsOf(objects: readonly { metadata: { resourceVersion: string } }[]): string {
  return objects.map(({ metadata }) => metadata.resourceVersion).join()
}
