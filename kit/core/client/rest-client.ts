/** The requests of an `ApiClient`, over HTTP (`api-client.ts`) or to an API server in the same process. */
import type { ApiObject, Stored } from '../api/objects.ts'
import { apiVersionOf, type Resource, resourcePath } from '../api/resources.ts'
import { type Status, StatusError } from '../api/status-error.ts'
import type {
  ApiClient,
  DeleteOptions,
  ListOptions,
  ObjectList,
  ObjectRef,
  WatchEvent,
  WatchOptions,
} from '../contracts/api-client.ts'

export interface ApiCall {
  readonly method: string
  readonly path: string
  readonly query?: Readonly<Record<string, string | undefined>>
  readonly body?: unknown
  readonly contentType?: string
  readonly accept?: string | undefined
}

export interface Transport {
  /**
   * Resolves with the answer. Rejects with a StatusError if the server refuses the request. The signal drops the
   * connection.
   */
  call<T>(call: ApiCall, signal?: AbortSignal): Promise<T>
  /** The events of a watch, until the signal. */
  watch(call: ApiCall, signal: AbortSignal): AsyncIterable<{ readonly type: string; readonly object: unknown }>
  close(): void
}

export function createRestClient({ call, watch, close }: Transport): ApiClient {
  const namespaceFor = (resource: Resource, object: ApiObject, ref?: Partial<ObjectRef>) =>
    resource.namespaced ? (ref?.namespace ?? object.metadata?.namespace ?? 'default') : undefined

  return {
    get: (resource, ref) => call({ method: 'GET', path: resourcePath(resource, ref) }),

    async list<T>(resource: Resource, { namespace, ...query }: ListOptions = {}) {
      const path = resourcePath(resource, { namespace })
      type List = { metadata: { resourceVersion: string }; items: Stored<T>[] | null }
      const { metadata, items } = await call<List>({ method: 'GET', path, query })
      const typed = (items ?? []).map((item) => withType(resource, item))
      return { resourceVersion: metadata.resourceVersion, items: typed } satisfies ObjectList<T>
    },

    create(resource, object, ref) {
      const { name, subresource } = ref ?? {}
      const namespace = namespaceFor(resource, object as ApiObject, ref)
      return call({
        method: 'POST',
        path: resourcePath(resource, { namespace, name, subresource }),
        // The body for a subresource has its own kind (Binding, Eviction).
        body: subresource ? object : withType(resource, object),
      })
    },

    update(resource, object, subresource) {
      const { name } = (object as ApiObject).metadata ?? {}
      if (!name) throw new TypeError(`update of a ${resource.kind} without metadata.name`)
      const namespace = namespaceFor(resource, object as ApiObject)
      const path = resourcePath(resource, { namespace, name, subresource })
      return call({ method: 'PUT', path, body: withType(resource, object) })
    },

    patch(resource, ref, contentType, body, options) {
      const query = options && { fieldManager: options.fieldManager, force: options.force ? 'true' : undefined }
      return call({ method: 'PATCH', path: resourcePath(resource, ref), body, contentType, ...(query && { query }) })
    },

    async delete(resource, ref, options: DeleteOptions = {}) {
      const body = { kind: 'DeleteOptions', apiVersion: 'v1', ...options }
      await call({ method: 'DELETE', path: resourcePath(resource, ref), body })
    },

    async *watch<T>(resource: Resource, options: WatchOptions, signal: AbortSignal): AsyncGenerator<WatchEvent<T>> {
      const { namespace, timeoutSeconds, ...selection } = options
      const query = {
        ...selection,
        watch: 'true',
        allowWatchBookmarks: 'true',
        timeoutSeconds: timeoutSeconds?.toString(),
      }
      for await (const event of watch({ method: 'GET', path: resourcePath(resource, { namespace }), query }, signal)) {
        if (event.type === 'ERROR') throw StatusError.from(event.object as Partial<Status>)
        const { type, object } = event as WatchEvent<ApiObject>
        yield (object.kind ? event : { type, object: withType(resource, object) }) as WatchEvent<T>
      }
    },

    raw: (method, path, body, accept) => call({ method, path, accept, ...(body === undefined ? {} : { body }) }),
    close,
  }
}

/** The items of lists have no apiVersion and kind, and callers may leave them out. */
function withType<T>(resource: Resource, object: T): T {
  return { apiVersion: apiVersionOf(resource), kind: resource.kind, ...object }
}
