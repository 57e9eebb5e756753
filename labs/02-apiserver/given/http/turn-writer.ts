/**
 * Writes the events of a watch. To encrypt and to write each one alone would cost more than everything else that is done for it.
 *
 * Only a few watches write in one turn of the event loop. So other requests do not wait until a thousand watchers have an event, and a
 * watch that waits for its turn sends its next events in the same write. Upstream has a goroutine for each watch.
 */
import type { ServerResponse } from 'node:http'

/** The largest amount of data that waits for each client. */
export const PIECE_LENGTH = 64 * 1024
const WRITES_PER_TURN = 4

/** On a busy server, turns are long. A watch that has waited so long writes in any case. */
const MAX_WAIT_MS = 200

/** The writers with events, oldest first, and since when they wait. All servers of a process share it, as they share the event loop. */
const waiting = new Map<TurnWriter, number>()
let isTurnPlanned = false

export class TurnWriter {
  readonly #response: ServerResponse
  #pieces: (string | Uint8Array)[] = []
  #length = 0

  constructor(response: ServerResponse) {
    this.#response = response
  }

  /** False: the client reads too slowly. Wait until it has caught up. */
  write(piece: string | Uint8Array): boolean {
    this.#length += piece.length
    if (this.#pieces.push(piece) === 1) waiting.set(this, performance.now())
    planTurn()
    if (this.#length >= PIECE_LENGTH) this.flush()
    return !this.#response.writableNeedDrain
  }

  flush(): void {
    waiting.delete(this)
    const pieces = this.#pieces
    if (pieces.length === 0 || this.#response.destroyed) return
    this.#pieces = []
    this.#length = 0
    this.#response.write(typeof pieces[0] === 'string' ? pieces.join('') : Buffer.concat(pieces as Uint8Array[]))
  }
}

function planTurn(): void {
  if (isTurnPlanned || waiting.size === 0) return
  isTurnPlanned = true
  setImmediate(takeTurn)
}

function takeTurn(): void {
  isTurnPlanned = false
  const overdueMs = performance.now() - MAX_WAIT_MS
  let writes = 0
  for (const [writer, sinceMs] of waiting) {
    if (++writes > WRITES_PER_TURN && sinceMs > overdueMs) break
    writer.flush()
  }
  planTurn()
}
