/**
 * The program of brain-and-muscle/balancer:1, a load balancer for TCP. It accepts a connection, opens another one to a
 * healthy node, and copies the bytes in both directions.
 *
 * The health check asks kube-proxy, but the rules in a node's kernel work without it. So a failed check only steers new
 * connections to the healthy nodes, if there are any. Open connections are closed only if the kernel is silent, too.
 *
 * Its arguments are a folder and the address to listen on. To change what it does, put a `BalancerSpec` into the folder
 * as `next.json`. The program renames the file to `taken.json`, and to `spec.json` when it is in effect. The variable
 * HOST_ADDRESS has the address from which the user's machine connects.
 */
import { once } from 'node:events'
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { get } from 'node:http'
import { BlockList, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/**
 * @typedef {import('#controllers/given/cloud/provider.ts').BalancerSpec} BalancerSpec
 * @typedef {import('node:net').Socket} Socket
 * @typedef {'passed' | 'failed' | 'unanswered' | 'silent'} CheckResult
 *   `unanswered`: kube-proxy is paused or restarts. `silent`: the node neither accepts nor refuses a connection.
 * @typedef {{ result: CheckResult, lastAnswer?: CheckResult | undefined, silentChecks: number }} Health
 */

const CHECK_EVERY_MS = 1_000
const CHECK_TIMEOUT_MS = 1_000
const CONNECT_TIMEOUT_MS = 5_000
const LOOK_EVERY_MS = 100
const MAX_CONNECTIONS = 1_024
/** After so many silent checks in a row, a node counts as switched off. */
const SILENT_CHECKS_OF_LOST_NODE = 3
const WORDS = {
  passed: 'is healthy',
  failed: 'is unhealthy',
  unanswered: 'is running, but does not answer the health check',
  silent: 'does not answer',
}

const [folder = '.', listenAddress = '127.0.0.1'] = process.argv.slice(2)
const specFile = join(folder, 'spec.json')
const nextFile = join(folder, 'next.json')
const takenFile = join(folder, 'taken.json')

/** @type {BalancerSpec} */
let spec = { listeners: [], nodes: [], healthCheckPort: 0, sourceRanges: [], isSticky: false }
let allowed = new BlockList()
let turn = 0
let wasFull = false
/** @type {Map<number, import('node:net').Server>} By port. */
const servers = new Map()
/** @type {Map<string, Health>} By node. */
const health = new Map()
/** @type {Map<Socket, string>} The node of each open connection. */
const connections = new Map()

process.on('SIGTERM', () => process.exit(0))
// A container that was restarted continues with what it has done before.
if (existsSync(specFile)) await apply(JSON.parse(readFileSync(specFile, 'utf8')))
await Promise.all([followSpec(), keepChecking()])

async function followSpec() {
  for (; ; await sleep(LOOK_EVERY_MS)) {
    if (existsSync(nextFile)) renameSync(nextFile, takenFile)
    if (!existsSync(takenFile)) continue
    try {
      const next = JSON.parse(readFileSync(takenFile, 'utf8'))
      // If the next one is applied only in part, the old one is not in effect either.
      rmSync(specFile, { force: true })
      await apply(next)
      renameSync(takenFile, specFile)
    } catch (error) {
      console.error(`The new spec is not in effect: ${error}`)
      rmSync(takenFile)
    }
  }
}

/** @param {BalancerSpec} next */
async function apply(next) {
  spec = next
  allowed = new BlockList()
  for (const range of spec.sourceRanges) {
    const [network = '', length] = range.split('/')
    allowed.addSubnet(network, Number(length))
  }
  for (const client of connections.keys()) if (!mayConnect(client)) client.destroy()
  for (const node of health.keys()) if (!spec.nodes.includes(node)) health.delete(node)
  await checkNodes()
  for (const [port, server] of servers) {
    if (spec.listeners.some((listener) => listener.port === port)) continue
    server.close()
    servers.delete(port)
  }
  for (const { port } of spec.listeners) if (!servers.has(port)) await listen(port)
  const routes = spec.listeners.map(({ port, nodePort }) => `port ${port} to node port ${nodePort}`)
  console.log(`Forwarding ${routes.join(', ')}. Checking the nodes on port ${spec.healthCheckPort}.`)
}

/** @param {number} port */
async function listen(port) {
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => forward(client, port))
  await once(server.listen(port, listenAddress), 'listening')
  servers.set(port, server)
}

/**
 * A connection that fails is not tried again on another node, so that one can see what the health check is good for.
 *
 * @param {Socket} client
 * @param {number} port
 */
