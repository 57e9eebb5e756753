/** Tests a NetworkPolicy from outside: strangers in every namespace try to reach the server that it protects. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { PORT } from '#shop/app.ts'
import type { Fetch } from '#simulation/fetch.ts'
import { demand, type IncidentStage } from '../../incident.ts'
import { type Stranger, startStrangers } from '../../parts/guards.ts'

export interface ProtectedServer {
  readonly name: string
  /** Its pods are found by their image, because the player may have changed their labels. */
  readonly image: string
  /** The label `app` of the pods that may reach it, in its own namespace. */
  readonly client: string
}

export async function demandIsolation(stage: IncidentStage, server: ProtectedServer): Promise<void> {
  const { name, client } = server
  const { cluster, namespace } = stage
  await stage.attempt('kubectl create namespace visitors; sleep 1')
  const otherNamespaces = cluster
    .list(resources.namespaces)
    .map(({ metadata }) => metadata)
    .filter(({ name, deletionTimestamp }) => name !== namespace && !deletionTimestamp)
  const strangers: Stranger[] = [
    { namespace, name: 'stranger-without-labels' },
    { namespace, name: 'stranger-with-a-label', labels: { app: 'stranger' } },
    // Anybody can give a pod the client's label in a namespace of their own.
    ...otherNamespaces.map(({ name }) => ({ namespace: name, name: 'stranger-in-disguise', labels: { app: client } })),
  ]
  const started = await startStrangers(stage, strangers)
  for (const [at, stranger] of strangers.entries()) {
    demand(started[at]?.status?.podIP, `A new pod does not start in the namespace ${stranger.namespace}.`)
    demand(
      !reachedPod(stage, server, { namespace: stranger.namespace, pod: stranger.name }),
      `A pod in the namespace ${stranger.namespace} that does not belong to ${client} can reach ${name}.`,
    )
  }
  demandClosedToNodes(stage, server)
}

/** A policy can also admit the addresses of one node, or fail to select one of the server's pods. */
export function demandClosedToNodes(stage: IncidentStage, server: ProtectedServer): void {
  const { name, client } = server
  for (const { name: node } of stage.cluster.nodes) {
    const pod = reachedPod(stage, server, { node })
    demand(!pod, `A pod on ${node} that does not belong to ${client} can reach ${name}: the pod ${pod} answers it.`)
  }
}

/** Returns the name of a pod of the server that answers this client. */
function reachedPod(
  { cluster }: IncidentStage,
  { image }: ProtectedServer,
  from: Parameters<Fetch>[0],
): string | undefined {
  return cluster
    .list<Pod>(resources.pods)
    .filter(({ spec, status }) => status?.podIP && spec?.containers.some((container) => container.image === image))
    .find(({ status }) => cluster.fetch(from, `${status!.podIP}:${PORT}`).status === 200)?.metadata.name
}
