import { evictionTimeMs } from '#controllers/nodes/eviction.ts'
import { conditionsWhenSilent, type Heartbeat, observeHeartbeat } from '#controllers/nodes/heartbeat.ts'
import { NOT_READY, UNREACHABLE, wantedTaints } from '#controllers/nodes/taints.ts'
import type { Taint } from '#kit/api/objects.ts'
import type { Bar, FigureDemo } from '#testing/demo.ts'
import { ago, NOW_MS, node, pod } from '../support/objects.ts'

const GRACE_MS = 50_000
const CHECK_SECONDS = 5
const RENEW_SECONDS = 10
const WATCHED_SECONDS = 120
const TOLERATION_SECONDS = 300
const HOUR_SECONDS = 3600
const FLAP_SECONDS = 120
const tolerations = [NOT_READY, UNREACHABLE].map((key) => ({
  key,
  operator: 'Exists',
  tolerationSeconds: TOLERATION_SECONDS,
}))
const shop = pod('shop', { spec: { tolerations } })

interface Machine {
  readonly story: string
  /** The second of its last heartbeat, if it loses power. */
  readonly lastHeartbeat?: number
  /** What its clock shows at a true time. Both are in seconds. */
  reads(seconds: number): number
}

const MACHINES: readonly Machine[] = [
  { story: 'node-1 works, and its clock is right.', reads: (seconds) => seconds },
  { story: 'node-2 works, and its clock is 2 minutes slow.', reads: (seconds) => seconds - 120 },
  {
    story: 'node-3 works. After 30 s, its clock is set back an hour.',
    reads: (seconds) => (seconds < 30 ? seconds : seconds - HOUR_SECONDS),
  },
  {
    story: 'node-4 loses power, and its clock was an hour fast.',
    lastHeartbeat: 20,
    reads: (seconds) => seconds + HOUR_SECONDS,
  },
]

export const demo: FigureDemo = {
  about: 'The controller checks four nodes for two minutes. Three keep sending heartbeats, and one loses power.',
  lanes: [],
  scale: WATCHED_SECONDS,
  axis: ['0 s', '30 s', '60 s', '90 s', '120 s'],
  tests: ['does not depend on the clock of the node', 'is each write of renewTime or lastHeartbeatTime'],
  play(show) {
    let wrong = 0
    for (const { machine, verdicts } of checkMachines()) {
      const harm = verdicts.some((isAlive, check) => isMisjudged(machine, check * CHECK_SECONDS, isAlive))
      if (harm) wrong++
      show({ text: machine.story, bars: [heartbeatBar(machine), verdictBar(verdicts)], harm })
    }
    if (wrong === 0) return 'The controller finds the dead node, and keeps the working ones.'
    return `The controller is wrong about ${wrong} of the shop's ${MACHINES.length} nodes.`
  },
}

export const noLease: FigureDemo = {
  ...demo,
  about:
    'A new node loses power before its first heartbeat, so it has no Lease. After 50 seconds, it should count as dead.',
  play(show) {
    const checked = node('node-5', 'True')
    const verdicts: boolean[] = []
    let heartbeat: Heartbeat | undefined
    for (let seconds = 0; seconds < WATCHED_SECONDS; seconds += CHECK_SECONDS) {
      const nowMs = NOW_MS + seconds * 1000
      heartbeat = observeHeartbeat(heartbeat, checked, undefined, nowMs)
      verdicts.push(!conditionsWhenSilent(checked, heartbeat, nowMs, GRACE_MS))
    }
    const harm = verdicts.at(-1) === true
    show({ text: 'node-5 never sends a heartbeat.', bars: [verdictBar(verdicts)], harm })
    return harm ? 'After two minutes, the dead node still counts as alive.' : 'The controller finds the dead node.'
  },
}

export const deadNode: FigureDemo = {
  about: `A node has just become Unknown. The shop's pod on it tolerates that for ${TOLERATION_SECONDS} seconds.`,
  lanes: ['time', 'what happens'],
  tests: ['first NoSchedule, at the next check NoExecute', 'happens tolerationSeconds after seenMs'],
  play(show) {
    const { changes, evictedAt } = followUnreachableNode({ noneReady: false })
    for (const cells of changes) show({ cells })
    if (evictedAt === undefined) {
      show({ cells: ['1 hour', 'the pod has not been evicted'], harm: true })
      return "An hour later, the shop's pod on the dead node has no replacement."
    }
    // The taint NoExecute may come at the first check, or at the second.
    const harm = evictedAt < TOLERATION_SECONDS || evictedAt > CHECK_SECONDS + TOLERATION_SECONDS
    show({ cells: [`${evictedAt} s`, 'the pod is evicted'], harm })
    return `The pod tolerates the taint for ${TOLERATION_SECONDS} seconds, and is evicted after ${evictedAt}.`
  },
}

export const allSilent: FigureDemo = {
  about: 'All nodes work, but none can reach the API server. So all of them have become Unknown.',
  lanes: ['time', 'what happens on each node'],
  tests: ['never have the effect NoExecute if no node is ready'],
  play(show) {
    const { changes, evictedAt } = followUnreachableNode({ noneReady: true })
    for (const cells of changes) show({ cells })
    if (evictedAt === undefined) return 'The shop keeps its pods.'
    show({ cells: [`${evictedAt} s`, 'the pods are evicted'], harm: true })
    return 'All pods of the shop are evicted, and no node can take new ones.'
  },
}

