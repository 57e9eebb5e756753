/**
 * A moment in a link: `#moment=<packed JSON>`. A link comes from anybody, so each move is checked, and their number and
 * time are bounded. It contains no code: the solutions play it.
 */

import { packText, unpackText } from '#pages/linker/chunk.ts'
import type { Move } from '#simulation/moves.ts'
import type { Moment } from './messages.ts'

export const MOMENT = '#moment='
const MAX_BYTES = 500_000
const MAX_MOVES = 2_000
/** No manifest has so many levels. Copying a much deeper value would overflow the stack. */
const MAX_DEPTH = 1_000
const MAX_HOURS = 3
const MAX_MS = MAX_HOURS * 3_600_000
const TOO_LARGE = `A link has room for ${MAX_BYTES / 1000} kB of moves.`

type ValueCheck = (value: unknown) => boolean
type Fields = Readonly<Record<string, ValueCheck>>

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const text: ValueCheck = (value) => typeof value === 'string' && value.length <= 2_000
const whole: ValueCheck = (value) => Number.isInteger(value) && (value as number) >= 0 && (value as number) <= MAX_MS
const boolean: ValueCheck = (value) => typeof value === 'boolean'
const share: ValueCheck = (value) => typeof value === 'number' && value >= 0 && value <= 1
const optional =
  (check: ValueCheck): ValueCheck =>
  (value) =>
    value === undefined || check(value)
const texts: ValueCheck = (value) => Array.isArray(value) && value.every(text)
const recordOf =
  (check: ValueCheck): ValueCheck =>
  (value) =>
    isRecord(value) && Object.values(value).every(check)
const has =
  (fields: Fields): ValueCheck =>
  (value) =>
    isRecord(value) &&
    Object.keys(value).every((name) => Object.hasOwn(fields, name)) &&
    Object.entries(fields).every(([name, check]) => check(value[name]))

const ms = optional(whole)
const faults = has({
  delayMs: ms,
  watchLagMs: ms,
  lostRequests: optional(share),
  repeatedRequests: optional(share),
  lostAnswers: optional(share),
})
const FIELDS: Readonly<Record<Move['type'], Fields>> = {
  wait: { ms: whole },
  request: {
    method: (value) => ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].includes(value as string),
    path: (value) => text(value) && (value as string).startsWith('/'),
    query: optional(recordOf(text)),
    // The API server checks it.
    body: () => true,
    contentType: optional(text),
    accept: optional(text),
    impersonate: optional(has({ user: text, uid: optional(text), groups: texts, extra: recordOf(texts) })),
    isLiteral: optional(boolean),
  },
  crash: { component: text, afterWrites: optional(whole), downMs: ms },
  stop: { component: text },
  start: { component: text },
  pause: { component: text, ms },
  network: { component: text, faults, ms },
  'break-watches': { component: text, expired: optional(boolean) },
  'cut-off': { node: text, ms },
  'power-off': { node: text, ms },
  'restore-node': { node: text },
  'exit-container': { namespace: text, pod: text, container: optional(text), exitCode: whole },
  action: { name: text, value: optional(whole) },
  heal: {},
}

const MOMENT_FIELDS: Fields = {
  seed: Number.isSafeInteger,
  moves: Array.isArray,
  small: optional(boolean),
  hasRegistry: optional(boolean),
  digest: optional(text),
}

/** The part of an address from "#". Rejects if the reader of the link would refuse it. */
export async function hashOf(moment: Moment): Promise<string> {
  const json = JSON.stringify(moment)
  if (new TextEncoder().encode(json).length > MAX_BYTES) throw new RangeError(TOO_LARGE)
  parseMoment(json)
  return MOMENT + encodeURIComponent(await packText(json))
}

/** Rejects with a sentence for the reader. */
export async function momentIn(hash: string): Promise<Moment> {
  let json: string
  try {
    json = await unpackText(decodeURIComponent(hash.slice(MOMENT.length)), MAX_BYTES)
    JSON.parse(json)
  } catch (error) {
    if (error instanceof RangeError) throw new RangeError(TOO_LARGE)
    throw new Error('The link cannot be read. Was the whole link copied?')
  }
  return parseMoment(json)
}

/** Throws with a sentence for the reader. */
export function parseMoment(json: string): Moment {
  const moment = JSON.parse(json) as Moment
  if (!has(MOMENT_FIELDS)(moment)) {
    const hasBoth = isRecord(moment) && Number.isSafeInteger(moment.seed) && Array.isArray(moment.moves)
    throw new TypeError(
      hasBoth ? 'The link has a field that this page cannot read.' : 'The link has no seed and moves.',
    )
  }
  if (isDeeperThan(MAX_DEPTH, moment)) throw new RangeError(`A link has room for ${MAX_DEPTH} levels of nesting.`)
  if (moment.moves.length > MAX_MOVES) throw new RangeError(`A link has room for ${MAX_MOVES} moves.`)
  const wrong = moment.moves.findIndex((move) => !isMove(move))
  if (wrong >= 0) throw new TypeError(`Move ${wrong + 1} of the link is not valid.`)
  const waitedMs = moment.moves.reduce((sum, move) => sum + (move.type === 'wait' ? move.ms : 0), 0)
  if (waitedMs > MAX_MS) throw new RangeError(`A link has room for ${MAX_HOURS} hours of the cluster's time.`)
  return moment
}

function isMove(move: unknown): boolean {
  if (!isRecord(move) || typeof move.type !== 'string' || !Object.hasOwn(FIELDS, move.type)) return false
  return has({ type: text, ...FIELDS[move.type as Move['type']] })(move)
}

function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((item) => isDeeperThan(levels - 1, item))
}
