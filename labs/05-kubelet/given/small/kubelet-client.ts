/**
 * The client of the small kubelet in a cluster. A cluster needs more than step 5.15 asks for, and
 * this client adds it:
 *
 * - A machine whose runtime does not answer must not count as alive. So no write of its Node or Lease goes out then.
 * - A kubelet may read only its own Node and the pods of that node. So its lists and watches ask for no others.
 * - A pod that is gone is no longer its own, so the big API server answers Forbidden. The kubelet gets NotFound instead.
 * - Pods choose their node, and spread over nodes, by labels such as `kubernetes.io/hostname`. So a new Node gets them.
 * - A machine can come back with another address or size. So an old Node is corrected before the first heartbeat.
 * - `kubectl get nodes` shows the versions of the kubelet, the system and the runtime. So the Node gets them then, too.
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { ApiObject, Node, ObjectMeta } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import { type ApiClient, ConnectionError, type ListOptions } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Machine } from './machine.ts'

export type ReadNodeInfo = () => Promise<NonNullable<Node['status']>['nodeInfo']>

export function kubeletClient(
  client: ApiClient,
  { name, ip, allocatable, runtime }: Machine,
  readNodeInfo?: ReadNodeInfo,
): ApiClient {
  let isNodeCorrect = false

  async function beforeWrite(resource: Resource): Promise<void> {
    if (resource !== resources.leases && resource !== resources.nodes) return
    await runtime.listSandboxes().catch((error: unknown) => {
      throw new ConnectionError(`the ${resource.kind} was not written: ${describeError(error)}`)
    })
    // A failure must not cost the heartbeat. The next one tries again.
    if (resource === resources.leases && !isNodeCorrect) await correctNode().catch(() => {})
  }

  async function correctNode(): Promise<void> {
    const node = await client.get<Node>(resources.nodes, { name })
    const address = { type: 'InternalIP', address: ip }
    const hasAddress = node.status?.addresses?.some((each) => hasFields(each, address))
    const nodeInfo = await readNodeInfo?.()
    const facts = nodeInfo ? { allocatable, nodeInfo } : { allocatable }
    if (!hasAddress || !hasFields(node.status, facts)) {
      const status = { ...node.status, ...facts, capacity: allocatable, addresses: [address] }
      await client.update(resources.nodes, { ...node, status }, 'status')
    }
    isNodeCorrect = true
  }

  function onlyOwn<Options extends ListOptions>(resource: Resource, options: Options): Options {
    if (options.fieldSelector) return options
    if (resource === resources.pods) return { ...options, fieldSelector: `spec.nodeName=${name}` }
    if (resource === resources.nodes) return { ...options, fieldSelector: `metadata.name=${name}` }
    return options
  }

  async function withNotFound<T>(resource: Resource, ref: ObjectMeta = {}, answer: Promise<T>): Promise<T> {
    try {
      return await answer
    } catch (error) {
      if (resource !== resources.pods || !hasReason(error, 'Forbidden')) throw error
      const fieldSelector = `spec.nodeName=${name},metadata.name=${ref.name}`
      const { items } = await client.list(resources.pods, { namespace: ref.namespace, fieldSelector })
      throw items.length > 0 ? error : new StatusError(404, 'NotFound', `pods "${ref.name}" not found`)
    }
  }

  function withLabels<T>(node: T): T {
    const { metadata } = node as Node
    const labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', ...metadata?.labels }
    return { ...node, metadata: { ...metadata, labels } }
  }

  return {
    ...client,
    get: (resource, ref) => withNotFound(resource, ref, client.get(resource, ref)),
    delete: (resource, ref, options) => withNotFound(resource, ref, client.delete(resource, ref, options)),
    list: (resource, options = {}) => client.list(resource, onlyOwn(resource, options)),
    watch: (resource, options, signal) => client.watch(resource, onlyOwn(resource, options), signal),
    async create(resource, object, ref) {
      await beforeWrite(resource)
      return client.create(resource, resource === resources.nodes ? withLabels(object) : object, ref)
    },
    async update(resource, object, subresource) {
      await beforeWrite(resource)
      return withNotFound(resource, (object as ApiObject).metadata, client.update(resource, object, subresource))
    },
    async patch(resource, ref, type, patch) {
      await beforeWrite(resource)
      return withNotFound(resource, ref, client.patch(resource, ref, type, patch))
    },
  }
}
