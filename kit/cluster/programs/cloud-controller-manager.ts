/** Process entry: the controllers of lab 4 that depend on a cloud provider, against the API server of a kubeconfig. */

import type { LoadBalancerProvider } from '#controllers/given/cloud/provider.ts'
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { createLog } from '#kit/contracts/log.ts'
import { connectionOf } from './api-server-connection.ts'
import { leaseIdentity, parseFlags, REQUIRED, runAsProgram, type StartProgram } from './program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseFlags(argv, 'cloud-controller-manager', 'Gives Services of type LoadBalancer their addresses.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'leader-elect [bool]': ['run only while holding the Lease kube-system/cloud-controller-manager', 'true'],
    'cloud-provider <name>': [
      'docker starts a container for each load balancer; none writes the addresses of the nodes',
      'none',
      ['none', 'docker'],
    ],
    'cluster-name <name>': "for docker: the cluster's name at the engine",
    'gateway <ip>': "for docker: the address of the cluster's host on the cluster's network",
  })
  const provider = flags.cloudProvider === 'docker' ? await dockerProvider(flags.clusterName, flags.gateway) : undefined
  const client = createApiClient(connectionOf(flags.kubeconfig), 'cloud-controller-manager')
  const running = await startCloudControllerManager({
    client,
    provider,
    log: createLog('cloud-controller-manager'),
    identity: leaseIdentity(),
    leaderElect: flags.leaderElect === 'true',
  })
  return {
    async stop() {
      await running.stop()
      client.close()
    },
  }
}

/** The client of Docker is loaded only here, so that a start without it takes no longer. */
async function dockerProvider(clusterName?: string, gateway?: string): Promise<LoadBalancerProvider> {
  if (!clusterName || !gateway) throw new Error('--cloud-provider docker needs --cluster-name and --gateway.')
  const { createDockerProvider } = await import('../cloud/docker-provider.ts')
  return createDockerProvider({ clusterName, gateway })
}

runAsProgram(import.meta.url, 'cloud-controller-manager', start)
