/**
 * An API server, a kubelet with its own certificates, and a kubectl, all on this machine. The runtime
 * is the fake one, so no container engine is needed. There is no scheduler, so pods must name their node, `node-2`.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { createFakeRuntime, type FakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { type KubeletOptions, startKubelet } from '#kubelet/given/kubelet.ts'
import { kubeletServer } from '#kubelet/given/server/kubelet-server.ts'
import { eventually } from '#testing/eventually.ts'
import { startTestApiServer, type TestApiServer } from '../../apiserver/testing/test-api-server.ts'

export const NODE = 'node-2'

export interface KubeletCluster<Runtime = FakeRuntime> extends Pick<TestApiServer, 'kubectl' | 'client'> {
  readonly runtime: Runtime
  /** The kubelet's folder. */
  readonly rootDir: string
  /** Creates a pod on the node, of containers that sleep, and waits until it runs. */
  runPod(name: string, spec?: Partial<NonNullable<Pod['spec']>>): Promise<Stored<Pod>>
  untilPod(name: string, satisfies: (pod: Stored<Pod>) => boolean): Promise<Stored<Pod>>
  stop(): Promise<void>
}

export function startKubeletCluster(
  options: Partial<KubeletOptions> = {},
  apiServerClock?: Clock,
): Promise<KubeletCluster> {
  return startKubeletClusterWith(createFakeRuntime(), options, apiServerClock)
}

export async function startKubeletClusterWith<Runtime extends RuntimeService & ImageService>(
  runtime: Runtime,
  options: Partial<KubeletOptions> = {},
  apiServerClock = systemClock,
): Promise<KubeletCluster<Runtime>> {
  const server = await startTestApiServer(undefined, { clock: apiServerClock })
  const { authority, client, kubectl } = server
  // There is no controller that creates the objects for token volumes.
  const account = await client.get(resources.serviceAccounts, { namespace: 'default', name: 'default' })
  await client.update(resources.serviceAccounts, { ...account, automountServiceAccountToken: false })
  const rootDir = mkdtempSync(join(tmpdir(), 'brain-and-muscle-kubelet-'))
  const [own, serving] = await Promise.all([
    authority.issue({ commonName: `system:node:${NODE}`, organizations: ['system:nodes'], usages: ['client'] }),
    authority.issue({ commonName: NODE, usages: ['server'], ips: ['127.0.0.1'] }),
  ])
  // The port is in the Node object, so it must be known before the start.
  const port = await freePort()
  const kubelet = await startKubelet({
    client: createApiClient({
      server: server.url,
      certificateAuthority: authority.cert,
      clientCertificate: own.cert,
      clientKey: own.key,
    }),
    runtime,
    nodeName: NODE,
    nodeIp: '127.0.0.1',
    podCidr: '10.244.2.0/24',
    rootDir,
    server: kubeletServer({
      address: '127.0.0.1',
      port,
      tls: { cert: serving.cert, key: serving.key, clientCa: authority.cert },
    }),
    log: silentLog,
    ...options,
  })
  await eventually(() => client.get<Node>(resources.nodes, { name: NODE }))

  const untilPod = (name: string, satisfies: (pod: Stored<Pod>) => boolean) =>
    eventually(async () => {
      const pod = await client.get<Pod>(resources.pods, { namespace: 'default', name })
      if (!satisfies(pod)) throw new Error(`the pod has another status: ${JSON.stringify(pod.status)}`)
      return pod
    })
  return {
    kubectl,
    client,
    runtime,
    rootDir,
    async runPod(name, spec = {}) {
      const containers = [{ name: 'main', image: 'demo:1', command: ['sh', '-c', 'trap "exit 0" TERM; sleep 1000'] }]
      await client.create<Pod>(resources.pods, {
        metadata: { name, namespace: 'default' },
        spec: { nodeName: NODE, terminationGracePeriodSeconds: 1, containers, ...spec },
      })
      return untilPod(name, ({ status }) => status?.phase === 'Running')
    },
    untilPod,
    async stop() {
      await kubelet.stop()
      await server.stop()
      rmSync(rootDir, { recursive: true, force: true })
    },
  }
}
