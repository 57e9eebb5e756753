/** A simulated cluster as an overview. */
import type { ComponentStatus } from '#simulation/component.ts'
import { currentLeader } from '../picture/current-leader.ts'
import { describeObjects } from '../picture/describe-objects.ts'
import type { Overview, OverviewComponent, OverviewNode } from '../picture/overview.ts'
import { componentStories } from '../picture/stories.ts'
import type { ClusterState } from './past.ts'

/** @param isSecret all machines and components look alive, and no taint catches the eye */
export function describeOverview(cluster: ClusterState, isSecret = false): Overview {
  const { nodes, pods, objects } = describeObjects((resource) => cluster.list(resource))
  const waiting = pods.filter(({ node }) => !node).length
  const components = cluster.components.map((status): OverviewComponent => {
    const { name, program, node } = status
    if (isSecret) return { name, program, node, says: componentStories[program]?.role ?? '' }
    return describeComponent(status, cluster, waiting)
  })
  const shown = isSecret ? nodes.map((node) => ({ ...node, taints: [] })) : withMachines(nodes, cluster)
  return { components, nodes: shown, pods, objects }
}

function describeComponent(status: ComponentStatus, cluster: ClusterState, waitingPods: number): OverviewComponent {
  const { name, program, node, state } = status
  const known = { name, program, node, state }
  if (state !== 'running') return { ...known, says: state }
  const raft = program === 'etcd' ? cluster.raftStatus().get(name) : undefined
  if (raft) {
    const isLeader = raft.role === 'leader' && raft.term === currentLeader(cluster.raftStatus().values())?.term
    return { ...known, says: `${raft.role} in term ${raft.term}`, isLeader }
  }
  if (program === 'kube-scheduler' && waitingPods > 0) return { ...known, says: `${waitingPods} waiting` }
  return { ...known, says: componentStories[program]?.role ?? state }
}

/** Each machine, also before it has registered, and each Node object, also without a machine. */
function withMachines(nodes: readonly OverviewNode[], { nodes: machines }: ClusterState): OverviewNode[] {
  const names = new Set([...machines, ...nodes].map(({ name }) => name))
  return [...names].map((name) => ({
    ...(nodes.find((node) => node.name === name) ?? { name, status: 'not registered', taints: [] }),
    machine: machines.find((machine) => machine.name === name)?.state ?? 'off',
  }))
}
