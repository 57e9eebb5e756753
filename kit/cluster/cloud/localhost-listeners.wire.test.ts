import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, writeJsonFile } from '../data/cluster-directory.ts'
import { FreePorts, obstacleTo } from '../network/ports.ts'
import { LocalhostListeners, MAX_CONNECTIONS } from './localhost-listeners.ts'

/** Clusters in one folder, whose load balancers answer with their address and port. */
function createFolder({ keepsConnections = false } = {}) {
  const base = mkdtempSync(join(tmpdir(), 'localhost-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  const logged: string[] = []
  function start(name: string, apiServerPort = 6443): LocalhostListeners {
    const directory = clusterDirectory(name, base)
    mkdirSync(directory.root, { recursive: true })
    writeJsonFile(directory.layoutFile, { apiServerPort, network: { subnet: '' }, etcdMembers: [], nodes: [] })
    const listeners = new LocalhostListeners(
      directory,
      async (address, port) => {
        const balancer = new PassThrough()
        balancer.write(`${address}:${port}`)
        return keepsConnections ? balancer : balancer.end()
      },
      (line) => logged.push(line),
    )
    onTestFinished(() => listeners.stop())
    return listeners
  }
  const { root } = clusterDirectory('a', base)
  return { start, root, logged, freePortFrom: (first: number) => new FreePorts(root, []).prefer(undefined, first) }
}

const route = (key: string, port: number) => ({ key, port, address: '10.244.255.101' })

it("takes a Service's port from 8000 to 8999, and leads it to the load balancer", async () => {
  const { start, freePortFrom } = createFolder()
  const port = await freePortFrom(8700)
  const listeners = start('a')
  await listeners.update([route('shop', port)])
  expect(await text(connect(port, '127.0.0.1'))).toBe(`10.244.255.101:${port}`)
  await listeners.update([])
  expect(await obstacleTo(port)).toBeUndefined()
})

it('says once in the log that a port has reached its limit of connections', async () => {
  const { start, logged } = createFolder({ keepsConnections: true })
  const listeners = start('a')
  await listeners.update([route('shop', 80)])
  const port = listeners.portOf('shop')!
  const answers: string[] = []
  for (let count = 0; count < MAX_CONNECTIONS + 2; count++) {
    const client = connect({ port, host: '127.0.0.1', allowHalfOpen: true }).on('error', () => {})
    onTestFinished(() => void client.destroy())
    answers.push(
      await new Promise((resolve) => client.on('data', () => resolve('served')).on('end', () => resolve('closed'))),
    )
  }
  expect(answers.slice(-3)).toEqual(['served', 'closed', 'closed'])
  expect(logged).toEqual([expect.stringContaining(`localhost:${port} closes new connections`)])
})

it('chooses another port for one that is outside of that range, in use, or remembered by a cluster', async () => {
  const { start, freePortFrom } = createFolder()
  const used = await freePortFrom(8710)
  const server = createServer().listen(used, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const remembered = await freePortFrom(used + 1)
  const own = await freePortFrom(remembered + 1)
  start('stopped', remembered)
  const listeners = start('a', own)
  const routes = [80, 5432, 7999, 9000, used, remembered, own].map((port) => route(`shop:${port}`, port))
  await listeners.update(routes)
  for (const { key } of routes) expect(listeners.portOf(key), key).toBeGreaterThanOrEqual(18_000)
})

it('keeps a port while the load balancer is away, also against other Services and clusters', async () => {
  const { start, freePortFrom } = createFolder()
  const port = await freePortFrom(8720)
  const first = start('a')
  await first.update([route('shop', port), route('blog', 80)])
  const chosen = first.portOf('blog')
  first.stop()
  const other = start('b')
  await other.update([route('x', port), route('y', 80)])
  const second = start('a')
  await second.update([
    route('new', port),
    route('news', 80),
    { ...route('shop', port), address: undefined },
    route('blog', 80),
  ])
  expect(second.portOf('shop')).toBeUndefined()
  await second.update([route('shop', port), route('blog', 80)])
  expect([second.portOf('shop'), second.portOf('blog')]).toEqual([port, chosen])
})

it.each(['{"shop": 80', '{"shop": "80"}', 'null'])('starts with the damaged record %s', async (content) => {
  const { start, root } = createFolder()
  start('a')
  writeFileSync(join(root, 'localhost-ports.json'), content)
  const listeners = start('a')
  await listeners.update([route('shop', 80)])
  expect(listeners.portOf('shop')).toBeGreaterThanOrEqual(18_000)
})
