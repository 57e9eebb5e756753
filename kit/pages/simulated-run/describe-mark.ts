/**
 * Describes a write or a fault as a mark on the picture's timeline. A mark has a short label, a sentence such as "The
 * scheduler bound pod web to node-1", and a symbol: the name of the function in a lab that makes this decision.
 */
import { type ApiObject, controllerOf, type Node, type Pod, type Stored } from '#kit/api/objects.ts'
import type { Write } from '#simulation/journal.ts'
import type { Fault, NetworkFaults } from '#simulation/moves.ts'
import { conditionOf, taintsOf } from '../picture/describe-objects.ts'
import {
  CLUSTER,
  componentId,
  componentTitle,
  type Mark,
  nodeId,
  objectId,
  shortPodName,
  USER,
} from '../picture/overview.ts'

export type MarkText = Pick<Mark, 'kind' | 'label' | 'sentence' | 'about' | 'symbol'>

/** What a write has changed. `did` is the sentence without its subject. */
type Change = Pick<Mark, 'label' | 'symbol'> & { readonly did: string; readonly isMinor?: boolean }

/** For each controller's name in the journal: its title in a sentence, and the function that makes its decisions. */
const CONTROLLERS: Readonly<Record<string, readonly [title: string, symbol: string]>> = {
  deployment: ['Deployment controller', 'newReplicaSetSize'],
  replicaset: ['ReplicaSet controller', 'reconcileReplicaSet'],
  replicationcontroller: ['replication controller', 'reconcileReplicaSet'],
  daemonset: ['DaemonSet controller', 'daemonPlan'],
  statefulset: ['StatefulSet controller', 'orderedStep'],
  job: ['Job controller', 'podsWanted'],
  cronjob: ['CronJob controller', 'cronStep'],
  horizontalpodautoscaler: ['autoscaler', 'proposedReplicas'],
  endpointslice: ['EndpointSlice controller', 'packSlices'],
  endpoint: ['Endpoints controller', 'endpointSubsets'],
  nodelifecycle: ['node controller', 'conditionsWhenSilent'],
  tainteviction: ['taint eviction controller', 'evictionTimeMs'],
  garbagecollector: ['garbage collector', 'collect'],
  namespace: ['namespace controller', 'reconcileNamespace'],
  persistentvolumebinder: ['volume binder', 'bindingStep'],
  service: ['cloud controller', 'reconcileLoadBalancer'],
}

/** Whether the writes of a controller name this function. */
export function isControllerSymbol(symbol: string): boolean {
  return Object.values(CONTROLLERS).some(([, each]) => each === symbol)
}

/** In the small cluster, a component is one function. */
export function smallSymbolOf(component: string): string | undefined {
  const small = [
    { program: 'kube-scheduler', symbol: 'runScheduler' },
    { program: 'kube-controller-manager', symbol: 'runControllers' },
    { program: 'kubelet', symbol: 'runKubelet' },
  ]
  return small.find(({ program }) => component.startsWith(program))?.symbol
}

/** Undefined for an Event, and for a write that only says "I am still here". */
export function markOfWrite(write: Write): MarkText | undefined {
  const change = changeOf(write)
  if (!change) return undefined
  const { by, controller, resource, namespace, name } = write
  const [title, symbol] = CONTROLLERS[controller ?? ''] ?? [controller && `${controller} controller`]
  return {
    kind: change.isMinor && by !== USER ? 'minor' : 'write',
    label: change.label,
    sentence: `${by === USER ? 'You' : `The ${title ?? inSentence(by)}`} ${change.did}`,
    about: objectId(resource, namespace, name),
    symbol: by === USER ? undefined : (change.symbol ?? symbol),
  }
}

/** Picks the most important thing that the write has changed: the first case that matches decides. */
function changeOf({ resource, before, after, by, controller }: Write): Change | undefined {
  if (resource === 'events' || resource === 'leases') return undefined
  const target = nameOf((after ?? before)!)
  const isMinor = resource === 'endpoints'
  const ifByKubelet = (symbol: string) => (by.startsWith('kubelet-') ? symbol : undefined)
  if (!after) return { label: 'remove', did: `removed ${target}`, isMinor, symbol: ifByKubelet('mayBeDeleted') }
  if (!before) {
    const owner = resource === 'pods' ? controllerOf(after) : undefined
    return { label: 'create', did: `created ${target}${owner ? ` for its ${owner.kind}` : ''}`, isMinor }
  }
  if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp) {
    return controller === 'tainteviction'
      ? { label: 'evict', did: `evicted ${target}` }
      : { label: 'delete', did: `deleted ${target}` }
  }
  if (resource === 'nodes') return nodeChange(before as Node, after as Stored<Node>, by !== USER)
  const changeOfPod = resource === 'pods' && podChange(before as Pod, after as Pod, target, ifByKubelet)
  if (changeOfPod) return changeOfPod
  const from = replicasOf(before)
  const to = replicasOf(after)
  if (from !== to) return { label: 'scale', did: `scaled ${target} from ${from} to ${to}` }
  if (resource === 'endpointslices') return { label: 'endpoints', did: `updated ${target}`, isMinor: true }
  if (differ(before, after, (object) => (object as { status?: unknown }).status))
    return {
      label: 'status',
      did: `reported the status of ${target}`,
      isMinor: true,
      symbol: ifByKubelet('containerStatus'),
    }
  // A controller that only keeps notes in annotations, such as the revision of a Deployment, has decided nothing.
  const isNote = !differ(before, after, ({ metadata, ...rest }) => [rest, metadata?.labels, metadata?.ownerReferences])
  return { label: 'update', did: `changed ${target}`, isMinor: isMinor || isNote }
}

