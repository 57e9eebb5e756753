/**
 * The program of the load balancers, as a process on this machine. Its nodes are servers on 127.0.0.2 and 127.0.0.3.
 *
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { BalancerSpec } from '#controllers/given/cloud/provider.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { eventually, until } from '#testing/eventually.ts'
import { skipWithout } from '#testing/tools.ts'

const NODES = ['127.0.0.2', '127.0.0.3'] as const
const HOST = '127.0.0.9'
const MORTAL_NODE = '127.0.0.8'
/** While this process is suspended, its short queues fill up. Then its ports are silent, as those of a node without power. */
const MORTAL_PROGRAM = `
  const [host, nodePort, healthPort] = process.argv.slice(1)
  net.createServer((socket) => socket.on('error', () => {}).write('hello')).listen({ host, port: nodePort, backlog: 1 })
  http.createServer((_, response) => response.end()).listen({ host, port: healthPort, backlog: 1 }, () => console.log())`

describe('a load balancer', skipWithout(process.platform === 'linux' ? [] : ['Linux']), () => {
  const folder = mkdtempSync(join(tmpdir(), 'balancer-'))
  /** By node. Without a code, the health check gets no answer. */
  const codes = new Map<string, number>(NODES.map((node) => [node, 200]))
  const cleanUps: (() => unknown)[] = [() => rmSync(folder, { recursive: true })]
  let spec: BalancerSpec
  let port: number
  let unansweredChecks = 0

  beforeAll(async () => {
    port = await freePort([1, 2, 3])
    const listeners = [{ port, nodePort: port + 1 }]
    spec = { listeners, nodes: NODES, healthCheckPort: port + 2, sourceRanges: ['0.0.0.0/0'], isSticky: false }
    for (const node of NODES) {
      // It answers only when the client has closed its half of the connection.
      const pod = createServer({ allowHalfOpen: true }, (socket) =>
        socket
          .resume()
          .on('end', () => socket.end(node))
          .on('error', () => {}),
      )
      const health = createHttpServer((_, response) => {
        if (codes.has(node)) response.writeHead(codes.get(node)!).end()
        else unansweredChecks++
      })
      await once(pod.listen(port + 1, node), 'listening')
      await once(health.listen(port + 2, node), 'listening')
      cleanUps.push(() => [pod, health].map((server) => server.close()))
    }
    const program = join(import.meta.dirname, 'balancer/balancer.mjs')
    const child = spawn(process.execPath, [program, folder, '127.0.0.1'], { env: { HOST_ADDRESS: HOST } })
    cleanUps.push(() => child.kill())
  })
  afterAll(() => cleanUps.toReversed().map((cleanUp) => cleanUp()))

  async function send(content: string): Promise<void> {
    writeFileSync(join(folder, 'draft'), content)
    renameSync(join(folder, 'draft'), join(folder, 'next.json'))
    await until(() => !['next.json', 'taken.json'].some((name) => existsSync(join(folder, name))), 'it has the spec')
  }
  const configure = (changes: Partial<BalancerSpec> = {}) => send(JSON.stringify({ ...spec, ...changes }))
  const open = (localAddress = '127.0.0.1', to = port): Socket =>
    connect({ host: '127.0.0.1', port: to, localAddress }).on('error', () => {})
  const closed = (socket: Socket) => new Promise((resolve) => socket.resume().on('close', resolve))

  /** Waits until four connections in a row reach exactly these nodes. "" stands for a connection that fails. */
  function expectAnswers(expected: readonly string[], from?: string, to?: number): Promise<void> {
    return eventually(async () => {
      const answers = new Set<string>()
      for (let count = 0; count < 4; count++) answers.add(await text(open(from, to).end()).catch(() => ''))
      expect([...answers].sort()).toEqual(expected)
    })
  }

  it('takes the healthy nodes in turn, and all nodes if none is healthy', async () => {
    await configure()
    await expectAnswers(NODES)
    codes.set(NODES[0], 503)
    await expectAnswers([NODES[1]])
    codes.set(NODES[1], 503)
    await expectAnswers(NODES)
    for (const node of NODES) codes.set(node, 200)
  })

  it('keeps the connections of a node whose kube-proxy pauses, and prefers it to an unhealthy node', async () => {
    codes.set(NODES[1], 503)
    await configure()
    await expectAnswers([NODES[0]])
    const socket = open()
    await once(socket, 'connect')
    codes.delete(NODES[0])
    await until(() => unansweredChecks > 4, 'several checks have got no answer')
    expect(await text(open().end())).toBe(NODES[0])
    expect(await text(open().end())).toBe(NODES[0])
    codes.set(NODES[1], 200)
    await expectAnswers([NODES[1]])
    expect(await text(socket.end())).toBe(NODES[0])
    codes.set(NODES[0], 200)
  })

  it('accepts connections while all kube-proxies restart', async () => {
    await configure({ healthCheckPort: port + 3 })
    await expectAnswers(NODES)
  })

  it('closes the open connections of a node without power', async () => {
    const node = spawn(process.execPath, ['-e', MORTAL_PROGRAM, MORTAL_NODE, `${port + 1}`, `${port + 2}`])
    onTestFinished(() => void node.kill('SIGKILL'))
    await once(node.stdout, 'data')
    await configure({ nodes: [MORTAL_NODE] })
    const socket = open()
    await once(socket, 'data')
    node.kill('SIGSTOP')
    await closed(socket)
  })

  it('keeps a client on one node with session affinity', async () => {
    await configure({ isSticky: true })
    await expectAnswers([NODES[0]], '127.0.0.4')
    await expectAnswers([NODES[1]], '127.0.0.5')
  })

  it('admits only clients in the source ranges, and counts the host as 127.0.0.1', async () => {
    const earlier = open('127.0.0.4')
    await once(earlier, 'connect')
    await Promise.all([closed(earlier), configure({ sourceRanges: ['127.0.0.1/32', '127.0.0.6/31'] })])
    await expectAnswers([''], '127.0.0.4')
    for (const client of ['127.0.0.7', HOST]) await expectAnswers(NODES, client)
    await configure({ sourceRanges: [] })
    await expectAnswers([''], HOST)
  })

  it('follows a changed port, and survives a spec that was cut off', async () => {
    await configure({ listeners: [{ port: port + 3, nodePort: port + 1 }] })
    await send('{"listeners": [')
    await expectAnswers(NODES, undefined, port + 3)
    await expectAnswers([''])
    expect(JSON.parse(readFileSync(join(folder, 'spec.json'), 'utf8')).listeners[0].port).toBe(port + 3)
  })
})
