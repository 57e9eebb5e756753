/** Process entry: the kubelet of one node. Flags as upstream's where upstream has them. */

import { existsSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { familyOf } from '#kit/api/ip-address.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { createLog } from '#kit/contracts/log.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { machineCondition } from '#kubelet/given/docker/docker-conditions.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { parseThresholds } from '#kubelet/given/eviction/thresholds.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import type { NodeNetwork } from '#kubelet/given/node/dual-stack.ts'
import { MAX_PODS } from '#kubelet/given/node/node-resources.ts'
import type { ShutdownGrace } from '#kubelet/given/node/node-shutdown.ts'
import { withHostPorts } from '#kubelet/given/runtime/host-ports.ts'
import { traceRuntime } from '#kubelet/given/runtime/trace-runtime.ts'
import { kubeletServer } from '#kubelet/given/server/kubelet-server.ts'
import { type ClusterDns, searchDomainsOf } from '#kubelet/given/volumes/network-files.ts'
import type { RunAsRoot } from '#kubelet/given/volumes/run-as-root.ts'
import { isCriRuntime, RUNTIMES } from '../data/runtime-names.ts'
import { engineFiles } from '../host/engine-files.ts'
import { nodeContainerName, runInNode } from '../network/node-container.ts'
import { createNodeIptables } from '../network/node-iptables.ts'
import { withPodCgroups } from '../runtimes/pod-cgroups.ts'
import { unpackImage } from '../runtimes/unpack-image.ts'
import { connectionOf } from './api-server-connection.ts'
import { bootFakeRuntime } from './boot-fake-runtime.ts'
import { withVolumesIn } from './own-volumes.ts'
import { countOf, millisecondsOf, parseFlags, REQUIRED, runAsProgram, type StartProgram } from './program.ts'

const LOG_ROTATION_MS = 10_000
const RUNTIME_WAIT_MS = 250
/** Where the node container listens for the kubelet, and sends callers on to this process. */
const NODE_KUBELET_PORT = 10250

export const start: StartProgram = async (argv) => {
  const flags = readFlags(argv)
  // Pods of any user read the files that the kubelet makes. Its root directory keeps this machine's other users out.
  process.umask(0o022)
  const log = createLog(`kubelet ${flags.hostnameOverride}`)
  const client = createApiClient(connectionOf(flags.kubeconfig), 'kubelet')
  const port = Number(flags.port)
  const [network, secondNetwork] = networksOf(flags)
  // Set in the host container: see ../boot/host-container.ts.
  const hostVolume = process.env.CLUSTER_HOST_VOLUME
  return startKubelet({
    client: flags.localVolumeDir ? withVolumesIn(flags.localVolumeDir, client) : client,
    runtime: traceRuntime(await runtimeFor(flags, client)),
    nodeName: flags.hostnameOverride,
    ...network,
    secondNetwork,
    rootDir: flags.rootDir,
    asRoot: hasNodeContainer(flags) && process.getuid?.() !== 0 ? runInNodeOf(flags) : undefined,
    engineFiles: hostVolume ? engineFiles(createDockerClient(), flags.clusterName, hostVolume) : undefined,
    maxPods: countOf('--max-pods', flags.maxPods),
    podManifestPath: flags.podManifestPath,
    // Loaded with the first manifest: most kubelets have none.
    checkStaticPod: async (pod) => (await import('./check-static-pod.ts')).checkStaticPod(pod),
    evictionHard: parseThresholds(flags.evictionHard),
    shutdownGrace: shutdownGrace(flags),
    imageThresholds: { high: Number(flags.imageGcHighThreshold), low: Number(flags.imageGcLowThreshold) },
    dns: clusterDns(flags),
    server: kubeletServer({
      address: flags.address,
      port,
      tls: {
        cert: readFileSync(flags.tlsCertFile, 'utf8'),
        key: readFileSync(flags.tlsPrivateKeyFile, 'utf8'),
        clientCa: readFileSync(flags.clientCaFile, 'utf8'),
      },
    }),
    advertisedPort: hasNodeContainer(flags) ? NODE_KUBELET_PORT : port,
    log,
  })
}

/** The addresses of the node and its pods: one of each, or one of each in both families. */
function networksOf({ nodeIp, podCidr }: Flags): [NodeNetwork, NodeNetwork | undefined] {
  const nodeIps = nodeIp.split(',')
  const podCidrs = podCidr.split(',')
  const [first, second, ...more] = nodeIps.map((ip, i) => ({ nodeIp: ip, podCidr: podCidrs[i] ?? '' }))
  const isOneFamily = second && familyOf(second.nodeIp) === familyOf(first?.nodeIp ?? '')
  if (!first || more.length > 0 || isOneFamily || podCidrs.length !== nodeIps.length) {
    throw new Error('--node-ip and --pod-cidr take one value each, or two: one of IPv4 and one of IPv6')
  }
  return [first, second]
}

function clusterDns({
  clusterDns: address,
  clusterDomain: domain,
  resolvConf,
  runtime,
}: Flags): ClusterDns | undefined {
  if (!address) return undefined
  return {
    address,
    domain,
    // The node's name server is on its loopback address, which these pods do not share. The cluster's one forwards.
    nodeServer: isCriRuntime(runtime) ? address : undefined,
    hostSearches: existsSync(resolvConf) ? searchDomainsOf(readFileSync(resolvConf, 'utf8')) : [],
  }
}

function shutdownGrace({ shutdownGracePeriod, shutdownGracePeriodCriticalPods }: Flags): ShutdownGrace | undefined {
  if (shutdownGracePeriod === undefined) return undefined
  const totalSeconds = millisecondsOf(shutdownGracePeriod) / 1000
  const criticalSeconds = millisecondsOf(shutdownGracePeriodCriticalPods) / 1000
  if (criticalSeconds > totalSeconds)
    throw new Error('--shutdown-grace-period-critical-pods must not be longer than --shutdown-grace-period')
  return { totalSeconds, criticalSeconds }
}

/** The nodes of `npm start` are containers. With only an endpoint of a runtime, the node is this machine. */
function hasNodeContainer({ runtime, containerRuntimeEndpoint }: Flags): boolean {
  return isCriRuntime(runtime) || (runtime === 'docker' && !containerRuntimeEndpoint)
}

function runInNodeOf({ clusterName, hostnameOverride }: Flags): RunAsRoot {
  const docker = createDockerClient()
  return (command) => runInNode(docker, nodeContainerName(clusterName, hostnameOverride), command)
}

async function runtimeFor(flags: Flags, client: ApiClient): Promise<RuntimeService & ImageService> {
  if (flags.containerRuntimeEndpoint) return criRuntime(flags, flags.containerRuntimeEndpoint)
  if (isCriRuntime(flags.runtime)) throw new Error(`--runtime ${flags.runtime} needs --container-runtime-endpoint`)
  return flags.runtime === 'fake' ? bootFakeRuntime(client, flags.hostnameOverride) : dockerRuntime(flags)
}

async function criRuntime(flags: Flags, endpoint: string) {
  const { clusterName, hostnameOverride: nodeName, podCidr, rootDir } = flags
  // Loaded only here: the kubelets of Docker need no gRPC.
  const { connectNodeRuntime } = await import('../runtimes/node-runtime.ts')
  const node = { clusterName, nodeName, kubeletFolder: rootDir, hasContainer: hasNodeContainer(flags) }
  const { client, runtime } = connectNodeRuntime(endpoint, node)
  // A node's own runtime starts together with its kubelet, as when the node is switched on.
  while (hasNodeContainer(flags) && !(await client.call('Version').catch(() => false))) await sleep(RUNTIME_WAIT_MS)
  // For runtimes that configure their network plugin with it.
  await client.call('UpdateRuntimeConfig', { runtimeConfig: { networkConfig: { podCidr } } }).catch((cause: Error) => {
    throw new Error(`the container runtime at ${endpoint} cannot be used: ${cause.message}`, { cause })
  })
  // A failed operation is retried the next time.
  setInterval(() => void runtime.rotateLogs().catch(() => {}), LOG_ROTATION_MS).unref()
  return hasNodeContainer(flags) ? withMachineCondition(runtime, nodeContainerName(clusterName, nodeName)) : runtime
}

/** So the kubelet falls silent when its node's container stops, as it does with Docker. */
function withMachineCondition<Runtime extends RuntimeService>(runtime: Runtime, nodeContainer: string): Runtime {
  const engine = connectDocker()
  return {
    ...runtime,
    status: () =>
      runtime.status().catch(async (error: unknown) => {
        const machine = await machineCondition(engine, nodeContainer)
        if (machine.status) throw error
        return [machine]
      }),
  }
}

function dockerRuntime(flags: Flags) {
  const { clusterName, hostnameOverride: nodeName, network } = flags
  const [{ nodeIp }] = networksOf(flags)
  const nodeContainer = nodeContainerName(clusterName, nodeName)
  const sandboxImage = 'brain-and-muscle/pause:1'
  const place = { clusterName, nodeName, network, nodeIp, nodeContainer, sandboxImage }
  const docker = createDockerClient()
  const rules = createNodeIptables(docker, nodeContainer)
  const engine = connectDocker()
  const runtime = {
    ...createDockerRuntime(engine, place),
    removeImage: engine.removeImage,
    unpackImage: (image: string, folder: string) => unpackImage(docker, clusterName, image, folder),
  }
  return withHostPorts(withPodCgroups(runtime, docker, clusterName), (text) => rules.restore(text))
}

type Flags = ReturnType<typeof readFlags>

function readFlags(argv: readonly string[]) {
  return parseFlags(argv, 'kubelet', 'Runs the pods of its node, and reports their status.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'hostname-override <name>': ["the node's name", REQUIRED],
    'node-ip <ip>': ["the node's address; for dual-stack, IPv4 and IPv6, separated by a comma", REQUIRED],
    'pod-cidr <cidr>': ["CIDR of this node's pods; for dual-stack, two, as in --node-ip", REQUIRED],
    'tls-cert-file <path>': ["the server's certificate", REQUIRED],
    'tls-private-key-file <path>': ['its key', REQUIRED],
    'client-ca-file <path>': ['CA certificate for client certificates', REQUIRED],
    'root-dir <path>': ['directory of volumes', REQUIRED],
    'local-volume-dir <path>': 'directory of provisioned volumes, as for the controller manager',
    'address <ip>': ['address of the server for logs and exec', '127.0.0.1'],
    'port <port>': ['port of the server for logs and exec', String(NODE_KUBELET_PORT)],
    'runtime <name>': ['container runtime', 'docker', RUNTIMES],
    'container-runtime-endpoint <url>':
      'socket of a CRI runtime to use instead: unix:///run/containerd/containerd.sock',
    'pod-manifest-path <directory>': 'manifests of static pods, which run without the API server',
    'max-pods <count>': ['number of pods that the node has room for', String(MAX_PODS)],
    'eviction-hard <list>': ['when to evict pods: memory.available<100Mi,nodefs.available<10%', ''],
    'image-gc-high-threshold <percent>': ['disk usage above which unused images are deleted', '100'],
    'image-gc-low-threshold <percent>': ['disk usage at which this deletion stops', '80'],
    'shutdown-grace-period <duration>': 'time for pods to terminate after SIGTERM to the kubelet, such as 30s',
    'shutdown-grace-period-critical-pods <duration>': ['part of that time for critical pods', '0s'],
    'cluster-name <name>': ['label of the containers and networks of this cluster', 'default'],
    'network <name>': ["the cluster's Docker network", 'bm-default'],
    'gateway <ip>': "the host's address in that network (ignored: pods learn it from the network)",
    'cluster-dns <ip>': "DNS server for pods (default: the runtime's)",
    'cluster-domain <name>': ['DNS domain of the cluster', 'cluster.local'],
    'resolv-conf <path>': ['file whose DNS search domains pods also use', '/etc/resolv.conf'],
  })
}

runAsProgram(import.meta.url, 'kubelet', start)
