/**
 * Which faults have hit a component lately, and what they can have done to it. Every fault lets the component's
 * informers fall behind. Only some make its requests late, or leave it in doubt about their outcome.
 */
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import type { Move } from '../moves.ts'

/** Without faults, a write has reached all components after this time. */
export const DELIVERY_MS = 1_000
/** After a fault, components need time to connect again, to be elected, and to catch up. */
const RECOVERY_MS = 45_000
/** The default of the move `crash`. */
const DOWN_MS = 1_000
/** During a pause of this length, the deadline of a request can pass. */
const LONG_PAUSE_MS = 60_000
const FOR_EVER = Number.POSITIVE_INFINITY

type Effect = 'late requests' | 'lost answers' | 'restart'

interface Fault {
  readonly hits: (component: string) => boolean
  readonly effects: readonly Effect[]
  readonly durationMs: number
}

interface PlayedFault extends Fault {
  readonly fromMs: number
  untilMs: number
}

/** A crash with `afterWrites` that has not happened yet. */
interface PlannedCrash {
  readonly fault: Fault
  readonly component: string
  writesLeft: number
}

export class FaultLog {
  readonly #cluster: SimulatedCluster
  readonly #faults: PlayedFault[] = []
  #plannedCrashes: PlannedCrash[] = []
  #movesRead = 0
  #lastUpdateMs = 0

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
  }

  /**
   * Reads the moves that were played since the last call. Leases are renewed often, so a call at each write is soon
   * enough.
   */
  update(write?: Write): void {
    const { moves, elapsedMs } = this.#cluster
    for (const move of moves.slice(this.#movesRead)) this.#read(move)
    this.#movesRead = moves.length
    this.#lastUpdateMs = elapsedMs
    for (const crash of this.#plannedCrashes) {
      const counts = write && (isShared(crash.component) || write.by === crash.component)
      if (counts && --crash.writesLeft === 0) this.#begin(crash.fault)
    }
  }

  /** At the moment `atMs`, the component had seen all writes before the returned time. */
  informedUntilMs(component: string, atMs = this.#cluster.elapsedMs): number {
    let untilMs = atMs
    // Faults that overlap add up.
    for (const fault of this.#faults.toReversed()) {
      if (fault.hits(component) && fault.untilMs + RECOVERY_MS >= untilMs) untilMs = Math.min(untilMs, fault.fromMs)
    }
    return untilMs - DELIVERY_MS
  }

  /** Whether any fault has hit the component, or it was still recovering from one, at this time or later. */
  wasHit(component: string, sinceMs = this.#cluster.elapsedMs): boolean {
    return this.#since(component, sinceMs).length > 0
  }

  /** Whether a request of the component can arrive long after the component has decided on it. */
  mayBeLate(component: string): boolean {
    return this.#since(component, this.#cluster.elapsedMs).some(({ effects }) => effects.includes('late requests'))
  }

  /** Whether the component can have made a write that it does not know of, at this time or later. */
  mayMissOwnWrites(component: string, sinceMs = this.#cluster.elapsedMs): boolean {
    const effects = this.#since(component, sinceMs).flatMap((fault) => fault.effects)
    // A late request can arrive after its sender has restarted.
    return effects.includes('lost answers') || (effects.includes('late requests') && effects.includes('restart'))
  }

  #since(component: string, sinceMs: number): Fault[] {
    return this.#faults.filter(({ hits, untilMs }) => hits(component) && untilMs + RECOVERY_MS >= sinceMs)
  }

  #read(move: Move): void {
    if (move.type === 'heal') {
      for (const fault of this.#faults) fault.untilMs = Math.min(fault.untilMs, this.#cluster.elapsedMs)
      this.#plannedCrashes = []
    }
    const fault = faultOf(move)
    if (!fault) return
    if (move.type !== 'crash' || !move.afterWrites) this.#begin(fault)
    // Each component has a count of its own, so the crashes can come at any time.
    else if (move.component === '*') this.#begin({ ...fault, durationMs: FOR_EVER })
    else this.#plannedCrashes.push({ fault, component: move.component, writesLeft: move.afterWrites })
  }

  #begin(fault: Fault): void {
    this.#faults.push({ ...fault, fromMs: this.#lastUpdateMs, untilMs: this.#cluster.elapsedMs + fault.durationMs })
  }
}

/** Whether a fault of this component hits all the others. */
const isShared = (component: string) => /^(\*|kube-apiserver|etcd)/.test(component)

function faultOf(move: Move): Fault | undefined {
  if (move.type === 'cut-off' || move.type === 'power-off') {
    const hits = (component: string) => component.endsWith(`-${move.node}`)
    return { hits, effects: ['late requests', 'lost answers'], durationMs: move.ms ?? FOR_EVER }
  }
  if (!('component' in move)) return undefined
  const hits = (component: string) => isShared(move.component) || component === move.component
  const ofCrash: Effect[] = isShared(move.component) ? ['late requests', 'lost answers'] : ['restart']
  switch (move.type) {
    case 'network': {
      const { delayMs, lostRequests, lostAnswers, repeatedRequests } = move.faults
      const effects: Effect[] = []
      // The work that follows a lost message waits for the timeout.
      if (delayMs || lostRequests || lostAnswers) effects.push('late requests')
      if (lostAnswers || repeatedRequests) effects.push('lost answers')
      return { hits, effects, durationMs: move.ms ?? FOR_EVER }
    }
    case 'pause': {
      const durationMs = move.ms ?? FOR_EVER
      const losesAnswers = durationMs >= LONG_PAUSE_MS || isShared(move.component)
      return { hits, effects: losesAnswers ? ['late requests', 'lost answers'] : ['late requests'], durationMs }
    }
    case 'break-watches':
      return { hits, effects: [], durationMs: 0 }
    case 'crash':
      return { hits, effects: ofCrash, durationMs: move.downMs ?? DOWN_MS }
    case 'stop':
      return { hits, effects: ofCrash, durationMs: FOR_EVER }
    default:
      return undefined
  }
}
