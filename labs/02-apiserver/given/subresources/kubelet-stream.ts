/**
 * Logs and shells: the API server does not have them, the pod's kubelet does. It only determines the kubelet and the request, and
 * the shell (given) connects the two.
 *
 * Source: kubernetes `pkg/registry/core/pod/strategy.go` (LogLocation, streamLocation), `pkg/kubelet/client`.
 */
import { isTrue } from '#apiserver/request-info.ts'
import type { Node, Pod } from '#kit/api/objects.ts'
import type { ApiRequest, KubeletStream } from '#kit/contracts/apiserver.ts'
import { badRequest, internalError } from '../errors.ts'

const KUBELET_PORT = 10_250

/** `?container=main` or the pod's only container. */
function containerNamed(pod: Pod, wanted: string | undefined): string {
  const name = pod.metadata?.name
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {}
  const all = [...containers, ...initContainers, ...ephemeralContainers].map((container) => container.name)
  if (wanted) {
    if (!all.includes(wanted)) throw badRequest(`container ${wanted} is not valid for pod ${name}`)
    return wanted
  }
  const [first] = containers
  if (containers.length === 1 && first) return first.name
  const choose = containers.map((container) => container.name).join(' ')
  throw badRequest(`a container name must be specified for pod ${name}, choose one of: [${choose}]`)
}

/**
 * Where the request goes: the address (InternalIP) and port of the node's kubelet, its path for the operation, and the
 * query in the kubelet's words.
 */
export function kubeletStream(
  operation: KubeletStream['operation'],
  pod: Pod,
  node: Node,
  query: ApiRequest['query'],
): KubeletStream {
  const { namespace, name } = pod.metadata ?? {}
  const where = `${namespace}/${name}`
  const portForward = operation === 'portforward'
  const path = portForward
    ? `/portForward/${where}`
    : `/${operation === 'log' ? 'containerLogs' : operation}/${where}/${containerNamed(pod, query.container?.[0])}`
  return {
    operation,
    node: { name: node.metadata?.name ?? '', ...kubeletOf(node) },
    path,
    query: portForward ? portQuery(query) : operation === 'log' ? logQuery(query) : streamQuery(query),
  }
}

/** The address and port of a node's kubelet. An error if the node has no address: a request without a host would go to this machine. */
export function kubeletOf(node: Node): { address: string; port: number } {
  const address = internalIpOf(node)
  if (!address) {
    const known = (node.status?.addresses ?? []).map((one) => `{${one.type} ${one.address}}`)
    throw internalError(`no preferred addresses found; known addresses: [${known.join(' ')}]`)
  }
  return { address, port: node.status?.daemonEndpoints?.kubeletEndpoint?.Port || KUBELET_PORT }
}

export function internalIpOf({ status }: Node): string | undefined {
  return status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
}

/** exec's and attach's parameters have other names at the kubelet: `stdin=true` is `input=1`. */
function streamQuery(query: ApiRequest['query']): Record<string, readonly string[]> {
  const renamed = { stdin: 'input', stdout: 'output', stderr: 'error', tty: 'tty' } as const
  const translated: Record<string, readonly string[]> = query.command ? { command: query.command } : {}
  for (const [ours, kubelets] of Object.entries(renamed)) {
    if (isTrue(query[ours])) translated[kubelets] = ['1']
  }
  return translated
}

/** Ports are named beforehand only by clients that cannot open streams later: `ports=80&ports=81` is `port=80,81`. */
function portQuery({ ports }: ApiRequest['query']): Record<string, readonly string[]> {
  return ports ? { port: [ports.join(',')] } : {}
}

function logQuery({ container, follow, previous, timestamps, ...query }: ApiRequest['query']) {
  const on = Object.entries({ follow, previous, timestamps }).filter(([, values]) => isTrue(values))
  return { ...query, ...Object.fromEntries(on.map(([name]) => [name, ['true']])) } as Record<string, readonly string[]>
}
