/**
 * Judges an attempt. The moves are played again on a second cluster, and the incident's check runs there: so it can
 * pull the trigger again without spoiling the player's cluster, and a hand-in is judged as a live attempt is.
 *
 * Guarantee: only moves that a player can make are played. No hand-in ends a fault by itself.
 */
import type { Move } from '#simulation/moves.ts'
import { RULES } from './hand-in.ts'
import { type Incident, TooManyRights, Unsolved } from './incident.ts'
import { type Run, type RunOptions, start } from './start.ts'

export interface IncidentVerdict {
  readonly solved: boolean
  /** What is still wrong. A check ends at the first problem. */
  readonly problems: readonly string[]
}

const MAX_MOVES = 50_000
/** An attempt may take this much simulated time. */
export const MAX_HOURS = 4
export const MAX_PLAYED_MS = MAX_HOURS * 3_600_000
const MAX_WRITES = 100_000
const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE']

/** @param moves may be anything. Moves that cannot be replayed are a problem in the verdict. */
export async function check(
  incident: Incident,
  seed: number,
  moves: unknown,
  options?: RunOptions,
): Promise<IncidentVerdict> {
  return verdictOf(async () => {
    const run = await replay(incident, seed, moves, options)
    await run.scenario.check(run)
  }, options?.rules)
}

/** Runs the check on this very cluster, which is of no use afterwards. */
export function judge(run: Run): Promise<IncidentVerdict> {
  return verdictOf(() => run.scenario.check(run), run.rules)
}

/** Throws `Unsolved` for moves that no player can make, and for a run that is too long. */
export async function replay(incident: Incident, seed: number, moves: unknown, options?: RunOptions): Promise<Run> {
  if (!Array.isArray(moves)) throw new Unsolved('The moves are not a list.')
  if (moves.length > MAX_MOVES) throw tooLong(`${MAX_MOVES} moves`)
  const run = await start(incident, seed, options)
  const { cluster } = run
  const endMs = run.beganMs + MAX_PLAYED_MS
  const hasTooManyWrites = () => cluster.journal.count > MAX_WRITES
  for (const [at, move] of moves.entries()) {
    if (!isPlayersMove(move, run)) throw new Unsolved(`Move ${at + 1} is none that a player can make.`)
    if (cluster.elapsedMs + (move.type === 'wait' ? move.ms : 0) > endMs) throw tooLong(`${MAX_HOURS} simulated hours`)
    await (move.type === 'wait' ? cluster.runUntil(hasTooManyWrites, move.ms) : cluster.replay(move))
    if (hasTooManyWrites()) throw tooLong(`${MAX_WRITES} writes`)
  }
  return run
}

function isPlayersMove(given: unknown, { cluster, scenario }: Run): given is Move {
  if (typeof given !== 'object' || given === null) return false
  const move = given as Move
  if (move.type === 'wait') return Number.isFinite(move.ms) && move.ms >= 0
  if (move.type === 'request') return isRequest(move)
  if (move.type !== 'crash') return scenario.describeMove?.(move) !== undefined
  // A component that is killed starts again. So to kill one that is down would end its fault.
  const isRunning = cluster.components.some(({ name, state }) => name === move.component && state !== 'down')
  return isRunning && Object.keys(move).length === 2
}

function isRequest({ method, path, query, contentType, accept, impersonate }: Extract<Move, { type: 'request' }>) {
  const texts = [contentType, accept, impersonate?.user, ...Object.values(query ?? {})]
  const areTexts = texts.every((text) => text === undefined || typeof text === 'string')
  return METHODS.includes(method) && typeof path === 'string' && path.startsWith('/') && areTexts
}

function tooLong(limit: string): Unsolved {
  return new Unsolved(`This attempt has more than ${limit}, which is too long to check. Start the incident again.`)
}

async function verdictOf(judging: () => Promise<void>, rules = RULES): Promise<IncidentVerdict> {
  try {
    await judging()
    return { solved: true, problems: [] }
  } catch (error) {
    if (error instanceof TooManyRights && rules < 2)
      return { solved: true, problems: [`It passes only by the rules of an earlier version. ${error.message}`] }
    if (error instanceof Unsolved) return { solved: false, problems: [error.message] }
    throw error
  }
}
