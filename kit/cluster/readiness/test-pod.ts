/** The container with which `pod-check.ts` tries the engine: its options, its program, and where its packets go. */
import { randomInt } from 'node:crypto'
import { criLabels } from '#kit/contracts/cri.ts'
import type { ContainerCreateBody } from '#kubelet/given/docker/docker-engine.ts'
import { DOCKERSHIM_TYPE_LABEL } from '#kubelet/given/docker/docker-labels.ts'
import { DEMO_IMAGE } from '../images/recipes.ts'
import { CLUSTER_DNS_IP, KUBERNETES_SERVICE_IP } from '../network/cluster-services.ts'
import { CLUSTER_LABEL, networkName } from '../network/network.ts'
import { ANSWERED, type GatewayProbe, TEST_POD_PORT } from './gateway-probe.ts'

/** The cluster, and the node on which the test pod runs. */
export interface TestPodPlace {
  readonly dockerName: string
  /** The addresses of all nodes and pods: "10.244.0.0/16". */
  readonly subnet: string
  /** The address at which the components listen. */
  readonly gateway: string
  /** Whether the components, and so this check, run in a container. */
  readonly inContainer: boolean
  readonly nodeContainer: string
  readonly nodeIp: string
  readonly podCidr: string
  readonly kubeletFolder: string
}

export interface Destination {
  readonly protocol: 'tcp' | 'udp'
  readonly ip: string
  readonly port: number
  /** Whether the address is a cluster IP, and not that of a container. */
  readonly isService: boolean
}

export interface TestPod {
  readonly name: string
  readonly body: ContainerCreateBody
  readonly destinations: readonly Destination[]
  /** All its packets for the destinations come from this port. It is above those that Linux chooses, so the packets of real pods differ. */
  readonly sourcePort: number
}

export const NO_FILE_EXIT_CODE = 3

/** The routes of `pause.sh`: all packets go through the node, except those for the components. */
const START = `
  set -e
  [ -e "/pod/$1" ] || exit ${NO_FILE_EXIT_CODE}
  ip route replace "$NODE_IP" dev eth0
  ip route replace "$GATEWAY" dev eth0
  ip route replace default via "$NODE_IP"
  ip route del "$2"
  exec node --eval "$3" "$4"`

/**
 * It sends ten rounds of packets a second, and prints the number of each round. Errors do not matter, because the
 * receivers count what arrives. If nobody removes it, it ends after five minutes.
 */
const SEND = `
  const { destinations, sourcePort, gateway, ports } = JSON.parse(process.argv[1])
  const ignore = () => {}
  const udp = dgram.createSocket('udp4').on('error', ignore).bind(sourcePort)
  udp.on('message', () => udp.send('${ANSWERED}', ports.udp, gateway, ignore))
  const connections = []
  let rounds = 0
  function send() {
    if (++rounds > 3000) process.exit()
    for (const connection of connections.splice(0)) connection.destroy()
    for (const { protocol, ip, port } of destinations) {
      if (protocol === 'udp') udp.send('test', port, ip, ignore)
      else connections.push(net.connect({ host: ip, port, localPort: sourcePort }).on('error', ignore))
    }
    udp.send('test', ports.udp, gateway, ignore)
    connections.push(net.connect(ports.tcp, gateway).on('error', ignore))
    console.log(rounds)
    setTimeout(send, 100)
  }
  net.createServer((socket) => socket.on('error', ignore)).listen(${TEST_POD_PORT}, '0.0.0.0', send)`

/** A kubelet gives the first and the last address of its range to no pod. */
export function testPodIp({ podCidr }: TestPodPlace): string {
  return podCidr.replace('.0/24', '.255')
}

/** @param folder is mounted in the container, which looks for `file` in it */
export function planTestPod(place: TestPodPlace, folder: string, file: string, ports: GatewayProbe['ports']): TestPod {
  const { dockerName, subnet, gateway, nodeIp, podCidr } = place
  const network = networkName(dockerName)
  const otherPodIp = podCidr.split('/')[0]!
  const ip = testPodIp(place)
  const destinations: Destination[] = [
    { protocol: 'tcp', ip: nodeIp, port: 80, isService: false },
    { protocol: 'tcp', ip: otherPodIp, port: 80, isService: false },
    { protocol: 'udp', ip: otherPodIp, port: 53, isService: false },
    { protocol: 'udp', ip: CLUSTER_DNS_IP, port: 53, isService: true },
    { protocol: 'tcp', ip: CLUSTER_DNS_IP, port: 53, isService: true },
    { protocol: 'tcp', ip: KUBERNETES_SERVICE_IP, port: 443, isService: true },
  ]
  const sourcePort = randomInt(61_000, 65_536)
  const body: ContainerCreateBody = {
    Image: DEMO_IMAGE,
    Entrypoint: [
      'sh',
      '-c',
      START,
      'sh',
      file,
      subnet,
      SEND,
      JSON.stringify({ destinations, sourcePort, gateway, ports }),
    ],
    Env: [`NODE_IP=${nodeIp}`, `GATEWAY=${gateway}`],
    Labels: {
      [CLUSTER_LABEL]: dockerName,
      // No node has this name. A kubelet would stop a sandbox on its node that belongs to no pod.
      'brain-and-muscle.node': 'none',
      'brain-and-muscle.pod-ip': ip,
      [DOCKERSHIM_TYPE_LABEL]: 'podsandbox',
      'io.kubernetes.docker.attempt': '0',
      [criLabels.podName]: 'test-pod',
      [criLabels.podNamespace]: 'kube-system',
      [criLabels.podUid]: dockerName,
    },
    HostConfig: {
      NetworkMode: network,
      IpcMode: 'shareable',
      CapAdd: ['NET_ADMIN'],
      Binds: [`${folder}:/pod:ro`],
      // No router forwards such a packet. So it cannot leave the machine, even if a foreign rule changes its destination.
      Sysctls: { 'net.ipv4.ip_default_ttl': '1' },
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { IPAMConfig: { IPv4Address: ip } } } },
  }
  return { name: `k8s_POD_test-pod_kube-system_${dockerName}_0`, body, destinations, sourcePort }
}
