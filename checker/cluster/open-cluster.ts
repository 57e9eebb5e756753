/** From the options of `npm run checker` to a cluster that judges. */
import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { resolve } from 'node:path'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { type Connection, loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { runInPod } from './exec.ts'
import { type ClusterOptions, type GradingCluster, openCluster } from './grade-on-cluster.ts'
import { ensureWorkerImage } from './image.ts'
import { JUDGE, WORKER } from './job.ts'
import { versionOf } from './version.ts'

const USER_AGENT = 'brain-and-muscle-checker'

export interface ClusterChoice extends Pick<ClusterOptions, 'submissions' | 'workers' | 'signal' | 'progress'> {
  readonly kubeconfig?: string | undefined
  /** One that exists. Without it, the checker creates its own. */
  readonly namespace?: string | undefined
  /** `kubernetes.io/arch=amd64,pool=grading` */
  readonly nodeSelector?: string | undefined
  /** In a registry. Without one, the image is made here, which is enough for the kit's own clusters. */
  readonly image?: string | undefined
  /** The folder of results: two runs that continue each other have the same, and so the same Job. */
  readonly out?: string | undefined
}

export async function openClusterFor({ kubeconfig, image, out, ...options }: ClusterChoice): Promise<GradingCluster> {
  const file = kubeconfig ?? (process.env.KUBECONFIG || clusterDirectory('default').kubeconfig)
  const run = createHash('sha256').update(`${hostname()} ${resolve(out ?? '')}`)
  const nodeSelector = options.nodeSelector === undefined ? undefined : parseLabels(options.nodeSelector)
  const connection = loadKubeconfig(file)
  await checkReachable(connection)
  return openCluster({
    ...options,
    nodeSelector,
    clock: systemClock,
    connect: (retries) => createApiClient(connection, USER_AGENT, Number.POSITIVE_INFINITY, retries),
    startWorker: (pod) => runInPod(connection, pod, JUDGE, ['node', WORKER]),
    image: image ?? (await ensureWorkerImage(root, options)),
    version: versionOf(root),
    name: `submissions-${run.digest('hex').slice(0, 8)}`,
  })
}

/** During a run, the checker waits for a server that is away. At the start, the address is more likely wrong. */
async function checkReachable(connection: Connection): Promise<void> {
  const client = createApiClient(connection, USER_AGENT, 1, { timeoutMs: 20_000 })
  try {
    await client.raw('GET', '/version')
  } catch (error) {
    if (!(error instanceof ConnectionError)) return
    throw new Error(`The cluster does not answer (${error.message}). Start it, or name another with --kubeconfig FILE.`)
  } finally {
    client.close()
  }
}

function parseLabels(text: string): Record<string, string> {
  const pairs = text.split(',').map((pair) => pair.trim().split('='))
  if (pairs.every((pair) => pair.length === 2 && pair[0] !== '')) return Object.fromEntries(pairs)
  throw new Error(`--node-selector must be labels such as kubernetes.io/arch=amd64, not "${text}"`)
}
