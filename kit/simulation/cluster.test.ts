/**
 * The simulated cluster: its faults, its journal, and that nothing but the seed and the moves decides a run.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { ConfigMap, Job, Lease, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import { applyManifest } from './apply-manifest.ts'
import { createCluster, type SimulatedCluster } from './cluster.ts'
import type { Fault } from './moves.ts'
import type { ClusterOptions } from './parts.ts'
import { CLIENT_PROGRAMS, type ComponentContext } from './programs.ts'

const { pods, configMaps } = resources
const example = (name: string) => readFileSync(new URL(`../examples/${name}.yaml`, import.meta.url), 'utf8')
const running = (cluster: SimulatedCluster) =>
  cluster.list<Pod>(pods).filter(({ metadata, status }) => status?.phase === 'Running' && !metadata.deletionTimestamp)
const QUIET = { nodes: 2, leaderElection: false }

async function withHello(options: ClusterOptions = QUIET): Promise<SimulatedCluster> {
  const cluster = await createCluster(options)
  await applyManifest(cluster, example('hello'))
  await cluster.client.delete(pods, { namespace: 'default', name: 'client' }, { gracePeriodSeconds: 0 })
  await cluster.run(3_000)
  return cluster
}

describe('a run', () => {
  it('is the same when its moves are played again in other pieces, and another with another seed', async () => {
    const first = await withHello({ seed: 7 })
    await first.play({ type: 'network', component: '*', faults: { delayMs: 200, lostAnswers: 0.2 } })
    await first.client.delete(pods, running(first)[0]!.metadata)
    for (let piece = 0; piece < 50; piece++) await first.run(97)
    const digests: string[] = []
    for (const seed of [7, 8]) {
      const again = await createCluster({ seed })
      for (const move of JSON.parse(JSON.stringify(first.moves))) await again.play(move)
      digests.push(again.journal.digest)
    }
    expect(digests.map((digest) => digest === first.journal.digest)).toEqual([true, false])
  })

  it('takes no simulated time to load a module', async () => {
    const cluster = await createCluster({ nodes: 0, leaderElection: false })
    const beforeMs = cluster.elapsedMs
    const spec = { signerName: 'kubernetes.io/kube-apiserver-client', request: 'AAAA', usages: ['client auth'] }
    const request = cluster.client.create(resources.certificateSigningRequests, { metadata: { name: 'ada' }, spec })
    await expect(request).rejects.toThrow('failed to parse CSR')
    expect(cluster.elapsedMs).toBe(beforeMs)
  })

  it('refuses a move that names no component, and does not record it', async () => {
    const cluster = await createCluster({ nodes: 0 })
    await expect(cluster.play({ type: 'crash', component: 'kubelet' })).rejects.toThrow(
      'There is no component kubelet.',
    )
    expect(cluster.moves).toEqual([])
  })
})

describe('the cluster', () => {
  it('becomes ready with more nodes than a controller has workers', async () => {
    expect((await createCluster({ nodes: 10 })).isReady).toBe(true)
  })

  it('tells why a pod runs', async () => {
    const { journal } = await withHello()
    const started = journal.writes.find(({ after }) => (after as Pod | undefined)?.status?.phase === 'Running')!
    const chain = journal
      .why(started)
      .map(({ by, controller, verb, resource }) => `${controller ?? by} ${verb} ${resource}`)
    expect(chain.slice(0, 4)).toEqual([
      'user create deployments',
      'deployment create replicasets',
      'replicaset create pods',
      'kube-scheduler update pods',
    ])
    expect(started.by).toMatch(/^kubelet-node/)
  })

  it('leads a connection through names, the rules of the proxy and policies', async () => {
    const cluster = await withHello()
    const ask = (host: string) => cluster.connect({ node: 'node-1' }, host, 80).outcome
    expect([ask('hello'), ask('hello.default.svc'), ask('nobody')]).toEqual(['connected', 'connected', 'unknown-host'])
    await applyManifest(cluster, example('deny-all'))
    await cluster.run(3_000)
    expect(
      cluster.connect(
        { node: 'node-1' },
        cluster.get<{ spec: { clusterIP: string } }>(resources.services, 'hello')!.spec.clusterIP,
        80,
      ).outcome,
    ).toBe('refused')
  })

  it('answers with tables and logs, and collects pods without their owner', async () => {
    const cluster = await withHello()
    const path = '/api/v1/namespaces/default/pods'
    const table = await cluster.client.raw('GET', path, undefined, 'application/json;as=Table;v=v1;g=meta.k8s.io')
    expect(table).toMatchObject({ kind: 'Table', rows: [{}, {}, {}] })
    await cluster.client.create<Pod>(pods, {
      metadata: { name: 'echo' },
      spec: { containers: [{ name: 'a', image: 'a', command: ['sh', '-c', 'echo hi; sleep 99'] }] },
    })
    await cluster.client.delete(resources.deployments, { namespace: 'default', name: 'hello' })
    expect(await cluster.runUntil(() => cluster.list(pods).length === 1 && running(cluster).length === 1)).toBe(true)
    expect(await cluster.client.raw('GET', `${path}/echo/log`)).toBe('hi\n')
    expect(cluster.errors).toEqual([])
  })

  it('runs a StatefulSet on volumes, and keeps three Jobs of a CronJob for an hour', async () => {
    const cluster = await createCluster({ ...QUIET, journalLimit: 20 })
    await applyManifest(cluster, `${example('stateful-set')}\n---\n${example('cron-job')}`)
    await cluster.run(210_000)
    const names = new Set<string>()
    for (let minute = 0; minute < 60; minute++) {
      await cluster.run(60_000)
      const jobs = cluster.list<Job>(resources.jobs)
      expect(jobs.map(({ status }) => status?.succeeded)).toEqual([1, 1, 1])
      names.add(jobs.at(-1)!.metadata.name)
    }
    expect(names.size).toBe(60)
    expect(cluster.list(pods)).toHaveLength(2 + 3)
    expect(running(cluster).map(({ metadata }) => metadata.name)).toEqual(['counter-0', 'counter-1'])
    expect(cluster.journal.writes.length).toBeLessThanOrEqual(40)
  })

  it('runs another implementation under the identity of the component, and records what it throws', async () => {
    let refusal: unknown
    const scheduler = async ({ client, clock }: ComponentContext) => {
      clock.setTimer(10, () => JSON.parse('{'))
      refusal = await client.list(resources.secrets).catch((error: unknown) => error)
    }
    const cluster = await withHello({ ...QUIET, components: { 'kube-scheduler': scheduler, 'kube-proxy': 'down' } })
    expect(refusal).toMatchObject({ reason: 'Forbidden' })
    expect(running(cluster)).toEqual([])
    expect(cluster.errors).toMatchObject([
      { component: 'kube-scheduler', stack: expect.stringContaining('cluster.test.ts') },
    ])
    expect(cluster.components.filter(({ state }) => state === 'down')).toHaveLength(2)
  })
})

it('a promise that nobody handles is among the errors', async () => {
  const careless = ({ clock }: ComponentContext) => {
    clock.setTimer(1_000, () => Promise.reject(new TypeError('of a timer')))
    clock.setTimer(1_001, () => void Promise.reject(new TypeError('floating')))
  }
  const cluster = await createCluster({ nodes: 0, leaderElection: false, components: { careless } })
  // The test runner would count the second one as a failure.
  const listeners = process.listeners('unhandledRejection')
  process.removeAllListeners('unhandledRejection')
  onTestFinished(() => {
    for (const listener of listeners) process.on('unhandledRejection', listener)
  })
  const stop = cluster.recordUnhandledRejections()
  await cluster.run(2_000)
  await stop()
  expect(cluster.errors).toMatchObject([
    { component: 'careless', message: 'unexpected: of a timer' },
    { message: 'unhandled rejection: floating' },
  ])
})

describe('faults', () => {
  /** An added component creates two ConfigMaps, a second after each start. Returns what it saw, and what is stored. */
  async function underFault(fault: Fault): Promise<{ seen: string[]; stored: number }> {
    const seen: string[] = []
    const writer = ({ client, clock }: ComponentContext) =>
      clock.setTimer(1_000, async () => {
        for (let i = 0; i < 2; i++) {
          const created = client.create<ConfigMap>(configMaps, { metadata: { generateName: 'own-' } })
          seen.push(
            await created.then(
              () => 'created',
              (error: Error) => error.name,
            ),
          )
        }
      })
    const cluster = await createCluster({ nodes: 0, leaderElection: false, components: { writer } })
    await cluster.play(fault)
    await cluster.run(15_000)
    return { seen, stored: cluster.list(configMaps).filter(({ metadata }) => metadata.generateName).length }
  }
  const component = 'writer'
  const LOST = ['ConnectionError', 'ConnectionError']

  it.each<[string, Fault, string[], number]>([
    ['a lost request has no effect', { type: 'network', component, faults: { lostRequests: 1 } }, LOST, 0],
    ['a lost answer hides a write', { type: 'network', component, faults: { lostAnswers: 1 } }, LOST, 2],
    [
      'a repeated request writes twice',
      { type: 'network', component, faults: { repeatedRequests: 1 } },
      ['created', 'created'],
      4,
    ],
    ['a crash comes between two writes', { type: 'crash', component, afterWrites: 1, downMs: 60_000 }, [], 1],
  ])('%s', async (_, fault, seen, stored) => {
    expect(await underFault(fault)).toEqual({ seen, stored })
  })

  it('a watch lags, and after it has expired the component lists again', async () => {
    const names: string[] = []
    const reader = (context: ComponentContext) =>
      startListWatch<ConfigMap>({
        ...context,
        resource: configMaps,
        fieldSelector: 'metadata.name=late',
        handlers: { added: ({ metadata }) => void names.push(metadata.name) },
      })
    const cluster = await createCluster({ nodes: 0, components: { reader } })
    await cluster.run(100)
    await cluster.play({ type: 'network', component: 'reader', faults: { watchLagMs: 2_000 } })
    await cluster.client.create(configMaps, { metadata: { name: 'late' } })
    await cluster.run(1_900)
    expect(names).toEqual([])
    await cluster.play({ type: 'break-watches', component: 'reader', expired: true })
    await cluster.run(2_500)
    expect(names).toEqual(['late'])
    expect(cluster.logOf('reader').join()).toContain('too old resource version')
  })

  it('a paused leader wakes as a former leader', async () => {
    const standby = (context: ComponentContext) =>
      context.clock.setTimer(1_000, () => CLIENT_PROGRAMS['kube-scheduler'](context))
    const cluster = await createCluster({ nodes: 0, components: { standby } })
    await cluster.run(2_000)
    await cluster.play({ type: 'pause', component: 'kube-scheduler', ms: 30_000 })
    await cluster.run(35_000)
    expect(cluster.get<Lease>(resources.leases, 'kube-scheduler', 'kube-system')?.spec?.holderIdentity).toMatch(
      /^standby/,
    )
    expect(cluster.logOf('kube-scheduler').join()).toContain('lost the lease')
  })

  it.each([
    ['cut-off', true],
    ['power-off', false],
  ] as const)('%s moves the pods of a node. Its containers keep running: %s', async (type, keepsRunning) => {
    const cluster = await withHello()
    const node = cluster.nodes.find(({ name }) => name === running(cluster)[0]!.spec?.nodeName)!
    await cluster.play({ type, node: node.name })
    const elsewhere = () => running(cluster).filter(({ spec }) => spec?.nodeName !== node.name)
    expect(await cluster.runUntil(() => elsewhere().length === 3)).toBe(true)
    expect((await node.runtime.listContainers()).some(({ state }) => state === 'CONTAINER_RUNNING')).toBe(keepsRunning)
    await cluster.play({ type: 'heal' })
    expect(await cluster.runUntil(() => cluster.list(pods).length === 3)).toBe(true)
  })

  it('etcd stores with two members, not with one, and keeps its data through a crash of all', async () => {
    const cluster = await createCluster({ nodes: 0, leaderElection: false, etcd: 'raft' })
    const create = async (name: string) => {
      await cluster.run(4_000)
      return cluster.client.create(configMaps, { metadata: { name } }).then(
        () => true,
        () => false,
      )
    }
    await cluster.play({ type: 'stop', component: 'etcd-1' })
    expect(await create('with-two')).toBe(true)
    await cluster.play({ type: 'stop', component: 'etcd-2' })
    expect(await create('with-one')).toBe(false)
    await cluster.play({ type: 'crash', component: '*' })
    await cluster.run(10_000)
    expect(await create('again')).toBe(true)
    await cluster.client.get(configMaps, { namespace: 'default', name: 'with-two' })
    expect(cluster.journal.writes.filter(({ by }) => by === 'user').map(({ name }) => name)).toEqual([
      'with-two',
      'again',
    ])
  })
})
