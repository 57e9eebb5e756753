/**
 * A member tries its ports before it takes its data over, because the takeover ends the earlier writer. So a second
 * process of a running member fails without harming the first one.
 */
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'

/** Throws if a port is taken. Otherwise, it keeps the ports until the returned function is called. */
export async function holdPorts(urls: readonly string[]): Promise<() => void> {
  const servers: Server[] = []
  const release = () => {
    for (const server of servers.splice(0)) server.close()
  }
  try {
    for (const url of urls) {
      const { hostname, port } = new URL(url)
      const server = createServer((socket) => socket.destroy())
      await once(server.listen({ host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) }), 'listening')
      servers.push(server)
    }
  } catch (error) {
    release()
    throw error
  }
  return release
}
