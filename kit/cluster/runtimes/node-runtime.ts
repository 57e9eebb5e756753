/** A node's containerd or CRI-O, as its kubelet uses it. The start checks the runtime through the very same view. */
import { resolve } from 'node:path'
import { type CriClient, connectCri } from '#kubelet/given/cri/cri-client.ts'
import { type CriRuntime, createCriRuntime } from '#kubelet/given/cri/cri-runtime.ts'
import { nodeContainerName } from '../network/node-container.ts'

export interface NodeOfRuntime {
  readonly clusterName: string
  readonly nodeName: string
  readonly kubeletFolder: string
  /** If the node has a container, its pods' cgroups are named after it. */
  readonly hasContainer: boolean
}

/** @param endpoint the path of a socket, or its URL */
export function connectNodeRuntime(endpoint: string, node: NodeOfRuntime): { client: CriClient; runtime: CriRuntime } {
  const { clusterName, nodeName, kubeletFolder, hasContainer } = node
  const client = connectCri(endpoint.startsWith('/') ? `unix://${endpoint}` : endpoint)
  const runtime = createCriRuntime(client, {
    clusterName,
    nodeName,
    logDirectory: resolve(kubeletFolder, 'pod-logs'),
    cgroupRoot: hasContainer ? nodeContainerName(clusterName, nodeName) : undefined,
  })
  return { client, runtime }
}
