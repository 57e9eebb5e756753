/**
 * Whether this machine and the cluster's containers can talk to each other over the bridge.
 *
 * The control plane runs on this machine and listens on the bridge's gateway. That needs a firewall that lets containers in.
 * This is found out here, before anything waits for the other side.
 */
import { createServer, type Server } from 'node:net'
import type Dockerode from 'dockerode'
import { execInContainer } from './container-exec.ts'

/** Whether a program here can listen on the address. */
export async function isAddressHere(address: string): Promise<boolean> {
  const server = await listenOn(address)
  server?.close()
  return server !== undefined
}

const FIREWALL_TIMEOUT_SECONDS = 3
/** An image made without busybox may lack `nc`. Then nothing is known against the firewall. */
const COMMAND_NOT_FOUND = 127

/** Whether a program in the container reaches one on this machine. Undefined if that cannot be tried. */
export async function containerReachesHost(
  docker: Dockerode,
  container: string,
  gateway: string,
): Promise<boolean | undefined> {
  const server = await listenOn(gateway)
  if (!server) return false
  const reached = new Promise<boolean>((resolve) => server.once('connection', () => resolve(true)))
  const { port } = server.address() as { port: number }
  // The connection is seen here, not there.
  const call = `nc -w ${FIREWALL_TIMEOUT_SECONDS} ${gateway} ${port} </dev/null`
  const gaveUp = execInContainer(docker, container, ['sh', '-c', call]).then(
    async ({ exitCode }) => {
      // On a busy machine, the connection and the end of the call may be noticed together.
      await new Promise(setImmediate)
      return exitCode === COMMAND_NOT_FOUND ? undefined : false
    },
    () => undefined,
  )
  try {
    return await Promise.race([reached, gaveUp])
  } finally {
    server.close()
  }
}

/** The warning if it does not. @param subnet the cluster's addresses */
export function firewallWarning(subnet = '10.244.0.0/16'): string {
  return (
    'A firewall on this machine drops packets from containers. So pods cannot reach the API server, and "kubectl logs" ' +
    'and "kubectl exec" do not work. ' +
    `Allow these packets: sudo ufw allow from ${subnet} (or the same in another firewall).`
  )
}

async function listenOn(address: string): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy())
  return new Promise((resolve) => {
    server.once('error', () => resolve(undefined))
    server.listen(0, address, () => resolve(server))
  })
}
