/**
 * A simulated cluster for the test of one component: etcd, the API server, and only the components that the test names.
 * Nobody else repairs what the component under test does wrong, and a quiet minute costs little.
 *
 * It has no machines. The test creates Node objects, and `standInNodes` may run their pods.
 */
import { expect } from 'vitest'
import { startServiceAccountController } from '#controllers/given/namespaces/default-objects.ts'
import { runControllers, type Starters } from '#controllers/given/run-controllers.ts'
import type { ApiObject, Node, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import type { StartComponent } from '#simulation/programs.ts'

export const MERGE = 'application/merge-patch+json'

export function createPartialCluster(
  components: Readonly<Record<string, StartComponent>>,
  options: ClusterOptions = {},
): Promise<SimulatedCluster> {
  return createCluster({
    nodes: 0,
    leaderElection: false,
    ...options,
    components: {
      'kube-scheduler': 'down',
      'kube-controller-manager': 'down',
      'cloud-controller-manager': 'down',
      'cluster-dns': 'down',
      // The API server refuses pods in a namespace without a default account.
      'default-accounts': managerOf({ serviceaccount: startServiceAccountController }),
      ...components,
    },
  })
}

/** A controller manager with only these controllers. */
export function managerOf(starters: Starters): StartComponent {
  return (context) => runControllers(context.name, starters, context)
}

/**
 * The node has only its own taints: the API server adds `not-ready`, and there may be no node controller to remove it.
 */
export async function addNode({ client }: SimulatedCluster, node: Node): Promise<void> {
  const { metadata } = await client.create<Node>(resources.nodes, node)
  await client.patch(resources.nodes, metadata, MERGE, { spec: { taints: node.spec?.taints ?? null } })
}

/**
 * Lets time pass until `find` gives something, and returns that. The test fails after `timeoutMs` of simulated time.
 */
export async function waitFor<T>(
  cluster: SimulatedCluster,
  find: () => T | false | undefined,
  timeoutMs: number,
): Promise<T> {
  expect(await cluster.runUntil(() => Boolean(find()), timeoutMs), `within ${timeoutMs} ms: ${find}`).toBe(true)
  return find() as T
}

/** A request by path, as for custom resources. A PATCH is a merge patch. Throws if the request is refused. */
export async function send(
  cluster: SimulatedCluster,
  method: string,
  path: string,
  body?: object,
): Promise<Stored<ApiObject>> {
  const call = { method, path, body, ...(method === 'PATCH' && { contentType: MERGE }) }
  const { code, object } = (await cluster.play({ type: 'request', ...call }))!
  expect(code, JSON.stringify(object)).toBeLessThan(300)
  return object as Stored<ApiObject>
}

/** The object or the list at a path. Undefined if it does not exist. */
export async function read<T = ApiObject>(cluster: SimulatedCluster, path: string): Promise<T | undefined> {
  const { code, object } = (await cluster.play({ type: 'request', method: 'GET', path }))!
  expect([200, 404], JSON.stringify(object)).toContain(code)
  return code === 200 ? (object as T) : undefined
}
