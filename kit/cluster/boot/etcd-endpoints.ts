/** For clusters on an etcd that the user runs: whether it is there, before an API server waits for it in vain. */
import { isListening } from '../programs/api-server-connection.ts'

const TIMEOUT_MS = 5_000

/** Throws, for people to read, when none of them answers. @param endpoints "http://127.0.0.1:2379" */
export async function checkEtcdEndpoints(endpoints: readonly string[]): Promise<void> {
  const answers = await Promise.all(endpoints.map((endpoint) => isListening(new URL(endpoint), TIMEOUT_MS)))
  if (answers.includes(true)) return
  throw new Error(
    `No etcd answers at ${endpoints.join(' or ')}. Start it there ("npm run etcd" starts one), or omit --etcd-endpoints.`,
  )
}
