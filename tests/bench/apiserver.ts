/**
 * The API server over TLS, with authentication and authorization as in a cluster: on our etcd, then on the real one.
 *
 * If the real kube-apiserver is installed, it is measured in turns with ours, each with a real etcd of its own. Otherwise, its figures are
 * recordings.
 */
import { request as httpsRequest } from 'node:https'
import type { CustomResourceDefinition, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { type Load, measureFanOut, measureRate, type Operate, type Server } from './load.ts'
import { connectPool, type RequestPool } from './request-pool.ts'
import { type ControlPlane, createStand, type RealProgram, realVersion, startControlPlane } from './stand.ts'

const FULL = {
  rounds: 3,
  firstWrites: 3_000,
  pods: [2_000, 10_000],
  watchers: [100, 1_000],
  updates: [200, 40],
} as const
const QUICK = { rounds: 1, firstWrites: 1_000, pods: [200, 1_000], watchers: [20, 100], updates: [50, 10] } as const
const MAX_CLIENTS = 32
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const PODS = '/api/v1/namespaces/default/pods'

export const apiserver: Benchmark = {
  name: 'apiserver',
  labs: [1, 2],
  about:
    'Our API server over TLS, on our etcd and on the real one: create, get, list, watch, patch, delete, and memory',

  async run(context) {
    const programs = await createStand(context)
    const measure = async (real: readonly RealProgram[], where: string, by?: string) => {
      await context.row(`${by ?? 'our API server'}${where}`, async () => {
        const plane = await startControlPlane(context, programs, { real })
        await measureServer(context, plane, { where, by, cpuSeconds: () => plane.cpuSeconds('kube-apiserver') })
        plane.assertUnharmed()
        await plane.stop()
      })
    }
    await measure([], ', on our etcd')
    const etcd = realVersion('etcd')
    if (!etcd) return context.note('The real etcd is not installed: only ours was used.')
    const version = realVersion('kube-apiserver')
    const { rounds } = context.quick ? QUICK : FULL
    for (let round = 0; round < (version ? rounds : 1); round++) {
      await measure(['etcd'], `, on etcd ${etcd}`)
      if (version) await measure(['etcd', 'kube-apiserver'], `, on etcd ${etcd}`, `Kubernetes ${version}`)
    }
  },
}

async function measureServer(context: BenchContext, plane: ControlPlane, server: Server): Promise<void> {
  const { firstWrites, pods, watchers, updates } = context.quick ? QUICK : FULL
  const pool = await connectPool(plane.connection, MAX_CLIENTS)
  context.cleanup(() => pool.close())
  const rate = (load: Load) => measureRate(context, server, load)
  const measureMemory = (when: string) => {
    const what = `memory ${when}${server.where}`
    context.measured({ what, unit: 'MB', by: server.by, value: plane.memoryMB('kube-apiserver') })
  }
  measureMemory('at rest')

  const names: string[] = []
  const create = createConfigMap(pool, names)
  const get: Operate = (client) => pool.send(client, 'GET', `${CONFIG_MAPS}/${names[client]}`)
  // Every client patches its own object, so no two patches conflict.
  const patch = patchLabels(pool, (client) => `${CONFIG_MAPS}/${names[client]}`)
  const remove: Operate = (client) => pool.send(client, 'DELETE', `${CONFIG_MAPS}/${names.pop()}`)
  // A server that has just started runs code that its compiler has hardly seen.
  const first = `create the first ${firstWrites.toLocaleString('en')} ConfigMaps`
  await rate({ what: first, clients: 32, operations: firstWrites, operate: create })
  for (const clients of [1, 32]) await rate({ what: 'create ConfigMap', clients, operate: create })
  for (const clients of [1, 32]) await rate({ what: 'get ConfigMap', clients, operate: get })
  for (const clients of [1, 16]) await rate({ what: 'merge-patch ConfigMap', clients, operate: patch })
  await rate({ what: 'delete ConfigMap', clients: 1, operations: firstWrites / 10, operate: remove })
  await rate({ what: 'delete ConfigMap', clients: 32, operations: firstWrites / 2, operate: remove })

  let created = 0
  const createPod: Operate = (client) => pool.send(client, 'POST', PODS, podNumber(created++))
  for (const [at, total] of pods.entries()) {
    const operations = total - created
    const what = `create ${operations.toLocaleString('en')} pods`
    await rate({ what, clients: 32, operations, operate: createPod })
    await measureList(context, server, pool, `list ${total.toLocaleString('en')} pods`, PODS, total)
    await watchConfigMaps(context, server, plane, pool, watchers[at]!, updates[at]!)
  }
  let read = 0
  const getPod: Operate = (client) => pool.send(client, 'GET', `${PODS}/pod-${read++ % created}`)
  await rate({ what: 'get pod', clients: 32, operate: getPod })
  const selected = created / 100
  const all = created.toLocaleString('en')
  const selector = `${PODS}?labelSelector=rare%3Dyes`
  await measureList(context, server, pool, `list ${selected} of ${all} pods by a label`, selector, selected)
  measureMemory(`with ${all} pods`)
  await context.row('custom resources', () => measureCustomResources(context, server, plane, pool, created))
  pool.close()
}

/** About 1 KiB, as many real ones. */
function createConfigMap(pool: RequestPool, names: string[]): Operate {
  const data = { 'settings.conf': 'key = value\n'.repeat(80) }
  let count = 0
  return async (client) => {
    const name = `bench-${count++}`
    await pool.send(client, 'POST', CONFIG_MAPS, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })
    names.push(name)
  }
}

function patchLabels(pool: RequestPool, pathOf: (client: number) => string): Operate {
  let count = 0
  return (client) => pool.send(client, 'PATCH', pathOf(client), { metadata: { labels: { round: `${count++}` } } })
}

