/**
 * Takes the place of the components in the check of pods. It listens on their address, and connects to the test pod as
 * the API server connects to a node.
 *
 * The test pod takes the place of its node here. Both are on the same bridge, but the packets of the node itself would
 * pass the rules of a learner's kube-proxy.
 */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** As seen from the components. Pods reach the API server with TCP, and DNS with UDP. */
export type Traffic = 'incoming TCP' | 'incoming UDP' | 'outgoing TCP'

export interface GatewayProbe {
  readonly ports: { readonly tcp: number; readonly udp: number }
  /** Makes one more attempt to connect to the test pod. */
  callPod(): void
  /** The traffic that has not yet got through together with its answer. */
  missing(): Traffic[]
  close(): void
}

/** The test pod listens on the port of a kubelet. */
export const TEST_POD_PORT = 10_250
/** The test pod sends this datagram when it has got an answer to another one. */
export const ANSWERED = 'answered'

export async function openGatewayProbe(gateway: string, podIp: string): Promise<GatewayProbe> {
  const missing = new Set<Traffic>(['incoming TCP', 'incoming UDP', 'outgoing TCP'])
  const calls: Socket[] = []
  const ignore = () => {}

  function callPod(): void {
    if (!missing.has('outgoing TCP')) return
    calls.push(connect(TEST_POD_PORT, podIp, () => missing.delete('outgoing TCP')).on('error', ignore))
  }

  const tcp = createServer((socket) => {
    socket.destroy()
    // The pod listens by now, so a healthy start need not wait for the next attempt.
    if (missing.delete('incoming TCP')) callPod()
  })
  const udp = createSocket('udp4', (message, { address, port }) => {
    if (address !== podIp) return
    if (message.toString() === ANSWERED) missing.delete('incoming UDP')
    else udp.send('answer', port, address, ignore)
  })

  function close(): void {
    for (const call of calls) call.destroy()
    tcp.close()
    udp.close()
  }

  try {
    await Promise.all([once(tcp.listen(0, gateway), 'listening'), once(udp.bind(0, gateway), 'listening')])
  } catch (error) {
    close()
    throw error
  }
  const ports = { tcp: (tcp.address() as AddressInfo).port, udp: udp.address().port }
  return { ports, callPod, missing: () => [...missing], close }
}
