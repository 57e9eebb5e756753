/** Process entry: the small kubelet of step 5.15. */
import { availableParallelism, totalmem } from 'node:os'
import { canonicalQuantity } from '#kit/api/quantity.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { kubeletClient } from '#kubelet/given/small/kubelet-client.ts'
import { smallRuntime } from '#kubelet/given/small/small-runtime.ts'
import { runKubelet } from '#kubelet/small-kubelet.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { parseSmallFlags, startSmall } from './small-program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseSmallFlags(argv, 'small-kubelet', 'Runs the pods of its node, and reports their status.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'hostname-override <name>': ["the node's name", REQUIRED],
    'node-ip <ip>': ["the node's address", REQUIRED],
    'pod-cidr <cidr>': ["CIDR of this node's pods", REQUIRED],
    'runtime <name>': ['container runtime', 'docker', ['docker', 'fake']],
    'cluster-name <name>': ['label of the containers and networks of this cluster', 'default'],
    'network <name>': ["the cluster's Docker network", 'bm-default'],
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
  const cri = flags.runtime === 'fake' ? createFakeRuntime() : createDockerRuntime(connectDocker(), place)
  const memory = canonicalQuantity(`${Math.floor(totalmem() / 1024)}Ki`)
  const allocatable = { cpu: String(availableParallelism()), memory, pods: '110' }
  return startSmall(`kubelet ${name}`, flags.kubeconfig, (context) => {
    const machine = { name, ip, allocatable, runtime: smallRuntime(cri, podCidr, context.clock) }
    return runKubelet({ ...context, client: kubeletClient(context.client, machine) }, machine)
  })
}

runAsProgram(import.meta.url, 'kubelet', start)