/** One in a hundred is labelled `rare=yes`. The pods are bound, ten to each node, but there are no kubelets. */
function podNumber(number: number): Pod {
  const container = {
    name: 'main',
    image: 'brain-and-muscle/demo:1',
    env: [{ name: 'MODE', value: 'bench' }],
    ports: [{ containerPort: 8080 }],
    resources: { requests: { cpu: '10m', memory: '16Mi' } },
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod-${number}`, labels: { app: 'bench', ...(number % 100 === 0 && { rare: 'yes' }) } },
    spec: { nodeName: `node-${number % 1_000}`, containers: [container] },
  }
}

/** How long one client waits for a list. */
async function measureList(
  context: BenchContext,
  server: Server,
  pool: RequestPool,
  what: string,
  path: string,
  expected: number,
): Promise<void> {
  await context.row(`${what}${server.where}`, async () => {
    for (let round = 0; round < (context.quick ? 3 : 15); round++) {
      const startMs = performance.now()
      const answer = await pool.send(0, 'GET', path)
      const value = performance.now() - startMs
      const seen = answer.toString('latin1').split('"uid":').length - 1
      if (seen !== expected) throw new Error(`There are ${seen} objects instead of ${expected}.`)
      context.measured({ what: `${what}${server.where}`, unit: 'ms', by: server.by, value })
    }
  })
}

async function watchConfigMaps(
  context: BenchContext,
  server: Server,
  { client, connection }: ControlPlane,
  pool: RequestPool,
  watchers: number,
  updates: number,
): Promise<void> {
  const name = `watched-by-${watchers}`
  const { metadata } = await client.create(resources.configMaps, { metadata: { namespace: 'default', name } })
  const query = `watch=true&fieldSelector=metadata.name%3D${name}&resourceVersion=${metadata.resourceVersion}`
  const update = patchLabels(pool, () => `${CONFIG_MAPS}/${name}`)
  const watch = (_: number, onEvents: (count: number) => void, signal: AbortSignal) =>
    openWatch(connection, `${CONFIG_MAPS}?${query}`, onEvents, signal)
  await measureFanOut(context, server, { watchers, updates, update, watch })
}

/** Resolves when the watch is open. An event is a line. */
function openWatch(
  { server, certificateAuthority: ca, clientCertificate: cert, clientKey: key }: Connection,
  path: string,
  onEvents: (count: number) => void,
  signal: AbortSignal,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = httpsRequest(`${server}${path}`, { ca, cert, key, agent: false }, (response) => {
      if (response.statusCode !== 200) return reject(new Error(`the watch was answered with ${response.statusCode}`))
      response.on('data', (chunk: Buffer) => {
        let events = 0
        for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, at + 1)) events++
        onEvents(events)
      })
      response.on('error', () => {})
      resolve()
    })
    request.on('error', reject)
    signal.addEventListener('abort', () => request.destroy(), { once: true })
    request.end()
  })
}

const GROUP = 'bench.example.com'
const WIDGETS = `/apis/${GROUP}/v1/namespaces/default/widgets`
const PAGE = 500

const part = {
  type: 'object',
  properties: { name: { type: 'string', pattern: '^[a-z0-9-]+$' }, weight: { type: 'number' } },
}
const spec = {
  type: 'object',
  required: ['size'],
  properties: {
    size: { type: 'integer', minimum: 1 },
    color: { type: 'string', enum: ['red', 'green'], default: 'red' },
    parts: { type: 'array', items: part },
  },
}
const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
const definition: CustomResourceDefinition = {
  metadata: { name: `widgets.${GROUP}` },
  spec: {
    group: GROUP,
    scope: 'Namespaced',
    names: { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
}

const widget = (name: string) => ({
  apiVersion: `${GROUP}/v1`,
  kind: 'Widget',
  metadata: { name, labels: { app: 'bench' } },
  spec: { size: 3, parts: [{ name: 'wheel', weight: 1.5 }, { name: 'axle' }] },
})

/** The same requests as for ConfigMaps, and many objects in pages. */
async function measureCustomResources(
  context: BenchContext,
  server: Server,
  { client, untilAnswers }: ControlPlane,
  pool: RequestPool,
  objects: number,
): Promise<void> {
  await client.create(resources.customResourceDefinitions, definition)
  // The definition is established before every part of the server knows the kind.
  await untilAnswers(() => pool.send(0, 'POST', `${WIDGETS}?dryRun=All`, widget('try')))
  let [created, read] = [0, 0]
  const create: Operate = (client) => pool.send(client, 'POST', WIDGETS, widget(`w-${created++}`))
  const get: Operate = (client) => pool.send(client, 'GET', `${WIDGETS}/w-${read++ % objects}`)
  const patch = patchLabels(pool, (client) => `${WIDGETS}/w-${client}`)
  const many = `${objects.toLocaleString('en')} custom objects`
  await measureRate(context, server, { what: `create ${many}`, clients: 32, operations: objects, operate: create })
  await measureRate(context, server, { what: 'get custom object', clients: 32, operate: get })
  await measureRate(context, server, { what: 'merge-patch custom object', clients: 16, operate: patch })

  const what = `a page of ${PAGE} of ${many}${server.where}`
  for (let token: string | undefined = ''; token !== undefined;) {
    context.signal.throwIfAborted()
    const startMs = performance.now()
    const page: Buffer = await pool.send(0, 'GET', `${WIDGETS}?limit=${PAGE}&continue=${encodeURIComponent(token)}`)
    context.measured({ what, unit: 'ms', by: server.by, value: performance.now() - startMs })
    token = /"continue":"([^"]+)"/.exec(page.toString('latin1'))?.[1]
  }
}
