/**
 * The client of the small kubelet in a cluster. A cluster needs more than step 5.15 asks for, and this client adds it:
 *
 * - A machine whose runtime does not answer must not count as alive. So no write of its Node or Lease goes out then.
 * - Pods choose their node, and spread over nodes, by the label `kubernetes.io/hostname`. So a new Node gets it.
 */
import type { Node } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Machine } from './machine.ts'

export function kubeletClient(client: ApiClient, { name, runtime }: Machine): ApiClient {
  async function checkRuntime(resource: Resource): Promise<void> {
    if (resource !== resources.leases && resource !== resources.nodes) return
    await runtime.listSandboxes().catch((error: unknown) => {
      throw new ConnectionError(`the ${resource.kind} was not written: ${describeError(error)}`)
    })
  }

  function withHostname<T>(node: T): T {
    const { metadata } = node as Node
    return { ...node, metadata: { ...metadata, labels: { 'kubernetes.io/hostname': name, ...metadata?.labels } } }
  }

  return {
    ...client,
    async create(resource, object, ref) {
      await checkRuntime(resource)
      return client.create(resource, resource === resources.nodes ? withHostname(object) : object, ref)
    },
    async update(resource, object, subresource) {
      await checkRuntime(resource)
      return client.update(resource, object, subresource)
    },
    async patch(resource, ref, type, patch) {
      await checkRuntime(resource)
      return client.patch(resource, ref, type, patch)
    },
  }
}
