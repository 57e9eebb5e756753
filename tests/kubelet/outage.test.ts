/** A kubelet restarts a crashed container without the API server, whatever data its pod uses. */
import { describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { volumeFiles } from '#kubelet/given/volumes/volume-files.ts'
import { createCluster } from '#simulation/cluster.ts'
import { type ComponentContext, kubeletOptions } from '#simulation/programs.ts'
import { MERGE, waitFor } from '../partial-cluster.ts'

/** What becomes of a request. */
type Outage = (clock: Clock, signal: AbortSignal) => Promise<never>

const OUTAGES = {
  refuses: () => Promise.reject(new ConnectionError('connection refused')),
  hangs: () => new Promise(() => {}),
  async 'has no quorum'(clock, signal) {
    await pause(clock, 7_000, signal)
    throw new StatusError(500, 'InternalError', 'etcdserver: request timed out')
  },
} satisfies Record<string, Outage>

const namespace = 'default'
const TOKEN_SECONDS = 600
/** The kubelet looks at its containers once a second. */
const RESTART_MS = 2_500
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const TOKEN = {
  name: 'token',
  projected: { sources: [{ serviceAccountToken: { path: 'token', expirationSeconds: TOKEN_SECONDS } }] },
}
/** Each use has an object of its own, so that none profits from the read of another. */
const USES = ['variable', 'all-variables', 'volume', 'projected', 'pull']
const SPEC: Pod['spec'] = {
  imagePullSecrets: [{ name: 'pull' }],
  containers: [
    {
      name: 'web',
      image: 'web',
      imagePullPolicy: 'Always',
      envFrom: [{ configMapRef: { name: 'all-variables' } }, { secretRef: { name: 'all-variables' } }],
      env: [
        { name: 'SETTING', valueFrom: { configMapKeyRef: { name: 'variable', key: 'word' } } },
        { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'variable', key: 'word' } } },
        { name: 'OPTIONAL', valueFrom: { configMapKeyRef: { name: 'missing', key: 'word', optional: true } } },
        { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
        { name: 'CPUS', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } },
      ],
    },
  ],
  volumes: [
    TOKEN,
    { name: 'empty', emptyDir: {} },
    { name: 'host', hostPath: { path: '/tmp' } },
    { name: 'config', configMap: { name: 'volume' } },
    { name: 'secret', secret: { secretName: 'volume' } },
    { name: 'fields', downwardAPI: { items: [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }] } },
    { name: 'both', projected: { sources: [{ configMap: { name: 'projected' } }, { secret: { name: 'projected' } }] } },
    { name: 'claim', persistentVolumeClaim: { claimName: 'data' } },
    { name: 'own-claim', ephemeral: { volumeClaimTemplate: { spec: CLAIM } } },
  ],
}

/** A cluster in which the pod runs. The outage spares the kubelet's heartbeats, so that the pod is not evicted. */
async function runPod() {
  const environments: unknown[] = []
  const writtenTokens = new Set<string>()
  const secretWatches: AbortSignal[] = []
  let outage: Outage | undefined

  function kubelet(context: ComponentContext) {
    const { client, runtime, host, ...options } = kubeletOptions(context)
    const failure = ({ plural }: { plural: string }) =>
      plural === 'leases' || plural === 'nodes' ? undefined : outage?.(context.clock, context.signal)
    const failing: ApiClient = {
      ...client,
      get: (resource, ...rest) => failure(resource) ?? client.get(resource, ...rest),
      list: (resource, ...rest) => failure(resource) ?? client.list(resource, ...rest),
      create: (resource, ...rest) => failure(resource) ?? client.create(resource, ...rest),
      update: (resource, ...rest) => failure(resource) ?? client.update(resource, ...rest),
      patch: (resource, ...rest) => failure(resource) ?? client.patch(resource, ...rest),
      watch(resource, selection, signal) {
        if (resource === resources.secrets) secretWatches.push(signal)
        return client.watch(resource, selection, signal)
      },
    }
    return startKubelet({
      ...options,
      client: failing,
      runtime: {
        ...runtime,
        createContainer(sandboxId, config, sandbox) {
          environments.push(Object.fromEntries(config.envs.map(({ key, value }) => [key, value])))
          return runtime.createContainer(sandboxId, config, sandbox)
        },
      },
      host: {
        ...host!,
        async prepareVolumes(pod, sources) {
          if (pod.spec?.volumes) writtenTokens.add(String((await volumeFiles(pod, TOKEN, sources)).token?.content))
          return host!.prepareVolumes(pod, sources)
        },
      },
    })
  }

  const cluster = await createCluster({ nodes: 1, leaderElection: false, components: { kubelet } })
  const { client } = cluster
  for (const name of USES) {
    await client.create(resources.configMaps, { metadata: { name }, data: { word: 'old' } })
    await client.create(resources.secrets, { metadata: { name }, stringData: { word: 'old' } })
  }
  await client.create(resources.persistentVolumeClaims, { metadata: { name: 'data' }, spec: CLAIM })
  await client.create<Pod>(resources.pods, { metadata: { name: 'web' }, spec: SPEC })
  await waitFor(cluster, () => cluster.get<Pod>(resources.pods, 'web')?.status?.phase === 'Running', 60_000)
  return {
    cluster,
    environments,
    writtenTokens,
    secretWatches,
    failRequests(how: Outage) {
      outage = how
    },
    async begin(how: Outage) {
      outage = how
      await cluster.play({ type: 'break-watches', component: 'kubelet-node-1', expired: true })
    },
    async expectRestart() {
      await cluster.play({ type: 'exit-container', namespace, pod: 'web', exitCode: 1 })
      await cluster.run(RESTART_MS)
      const containers = await cluster.nodes[0]!.runtime.listContainers()
      expect(containers.map(({ state }) => state).sort()).toEqual(['CONTAINER_EXITED', 'CONTAINER_RUNNING'])
    },
  }
}

