/** Process entry: the scheduler against the API server of a kubeconfig, ours or a real one. */
import { runAsLeader } from '#controllers/given/leader-election/elector.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { createLog } from '#kit/contracts/log.ts'
import { loadSchedulerConfiguration } from '#scheduler/given/configuration/scheduler-configuration.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import { connectionOf } from './api-server-connection.ts'
import { leaseIdentity, parseFlags, runAsProgram, type StartProgram } from './program.ts'

/** Thousands of pods may be bound at once. More connections would only cost both ends time and memory. */
const MAX_CONNECTIONS = 32

export const start: StartProgram = async (argv) => {
  const flags = parseFlags(argv, 'kube-scheduler', 'Assigns pods to nodes.', {
    'kubeconfig <path>': 'kubeconfig for the API server',
    'leader-elect [bool]': 'run only while holding the Lease kube-system/kube-scheduler',
    'config <path>': 'KubeSchedulerConfiguration with profiles; flags override it',
  })
  const configuration = flags.config ? loadSchedulerConfiguration(flags.config) : undefined
  const kubeconfig = flags.kubeconfig ?? configuration?.kubeconfig
  if (!kubeconfig) throw new Error('--kubeconfig is missing. It says how to reach the API server.')

  const log = createLog('kube-scheduler')
  const connection = connectionOf(kubeconfig)
  const client = createApiClient(connection, 'kube-scheduler', MAX_CONNECTIONS)
  // The Lease is renewed over a connection of its own: it must not wait behind thousands of bindings.
  const leaseClient = createApiClient(connection, 'kube-scheduler')
  const options = { client, log, ...configuration }
  const isElected = String(flags.leaderElect ?? configuration?.leaderElect) === 'true'
  const scheduler = isElected
    ? runAsLeader({
        component: 'kube-scheduler',
        identity: leaseIdentity(),
        client: leaseClient,
        clock: systemClock,
        log,
        lead: () => startScheduler(options),
      })
    : await startScheduler(options)
  return {
    async stop() {
      await scheduler.stop()
      client.close()
      leaseClient.close()
    },
  }
}

runAsProgram(import.meta.url, 'kube-scheduler', start)
