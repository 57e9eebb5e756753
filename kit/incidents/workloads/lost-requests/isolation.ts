/** Tests a NetworkPolicy from outside: strangers in every namespace try to reach the server that it protects. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { demand, type IncidentStage } from '../../incident.ts'
import { PORT } from '../../parts/app.ts'
import { type Stranger, startStrangers } from '../../parts/guards.ts'

export interface ProtectedServer {
  readonly name: string
  /** Its pods are found by their image, because the player may have changed their labels. */
  readonly image: string
  /** The label `app` of the pods that may reach it, in its own namespace. */
  readonly client: string
}

export async function demandIsolation(stage: IncidentStage, { name, image, client }: ProtectedServer): Promise<void> {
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
  const addresses = cluster
    .list<Pod>(resources.pods)
    .filter(({ spec, status }) => status?.podIP && spec?.containers.some((container) => container.image === image))
    .map(({ status }) => `${status!.podIP}:${PORT}`)
  const reaches = (from: Parameters<typeof cluster.fetch>[0]) =>
    addresses.some((address) => cluster.fetch(from, address).status === 200)
  for (const [at, stranger] of strangers.entries()) {
    demand(started[at]?.status?.podIP, `A new pod does not start in the namespace ${stranger.namespace}.`)
    demand(
      !reaches({ namespace: stranger.namespace, pod: stranger.name }),
      `A pod in the namespace ${stranger.namespace} that does not belong to ${client} can reach ${name}.`,
    )
  }
  // A policy can also admit the addresses of one node.
  for (const node of cluster.nodes.map((each) => each.name))
    demand(!reaches({ node }), `A pod on ${node} that does not belong to ${client} can reach ${name}.`)
}
