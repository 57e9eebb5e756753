/** For clusters on an etcd that the user runs: whether it is there, before an API server waits for it in vain. */
import { isListening } from '../programs/api-server-connection.ts'

const TIMEOUT_MS = 5_000

/** Throws, for people to read, when none of them answers, or they are not one cluster. @param endpoints "http://127.0.0.1:2379" */
export async function checkEtcdEndpoints(endpoints: readonly string[]): Promise<void> {
  const answers = await Promise.all(endpoints.map((endpoint) => isListening(new URL(endpoint), TIMEOUT_MS)))
  if (answers.includes(true)) return checkOneCluster(endpoints.filter((_, at) => answers[at]))
  throw new Error(
    `No etcd answers at ${endpoints.join(' or ')}. Start it there ("npm run etcd" starts one), or give the cluster its own etcd: npm start -- --etcd-endpoints none`,
  )
}

async function checkOneCluster(endpoints: readonly string[]): Promise<void> {
  if (endpoints.length < 2) return
  const { createEtcdClient } = await import('#kit/etcd-api/client.ts')
  const etcd = createEtcdClient({ endpoints, timeoutMs: TIMEOUT_MS })
  const statuses = await Promise.all(endpoints.map((endpoint) => etcd.status(endpoint).catch(() => undefined)))
  etcd.close()
  if (new Set(statuses.flatMap((status) => status?.header?.clusterId ?? [])).size <= 1) return
  throw new Error(
    `${endpoints.join(' and ')} belong to different etcd clusters, so writes would get lost. ` +
      'Name only the members of one cluster in --etcd-endpoints: "etcdctl member list" shows them.',
  )
}