function podChange(
  before: Pod,
  after: Pod,
  target: string,
  ifByKubelet: (symbol: string) => string | undefined,
): Change | undefined {
  const node = after.spec?.nodeName
  if (node && !before.spec?.nodeName) return { label: 'bind', did: `bound ${target} to ${node}`, symbol: 'schedulePod' }
  if (!node && conditionOf(after, 'PodScheduled') === 'False' && !conditionOf(before, 'PodScheduled'))
    return { label: 'no node', did: `found no node for ${target}`, symbol: 'findFeasibleNodes' }
  const phase = after.status?.phase
  if (phase !== before.status?.phase && (phase === 'Succeeded' || phase === 'Failed'))
    return { label: 'ended', did: `reported that ${target} has ended: ${phase}`, symbol: ifByKubelet('podPhase') }
  const isReady = (pod: Pod) => conditionOf(pod, 'Ready') === 'True'
  if (isReady(before) === isReady(after)) return undefined
  return isReady(after)
    ? { label: 'ready', did: `reported that ${target} runs and is ready`, symbol: ifByKubelet('computePodActions') }
    : { label: 'not ready', did: `reported that ${target} is not ready`, symbol: ifByKubelet('containersReady') }
}

function nodeChange(before: Node, after: Stored<Node>, isComponent: boolean): Change | undefined {
  const { name } = after.metadata
  const ready = conditionOf(after, 'Ready')
  if (ready !== conditionOf(before, 'Ready')) {
    if (ready === 'Unknown')
      return { label: 'NotReady', did: `missed the heartbeats of ${name}, and marked it NotReady` }
    const status = ready === 'True' ? 'Ready' : 'NotReady'
    return { label: status, did: `reported that ${name} is ${status}`, symbol: 'nodeConditions' }
  }
  if (differ(before, after, taintsOf)) {
    const added = taintsOf(after).filter((taint) => !taintsOf(before).includes(taint))
    const did = added.length > 0 ? `tainted ${name} with ${added.join(' and ')}` : `removed a taint from ${name}`
    return { label: added.length > 0 ? 'taint' : 'untaint', did, symbol: 'wantedTaints' }
  }
  const isHeartbeat = isComponent && !differ(before, after, ({ spec, metadata }) => [spec, metadata?.labels])
  return isHeartbeat ? undefined : { label: 'update', did: `changed ${name}` }
}

export function markOfFault(fault: Fault): MarkText {
  const faultMark = (label: string, did: string, about: string): MarkText => ({
    kind: 'fault',
    label,
    sentence: `You ${did}`,
    about,
  })
  if (fault.type === 'heal') return faultMark('heal', 'ended all faults', CLUSTER)
  if (fault.type === 'exit-container') {
    const did = `ended a container of pod ${shortPodName(fault.pod)} with exit code ${fault.exitCode}`
    return faultMark('exit', did, objectId('pods', fault.namespace, fault.pod))
  }
  if (fault.type === 'action') return faultMark(fault.name, `ran the action ${fault.name}`, 'cluster')
  if ('node' in fault) {
    const { type, node } = fault
    const did = {
      'cut-off': `cut ${node} off the network`,
      'power-off': `switched ${node} off`,
      'restore-node': `restored ${node}`,
    }
    return faultMark(type.replace('-node', '').replace('-', ' '), did[type], nodeId(node))
  }
  const { type, component } = fault
  const target =
    component === '*' ? 'all components' : `${component.startsWith('etcd') ? '' : 'the '}${inSentence(component)}`
  const did = {
    crash: 'afterWrites' in fault && fault.afterWrites ? `set ${target} to crash after a write` : `crashed ${target}`,
    stop: `stopped ${target}`,
    start: `started ${target}`,
    pause: `paused ${target}`,
    network: `gave ${target} ${'faults' in fault ? networkWith(fault.faults) : ''}`,
    'break-watches': `broke the watches of ${target}`,
  }
  return faultMark(type.replace('-', ' '), did[type], component === '*' ? CLUSTER : componentId(component))
}

const NETWORK_FAULTS: Readonly<Record<keyof NetworkFaults, string>> = {
  delayMs: 'delays',
  watchLagMs: 'late watch events',
  lostRequests: 'lost requests',
  repeatedRequests: 'repeated requests',
  lostAnswers: 'lost answers',
}

function networkWith(faults: NetworkFaults): string {
  const names = Object.keys(faults).map((name) => NETWORK_FAULTS[name as keyof NetworkFaults])
  return `a network with ${names.join(', ') || 'no faults'}`
}

/** The component's title as a sentence needs it, such as "kubelet of node-1". */
function inSentence(component: string): string {
  return componentTitle(component).replace(' node-', ' of node-')
}

function nameOf({ kind, metadata: { name } }: Stored<ApiObject>): string {
  return kind === 'Pod' ? `pod ${shortPodName(name)}` : `${kind} ${name}`
}

function replicasOf(object: ApiObject): number | undefined {
  return (object.spec as { replicas?: number } | undefined)?.replicas
}

function differ<T>(before: T, after: T, part: (object: T) => unknown): boolean {
  return JSON.stringify(part(before)) !== JSON.stringify(part(after))
}
