/** `metrics.k8s.io`: the resource usage of nodes and pods, for `kubectl top` and autoscalers. */
import type { Agent } from 'node:https'
import type { ApiObject, Node, Stored } from '#kit/api/objects.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { Extension } from '../../extension.ts'
import type { KubeletClientOptions } from '../../http/http-server-options.ts'
import { requestText } from '../../http/text-request.ts'
import { virtualRow } from '../../kinds/row-parts.ts'
import { NODES } from '../../storage/keys.ts'
import { internalIpOf, kubeletOf } from '../../subresources/kubelet-stream.ts'
import type { ApiContext } from '../../verbs/context.ts'
import { kubeletAgent } from '../forwarding/connect.ts'
import { answerMetrics } from './answer-metrics.ts'
import { type ResourceMetrics, startResourceMetrics } from './resource-metrics.ts'

const METRICS_GROUP = 'metrics.k8s.io'
const shared = { group: METRICS_GROUP, version: 'v1beta1', singular: '' }

/** Measured on request, and never stored. */
export const metricsRows: readonly KindRow[] = [
  virtualRow({ ...shared, kind: 'NodeMetrics', plural: 'nodes' }, ['get', 'list']),
  virtualRow({ ...shared, kind: 'PodMetrics', plural: 'pods', namespaced: true }, ['get', 'list']),
]

/** The text of a kubelet's `/metrics/resource`. */
type AskKubelet = (kubelet: Kubelet) => Promise<string>

/**
 * @param kubelet the options for connections to kubelets, or another way to ask them. Without either, nothing is
 * measured
 */
export function usage(kubelet: KubeletClientOptions | AskKubelet | undefined): Extension {
  const agent = typeof kubelet === 'object' ? kubeletAgent(kubelet) : undefined
  const ask = typeof kubelet === 'function' ? kubelet : agent && ((one: Kubelet) => askKubelet(one, agent))
  let context: ApiContext
  let measured: ResourceMetrics | undefined
  return {
    kinds: metricsRows,
    start(started, log) {
      context = started
      const { caches, clock } = context
      const nodes = () => kubeletsByNode([...caches.of(NODES).cache.entries().values()])
      measured = ask && startResourceMetrics({ nodes, ask, clock, log })
    },
    route(request, info) {
      if (info.apiGroup !== METRICS_GROUP) return undefined
      const row = context.kinds.find({ group: METRICS_GROUP, version: info.apiVersion, plural: info.resource })
      return row && answerMetrics({ ...context, usage: measured }, row, request, info)
    },
    stop() {
      measured?.stop()
      agent?.destroy()
    },
  }
}

type Kubelet = ReturnType<typeof kubeletOf>

/** The kubelets of all nodes that have an address, by the name of the node. */
export function kubeletsByNode(nodes: readonly Stored<ApiObject>[]): ReadonlyMap<string, Kubelet> {
  const reachable = (nodes as readonly Stored<Node>[]).filter(internalIpOf)
  return new Map(reachable.map((node) => [node.metadata.name, kubeletOf(node)]))
}

const PATH = '/metrics/resource'
/** The characters are more than the response for a full node. */
const LIMITS = { timeoutMs: 10_000, maxCharacters: 16 * 1024 * 1024 }

async function askKubelet({ address, port }: Kubelet, agent: Agent): Promise<string> {
  const { code, text } = await requestText({ host: address, port, path: PATH, agent, ...LIMITS })
  if (code === 200) return text
  throw new Error(`${PATH} answers ${code}: ${text.slice(0, 200).trim()}`)
}
