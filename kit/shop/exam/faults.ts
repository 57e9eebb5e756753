/**
 * The faults that the examination offers to the planner. Each one becomes moves that end by themselves.
 *
 * The steps' own tests have all of these faults, too. What is new is that they hit all components together.
 */
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { FaultKind } from '#simulation/faults/plan.ts'
import type { Move, NetworkFaults } from '#simulation/moves.ts'
import type { Random } from '#simulators/random.ts'

export interface Action {
  /** A clause in the present tense, for the story. */
  readonly text: string
  readonly moves: readonly Move[]
  /** The component or the node that the fault hits, if it hits only one. */
  readonly target?: string
}

export interface ExamFault extends FaultKind {
  /** The player writes a note directly before the fault, so the fault meets a write that was just confirmed. */
  readonly followsWrite?: boolean
  begin(cluster: SimulatedCluster, random: Random, ms: number): Action
}

/** After an outage, a kubelet needs at most so long to connect again. */
const RECONNECT_MS = 10_000

/** A node counts as dead after 30 to 90 seconds. An outage is most dangerous if it ends just before that time is up. */
export const LONG_OUTAGES: readonly ExamFault[] = [
  { shortestMs: 30_000, longestMs: 150_000, begin: outage },
  { shortestMs: 20_000, longestMs: 200_000, begin: outage },
  { shortestMs: 50_000, longestMs: 300_000, begin: outage },
]

export const FAULTS: Readonly<Record<string, ExamFault>> = {
  'power failure of etcd': {
    longestMs: 60_000,
    followsWrite: true,
    begin: (cluster, _, ms) => crash('all members of etcd are down', membersOf(cluster), ms),
  },
  'power failure of a node': nodeFault('power-off', 'is switched off'),
  'lost answers': networkFault('half of the answers to % are lost', { lostAnswers: 0.5 }),
  crash: {
    longestMs: 60_000,
    begin(cluster, random, downMs) {
      const component = pickClient(cluster, random)
      return { ...crash(`${component} is down`, [component], downMs), target: component }
    },
  },
  'lost leader': {
    longestMs: 120_000,
    followsWrite: true,
    begin(cluster, random, ms) {
      const leader = leaderOf(cluster) ?? random.pick(membersOf(cluster))
      if (random.chance(0.5)) return crash(`${leader}, the leader of etcd, is down`, [leader], ms)
      return { text: `${leader}, the leader of etcd, hangs`, moves: [{ type: 'pause', component: leader, ms }] }
    },
  },
  'node that is cut off': nodeFault('cut-off', 'is cut off from the network'),
  'late events': networkFault('the watch events of % are 20 s late', { watchLagMs: 20_000 }),
  'lost requests': networkFault('half of the requests of % are lost', { lostRequests: 0.5 }),
  'lost majority': {
    longestMs: 120_000,
    followsWrite: true,
    begin(cluster, random, ms) {
      const survivor = random.pick(membersOf(cluster))
      const others = membersOf(cluster).filter((member) => member !== survivor)
      return crash(`${others.join(' and ')} are down`, others, ms)
    },
  },
  outage: { longestMs: 400_000, begin: outage },
  'expired watches': {
    begin: () => ({
      text: 'all watches expire, so all components must list again',
      moves: [{ type: 'break-watches', component: '*', expired: true }],
    }),
  },
}

/** The kubelets do not all find the API server again at once. They are healthy all the same. */
function outage(cluster: SimulatedCluster, random: Random, downMs: number): Action {
  const reconnections = cluster.nodes.map(({ name }): Move => {
    const ms = downMs + random.below(Math.min(RECONNECT_MS, downMs / 4))
    return { type: 'network', component: `kubelet-${name}`, faults: { lostRequests: 1 }, ms }
  })
  return {
    text: 'the API server is down, so no kubelet can send a heartbeat',
    moves: [{ type: 'crash', component: 'kube-apiserver', downMs }, ...reconnections],
  }
}

function crash(text: string, components: readonly string[], downMs: number): Action {
  return { text, moves: components.map((component) => ({ type: 'crash', component, downMs })) }
}

function nodeFault(type: 'cut-off' | 'power-off', predicate: string): ExamFault {
  return {
    longestMs: 300_000,
    begin({ nodes }, random, ms) {
      const node = random.pick(nodes).name
      return { text: `${node} ${predicate}`, moves: [{ type, node, ms }], target: node }
    },
  }
}

/** @param clause with % for the component */
function networkFault(clause: string, faults: NetworkFaults): ExamFault {
  return {
    longestMs: 120_000,
    begin(cluster, random, ms) {
      const component = pickClient(cluster, random)
      const text = clause.replace('%', component)
      return { text, moves: [{ type: 'network', component, faults, ms }], target: component }
    },
  }
}

function pickClient({ nodes }: SimulatedCluster, random: Random): string {
  const node = random.pick(nodes).name
  return random.pick(['kube-scheduler', 'kube-controller-manager', `kubelet-${node}`, `kube-proxy-${node}`])
}

function membersOf({ components }: SimulatedCluster): string[] {
  return components.filter(({ program }) => program === 'etcd').map(({ name }) => name)
}

function leaderOf(cluster: SimulatedCluster): string | undefined {
  const leaders = [...cluster.raftStatus().values()].filter(({ role }) => role === 'leader')
  return leaders.toSorted((a, b) => b.term - a.term)[0]?.id
}
