/** What a simulated cluster adds to the answer to a click: actions, YAML and logs, and the scheduler's reasons. */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import { yamlText } from '#kit/yaml.ts'
import { type Workloads, withDefaultSpread } from '#scheduler/given/default-spread.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { findFeasibleNodes, scoreNodes } from '#scheduler/scheduling-cycle.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { type Explanation, explainOverview, type Verdict } from '../picture/explanation.ts'
import { CLUSTER, nodeId, type Overview } from '../picture/overview.ts'
import { kindStories } from '../picture/stories.ts'
import { clusterActions, componentActions, nodeActions, objectActions } from './actions.ts'
import type { Placement } from './chronicle.ts'
import { describeOverview } from './describe-overview.ts'
import type { Action } from './messages.ts'
import type { Session } from './session.ts'

type Details = Partial<Explanation<Action>>

const LOG_LINES = 60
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
  const { cluster, marks, isSecret } = session
  const overview = describeOverview(cluster, isSecret)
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
    return { ...known, what: `${known.what} The buttons below act on all components.`, actions: clusterActions() }
  return { ...known, ...(isObject ? details : componentDetails(name, overview, cluster)) }
}

function componentDetails(name: string, { components }: Overview, cluster: SimulatedCluster): Details {
  const component = components.find((each) => each.name === name || each.program === name)
  if (!component) return {}
  const raft = component.state === 'running' ? cluster.raftStatus().get(component.name) : undefined
  return {
    ...(raft && {
      now: `It is a ${component.says}. Its log has ${raft.lastIndex} entries, of which ${raft.commitIndex} are committed.`,
    }),
    actions: componentActions(component),
    sources: [{ title: 'Log', text: cluster.logOf(component.name).slice(-LOG_LINES).join('\n') }],
  }
}

function objectDetails(id: string, { nodes }: Overview, { cluster, chronicle, isSecret }: Session): Details {
  const [plural, namespace, name = ''] = id.split('/')
  const resource = Object.values(resources).find((each) => each.plural === plural)
  const object = resource && cluster.get(resource, name, namespace)
  const text = object && yamlText({ ...object, metadata: { ...object.metadata, managedFields: undefined } })
  const sources = text ? [{ title: 'YAML', text }] : []
  const node = nodes.find((each) => nodeId(each.name) === id)
  if (node) return { sources, actions: nodeActions(node) }
  if (!object) return { what: 'This object does not exist.' }
  const hasVerdicts = resource === resources.pods && !isSecret && !cluster.isSmall
  return {
    title: `${resource.kind} ${name}`,
    what: kindStories[resource.kind] ?? '',
    sources,
    verdicts: hasVerdicts
      ? verdictsOf(object as Stored<Pod>, chronicle.placements.get(id) ?? present(cluster), (kind) =>
          cluster.list(kind),
        )
      : undefined,
    actions: objectActions(object, nodes),
  }
}

function present(cluster: SimulatedCluster): Placement {
  return { nodes: cluster.list<Node>(resources.nodes), pods: cluster.list<Pod>(resources.pods) }
}

/** The scheduler's filters and scores run once more, on the cluster as it was when the pod got its node. */
function verdictsOf(pod: Stored<Pod>, { nodes, pods }: Placement, workloads: Workloads): Verdict[] {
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
    return infos.map(({ name: node }): Verdict => {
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
