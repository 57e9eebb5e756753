/** Reads what the browser has kept of an incident with one seed. A damaged part costs only itself. */
import { type HandIn, RULES, RULES_OF_OLD_SAVES } from '#incidents/hand-in.ts'
import { areMoves, areTexts, type ClusterWork, isObject } from './cluster-work.ts'

export interface GameMoves extends Pick<ClusterWork, 'moves'> {
  /** The version of the rules under which they were made. */
  readonly rules: number
  /** The version of the kit that has played them last. */
  readonly kitVersion?: string | undefined
}

export interface SavedGame extends ClusterWork, Pick<HandIn, 'code' | 'rules' | 'kitVersion'> {
  /** How many hints were shown. */
  readonly hints: number
  /** The seed as the player has typed it, unless that was its number. Games of release 2.1 and before lack it. */
  readonly seedText?: string
  /** The text of a ticket's editor. Like `code`, it is only in the games of release 1.6 and before. */
  readonly manifest?: string
  /** The last attempt that has passed the check. */
  readonly solved?: HandIn
}

const EMPTY: SavedGame = { moves: [], hints: 0 }

const IS_WHOLE: Readonly<Record<string, (part: unknown) => boolean>> = {
  moves: areMoves,
  terminalFiles: areTexts,
  code: areTexts,
  hints: (count) => typeof count === 'number' && count >= 0,
  rules: (version) => typeof version === 'number',
  kitVersion: (text) => typeof text === 'string',
  seedText: (text) => typeof text === 'string',
  manifest: (text) => typeof text === 'string',
  solved: (handIn) => isObject(handIn) && areMoves(handIn.moves),
}

export function parseGame(text = '{}'): { game: SavedGame; isDamaged: boolean } {
  const stored = parseJson(text)
  if (!isObject(stored)) return { game: EMPTY, isDamaged: true }
  const parts = Object.entries(stored)
  const whole = parts.filter(([name, part]) => !Object.hasOwn(IS_WHOLE, name) || IS_WHOLE[name]!(part))
  return { game: { ...EMPTY, ...Object.fromEntries(whole) }, isDamaged: whole.length < parts.length }
}

export function movesOf(saved: SavedGame): GameMoves {
  const { moves, kitVersion } = saved
  return { moves, rules: rulesOf(saved), kitVersion }
}

export function rulesOf({ rules, moves, code }: SavedGame): number {
  const isBegun = moves.length > 0 || code !== undefined
  return rules ?? (isBegun ? RULES_OF_OLD_SAVES : RULES)
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
