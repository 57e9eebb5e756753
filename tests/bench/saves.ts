/** Under `--watch`: from a save to the first call of the new code, beside a restart of the same component without a save. */
import { cpSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { LABS_THAT_STORE } from '#cluster/data/way-back.ts'
import { sendComponentRequest } from '#cluster/processes/control-socket.ts'
import { readState } from '#cluster/processes/running-state.ts'
import { readCatalog } from '#course/catalog.ts'
import { coreSteps } from '#course/core.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { createLearnersCopy } from '../testing/learners-copy.ts'
import { watchedCluster } from '../testing/watched-cluster.ts'
import type { BenchContext } from './benchmark.ts'

/** Each component calls its function as soon as it works. */
const SAVES = [
  { lab: 1, component: 'etcd-1', file: '01-etcd-raft/src/raft/election.ts', symbol: 'tickElection' },
  { lab: 2, component: 'kube-apiserver', file: '02-apiserver/src/storage/object-store.ts', symbol: 'decodeObject' },
  { lab: 3, component: 'kube-scheduler', file: '03-scheduler/src/scheduling-cycle.ts', symbol: 'schedulePod' },
  { lab: 4, component: 'kube-controller-manager', file: '04-controllers/src/nodes/taints.ts', symbol: 'wantedTaints' },
  { lab: 5, component: 'kubelet-node-1', file: '05-kubelet/src/pleg.ts', symbol: 'diffRelist' },
  { lab: 6, component: 'kube-proxy-node-1', file: '06-kube-proxy/src/cluster-ip.ts', symbol: 'clusterIPRules' },
]
const TIMEOUT_MS = 180_000

export async function measureSaves(context: BenchContext, runtime: string): Promise<void> {
  context.progress('starting a cluster with --watch, in a copy of the kit')
  const root = createLearnersCopy()
  context.cleanup(() => rmSync(root, { recursive: true, force: true, maxRetries: 10 }))
  writeCores(root)
  const cluster = watchedCluster(root, `saves-${process.pid}`)
  const { directory } = cluster
  context.cleanup(() => cluster.command('down', '--delete-data'))
  await cluster.start('--mine', 'all', '--runtime', runtime)
  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  context.cleanup(() => client.close())
  // No node has this label, so each new scheduler has work to do.
  const spec = { nodeSelector: { no: 'where' }, containers: [{ name: 'main', image: 'brain-and-muscle/demo:1' }] }
  await client.create<Pod>(resources.pods, { metadata: { namespace: 'default', name: 'waiting' }, spec })

  for (const { lab, component, file, symbol } of SAVES) {
    const secondsToFirstCall = async (act: () => unknown) => {
      const log = directory.logFile(component)
      const offset = statSync(log).size
      const startMs = performance.now()
      await act()
      while (!readFileSync(log).includes(`trace called labs/${file}:${symbol}`, offset)) {
        if (performance.now() - startMs > TIMEOUT_MS) throw new Error(`${component} has not called ${symbol}.`)
        await sleep(10, undefined, { signal: context.signal })
      }
      return (performance.now() - startMs) / 1000
    }
    const what = `lab ${lab}, save to first call`
    await context.row(what, async () => {
      for (let run = 0; run < (context.quick ? 1 : 3); run++) {
        const save = () => cluster.saveWithLine(`labs/${file}`, symbol, `// Run ${run}`)
        context.measured({ what, unit: 's', value: await secondsToFirstCall(save) })
        await cluster.says(LABS_THAT_STORE.includes(lab) ? /your new code/ : /^Step |passes its tests/m)
        // The process of the tests needs a moment to end.
        await sleep(1_000)
        const restart = () => sendComponentRequest(readState(directory)?.controlSocket, 'reload', component)
        context.measured({ what, unit: 's', value: await secondsToFirstCall(restart), by: 'a bare restart' })
      }
    })
  }
}

/** A save in lab 1 or 2 waits for the tests of all begun steps that use its file. Here, the lab's core is written. */
function writeCores(root: string): void {
  for (const lab of readCatalog(root).filter(({ number }) => LABS_THAT_STORE.includes(number))) {
    for (const file of coreSteps(lab).flatMap(({ files }) => files)) {
      cpSync(join(root, 'solutions', lab.name, file), join(root, 'labs', lab.name, 'src', file))
    }
  }
}