export const flappingNode: FigureDemo = {
  about: `A node changes between Unknown and not ready every ${FLAP_SECONDS} seconds. The shop's pod is on it.`,
  lanes: ['time', 'what happens'],
  tests: ['change when an unreachable node reports that it is not ready'],
  play(show) {
    const { changes, evictedAt } = followUnreachableNode({ noneReady: false, flaps: true })
    for (const cells of changes) show({ cells })
    if (evictedAt === undefined) {
      show({ cells: ['1 hour', 'the pod has not been evicted'], harm: true })
      return "An hour later, the shop's pod on the broken node has no replacement."
    }
    show({ cells: [`${evictedAt} s`, 'the pod is evicted'] })
    return `The pod is evicted after ${evictedAt} seconds.`
  },
}

export const oldTaint: FigureDemo = {
  about: `A new pod of the shop comes to a node with an old taint, which it tolerates for ${TOLERATION_SECONDS} seconds.`,
  lanes: ['time', 'what happens'],
  tests: ['happens tolerationSeconds after seenMs'],
  play(show) {
    show({ cells: ['an hour ago', 'the node gets the taint NoExecute'] })
    show({ cells: ['0 s', 'the controller sees the new pod'] })
    const dueMs = evictionTimeMs(
      shop,
      [{ key: UNREACHABLE, effect: 'NoExecute', timeAdded: ago(HOUR_SECONDS) }],
      NOW_MS,
    )
    const time = dueMs === undefined ? 'never' : `${Math.max(0, dueMs - NOW_MS) / 1000} s`
    show({ cells: [time, 'the pod is evicted'], harm: dueMs !== NOW_MS + TOLERATION_SECONDS * 1000 })
    if (dueMs === undefined) return "The shop's pod on the dead node gets no replacement."
    return `The shop's pod may stay for ${TOLERATION_SECONDS} s, and is evicted after ${time}.`
  },
}

export const reservedNode: FigureDemo = {
  about: "You have reserved a healthy node for the shop's database, with a taint of your own.",
  lanes: ['time', 'taints of the node'],
  tests: ['are removed with the condition, but only ours'],
  play(show) {
    const taints = [{ key: 'database', effect: 'NoExecute' }]
    const after = wantedTaints(node('node-1', 'True', { spec: { taints } }), false, NOW_MS) ?? taints
    const keys = after.map(({ key }) => key)
    const harm = !keys.includes('database')
    show({ cells: ['before the check', 'database'] })
    show({ cells: ['after the check', keys.join(', ') || 'none'], harm })
    return harm ? "Your taint is gone, so any pod can take the database's node." : 'The node stays reserved.'
  },
}

/** Each check goes through all nodes, as in the controller. A verdict is true if the node counts as alive. */
function checkMachines(): { machine: Machine; verdicts: boolean[] }[] {
  const results = MACHINES.map((machine) => ({ machine, verdicts: [] as boolean[] }))
  const heartbeats = new Map<Machine, Heartbeat>()
  for (let seconds = 0; seconds < WATCHED_SECONDS; seconds += CHECK_SECONDS) {
    const nowMs = NOW_MS + seconds * 1000
    for (const [index, { machine, verdicts }] of results.entries()) {
      const checked = node(`node-${index + 1}`, 'True')
      const renewedAt = Math.min(seconds - (seconds % RENEW_SECONDS), machine.lastHeartbeat ?? Infinity)
      const lease = { spec: { renewTime: ago(-machine.reads(renewedAt)) } }
      const heartbeat = observeHeartbeat(heartbeats.get(machine), checked, lease, nowMs)
      heartbeats.set(machine, heartbeat)
      verdicts.push(!conditionsWhenSilent(checked, heartbeat, nowMs, GRACE_MS))
    }
  }
  return results
}

/** A verdict that comes one check early or late does no harm. */
function isMisjudged({ lastHeartbeat = Infinity }: Machine, seconds: number, isAlive: boolean): boolean {
  const graceEnd = lastHeartbeat + GRACE_MS / 1000
  return isAlive ? seconds > graceEnd + CHECK_SECONDS : seconds < graceEnd
}

function heartbeatBar({ lastHeartbeat = WATCHED_SECONDS - RENEW_SECONDS }: Machine): Bar {
  const count = lastHeartbeat / RENEW_SECONDS + 1
  return { label: 'its heartbeats', parts: Array(count).fill({ amount: RENEW_SECONDS, text: '•' }) }
}

function verdictBar(verdicts: readonly boolean[]): Bar {
  const parts: { amount: number; text: string; off: boolean }[] = []
  for (const [check, isAlive] of verdicts.entries()) {
    if (isAlive !== verdicts[check - 1]) parts.push({ amount: 0, text: isAlive ? 'alive' : 'dead', off: !isAlive })
    parts.at(-1)!.amount += CHECK_SECONDS
  }
  return { label: 'it counts as', parts }
}

/** Checks a node for an hour. Returns rows for the first changes of its taints, and the second of the eviction. */
function followUnreachableNode({ noneReady = false, flaps = false }): { changes: string[][]; evictedAt?: number } {
  const changes: string[][] = []
  let taints: readonly Taint[] = []
  let timerMs: number | undefined
  for (let seconds = 0; seconds <= HOUR_SECONDS; seconds += CHECK_SECONDS) {
    const nowMs = NOW_MS + seconds * 1000
    const ready = flaps && Math.floor(seconds / FLAP_SECONDS) % 2 === 1 ? 'False' : 'Unknown'
    const written = wantedTaints(node('node-1', ready, { spec: { taints } }), noneReady, nowMs)
    if (written) {
      taints = written
      const effects = taints.map(({ effect }) => effect).join(', ')
      if (changes.length < 4) changes.push([`${seconds} s`, `taints: ${effects || 'none'}`])
    }
    const dueMs = evictionTimeMs(shop, taints, nowMs)
    timerMs = dueMs === undefined ? undefined : Math.min(dueMs, timerMs ?? dueMs)
    if (timerMs !== undefined && timerMs <= nowMs) return { changes, evictedAt: seconds }
  }
  return { changes }
}
