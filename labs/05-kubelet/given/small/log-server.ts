/** `kubectl logs` for the small kubelet. The server of the big kubelet runs beside it, on the same runtime. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import type { KubeletServer } from '../server/kubelet-server.ts'

/** Resolves when the server listens. It stops when the signal of the context aborts. */
export async function serveLogs(
  { client, clock, log, signal }: Context,
  server: KubeletServer,
  nodeName: string,
  runtime: RuntimeService,
): Promise<void> {
  const fieldSelector = `spec.nodeName=${nodeName}`
  const cache = startListWatch<Pod>({ client, clock, log, resource: resources.pods, fieldSelector })
  const pods = { list: () => [...cache.list()] }
  const findPod = (namespace: string, name: string) =>
    pods.list().find(({ metadata }) => metadata.namespace === namespace && metadata.name === name)
  const running = await server.start({ nodeName, runtime, findPod, pods, clock, log })
  signal.addEventListener('abort', () => {
    cache.stop()
    void running.stop()
  })
}

/** Adds the server's port to each status of a Node. Without it, the API server asks at the usual port, 10250. */
export function withKubeletPort(client: ApiClient, port: number): ApiClient {
  function completed<T>(resource: Resource, object: T): T {
    const { status } = object as Node
    if (resource !== resources.nodes || !status) return object
    return { ...object, status: { ...status, daemonEndpoints: { kubeletEndpoint: { Port: port } } } }
  }

  return {
    ...client,
    create: (resource, object, ref) => client.create(resource, completed(resource, object), ref),
    update: (resource, object, subresource) => client.update(resource, completed(resource, object), subresource),
    patch: (resource, ref, type, patch) => client.patch(resource, ref, type, completed(resource, patch)),
  }
}
