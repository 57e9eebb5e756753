/**
 * The health of each component, and who leads.
 *
 * A process that runs may still do nothing. So where a component reports its health, that report counts: members answer for etcd, the
 * API server answers itself, a node's condition `Ready` speaks for its kubelet, and a fresh Lease for the scheduler and the controllers.
 *
 * A report that is older than a process was made by its predecessor, and says nothing about the new one. For example, the
 * Lease of a killed scheduler stays fresh for 15 seconds, and the new scheduler must wait that long.
 */
import { type Program, programOf } from '#cluster/components/component-list.ts'
import type { ClusterState, ComponentState } from '#cluster/data/cluster-state.ts'
import { switchedOffNodeOf } from '#cluster/processes/running-state.ts'
import type { Lease, Node } from '#kit/api/objects.ts'
import type { MemberReport } from '#kit/etcd-api/member-report.ts'
import { currentLeader } from '../picture/current-leader.ts'
import type { ComponentView, Health } from './cluster-view.ts'

export interface Observations {
  /** The processes of this machine, if the cluster runs here. */
  readonly processes: ClusterState['components'] | undefined
  /** A small member answers no such questions, and a small scheduler or controller has no Lease. */
  readonly small?: readonly Program[] | undefined
  readonly nodesOff?: readonly string[] | undefined
  readonly isMine?: ((component: ComponentState) => boolean) | undefined
  readonly isAlive: (pid: number) => boolean
  /** By the member's name. Undefined: it did not answer. */
  readonly members: ReadonlyMap<string, MemberReport | undefined>
  /** Of `kube-system`. */
  readonly leases: readonly Lease[]
  /** The heartbeats of the kubelets. */
  readonly nodeLeases: readonly Lease[]
  readonly nodes: readonly Node[]
  /** Why the API server does not answer. */
  readonly problem: string | undefined
  /** When the members and the API server were asked the questions that they have answered last. */
  readonly askedMs: number
  readonly nowMs: number
}

type Report = Pick<ComponentView, 'health' | 'says' | 'raft' | 'state'> & { readonly isLeader?: boolean }

const WITH_LEASE: readonly Program[] = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager']

const STARTING: Report = { health: 'unhealthy', says: 'starting' }

export function describeComponents(seen: Observations): ComponentView[] {
  if (!seen.processes) return describeRemote(seen)
  return Object.entries(seen.processes).map(([name, component]) => {
    const { pid, restarts, stopped } = component
    const runs = pid !== undefined && seen.isAlive(pid)
    const whyStopped = switchedOffNodeOf(name, seen) ? 'its node is switched off' : 'stopped'
    // The supervisor removes the id of a process when it plans to start the next one.
    const whyDown = pid === undefined ? 'starting again' : 'its process has ended'
    const report: Report = runs ? reportOf(name, seen) : { health: 'unhealthy', says: stopped ? whyStopped : whyDown }
    return { ...viewOf(name, report), restarts, canBeKilled: runs, isMine: seen.isMine?.(component) }
  })
}

/** @param names of the components that the cluster had when it ran */
export function describeStopped(names: readonly string[]): ComponentView[] {
  const report: Report = { health: 'unhealthy', says: 'stopped' }
  return names.map((name) => ({ ...viewOf(name, report), restarts: 0, canBeKilled: false }))
}

/** A cluster that runs elsewhere shows its Leases and nodes, and that it answers. */
function describeRemote(seen: Observations): ComponentView[] {
  const names = ['kube-apiserver', ...WITH_LEASE.filter((program) => leaseOf(program, seen.leases))]
  const kubelets = seen.nodes.map((node) => `kubelet-${node.metadata?.name}`)
  return [...names, ...kubelets].map((name) => ({
    ...viewOf(name, reportOf(name, seen)),
    restarts: 0,
    canBeKilled: false,
    isRemote: true,
  }))
}

function viewOf(name: string, report: Report): Omit<ComponentView, 'restarts' | 'canBeKilled'> {
  const state = ({ healthy: 'running', unhealthy: 'down', unknown: undefined } as const)[report.health]
  const node = /^(?:kubelet|kube-proxy|containerd|cri-o)-(.+)$/.exec(name)?.[1]
  return { name, program: programOf(name), node, state, ...report }
}

function reportOf(name: string, seen: Observations): Report {
  const program = programOf(name)
  const isSmall = seen.small?.includes(program)
  const startedMs = seen.processes?.[name]?.startedMs ?? 0
  const wasAsked = seen.askedMs >= startedMs
  if (program === 'etcd' && !isSmall) return wasAsked ? reportOfMember(name, seen) : STARTING
  if (program === 'kube-apiserver' && !wasAsked) return STARTING
  if (program === 'kube-apiserver')
    return seen.problem ? { health: 'unhealthy', says: 'does not answer' } : { health: 'healthy', says: 'answers' }
  if (program === 'kubelet') return reportOfKubelet(name.slice('kubelet-'.length), isSmall ? 0 : startedMs, seen)
  if (WITH_LEASE.includes(program) && !isSmall) return reportOfLease(program, startedMs, seen)
  return { health: 'healthy', says: 'runs' }
}

function reportOfMember(name: string, { members }: Observations): Report {
  const member = members.get(name)
  if (!member) return { health: 'unhealthy', says: 'does not answer' }
  const { role, term, hasLeader, cut } = member
  const isLeader = member === currentLeader(members.values())
  const says = `${role}, term ${term}`
  if (cut !== 'none') return { health: 'unhealthy', says: `${says}, cut off`, isLeader, raft: member }
  // A member without a leader is not down: it runs, and can vote.
  if (!hasLeader)
    return { health: 'unhealthy', state: 'running', says: `${says}, has no leader`, isLeader, raft: member }
  return { health: 'healthy', says, isLeader, raft: member }
}

function reportOfKubelet(nodeName: string, startedMs: number, { nodes, nodeLeases }: Observations): Report {
  const node = nodes.find(({ metadata }) => metadata?.name === nodeName)
  const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready')
  if (!ready) return { health: 'unhealthy', says: 'not registered yet' }
  const heartbeat = leaseOf(nodeName, nodeLeases)
  if (heartbeat && renewedMs(heartbeat) < startedMs) return STARTING
  if (ready.status === 'True') return { health: 'healthy', says: 'node is ready' }
  return { health: 'unhealthy', says: ready.status === 'Unknown' ? 'no heartbeat' : 'node is not ready' }
}

function reportOfLease(
  program: Program,
  startedMs: number,
  { processes, leases, nowMs, problem }: Observations,
): Report {
  const lease = leaseOf(program, leases)
  if (!lease?.spec?.holderIdentity) return { health: 'unhealthy', says: 'has no Lease yet' }
  if (renewedMs(lease) < startedMs) return { health: 'unhealthy', says: 'waits for the Lease' }
  const isFresh = renewedMs(lease) + (lease.spec.leaseDurationSeconds ?? 0) * 1000 > nowMs
  if (isFresh) return { health: 'healthy', says: 'leader', isLeader: true }
  // A cluster on another machine may work well, although it cannot be reached from here.
  const health: Health = problem && !processes ? 'unknown' : 'unhealthy'
  return { health, says: 'Lease expired' }
}

function leaseOf(name: string, leases: readonly Lease[]): Lease | undefined {
  return leases.find(({ metadata }) => metadata?.name === name)
}

function renewedMs({ spec }: Lease): number {
  return Date.parse(String(spec?.renewTime))
}
