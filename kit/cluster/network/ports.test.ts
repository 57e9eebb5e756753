import { once } from 'node:events'
import { type AddressInfo, createServer, type ListenOptions, Server } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { obstacleTo } from './ports.ts'

/** As on macOS and Windows, listeners collide only if they name the same address. Each gets a loopback address of its own. */
function imitateOtherSystem(): void {
  const listen = Server.prototype.listen as (options: ListenOptions, done?: () => void) => Server
  const standIns: Record<string, string> = { '::': '127.0.0.2', '0.0.0.0': '127.0.0.3' }
  function listenOnStandIn(this: Server, { host = '::', ...options }: ListenOptions, done?: () => void): Server {
    return listen.call(this, { ...options, host: standIns[host] ?? host }, done)
  }
  const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(listenOnStandIn as never)
  onTestFinished(() => spy.mockRestore())
}

it.runIf(process.platform === 'linux').each(['127.0.0.1', '0.0.0.0', '::'])(
  'a port is not free if a neighbour listens on %s',
  async (host) => {
    imitateOtherSystem()
    const neighbour = createServer().listen({ host, port: 0 })
    onTestFinished(() => void neighbour.close())
    await once(neighbour, 'listening')
    expect(await obstacleTo((neighbour.address() as AddressInfo).port)).toBe('EADDRINUSE')
  },
)
