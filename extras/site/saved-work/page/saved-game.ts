/**
 * What the browser keeps of an incident. Each seed has its own game, so a link with a seed replaces no work. The
 * player's files are saved like those of any editor, in the game's folder.
 */
import type { Texts } from '../../course-data/lab-data.ts'
import { continues, hasWork } from '../cluster-work.ts'
import { type GameMoves, movesOf, parseGame, rulesOf, type SavedGame } from '../parse-game.ts'
import { allFiles, replaceFile, textsIn } from './saved-work.ts'
import { keysWith, read, write } from './storage.ts'
import { TerminalFiles } from './terminal-files.ts'
import { allVersions, keepCluster } from './versions.ts'

export interface Game {
  /** The incident's id. */
  readonly incident: string
  readonly seed: number
}

const INCIDENT = 'kit.incident.'
const keyOf = (incident: string, part: string | number) => `${INCIDENT}${incident}.${part}`

/** The paths of the game's files and earlier versions begin with this. */
export const folderOf = ({ incident, seed }: Game) => `incidents/${incident}/${seed}/`
export const manifestOf = (game: Game) => `${folderOf(game)}shop.yaml`
/** A path such as `03-scheduler/cache.ts` follows. */
export const codeFolderOf = (game: Game) => `${folderOf(game)}code/`
export const terminalFilesOf = (game: Game) => new TerminalFiles(`${folderOf(game)}terminal/`)

export function isIncidentSolved(incident: string): boolean {
  return read(keyOf(incident, 'solved')) !== undefined
}

/** As the player has typed it. */
export function lastSeed(incident: string): string | undefined {
  return read(keyOf(incident, 'seed'))
}

export function rememberSeed(game: Game, seedText: string): void {
  write(keyOf(game.incident, 'seed'), seedText)
  if (seedText !== String(game.seed)) changeGame(game, { seedText })
}

/** Returns the seeds with which the player has changed something. */
export function begunSeeds(incident: string): number[] {
  const prefix = keyOf(incident, '')
  const paths = [...Object.keys(allFiles()), ...allVersions().map(({ path }) => path)]
  const isBegun = (game: Game) => {
    const saved = readGame(game)
    const hasFiles = saved.code || saved.manifest || paths.some((path) => path.startsWith(folderOf(game)))
    return hasWork(saved) || saved.solved || hasFiles
  }
  const seeds = keysWith(prefix).map((key) => Number(key.slice(prefix.length)))
  return seeds.filter((seed) => Number.isInteger(seed) && isBegun({ incident, seed }))
}

/** Sets a damaged entry aside, and keeps those of its parts that are whole. Returns whether it was damaged. */
export function openGame(game: Game): boolean {
  const key = keyOf(game.incident, game.seed)
  const text = read(key)
  const { game: saved, isDamaged } = parseGame(text)
  if (isDamaged) write(`${key}.damaged-${Date.now()}`, text)
  const hasFiles = saved.code || saved.terminalFiles || saved.manifest !== undefined
  if (isDamaged || hasFiles) write(key, JSON.stringify(takeFiles(game, saved)))
  return isDamaged
}

export function readGame({ incident, seed }: Game): SavedGame {
  return parseGame(read(keyOf(incident, seed))).game
}

/** Returns the files of the components that the player has changed, by paths such as `03-scheduler/cache.ts`. */
export function readCode(game: Game): Texts {
  return textsIn(codeFolderOf(game))
}

export function saveGame(game: Game, changes: Partial<Pick<SavedGame, 'hints' | 'solved'>>): void {
  changeGame(game, changes)
  if (changes.solved) write(keyOf(game.incident, 'solved'), `${game.seed}`)
}

/** Returns whether the saved moves have become an earlier version, because the new ones do not continue them. */
export function saveMoves(game: Game, { moves, rules, kitVersion }: GameMoves): boolean {
  const saved = movesOf(readGame(game))
  const isReplaced = !continues({ moves }, saved)
  if (isReplaced) keepCluster(`${folderOf(game)}cluster`, saved)
  changeGame(game, { moves, rules, kitVersion })
  return isReplaced
}

/** Returns the entries of all incidents that are begun. */
export function exportGames(): Texts {
  const entries = keysWith(INCIDENT).map((key) => [key.slice(INCIDENT.length), read(key)!] as const)
  return Object.fromEntries(entries.filter(([name]) => begunSeeds(name.split('.')[0]!).length > 0))
}

export function importGames(entries: Texts): void {
  for (const [name, text] of Object.entries(entries)) {
    const [, incident, part] = /^([\w-]+)\.(\d+|seed|solved)$/.exec(name) ?? []
    if (!incident || !part) continue
    if (/\d/.test(part)) importGame({ incident, seed: Number(part) }, parseGame(text).game)
    else write(keyOf(incident, part), text)
  }
}

function importGame(game: Game, stored: SavedGame): void {
  openGame(game)
  const own = readGame(game)
  const incoming = takeFiles(game, stored)
  if (!hasWork(own) || !continues(own, incoming)) saveMoves(game, movesOf(incoming))
  const solved = own.solved ?? incoming.solved
  if (incoming.seedText) changeGame(game, { seedText: incoming.seedText })
  saveGame(game, { hints: Math.max(own.hints, incoming.hints), ...(solved && { solved }) })
}

/** Up to release 2.0, a game had the player's files in it. This saves them as files, and returns the rest. */
function takeFiles(game: Game, saved: SavedGame): SavedGame {
  const { code = {}, manifest, ...rest } = terminalFilesOf(game).takeFrom(saved)
  const files = Object.entries(code).map(([path, text]) => [codeFolderOf(game) + path, text] as const)
  if (manifest) files.push([manifestOf(game), manifest])
  for (const [path, text] of files) replaceFile(path, { text, stub: '' }, 'an opened file')
  return { ...rest, rules: rulesOf(saved) }
}

function changeGame(game: Game, changes: Partial<SavedGame> | GameMoves): void {
  write(keyOf(game.incident, game.seed), JSON.stringify({ ...readGame(game), ...changes }))
}
