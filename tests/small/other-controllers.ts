/**
 * Controllers of another shape, which the scenes of step 4.18 must accept. They watch nothing: three loops poll every
 * five seconds. They patch, their slices have generated names and only ready endpoints, and they time a node's silence
 * with the clock. They write only the fields that the guide names.
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { EndpointSlice, Lease, Node, Pod, ReplicaSet, Service, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

const MERGE = 'application/merge-patch+json'

export async function runControllers({ client, clock, log, signal }: Context): Promise<void> {
  const all = async <T>(resource: Resource) => (await client.list<T>(resource)).items
  const report = (error: unknown) => log.error('failed', error)
  const remove = (resource: Resource, { metadata }: Stored<object>) =>
    client.delete(resource, metadata, { preconditions: { uid: metadata.uid } }).catch(report)
  const unmarkedPods = async () => (await all<Pod>(resources.pods)).filter((pod) => !pod.metadata.deletionTimestamp)
  const hasNotEnded = ({ status }: Pod) => /Pending|Running/.test(status!.phase!)
  const activePods = async () => (await unmarkedPods()).filter(hasNotEnded)

  async function replicaSets(): Promise<void> {
    // Dependents first: then an owner that the second list lacks is gone.
    const pods = await unmarkedPods()
    const sets = await all<ReplicaSet>(resources.replicaSets)
    for (const pod of orphans(pods, 'ReplicaSet', sets)) await remove(resources.pods, pod)
    for (const set of sets) {
      const { replicas = 1, template } = set.spec!
      const own = pods.filter((pod) => controllerOf(pod)?.uid === set.metadata.uid && hasNotEnded(pod))
      const pod = { ...template, metadata: { ...template?.metadata, ...childOf(resources.replicaSets, set) } }
      const status = { replicas: own.length, readyReplicas: own.filter(isReady).length }
      const isCurrent = hasFields(set.status, status)
      const writes = [
        ...Array.from({ length: replicas - own.length }, () => client.create(resources.pods, pod)),
        ...own.slice(replicas).map((surplus) => remove(resources.pods, surplus)),
        isCurrent || client.patch(resources.replicaSets, { ...set.metadata, subresource: 'status' }, MERGE, { status }),
      ]
      await Promise.allSettled(writes)
    }
  }

  async function endpointSlices(): Promise<void> {
    const slices = await all<EndpointSlice>(resources.endpointSlices)
    const services = await all<Service>(resources.services)
    const ready = (await activePods()).filter(isReady)
    for (const slice of orphans(slices, 'Service', services)) await remove(resources.endpointSlices, slice)
    for (const service of services.filter(({ spec }) => spec?.selector)) {
      const { namespace, name, uid } = service.metadata
      const pods = ready.filter(
        ({ metadata }) => metadata.namespace === namespace && matchesLabels(service.spec!.selector!, metadata.labels),
      )
      const named = (target: unknown) =>
        pods[0]?.spec?.containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === target)?.containerPort
      const ports = service.spec!.ports!.map(({ name = '', protocol, targetPort }) => ({
        name,
        protocol,
        port: Number(targetPort) || named(targetPort),
      }))
      const wanted = { endpoints: pods.map(({ status }) => ({ addresses: [status!.podIP!] })), ports }
      // A creation that arrives late makes a second slice.
      const [slice, ...twins] = slices.filter((each) => controllerOf(each)?.uid === uid)
      for (const twin of twins) await remove(resources.endpointSlices, twin)
      const metadata = { ...childOf(resources.services, service), labels: { 'kubernetes.io/service-name': name } }
      if (!slice)
        await client.create(resources.endpointSlices, { metadata, addressType: 'IPv4', ...wanted }).catch(report)
      else if (!isSameJson({ endpoints: slice.endpoints ?? [], ports: slice.ports ?? [] }, wanted)) {
        await client.patch(resources.endpointSlices, slice.metadata, MERGE, wanted).catch(report)
      }
    }
  }

  const heartbeats = new Map<string, { renewTime: string | undefined; seenMs: number }>()
  async function nodes(): Promise<void> {
    const leases = await all<Lease>(resources.leases).catch((error: unknown) => {
      heartbeats.clear()
      throw error
    })
    const listedMs = clock.now()
    for (const node of await all<Node>(resources.nodes)) {
      const { name } = node.metadata
      const renewTime = leases.find(({ metadata }) => metadata.name === name)?.spec?.renewTime
      const last = heartbeats.get(name)
      const seenMs = last && last.renewTime === renewTime ? last.seenMs : listedMs
      heartbeats.set(name, { renewTime, seenMs })
      if (listedMs - seenMs < 60_000) continue
      const status = { conditions: [{ type: 'Ready', status: 'Unknown' }] }
      if (isReady(node))
        await client.patch(resources.nodes, { name, subresource: 'status' }, MERGE, { status }).catch(report)
      for (const pod of await activePods()) if (pod.spec?.nodeName === name) await remove(resources.pods, pod)
    }
  }

  await Promise.all(
    [replicaSets, endpointSlices, nodes].map(async (poll) => {
      for (; !signal.aborted; await pause(clock, 5_000, signal)) await poll().catch(report)
    }),
  )
}

function childOf(resource: Resource, { metadata: { namespace, name, uid } }: Stored<object>) {
  const owner = { apiVersion: apiVersionOf(resource), kind: resource.kind, name, uid, controller: true }
  return { namespace, generateName: `${name}-`, ownerReferences: [owner] }
}

function orphans(
  dependents: readonly Stored<object>[],
  kind: string,
  owners: readonly Stored<object>[],
): Stored<object>[] {
  return dependents.filter(
    (each) =>
      controllerOf(each)?.kind === kind && !owners.some(({ metadata }) => metadata.uid === controllerOf(each)?.uid),
  )
}

function isReady({ status }: Pod | Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
}
