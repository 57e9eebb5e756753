/**
 * Readiness for the small kubelet. It calls a pod ready when its containers run, but a server needs a moment more.
 *
 * This client holds such a report back until the port of each `readinessProbe.tcpSocket` takes connections. It refuses
 * the write as a Conflict, so the kubelet sends it again in a later pass. A pod that was reported ready stays so.
 */
import type { Pod, PodStatus } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'

export type IsListening = (ip: string, port: number) => Promise<boolean>

export function readyWhenListening(client: ApiClient, isListening: IsListening): ApiClient {
  async function check({ spec }: Pod, status: PodStatus | undefined): Promise<void> {
    if (!saysReady(status)) return
    for (const { readinessProbe, ports = [] } of spec?.containers ?? []) {
      const wanted = readinessProbe?.tcpSocket?.port
      if (wanted === undefined) continue
      const port = typeof wanted === 'number' ? wanted : ports.find(({ name }) => name === wanted)?.containerPort
      if (status?.podIP && port && (await isListening(status.podIP, port))) continue
      throw new StatusError(409, 'Conflict', `the pod is not ready: nothing listens on its port ${wanted} yet`)
    }
  }

  return {
    ...client,
    async update(resource, object, subresource) {
      if (resource === resources.pods && subresource === 'status') await check(object as Pod, (object as Pod).status)
      return client.update(resource, object, subresource)
    },
    async patch(resource, ref, type, patch) {
      const { status } = patch as Pod
      if (resource === resources.pods && saysReady(status)) {
        const pod = await client.get<Pod>(resource, { namespace: ref.namespace, name: ref.name })
        await check(pod, { ...pod.status, ...status })
      }
      return client.patch(resource, ref, type, patch)
    },
  }
}

function saysReady(status: PodStatus | undefined): boolean {
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false
}
