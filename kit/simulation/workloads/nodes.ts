/** What the nodes of a scenario do beyond those of other simulated clusters: evict pods, and keep UDP flows. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startKubelet } from '#kubelet/given/kubelet.ts'
import { startKubeProxy } from '#proxy/given/proxier.ts'
import { walkPacket } from '#simulators/packet-walk.ts'
import type { SimulatedCluster } from '../cluster.ts'
import type { MachineSize, SimulatedNode } from '../machine.ts'
import { kubeletOptions, proxyOptions, type StartComponent } from '../programs.ts'
import { OUTSIDE, somePodIn } from '../rules/routes.ts'

export const MACHINE: MachineSize = { cpus: 4, memoryBytes: 8 * 2 ** 30 }
const EMPTY_DISK = { availableBytes: 1, capacityBytes: 1 }
/** The first client takes the first endpoint of a Service, and the second one the last. */
const CLIENT_PORTS = [40_000, 40_001]

export const NODE_PROGRAMS: Readonly<Record<string, StartComponent>> = {
  kubelet(context) {
    async function evictionSignals() {
      const { containers } = await context.node!.runtime.usage()
      const usedBytes = containers.reduce((sum, { workingSetBytes }) => sum + workingSetBytes, 0)
      const capacityBytes = MACHINE.memoryBytes
      const memory = { capacityBytes, availableBytes: Math.max(0, capacityBytes - usedBytes) }
      return { 'memory.available': memory, 'nodefs.available': EMPTY_DISK }
    }
    return startKubelet({ ...kubeletOptions(context), evictionHard: { 'memory.available': '10%' }, evictionSignals })
  },

  'kube-proxy': (context) => startKubeProxy({ ...proxyOptions(context), flows: context.node!.flows }),
}

/** On each node, clients send to every UDP port of a Service, and to a server outside. No write follows from that. */
export function sendDatagrams(cluster: SimulatedCluster): void {
  for (const { spec } of cluster.list<Service>(resources.services)) {
    const { clusterIP = 'None', ports = [] } = spec!
    if (clusterIP === 'None') continue
    for (const { port, nodePort } of ports.filter(({ protocol }) => protocol === 'UDP')) {
      for (const node of cluster.nodes.filter(({ state }) => state !== 'off')) {
        send(node, clusterIP, port, cluster.elapsedMs)
        send(node, OUTSIDE, nodePort ?? port, cluster.elapsedMs)
        if (nodePort) send(node, node.nodeIp, nodePort, cluster.elapsedMs)
      }
    }
  }
}

function send(node: SimulatedNode, destination: string, port: number, openedMs: number): void {
  const packet = { source: somePodIn(node.podCidr), destination, port }
  for (const [index, sourcePort] of CLIENT_PORTS.entries()) {
    const options = { nodeAddresses: [node.nodeIp], choose: () => index === 0 }
    const walk = walkPacket(node.iptables.rules, { ...packet, protocol: 'udp' }, options)
    if (walk.outcome !== 'forwarded') continue
    node.flows.add({ ...packet, protocol: 'UDP', sourcePort, replySource: walk.destination, openedMs })
  }
}
