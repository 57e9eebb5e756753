/**
 * What is saved of an incident: its seed, its rules, the moves with the version of the kit, the number of hints, and the
 * player's copy of the code.
 *
 * Guarantee: a damaged file costs only itself, and the player's code is never deleted.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { relative } from 'node:path'
import { readJsonFile, writeJsonFile } from '#cluster/data/cluster-directory.ts'
import { setAside } from '#kit/system/files.mjs'
import { type HandIn, isSeed, parseHandIn, RULES, RULES_OF_OLD_SAVES } from '../hand-in.ts'
import { placesOf } from './places.ts'

export interface Saved extends HandIn {
  readonly rules: number
}

/** Undefined if the incident was never begun. Damaged moves are set aside: the result then has only the seed. */
export function readSaved(id: string): Saved | undefined {
  const places = placesOf(id)
  if (!existsSync(places.saved)) return withoutMoves(id, readJsonFile(places.seed))
  const text = readFileSync(places.saved, 'utf8')
  try {
    const { seed, moves, kitVersion, rules = RULES_OF_OLD_SAVES } = parseHandIn(JSON.parse(text))
    return { incident: id, seed, moves, rules, ...(kitVersion && { kitVersion }) }
  } catch {
    // Earlier versions kept the seed only at the beginning of this file.
    const [, seedInText] = /"seed":\s*(\d+)\s*,/.exec(text) ?? []
    const saved = withoutMoves(id, readJsonFile(places.seed)) ?? withoutMoves(id, Number(seedInText))
    const aside = relative('.', setAside(places.saved))
    const rest = saved ? `The seed ${saved.seed} stays, and so does any code of yours.` : 'Their seed is lost, too.'
    console.error(`The saved moves are damaged, and were moved to ${aside}. ${rest}`)
    if (saved) writeSaved(saved)
    return saved
  }
}

export function writeSaved(saved: Saved): void {
  const places = placesOf(saved.incident)
  mkdirSync(places.folder, { recursive: true, mode: 0o700 })
  writeJsonFile(places.seed, saved.seed)
  writeJsonFile(places.saved, saved)
}

/** Makes room for another seed. That seed may have another bug, so the moves and the copy of the code are set aside. */
export function clearSaved(id: string): void {
  const { saved, seed, hints, files, code } = placesOf(id)
  if (readSaved(id)?.moves.length)
    console.log(`Your moves with the earlier seed were moved to ${relative('.', setAside(saved, 'earlier'))}.`)
  for (const path of [saved, seed, hints, files]) rmSync(path, { recursive: true, force: true })
  if (existsSync(code))
    console.log(`Your earlier copy of the code was moved to ${relative('.', setAside(code, 'earlier'))}.`)
}

export function readHintCount(id: string): number {
  const count = readJsonFile(placesOf(id).hints)
  return typeof count === 'number' && count > 0 ? count : 0
}

function withoutMoves(incident: string, seed: unknown): Saved | undefined {
  return isSeed(seed) ? { incident, seed, moves: [], rules: RULES } : undefined
}