function forward(client, port) {
  const listener = spec.listeners.find((each) => each.port === port)
  const node = mayConnect(client) && hasRoom() ? pickNode(client) : undefined
  if (!listener || !node) return void client.destroy()
  const backend = connect({ host: node, port: listener.nodePort, allowHalfOpen: true, noDelay: true })
  const timer = setTimeout(() => client.destroy(), CONNECT_TIMEOUT_MS)
  connections.set(client, node)
  backend.on('connect', () => clearTimeout(timer))
  backend.on('error', () => client.destroy())
  client.on('error', () => {})
  client.on('close', () => {
    clearTimeout(timer)
    connections.delete(client)
    // After an orderly end, the client's last bytes may still be on their way to the node.
    if (!client.readableEnded || !client.writableFinished) backend.destroy()
  })
  client.pipe(backend).pipe(client)
}

function hasRoom() {
  const isFull = connections.size >= MAX_CONNECTIONS
  if (isFull && !wasFull) console.log(`New connections are closed, because ${MAX_CONNECTIONS} are open.`)
  wasFull = isFull
  return !isFull
}

/**
 * The user's machine also counts as 127.0.0.1, because that is the address of its browser.
 *
 * @param {Socket} client
 */
function mayConnect({ remoteAddress }) {
  if (remoteAddress === undefined) return false
  return allowed.check(remoteAddress) || (remoteAddress === process.env.HOST_ADDRESS && allowed.check('127.0.0.1'))
}

/** @param {Socket} client */
function pickNode({ remoteAddress = '' }) {
  const nodes = bestNodes()
  const number = spec.isSticky ? Number(remoteAddress.split('.').at(-1)) : turn++
  return nodes[number % nodes.length]
}

/** The healthy nodes. If there are none, a node that may work is better than a connection that certainly fails. */
function bestNodes() {
  /** @type {((health: Health) => boolean)[]} */
  const preferences = [
    ({ result }) => result === 'passed',
    // With the traffic policy Local, only these nodes have a pod.
    ({ result, lastAnswer }) => result === 'unanswered' && lastAnswer === 'passed',
    ({ result }) => result !== 'silent',
    ({ silentChecks }) => silentChecks < SILENT_CHECKS_OF_LOST_NODE,
  ]
  for (const isGoodEnough of preferences) {
    const nodes = spec.nodes.filter((node) => {
      const known = health.get(node)
      return known && isGoodEnough(known)
    })
    if (nodes.length > 0) return nodes
  }
  return []
}

async function keepChecking() {
  while (true) await Promise.all([checkNodes(), sleep(CHECK_EVERY_MS)])
}

async function checkNodes() {
  const checked = spec
  const checks = checked.nodes.map(async (node) => {
    const result = await check(node, checked)
    if (checked === spec) noteResult(node, result)
  })
  await Promise.all(checks)
}

/**
 * @param {string} node
 * @param {CheckResult} result
 */
function noteResult(node, result) {
  const before = health.get(node)
  const lastAnswer = result === 'passed' || result === 'failed' ? result : before?.lastAnswer
  const silentChecks = result === 'silent' ? (before?.silentChecks ?? 0) + 1 : 0
  health.set(node, { result, lastAnswer, silentChecks })
  if (result !== before?.result) console.log(`Node ${node} ${WORDS[result]}.`)
  if (silentChecks < SILENT_CHECKS_OF_LOST_NODE) return
  // A node that has lost power never closes its connections.
  for (const [client, its] of connections) if (its === node) client.destroy()
}

/**
 * @param {string} node
 * @param {BalancerSpec} spec
 * @returns {Promise<CheckResult>}
 */
async function check(node, { healthCheckPort, listeners: [listener] }) {
  const result = await askKubeProxy(node, healthCheckPort)
  // After a long pause of kube-proxy, its queue of connections is full, and the kernel ignores further ones.
  return result === 'silent' && listener && (await isReachable(node, listener.nodePort)) ? 'unanswered' : result
}

/**
 * @param {string} host
 * @param {number} port
 * @returns {Promise<CheckResult>}
 */
function askKubeProxy(host, port) {
  return new Promise((resolve) => {
    let hasConnected = false
    const options = { host, port, path: '/healthz', agent: false, signal: AbortSignal.timeout(CHECK_TIMEOUT_MS) }
    const request = get(options, (answer) => resolve(answer.resume().statusCode === 200 ? 'passed' : 'failed'))
    request.on('socket', (socket) =>
      socket.on('connect', () => {
        hasConnected = true
      }),
    )
    request.on('error', (error) => resolve(hasConnected || isRefusal(error) ? 'unanswered' : 'silent'))
  })
}

/**
 * @param {string} host
 * @param {number} port
 */
async function isReachable(host, port) {
  const socket = connect({ host, port, signal: AbortSignal.timeout(CHECK_TIMEOUT_MS) })
  const answered = await once(socket, 'connect').then(() => true, isRefusal)
  socket.destroy()
  return answered
}

/** @param {NodeJS.ErrnoException} error */
function isRefusal({ code }) {
  return code === 'ECONNREFUSED' || code === 'ECONNRESET'
}