describe.each(Object.entries(OUTAGES))('while the API server %s, a container restarts at once', (_, outage) => {
  it('with the same variables, even after its token has expired', async () => {
    const { cluster, begin, expectRestart, environments } = await runPod()
    await begin(outage)
    await cluster.run(TOKEN_SECONDS * 1000)
    await expectRestart()
    expect(environments[1]).toEqual(environments[0])
  })

  it('also if an earlier kubelet has started it', async () => {
    const { cluster, begin, expectRestart } = await runPod()
    await cluster.play({ type: 'crash', component: 'kubelet-node-1' })
    await cluster.run(5_000)
    await begin(outage)
    await expectRestart()
  })
})

it.each([
  ['fails gets', OUTAGES.refuses, [{ word: 'old' }]],
  ['is forbidden does not get', () => Promise.reject(new StatusError(403, 'Forbidden', 'forbidden')), []],
])('a new pod whose request %s the Secret that the kubelet watches for another pod', async (_, outage, expected) => {
  const { cluster, failRequests, environments } = await runPod()
  failRequests(outage)
  const containers = [{ name: 'web', image: 'web', envFrom: [{ secretRef: { name: 'variable' } }] }]
  const spec = { containers, automountServiceAccountToken: false }
  await cluster.client.create<Pod>(resources.pods, { metadata: { name: 'second' }, spec })
  await cluster.run(5_000)
  expect(environments.slice(1)).toMatchObject(expected)
})

describe('while the API server works', () => {
  it('the next container gets changed and new objects', async () => {
    const { cluster, expectRestart, environments } = await runPod()
    const place = { namespace, name: 'variable' }
    await cluster.client.patch(resources.configMaps, place, MERGE, { data: { word: 'new' } })
    await cluster.client.patch(resources.secrets, place, MERGE, { stringData: { word: 'new' } })
    await cluster.client.create(resources.configMaps, { metadata: { name: 'missing' }, data: { word: 'new' } })
    await cluster.run(100)
    await expectRestart()
    expect(environments[1]).toMatchObject({ SETTING: 'new', PASSWORD: 'new', OPTIONAL: 'new' })
  })

  it('a container restarts although its mounted ConfigMap is deleted, but a new pod waits for it', async () => {
    const { cluster, expectRestart } = await runPod()
    await cluster.client.delete(resources.configMaps, { namespace, name: 'volume' })
    await cluster.client.create<Pod>(resources.pods, { metadata: { name: 'second' }, spec: SPEC })
    await cluster.run(20_000)
    await expectRestart()
    expect(cluster.get<Pod>(resources.pods, 'second')?.status).toMatchObject({
      phase: 'Pending',
      hostIP: expect.any(String),
    })
  })

  it('a renewed token reaches its volume without waiting for the next refresh', async () => {
    const { cluster, writtenTokens } = await runPod()
    await cluster.run(0.85 * TOKEN_SECONDS * 1000)
    expect(writtenTokens.size).toBe(2)
  })

  it('pods share the watch of an object, which ends with the last of them', async () => {
    const { cluster, secretWatches } = await runPod()
    await cluster.client.create<Pod>(resources.pods, { metadata: { name: 'second' }, spec: SPEC })
    for (const name of ['web', 'second']) {
      await cluster.run(20_000)
      expect(secretWatches.filter(({ aborted }) => !aborted)).toHaveLength(USES.length)
      await cluster.client.delete(resources.pods, { namespace, name })
    }
    await cluster.run(1_000)
    expect(secretWatches.filter(({ aborted }) => !aborted)).toEqual([])
  })
})
