/**
 * Session affinity: all connections of a client go to the same endpoint.
 *
 * The kernel's match `recent` keeps named lists of client addresses. The guide has a table of its options.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go` (writeServiceToEndpointRules); iptables-extensions(8), "recent".
 */
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { endpointChain } from '#proxy/given/chain-names.ts'
import { comment } from '#proxy/given/rule-text.ts'

/**
 * The default options of `-m recent`: compare the source address, and all bits of it.
 */
const WHOLE_SOURCE = '--mask 255.255.255.255 --rsource'

/**
 * A match, without a target, that writes the client's address into the list `list`. It applies to every packet.
 *
 * The caller puts it into each DNAT rule of a Service with affinity (`extraMatch` in step 6.2). As `list`, it passes
 * the name of the chain that contains the rule.
 *
 * @lab 6.4 Remember the client
 */
export function rememberClient(list: string): string {
  return `-m recent --set --name ${list} ${WHOLE_SOURCE}`
}

/**
 * Rules in `chain`, in table `nat`, that keep a client with its endpoint until it has not connected for
 * `service.affinitySeconds`. The caller adds the rules that choose at random after yours. With 600 seconds:
 *
 * | a client connects at | what must happen |
 * |---|---|
 * | 0 s | your rules do nothing, and chance picks the endpoint B |
 * | 500 s | it reaches B |
 * | 1000 s | it reaches B, because its last connection was only 500 s ago |
 * | 1700 s | your rules do nothing: it is a new client again |
 *
 * Each of the `endpoints` keeps its clients. If a pod uses its own Service, its later connections must work, too.
 *
 * @lab 6.4 Send a known client to its endpoint
 */
export function affinityRules(
  service: ServicePortInfo,
  chain: string,
  endpoints: readonly EndpointInfo[],
): Partial<Rules> {
  const rules = endpoints.map((endpoint) => {
    // A list stores only client addresses, so each endpoint has its own list. A known client goes through the
    // endpoint's chain like a new client, and that chain renews its entry in the list.
    const list = endpointChain(service, endpoint)
    const about = comment(`${service.name} -> ${endpoint.ip}:${endpoint.port}`)
    const known = `-m recent --rcheck --seconds ${service.affinitySeconds} --reap --name ${list} ${WHOLE_SOURCE}`
    return `${about} ${known} -j ${list}`
  })
  return { nat: { [chain]: rules } }
}
