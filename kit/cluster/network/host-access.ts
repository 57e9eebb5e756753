/** The control plane listens on the gateway of the cluster's bridge, so it can run only where that address is. */
import { createServer } from 'node:net'

/** Whether a program here can listen on the address. */
export function isAddressHere(address: string): Promise<boolean> {
  const server = createServer((socket) => socket.destroy())
  return new Promise((resolve) => {
    server.once('error', () => resolve(false))
    server.listen(0, address, () => server.close(() => resolve(true)))
  })
}
