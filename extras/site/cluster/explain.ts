/** What a simulated cluster adds to the answer to a click: actions, YAML and logs, and the scheduler's reasons. */

import { ABOUT_IMAGES } from '#course/registry.ts'
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import { yamlText } from '#kit/yaml.ts'
import { type Explanation, explainOverview, type NodeVerdict } from '#pages/picture/explanation.ts'
import { CLUSTER, nodeId, type Overview } from '#pages/picture/overview.ts'
import { kindStories } from '#pages/picture/stories.ts'
import { describeOverview } from '#pages/simulated-run/describe-overview.ts'
import type { Placement } from '#pages/simulated-run/mark-log.ts'
import type { ClusterState } from '#pages/simulated-run/past.ts'
import { type Workloads, withDefaultSpread } from '#scheduler/given/default-spread.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { findFeasibleNodes, scoreNodes } from '#scheduler/scheduling-cycle.ts'
import { clusterActions, componentActions, nodeActions, objectActions } from './actions.ts'
import type { Action } from './messages.ts'
import type { Session } from './session.ts'

type Details = Partial<Explanation<Action>>

const LOG_LINES = 60
const NOT_SCHEDULED = 'It was created with a nodeName, so the scheduler has not chosen its node.'
/** The function that decides for each filter of the scheduler. */
const FILTER_SYMBOLS: Readonly<Record<string, string>> = {
  NodeUnschedulable: 'isOpenFor',
  NodeName: 'hasRequestedName',
  TaintToleration: 'tolerationCovers',
  NodeAffinity: 'matchesNodeRequirements',
  NodePorts: 'hasFreePorts',
  NodeResourcesFit: 'fitsResources',
  PodTopologySpread: 'fitsSpread',
  InterPodAffinity: 'fitsPodAffinity',
}

export function explain(id: string, session: Session): Explanation<Action> {
  const { state, marks, isSecret } = session
  const overview = describeOverview(state, isSecret)
  const known = explainOverview(id, overview, marks)
  const [type, name = ''] = id.split('/')
  const mark = type === 'mark' ? known.chain.at(-1) : undefined
  if (mark)
    return { ...known, actions: [{ label: 'Go back to this moment', request: { do: 'rewind', toMs: mark.atMs } }] }
  const isObject = id !== CLUSTER && type !== 'component'
  const details = isObject ? objectDetails(id, overview, session) : {}
  // What is left, kubectl would show, too.
  if (isSecret) return { ...known, ...details, actions: details.actions?.filter((action) => 'command' in action) ?? [] }
  if (id === CLUSTER)
    return { ...known, what: `${known.what} The buttons below break the cluster.`, actions: clusterActions(overview) }
  return { ...known, ...(isObject ? details : componentDetails(name, overview, session)) }
}

function componentDetails(name: string, { components }: Overview, { state, cluster }: Session): Details {
  const component = components.find((each) => each.name === name || each.program === name)
  if (!component) return {}
  const raft = component.state === 'running' ? state.raftStatus().get(component.name) : undefined
  const log = raft && `Its log has ${raft.lastIndex} entries, of which ${raft.commitIndex} are committed.`
  return {
    ...(log && { now: `It is a ${component.says}. ${log}` }),
    actions: componentActions(component),
    sources: [
      {
        title: state === cluster ? 'Log' : 'Log, up to the present',
        text: cluster.logOf(component.name).slice(-LOG_LINES).join('\n'),
      },
    ],
  }
}

function objectDetails(id: string, { nodes, pods }: Overview, session: Session): Details {
  const { state, isSecret } = session
  const [plural, namespace, name = ''] = id.split('/')
  const resource = Object.values(resources).find((each) => each.plural === plural)
  const object = resource && state.get(resource, name, namespace)
  const text = object && yamlText({ ...object, metadata: { ...object.metadata, managedFields: undefined } })
  const sources = text ? [{ title: 'YAML', text }] : []
  const node = nodes.find((each) => nodeId(each.name) === id)
  if (node) return { sources, actions: nodeActions(node) }
  if (!object) return { what: 'This object does not exist.' }
  const isExplainedPod = resource === resources.pods && !isSecret
  const lacksImage = /ImagePull/.test(pods.find((pod) => pod.id === id)?.status ?? '')
  return {
    title: `${resource.kind} ${name}`,
    what: kindStories[resource.kind] ?? '',
    sources,
    actions: objectActions(object, nodes),
    ...(isExplainedPod && schedulingDetails(id, object as Stored<Pod>, session)),
    ...(lacksImage && session.hasRegistry && { facts: [ABOUT_IMAGES] }),
  }
}

function schedulingDetails(id: string, pod: Stored<Pod>, { state, cluster, markLog }: Session): Details {
  const scheduler = state.components.find(({ program }) => program === 'kube-scheduler')
  const hasNode = Boolean(pod.spec?.nodeName)
  if (!hasNode && scheduler && scheduler.state !== 'running') {
    return { now: `It has no node, because the scheduler is ${scheduler.state}.` }
  }
  if (markLog.placedByManifest.has(id)) return { facts: [NOT_SCHEDULED] }
  if (state.isSmall) return {}
  const placement = (hasNode && markLog.placements.get(id)) || placementNow(state)
  const workloads: Workloads = (resource) => (cluster.spreadsByDefault ? state.list(resource) : [])
  return { verdicts: verdictsOf(pod, placement, workloads) }
}

function placementNow(state: ClusterState): Placement {
  return { nodes: state.list<Node>(resources.nodes), pods: state.list<Pod>(resources.pods) }
}

/** The scheduler's filters and scores run once more, on the cluster as it was when the pod got its node. */
function verdictsOf(pod: Stored<Pod>, { nodes, pods }: Placement, workloads: Workloads): NodeVerdict[] {
  const others = pods.filter(
    ({ metadata, status }) => metadata.uid !== pod.metadata.uid && !/Succeeded|Failed/.test(status?.phase ?? ''),
  )
  const pending = withDefaultSpread({ ...pod, spec: { ...pod.spec!, nodeName: undefined } }, nodes, workloads)
  try {
    const infos = nodes
      .map((node) =>
        createNodeInfo(
          node,
          others.filter(({ spec }) => spec?.nodeName === node.metadata?.name),
        ),
      )
      .sort((a, b) => (a.name < b.name ? -1 : 1))
    const { feasible, rejections } = findFeasibleNodes(pending, infos)
    const card = feasible.length > 1 ? scoreNodes(pending, feasible, infos) : undefined
    return infos.map(({ name: node }): NodeVerdict => {
      const rejection = rejections.find((each) => each.node === node)
      if (rejection) {
        const text = rejection.reasons.join(', ').replaceAll(/node\(s\) (had )?|node\.kubernetes\.io\//g, '')
        return { node, outcome: 'rejected', text, symbol: FILTER_SYMBOLS[rejection.plugin] }
      }
      const text = card ? `fits, ${card.totals[card.nodes.indexOf(node)]} points` : 'fits'
      return node === pod.spec?.nodeName
        ? { node, outcome: 'chosen', text, symbol: card && 'scoreNodes' }
        : { node, outcome: 'fits', text }
    })
  } catch (error) {
    return [{ node: 'all', outcome: 'rejected', text: `The scheduler's code throws: ${describeError(error)}` }]
  }
}
