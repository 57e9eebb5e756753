/**
 * An ApiClient without sockets: it calls the request handler of an API server in the same process. Together with a `VirtualClock`, hours of
 * a cluster's time pass in milliseconds.
 */
import { type Status, StatusError } from '#kit/api/status-error.ts'
import { type ApiCall, createRestClient } from '#kit/client/rest-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { ApiResponse, Credentials, RequestHandler } from '#kit/contracts/apiserver.ts'

export type MemorySend = (request: ApiCall) => Promise<ApiResponse>

/** Objects go through JSON, as they would on the wire. */
export function memorySender(handle: RequestHandler, credentials: Credentials): MemorySend {
  return (call) => handle(requestOf({ ...call, body: call.body && JSON.parse(JSON.stringify(call.body)) }, credentials))
}

/** The request that a server gets for this call. It has the call's own body, which the server may change. */
export function requestOf(call: ApiCall, credentials: Credentials): Parameters<RequestHandler>[0] {
  const { method, path, body, accept, contentType = 'application/json', query = {} } = call
  const [bare = '', ownQuery] = path.split('?')
  const parameters = [...(ownQuery ? new URLSearchParams(ownQuery) : []), ...Object.entries(query)]
  return {
    method,
    path: bare,
    query: Object.fromEntries(parameters.flatMap(([name, value]) => (value === undefined ? [] : [[name, [value]]]))),
    contentType,
    accept,
    credentials,
    ...(body !== undefined && { body }),
  }
}

export function createMemoryClient(send: MemorySend): ApiClient {
  return createRestClient({
    async call<T>(request: ApiCall) {
      const answer = await send(request)
      if (answer.kind !== 'object') throw new Error(`${request.path} answered ${answer.kind}`)
      if (answer.code >= 400) throw StatusError.from(answer.object as unknown as Status)
      return answer.object as T
    },
    async *watch(request, signal) {
      // No connection can get lost here, so watches have no time limit.
      const answer = await send({ ...request, query: { ...request.query, timeoutSeconds: undefined } })
      if (answer.kind !== 'watch') throw new Error(`${request.path} answered ${answer.kind}`)
      signal.addEventListener('abort', answer.stop)
      try {
        yield* answer.events
      } finally {
        signal.removeEventListener('abort', answer.stop)
      }
    },
    close() {},
  })
}
