/** Whole clusters, started as users start them: how long a start takes, and a pod. */

import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { $ } from 'zx'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { CLUSTER_LABEL } from '#cluster/network/network.ts'
import { tearDown } from '#cluster/operations/teardown.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { hasTool } from '#testing/tools.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { measureSaves } from './saves.ts'
import { benchDirectory } from './stand.ts'

const IMAGE = 'brain-and-muscle/demo:1'
const COMMAND = ['sh', '-c', 'trap exit TERM; while true; do sleep 1; done']
const TIMEOUT_MS = 30_000

/** From entering `npm start` to "Ready". Certificates and bundling are included; images exist, because a machine needs them only once. */
export const cluster: Benchmark = {
  name: 'cluster',
  labs: [1, 2, 3, 4, 5, 6],
  about: '`npm start` to all nodes Ready: 3 etcd members, 2 nodes, nothing there before; and a save under `--watch`',

  async run(context) {
    const runtimes = hasTool('docker') ? ['fake', 'docker'] : ['fake']
    if (runtimes.length === 1) context.note('No Docker engine answers: only the fake runtime was measured.')
    for (const runtime of runtimes) {
      if (runtime === 'docker') {
        context.progress('making the images')
        await ensureImages(createDockerClient())
      }
      for (let run = 0; run < (context.quick ? 1 : 3); run++) {
        context.progress(`cold start with the ${runtime} runtime`)
        const { stop, tookMs } = await startCluster(context, ['--runtime', runtime])
        context.measured({ what: `cold start, ${runtime} runtime`, unit: 's', value: tookMs / 1000 })
        await stop()
      }
    }
    await measureSaves(context, runtimes.at(-1)!)
  },
}

/**
 * A pod has two containers (its sandbox and its own), goes through API server, scheduler and kubelet, and its status comes back
 * the same way; `docker run` starts one container. Each begins when the last one is gone.
 */
export const pods: Benchmark = {
  name: 'pods',
  labs: [1, 2, 3, 4, 5, 6],
  about: 'One pod at a time, created to Running, beside `docker run` of the same image',

  async run(context) {
    if (!hasTool('docker')) return context.note('Not measured: it needs Docker ("npm run doctor" says how to get it).')
    context.progress('starting a cluster with one node')
    const { directory, stop } = await startCluster(context, ['--nodes', '1', '--etcd-members', '1'])
    const client = createApiClient(loadKubeconfig(directory.kubeconfig))
    context.cleanup(() => client.close())
    // The first round fills caches.
    for (let round = 0; round <= (context.quick ? 3 : 15); round++) {
      context.progress(`pod and docker run, round ${round}`)
      context.signal.throwIfAborted()
      const podMs = await timePod(client, `bench-${round}`)
      const dockerMs = await timeDockerRun(directory.name)
      if (round === 0) continue
      context.measured({ what: 'pod, create to Running', unit: 'ms', value: podMs })
      context.measured({ what: 'pod, create to Running', unit: 'ms', value: dockerMs, by: 'docker run -d' })
    }
    client.close()
    await stop()
  },
}

interface StartedCluster {
  readonly directory: ClusterDirectory
  readonly tookMs: number
  stop(): Promise<unknown>
}

async function startCluster(context: BenchContext, flags: readonly string[]): Promise<StartedCluster> {
  const directory = benchDirectory(context)
  const stop = () => tearDown(directory)
  context.cleanup(stop)
  const start = join(repositoryRoot, 'cli', 'start.mjs')
  const mine = context.mine ? ['--mine', context.mine] : []
  const startMs = performance.now()
  const run = $({ cwd: repositoryRoot, signal: context.signal, quiet: true, timeout: '120s' })
  await run`${process.execPath} ${start} up --detach --name ${directory.name} ${flags} ${mine}`
  return { directory, stop, tookMs: performance.now() - startMs }
}

async function timePod(client: ApiClient, name: string): Promise<number> {
  const place = { namespace: 'default', name }
  const { resourceVersion } = await client.list(resources.pods, { namespace: 'default' })
  const startMs = performance.now()
  const running = untilRunning(client, name, resourceVersion)
  const containers = [{ name: 'main', image: IMAGE, command: COMMAND }]
  await client.create<Pod>(resources.pods, { metadata: place, spec: { containers } })
  const tookMs = (await running) - startMs
  await client.delete(resources.pods, place, { gracePeriodSeconds: 1 })
  for (;;) {
    try {
      await client.get(resources.pods, place)
      await sleep(50)
    } catch (error) {
      if (hasReason(error, 'NotFound')) return tookMs
      throw error
    }
  }
}

async function untilRunning(client: ApiClient, name: string, resourceVersion: string): Promise<number> {
  const options = { namespace: 'default', fieldSelector: `metadata.name=${name}`, resourceVersion }
  for await (const { object } of client.watch<Pod>(resources.pods, options, AbortSignal.timeout(TIMEOUT_MS)))
    if (object.status?.phase === 'Running') return performance.now()
  throw new Error(`pod ${name} was not Running within ${TIMEOUT_MS / 1000} s`)
}

/** The container has the cluster's label, so it is removed together with the cluster. */
async function timeDockerRun(clusterName: string): Promise<number> {
  const run = $({ quiet: true, timeout: '30s' })
  const label = `${CLUSTER_LABEL}=${clusterName}`
  const startMs = performance.now()
  const { stdout } = await run`docker run -d --pull never --label ${label} ${IMAGE} ${COMMAND}`
  const tookMs = performance.now() - startMs
  await run`docker rm -f ${stdout.trim()}`
  return tookMs
}
