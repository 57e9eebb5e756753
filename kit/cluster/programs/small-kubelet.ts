/** Process entry: the small kubelet of step 5.15. */

import { readFileSync } from 'node:fs'
import { availableParallelism, totalmem } from 'node:os'
import { resolve } from 'node:path'
import { KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { readMachine } from '#kubelet/given/node/machine.ts'
import { MAX_PODS } from '#kubelet/given/node/node-resources.ts'
import { kubeletServer } from '#kubelet/given/server/kubelet-server.ts'
import { withClusterDns } from '#kubelet/given/small/cluster-dns.ts'
import { kubeletInCluster } from '#kubelet/given/small/in-cluster.ts'
import { serveLogs, withKubeletPort } from '#kubelet/given/small/log-server.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { bootFakeRuntime } from './boot-fake-runtime.ts'
import { countOf, REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { parseSmallFlags, startSmall } from './small-program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseSmallFlags(argv, 'small-kubelet', 'Runs the pods of its node, and reports their status.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'hostname-override <name>': ["the node's name", REQUIRED],
    'node-ip <ip>': ["the node's address", REQUIRED],
    'pod-cidr <cidr>': ["CIDR of this node's pods", REQUIRED],
    'runtime <name>': ['container runtime', 'docker', ['docker', 'fake']],
    'max-pods <count>': ['number of pods that the node has room for', String(MAX_PODS)],
    'with-big <true|false>': ['in the normal cluster: hold back each pod with a field that it would ignore', 'false'],
    'cluster-dns <ip>': 'DNS server for pods. It needs --with-big and --root-dir, because the small cluster has none',
    'cluster-domain <name>': ['DNS domain of the cluster', 'cluster.local'],
    'root-dir <path>': "folder for the pods' resolv.conf",
    'cluster-name <name>': ['label of the containers and networks of this cluster', 'default'],
    'network <name>': ["the cluster's Docker network", 'bm-default'],
    'address <ip>': ['address on which to serve the logs of pods', '127.0.0.1'],
    'port <port>': ['its port', '10250'],
    'tls-cert-file <path>': 'server certificate. Serving logs needs this, its key and --client-ca-file',
    'tls-private-key-file <path>': 'its private key',
    'client-ca-file <path>': 'CA certificate that verifies the client certificate of the API server',
  })
  const { hostnameOverride: name, nodeIp: ip, podCidr, clusterName, network } = flags
  if (ip.includes(',') || podCidr.includes(',')) {
    throw new Error('The small kubelet has one address family. Give --node-ip and --pod-cidr one value each.')
  }
  const nodeContainer = nodeContainerName(clusterName, name)
  const place = {
    clusterName,
    nodeName: name,
    network,
    nodeIp: ip,
    nodeContainer,
    sandboxImage: 'brain-and-muscle/pause:1',
  }
  const isFake = flags.runtime === 'fake'
  const memory = canonicalQuantity(`${Math.floor(totalmem() / 1024)}Ki`)
  const allocatable = {
    cpu: String(availableParallelism()),
    memory,
    pods: String(countOf('--max-pods', flags.maxPods)),
  }
  const readNodeInfo = async (cri: RuntimeService) => {
    const { runtimeName, runtimeVersion } = await cri.version()
    const containerRuntimeVersion = `${runtimeName}://${runtimeVersion}`
    const given = { name, ip, podCidr, kubeletPort: Number(flags.port), containerRuntimeVersion }
    const { machineId, bootId, kernelVersion, osImage, architecture } = readMachine(given, '.')
    return {
      machineID: machineId,
      systemUUID: machineId,
      bootID: bootId,
      kernelVersion,
      osImage,
      containerRuntimeVersion,
      kubeletVersion: `v${KUBERNETES_VERSION}.0`,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture,
    }
  }
  const isAmongBig = flags.withBig === 'true'
  const withDns = <T extends RuntimeService>(cri: T): T => {
    const { clusterDns: address, clusterDomain: domain, rootDir } = flags
    if (!isAmongBig || isFake || !address || !rootDir) return cri
    return withClusterDns(cri, { address, domain }, resolve(rootDir, 'small-dns'))
  }
  const tlsFiles = [flags.tlsCertFile, flags.tlsPrivateKeyFile, flags.clientCaFile]
  const [cert, key, clientCa] = tlsFiles.map((path) => path && readFileSync(path, 'utf8'))
  const port = Number(flags.port)
  return startSmall(`kubelet ${name}`, flags.kubeconfig, async (context) => {
    const cri = isFake ? await bootFakeRuntime(context.client, name) : createDockerRuntime(connectDocker(), place)
    if (cert && key && clientCa) {
      const server = kubeletServer({ address: flags.address, port, tls: { cert, key, clientCa } })
      serveLogs(context, server, name, cri).catch((error: unknown) => context.log.error('no logs are served', error))
    }
    // A node's container leads the usual port to the server. Simulated nodes share one address, and their pods have no
    // ports.
    const client = isFake ? withKubeletPort(context.client, port) : context.client
    const host = { name, ip, allocatable, podCidr, cri: withDns(cri), readNodeInfo: () => readNodeInfo(cri) }
    return kubeletInCluster(runKubelet, { ...context, client }, { ...host, remembersRuns: true, isAmongBig })
  })
}

runAsProgram(import.meta.url, 'kubelet', start)
