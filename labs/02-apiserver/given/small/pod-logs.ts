/** `kubectl logs` in the small cluster. An API server has no logs, so it only finds the kubelet that has them. */
import type { Node, Pod } from '#kit/api/objects.ts'
import type { ApiRequest, ApiResponse, RequestHandler } from '#kit/contracts/apiserver.ts'
import type { Log } from '#kit/contracts/log.ts'
import { badRequest, failure } from '../errors.ts'
import { kubeletStream } from '../subresources/kubelet-stream.ts'

const LOG_PATH = /^(\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+)\/log$/

/** `handle` gets all other requests, and the two reads that a log needs. */
export function withPodLogs(handle: RequestHandler, log: Log): RequestHandler {
  async function findKubelet(request: ApiRequest, podPath: string): Promise<ApiResponse> {
    const get = (path: string) => handle({ method: 'GET', path, query: {}, credentials: request.credentials })
    const foundPod = await get(podPath)
    if (foundPod.kind !== 'object' || foundPod.code !== 200) return foundPod
    const pod = foundPod.object as Pod
    if (!pod.spec?.nodeName) throw badRequest(`pod ${pod.metadata?.name} has no node yet, so it has no log`)
    const foundNode = await get(`/api/v1/nodes/${encodeURIComponent(pod.spec.nodeName)}`)
    if (foundNode.kind !== 'object' || foundNode.code !== 200) return foundNode
    return { kind: 'stream', ...kubeletStream('log', pod, foundNode.object as Node, request.query) }
  }

  return (request) => {
    const podPath = LOG_PATH.exec(request.path)?.[1]
    if (!podPath || request.method !== 'GET') return handle(request)
    return findKubelet(request, podPath).catch((error: unknown) => failure(error, request, log))
  }
}
