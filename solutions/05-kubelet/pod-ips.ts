/**
 * The addresses of the node's pods. Upstream leaves this to a network plugin (CNI); here the kubelet chooses them
 * itself.
 *
 * Source: containernetworking `plugins/ipam/host-local`.
 */

/**
 * An address of the range for a new pod. Undefined when all are taken.
 *
 * Other machines may still send packets to the address of a pod that is gone. So an address is reused as late as
 * possible: every other free address gets its turn before it is given out again. A new node gives them out in ascending
 * order.
 *
 * Three addresses are never used: the first of the range (the network), the second (usually a gateway) and the last
 * (broadcast). In 10.244.1.0/29, pods get 10.244.1.2 to 10.244.1.6.
 *
 * @param cidr "10.244.1.0/24", or a range of any other size
 * @param last the address that was given out most recently, even if it is free again; undefined on a new node, and
 *   after a restart of the kubelet
 * @lab 5.3 Choose the pod's address
 */
export function nextPodIp(cidr: string, last: string | undefined, taken: ReadonlySet<string>): string | undefined {
  const [base = '', bits = ''] = cidr.split('/')
  const network = toNumber(base)
  const size = 2 ** (32 - Number(bits))
  const usable = size - 3
  // The usable addresses form a ring. Go around it once, beginning after `last`.
  const start = last === undefined ? 0 : toNumber(last) - network - 1
  for (let step = 0; step < usable; step++) {
    const ip = toText(network + 2 + ((start + step) % usable))
    if (!taken.has(ip)) return ip
  }
  return undefined
}

/** "10.244.1.5" as one 32-bit number. */
export function toNumber(ip: string): number {
  return ip.split('.').reduce((number, part) => number * 256 + Number(part), 0)
}

export function toText(ip: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(ip / 2 ** shift) % 256).join('.')
}
