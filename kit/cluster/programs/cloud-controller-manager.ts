/** Process entry: the part of lab 4 that stands for a cloud provider, against the API server of a kubeconfig. */
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { createLog } from '#kit/contracts/log.ts'
import { connectionOf } from './api-server-connection.ts'
import { leaseIdentity, parseFlags, REQUIRED, runAsProgram, type StartProgram } from './program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseFlags(
    argv,
    'cloud-controller-manager',
    'Writes the addresses of the nodes into Services of type LoadBalancer.',
    {
      'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
      'leader-elect [bool]': ['run only while holding the Lease kube-system/cloud-controller-manager', 'true'],
    },
  )
  const client = createApiClient(connectionOf(flags.kubeconfig), 'cloud-controller-manager')
  const running = await startCloudControllerManager({
    client,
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

runAsProgram(import.meta.url, 'cloud-controller-manager', start)
