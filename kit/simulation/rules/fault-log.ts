/**
 * Which faults have hit a component lately. A component decides from a copy that is behind the API server, so a rule must
 * not blame it for what it could not know. Without faults, the copy is only milliseconds behind.
 */
import type { SimulatedCluster } from '../cluster.ts'
import type { Move } from '../moves.ts'

/** Without faults, a write has reached all components after this time. */
const DELIVERY_MS = 1_000
/** After a fault, components need time to connect again, to be elected, and to catch up. */
const RECOVERY_MS = 45_000

interface Fault {
  readonly hits: (component: string) => boolean
  /** Requests may arrive late or twice, or their answers may be lost. Otherwise, only the copy is behind. */
  readonly hitsRequests: boolean
  readonly fromMs: number
  untilMs: number
}

export class FaultLog {
  readonly #cluster: SimulatedCluster
  #faults: Fault[] = []
  #movesRead = 0
  #lastUpdateMs = 0

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
  }

  /** Reads the moves that were played since the last call. Leases are renewed often, so a call at each write is soon enough. */
  update(): void {
    const { moves, elapsedMs } = this.#cluster
    for (const move of moves.slice(this.#movesRead)) {
      if (move.type === 'heal') for (const fault of this.#faults) fault.untilMs = Math.min(fault.untilMs, elapsedMs)
      const fault = faultOf(move)
      const fromMs = this.#lastUpdateMs
      if (fault) this.#faults.push({ ...fault, fromMs, untilMs: elapsedMs + (fault.ms ?? Number.POSITIVE_INFINITY) })
    }
    this.#movesRead = moves.length
    this.#lastUpdateMs = elapsedMs
  }

  /** The component has seen all writes before this time. */
  informedUntilMs(component: string): number {
    let untilMs = this.#cluster.elapsedMs
    // Faults that overlap add up.
    for (const fault of this.#faults.toReversed()) {
      if (fault.hits(component) && fault.untilMs + RECOVERY_MS >= untilMs) untilMs = Math.min(untilMs, fault.fromMs)
    }
    return untilMs - DELIVERY_MS
  }

  /** Whether the component's copy may lack even its own writes. */
  isBehind(component: string): boolean {
    return this.#recent(component).length > 0
  }

  /** Whether a write of the component may be a late or repeated request, or follow an answer that was lost. */
  isUnreliable(component: string): boolean {
    return this.#recent(component).some(({ hitsRequests }) => hitsRequests)
  }

  /** A component may wait for minutes before it repeats what has failed, so a fault delays its work for long. */
  wasEverHit(component: string): boolean {
    return this.#faults.some(({ hits }) => hits(component))
  }

  #recent(component: string): Fault[] {
    return this.#faults.filter(
      ({ hits, untilMs }) => hits(component) && untilMs + RECOVERY_MS >= this.#cluster.elapsedMs,
    )
  }
}

function faultOf(move: Move): (Pick<Fault, 'hits' | 'hitsRequests'> & { ms: number | undefined }) | undefined {
  if (move.type === 'cut-off' || move.type === 'power-off') {
    return { hits: (component) => component.endsWith(`-${move.node}`), hitsRequests: true, ms: move.ms }
  }
  if (!('component' in move)) return undefined
  const isShared = /^(\*|kube-apiserver|etcd)/.test(move.component)
  const hits = (component: string) => isShared || component === move.component
  switch (move.type) {
    case 'network':
      return { hits, hitsRequests: Object.keys(move.faults).some((name) => name !== 'watchLagMs'), ms: move.ms }
    case 'pause':
      return { hits, hitsRequests: true, ms: move.ms }
    case 'break-watches':
      return { hits, hitsRequests: false, ms: 0 }
    case 'crash':
      // A crash after some writes may come at any later time.
      return { hits, hitsRequests: isShared, ms: move.afterWrites ? undefined : (move.downMs ?? 1_000) }
    case 'stop':
      return { hits, hitsRequests: isShared, ms: undefined }
    default:
      return undefined
  }
}
