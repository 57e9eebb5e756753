/** What a real cluster adds to the answer to a click: buttons, and an object's Events and YAML. */
import { type Explanation, explainOverview, type Labelled } from '../../picture/explanation.ts'
import { componentId } from '../../picture/overview.ts'
import type { ClusterView, ComponentView } from '../cluster-view.ts'
import { addressOfId, type Details, type ObjectAddress, type PageRequest, SCALABLE } from '../page-requests.ts'
import { addressOf, ask } from './ask.ts'

export interface Action extends Labelled {
  readonly request?: PageRequest
}

/** Asks nobody. Without a majority in etcd, the API server needs many seconds to answer, but a node's switch works. */
export function explainAtOnce(id: string, cluster: ClusterView): Explanation<Action> {
  const known = explainOverview(id, cluster, cluster.marks)
  const component = cluster.components.find(({ name }) => componentId(name) === id)
  if (component && cluster.stopped) return { ...known, now: 'It is down: the cluster is stopped.' }
  if (component) return { ...known, now: stateOf(component), actions: componentActions(component) }
  const balancer = cluster.balancers?.find((each) => each.id === id)
  if (balancer) return { ...known, actions: balancer.urls.map((href) => ({ label: `Open ${href}`, href })) }
  const address = addressOfId(id)
  if (!address) return known
  if (cluster.stopped) return { ...known, now: 'The cluster is stopped.' }
  const switches = address.resource === 'nodes' ? switchActions(address.name, cluster) : []
  return { ...known, actions: switches, facts: ['Waiting for the API server …'] }
}

export async function explain(id: string, cluster: ClusterView): Promise<Explanation<Action>> {
  const known = explainAtOnce(id, cluster)
  const address = addressOfId(id)
  if (!address || cluster.stopped) return known
  try {
    const { text, events, containers, replicas, whyNoJourney } = await ask<Details>({ do: 'details', ...address })
    const isPod = address.resource === 'pods'
    const lines = events.map(
      ({ isWarning, reason, message, count }) =>
        `${isWarning ? 'Warning ' : ''}${reason}: ${message}${count > 1 ? ` (${count} times)` : ''}`,
    )
    return {
      ...known,
      actions: isPod
        ? podActions(address, containers, !whyNoJourney)
        : [...known.actions, ...scaleActions(address, replicas)],
      facts: isPod && whyNoJourney ? [whyNoJourney] : [],
      sources: [
        { title: 'All Events', text: lines.join('\n') || 'No Events.' },
        { title: 'YAML', text },
      ],
    }
  } catch (error) {
    return { ...known, facts: [(error as Error).message] }
  }
}

function stateOf({ health, says, restarts, isMine, raft }: ComponentView): string {
  const inRaft = raft ? ` Its last index is ${raft.lastIndex}, and its commit index is ${raft.commitIndex}.` : ''
  const restarted = restarts > 0 ? ` It was restarted ${restarts} ${restarts === 1 ? 'time' : 'times'}.` : ''
  return `${health === 'unknown' ? 'Its health is not known' : `It is ${health}`}: ${says}.${inRaft}${isMine ? ' It runs your code.' : ''}${restarted}`
}

function componentActions({ name: component, canBeKilled, isRemote, raft }: ComponentView): Action[] {
  if (isRemote) return []
  const log: Action = { label: 'Log', request: { do: 'component-log', component } }
  const kill: Action = { label: 'Kill', request: { do: 'kill', component } }
  const network: Action =
    raft?.cut === 'none'
      ? { label: 'Cut off', request: { do: 'cut', component } }
      : { label: 'Heal', request: { do: 'heal', component } }
  return [log, ...(canBeKilled ? [kill] : []), ...(raft ? [network] : [])]
}

/** Only a node whose components are processes of this machine has a switch. */
function switchActions(node: string, { nodes, components }: ClusterView): Action[] {
  if (nodes.some(({ name, machine }) => name === node && machine === 'off')) {
    return [{ label: 'Switch on', request: { do: 'switch-on', node } }]
  }
  const isLocal = components.some((component) => component.node === node && component.canBeKilled)
  return isLocal ? [{ label: 'Switch off', request: { do: 'switch-off', node } }] : []
}

function podActions(address: ObjectAddress, containers: readonly string[], hasJourney: boolean): Action[] {
  const { namespace, name } = address
  return [
    ...containers.map((container): Action => {
      const label = containers.length === 1 ? 'Log' : `Log of ${container}`
      return { label, request: { do: 'logs', ...address, container } }
    }),
    { label: 'Delete', request: { do: 'delete', ...address } },
    ...(hasJourney ? [{ label: 'Journey', href: addressOf('/journey', { namespace, name }) }] : []),
  ]
}

function scaleActions(address: ObjectAddress, replicas: number | undefined): Action[] {
  if (replicas === undefined || !SCALABLE.some((resource) => resource === address.resource)) return []
  const scale = (label: string, to: number): Action => ({ label, request: { do: 'scale', ...address, replicas: to } })
  return [scale('One more', replicas + 1), ...(replicas > 0 ? [scale('One fewer', replicas - 1)] : [])]
}
