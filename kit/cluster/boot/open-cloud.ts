/** What `--cloud` needs besides the cloud controller manager: the load balancers' image, and their ports on localhost. */
import { once } from 'node:events'
import { appendFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { createApiClient } from '#kit/client/api-client.ts'
import { type Connect, LocalhostListeners } from '../cloud/localhost-listeners.ts'
import { startLocalhostRelay } from '../cloud/localhost-relay.ts'
import { BALANCER_IMAGE } from '../images/balancer-image.ts'
import { ensureDerivedImage } from '../images/derived-image.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { connectionOf } from '../programs/api-server-connection.ts'
import type { Boot } from './boot-context.ts'
import type { HostContainer } from './host-container.ts'

/** @param host absent if the cluster's network is on this machine */
export async function openCloud(boot: Boot, layout: ClusterLayout, host?: HostContainer): Promise<void> {
  const { docker, directory, steps } = boot
  await ensureDerivedImage(docker, BALANCER_IMAGE)
  const program = 'cloud-controller-manager'
  const client = createApiClient(connectionOf(directory.kubeconfigOf(program)), 'localhost-relay')
  const log = (line: string): void => {
    appendFile(directory.logFile(program), `${new Date().toISOString()} ${line}\n`).catch(() => {})
  }
  const relay = startLocalhostRelay({
    client,
    docker,
    clusterName: layout.dockerName!,
    listeners: new LocalhostListeners(directory, host?.connect ?? connectFromHere, log),
    onProblem: (message) => log(`The ports on localhost do not follow the load balancers: ${message}`),
  })
  steps.onStop(() => relay.stop().then(() => client.close()))
}

const connectFromHere: Connect = async (host, port) => {
  const socket = connect({ host, port, allowHalfOpen: true, noDelay: true })
  await once(socket, 'connect')
  return socket
}
