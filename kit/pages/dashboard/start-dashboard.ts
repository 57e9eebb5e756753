/** Puts the dashboard together: a client of the API server, what it sees, the page, and the server for the page. */
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { journeyOf } from '../journey/journey-of.ts'
import { renderJourney } from '../journey/render-journey.ts'
import { answerPage, REMOTE_JOURNEY } from './answer-page.ts'
import { localProcesses } from './local-processes.ts'
import { renderDashboard } from './render-page.ts'
import { type DashboardServer, startDashboardServer } from './server.ts'
import { watchCluster } from './watch-cluster.ts'

export interface StartOptions {
  readonly name: string
  readonly kubeconfig: string
  /** If the cluster runs on this machine: its components can then be seen and killed. */
  readonly directory?: ClusterDirectory | undefined
  readonly port: number
}

export async function startDashboard({ name, kubeconfig, directory, port }: StartOptions): Promise<DashboardServer> {
  const page = renderDashboard(name)
  const client = createApiClient(loadKubeconfig(kubeconfig), 'dashboard')
  const processes = directory && localProcesses(directory)
  const cluster = watchCluster(client, name, processes)
  const server = await startDashboardServer({
    port,
    page,
    view: cluster.view,
    onChange: cluster.onChange,
    answer: (request) => answerPage(request, client, processes),
    journey(namespace, pod) {
      if (!directory) throw new Error(REMOTE_JOURNEY)
      return renderJourney(`${namespace}/${pod}`, journeyOf(directory, namespace, pod))
    },
  }).catch((error) => {
    // The watches would keep the process alive.
    cluster.stop()
    client.close()
    throw error
  })
  return {
    address: server.address,
    async stop() {
      cluster.stop()
      await server.stop()
      client.close()
    },
  }
}
