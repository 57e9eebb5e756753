/** The changes of the random stage: clients that send a few requests about one object, through both servers. */
import type { Item } from '#apiserver/given/small/api.ts'
import type { Change } from '#simulation/judge/random-stage.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { isPod, VERBS } from './operations.ts'
import type { ReadingClient } from './reading-client.ts'
import type { RequestMonitor } from './request-monitor.ts'
import { type ApiServerWorld, SERVERS, type ServerName } from './world.ts'

type VerbName = keyof typeof VERBS

/** One name begins the other. */
export const PODS = ['pods/web', 'pods/web-2']
const SERVICES = ['services/web', 'services/db', 'services/shop']
/** Requests that are sent "at once" begin within this time, so that their reads and writes mix in many orders. */
const AT_ONCE_MS = 12

export class WritingClients {
  readonly #world: ApiServerWorld
  readonly #monitor: RequestMonitor
  /** By "pods/web": the object of the last answer. */
  readonly #seen = new Map<string, Item>()

  constructor(world: ApiServerWorld, monitor: RequestMonitor) {
    this.#world = world
    this.#monitor = monitor
  }

  changes(): Record<string, Change> {
    return {
      colors: { ...this.#burst(PODS, ['color', 'color', 'color', 'get']), canBeSteady: true },
      labels: this.#burst(PODS, ['app', 'shift', 'color', 'update']),
      updates: this.#burst(PODS, ['get', 'update', 'update', 'status', 'status']),
      'lives of pods': { ...this.#burst(PODS, ['create', 'bind', 'delete', 'delete', 'get']), isAlwaysOn: true },
      'all verbs': this.#burst(PODS, Object.keys(VERBS) as VerbName[]),
      Services: {
        ...this.#burst(SERVICES, ['create', 'create', 'create', 'delete', 'delete', 'update']),
        isAlwaysOn: true,
      },
    }
  }

  /** Resolves when the request has its answer. */
  async send(random: Random, verb: VerbName, what: string, server: ServerName): Promise<void> {
    const world = this.#world
    if (verb === 'create' && !isPod(what)) world.clusterIps.splice(0, Infinity, ...this.#collidingAddresses(random))
    const operation = VERBS[verb](random, { what, seen: this.#seen.get(what) })
    const request = world.send(operation.call, server)
    this.#monitor.follow(what, operation, request)
    const { response } = await request.answered
    if (response?.kind === 'object' && response.object?.metadata?.uid) this.#seen.set(what, response.object as Item)
  }

  /** A new Service first draws the address of another one, and then a free one that others will draw, too. */
  #collidingAddresses(random: Random): string[] {
    const { history } = this.#monitor
    const addressesOf = (what: string) => history.versionsOf(what).flatMap(({ facts }) => facts?.clusterIP ?? [])
    const latest = SERVICES.flatMap((what) => addressesOf(what).slice(-1))
    const next = `10.96.1.${1 + (new Set(SERVICES.flatMap(addressesOf)).size % 254)}`
    return latest.length > 0 && random.chance(0.7) ? [random.pick(latest), next] : [next]
  }

  #burst(objects: readonly string[], verbs: readonly VerbName[]): Change {
    return {
      make: (given, repetition) => {
        const what = given.pick(objects)
        const random = createRandom(given.below(2 ** 31) + repetition, 0)
        const isAtOnce = random.chance(0.5)
        const requests = Array.from({ length: repetition > 0 ? 1 : 2 + random.below(4) }, () => ({
          verb: random.pick(verbs),
          server: random.pick(SERVERS),
          // Two Services collide only if both are created.
          what: isPod(what) ? what : random.pick(objects),
        }))
        let previous = Promise.resolve()
        for (const { verb, what, server } of requests) {
          const send = () => this.send(random, verb, what, server)
          if (isAtOnce) this.#world.loop.plan(random.below(AT_ONCE_MS), undefined, send)
          else previous = previous.then(send)
        }
        const texts = requests.map(({ verb, server }) => `${VERB_TEXTS[verb] ?? verb} through ${server}`)
        const subject = isPod(what) ? what : 'Services'
        return `requests for ${subject}, ${isAtOnce ? 'at once' : 'one after the other'}: ${texts.join(', ')}`
      },
    }
  }
}

const VERB_TEXTS: Partial<Record<VerbName, string>> = { color: 'patch', app: 'patch', shift: 'patch' }

export function readingChanges(readers: readonly ReadingClient[]): Record<string, Change> {
  return {
    list: {
      make(random) {
        const reader = random.pick(readers)
        const server = random.pick(SERVERS)
        const serverOfWatch = random.pick(SERVERS)
        void reader.listAgain(server, serverOfWatch)
        return `a client lists ${reader.selection.text} on ${server}, and then watches on ${serverOfWatch}`
      },
    },
    resume: {
      make(random) {
        const reader = random.pick(readers)
        const server = random.pick(SERVERS)
        reader.resume(server)
        return `the watch of ${reader.selection.text} ends, and its client resumes on ${server}`
      },
    },
  }
}
