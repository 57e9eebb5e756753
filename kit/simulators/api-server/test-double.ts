/** The simulated API server without its connections: what it answers, and what a test can ask of it. */
import { type ApiObject, objectKey } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { StatusError } from '#kit/api/status-error.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import { answerTo, parseTarget, type SeenRequest } from './answer.ts'
import { SimStore, storeName } from './store.ts'

/** For controllers that look for custom kinds. */
const NO_CUSTOM_KINDS = { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', items: [] }

export class TestDouble {
  readonly store: SimStore
  /** Every POST, PUT, PATCH and DELETE so far, in order. */
  readonly writes: SeenRequest[] = []
  readonly #faults: { error: StatusError; accepts: (request: SeenRequest) => boolean }[] = []

  constructor(clock: Clock, entropy?: Entropy) {
    this.store = new SimStore(clock, entropy)
  }

  /** Answers the next request that the predicate accepts with this error. */
  failNext(error: StatusError, accepts: (request: SeenRequest) => boolean = () => true): void {
    this.#faults.push({ error, accepts })
  }

  /** Resolves with the object as soon as it satisfies the predicate. It has no timeout of its own. */
  until<T = ApiObject>(resource: Resource, key: string, satisfies: (object: T) => boolean): Promise<T> {
    return this.#until(() => {
      const found = this.find(resource, key) as T | undefined
      return found && satisfies(found) ? found : undefined
    })
  }

  /** As `until`, for a whole list. */
  untilList<T = ApiObject>(resource: Resource, satisfies: (objects: readonly T[]) => boolean): Promise<readonly T[]> {
    return this.#until(() => {
      const all = this.store.list(storeName(resource)) as unknown as readonly T[]
      return satisfies(all) ? all : undefined
    })
  }

  protected find(resource: Resource, key: string): ApiObject | undefined {
    return this.store.list(storeName(resource)).find((object) => objectKey(object) === key)
  }

  /** Notes a request, also a watch. Throws the error that a test has planned for it. */
  protected receive(request: SeenRequest): void {
    if (request.method !== 'GET') this.writes.push(request)
    const fault = this.#faults.findIndex(({ accepts }) => accepts(request))
    if (fault >= 0) throw this.#faults.splice(fault, 1)[0]!.error
  }

  protected answer(request: SeenRequest, query: URLSearchParams, contentType = ''): unknown {
    if (request.path === '/apis') return NO_CUSTOM_KINDS
    return answerTo(this.store, parseTarget(request.path), request, query, contentType)
  }

  #until<T>(read: () => T | undefined): Promise<T> {
    return new Promise((resolve) => {
      const found = read()
      if (found !== undefined) return resolve(found)
      const unsubscribe = this.store.subscribe(() => {
        const now = read()
        if (now === undefined) return
        unsubscribe()
        resolve(now)
      })
    })
  }
}
