/** When the faults of a run end, and what they have hit. */
import type { Move } from '#simulation/moves.ts'
import type { Action } from './faults.ts'

export class FaultEnds {
  /** By the target of an action, and by the place of each of its moves. */
  readonly #endsMs = new Map<string, number>()

  /** Refuses a fault that would replace one that still lasts, because the story would then tell a wrong length. */
  admit({ moves, target }: Action, nowMs: number, lengthMs: number): boolean {
    const places = moves.map(placeOf)
    if (places.some((place) => this.endOf(place) > nowMs)) return false
    for (const key of target ? [...places, target] : places) {
      this.#endsMs.set(key, Math.max(this.endOf(key), nowMs + lengthMs))
    }
    return true
  }

  /** The end of the last fault that has hit only this component or node. */
  endOf(target: string): number {
    return this.#endsMs.get(target) ?? Number.NEGATIVE_INFINITY
  }
}

/** A move replaces an earlier one that has the same place. */
function placeOf(move: Move): string {
  const type = move.type === 'pause' ? 'crash' : move.type
  if ('component' in move) return `${type} of ${move.component}`
  return 'node' in move ? `${type} of ${move.node}` : type
}
