/**
 * `curl` and `wget` in the terminal of a small cluster. It has no `kubectl exec` and no DNS, so the terminal sends from a
 * node, and looks up the cluster IP of a Service itself. It says both, because a real shell does neither.
 */
import { parseIp } from '#kit/api/ip-address.ts'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Connect, connectBy, httpClients } from './http-clients.ts'
import { defaultNamespace } from './kubectl/kubectl.ts'
import { fail, type Io, type Program } from './program.ts'

const connectFromNode: Connect = (io, address, seconds) => {
  const node = io.cluster.nodes.find(({ state }) => state === 'on')?.name ?? fail('No node is on to send the request.')
  const isName = !parseIp(address.host)
  const host = isName ? clusterIpOf(io, address.host) : address.host
  io.err(`(sent from ${node}${isName ? ` to ${host}, the cluster IP of the Service` : ''})\n`)
  return connectBy((url) => io.cluster.fetch({ node }, url), io, { ...address, host }, seconds)
}

export const NODE_PROGRAMS: readonly [string, Program][] = Object.entries(httpClients(connectFromNode)).map(
  ([name, program]) => [name, { ...program, usage: 'http://SERVICE[:PORT]' }],
)

/** @param host "shop", "shop.default" or "shop.default.svc.cluster.local" */
function clusterIpOf({ cluster, variables }: Io, host: string): string {
  const [name = '', namespace = defaultNamespace(variables)] = host.split('.')
  const address = cluster.get<Service>(resources.services, name, namespace)?.spec?.clusterIP
  if (address && parseIp(address)) return address
  return fail(`Could not resolve host: ${host}. No Service with a cluster IP has this name. See: kubectl get services`)
}
