/**
 * A hand-in is all that a player has done in an incident, as JSON. The command saves it, the page downloads it, and the
 * checker replays it.
 */
import type { Move } from '#simulation/moves.ts'
import type { Incident } from './incident.ts'

export interface HandIn {
  /** The incident's id. */
  readonly incident: string
  readonly seed: number
  readonly moves: readonly Move[]
  /** In an incident of a component: the files that the player has changed, by paths such as `03-scheduler/cache.ts`. */
  readonly code?: Readonly<Record<string, string>>
  /** Of the kit that has made it: see `kit-version.ts`. Saves and hand-ins of earlier releases may name none. */
  readonly kitVersion?: string
  /** The version of the rules under which it was played. Default: 1 in a hand-in, and 2 in a save. */
  readonly rules?: number
}

/**
 * The version of the rules by which a new game is judged. A game keeps its version until it starts again.
 *
 * 2. No service account may get more rights than it needs.
 * 3. Several checks demand more, where they ask for `stage.rules`. A repair of code must pass the tests of `newer-tests.ts`.
 */
export const RULES = 3
/** A save that names no rules has these. */
export const RULES_OF_OLD_SAVES = 2

/** What a game says when it opens, if its `kitVersion` is not that of this kit. */
export const SAVED_BY_OTHER_VERSION =
  'Another version of the kit has saved this game. All your moves are played again, but the cluster may differ from the ' +
  'one that you left, for example in the names of its pods.'

const MAX_SEED = 2 ** 31 - 1
const CODE_PATH = /^0[1-6]-[a-z-]+(\/[a-z0-9-]+)+\.ts$/

/** A whole number is its own seed. Any other text, such as a student's id, is hashed (FNV-1a). */
export function seedOf(text: string): number {
  const word = text.trim().normalize('NFC').toLowerCase()
  if (/^\d+$/.test(word) && Number(word) <= MAX_SEED) return Number(word)
  let hash = 0x811c9dc5
  for (const character of word) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193)
  return hash >>> 1
}

export function isSeed(value: unknown): value is number {
  return typeof value === 'number' && seedOf(String(value)) === value
}

/** Throws with the reason if the value is no hand-in. The moves themselves are checked when they are replayed. */
export function parseHandIn(value: unknown): HandIn {
  const { incident, seed, moves, code = {}, kitVersion, rules } = (value ?? {}) as Record<keyof HandIn, unknown>
  if (typeof incident !== 'string') throw new Error('it names no incident')
  if (!isSeed(seed)) throw new Error('it has no valid seed')
  if (!Array.isArray(moves)) throw new Error('it has no list of moves')
  const files = Object.entries(code ?? {})
  if (files.some(([path, text]) => !CODE_PATH.test(path) || typeof text !== 'string'))
    throw new Error('its code is not made of files of a component')
  return {
    incident,
    seed,
    moves,
    code: Object.fromEntries(files),
    ...(typeof kitVersion === 'string' && { kitVersion }),
    ...(typeof rules === 'number' && { rules }),
  }
}

/**
 * The moves that the check replays. In an incident of a component, the manifests are right and only the code counts:
 * the check starts the scenario again with it.
 */
export function movesToCheck({ kind }: Pick<Incident, 'kind'>, { moves }: Pick<HandIn, 'moves'>): readonly Move[] {
  return kind === 'component' ? [] : moves
}

/** The rules of a game that starts again. The player's code stays, and so it keeps the rules that it was written for. */
export function rulesAfterReset({ kind }: Pick<Incident, 'kind'>, rules: number): number {
  return kind === 'component' ? rules : RULES
}
