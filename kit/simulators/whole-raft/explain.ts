/** Tells what led to a failure: the last inputs, each with what the member did, and the faults between them. */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import type { Call } from '#etcd/given/whole-raft/recorded-raft.ts'
import { clusterAt } from '../raft/cluster-at.ts'
import { sentenceOf } from '../raft/sentences.ts'
import type { RaftTrace, TraceEvent } from '../raft-trace.ts'
import { describeAnswer, describeInput, type SeenTurn } from './describe-turn.ts'

/** A report shows 40 lines, and needs the others for its sentence, the members and the hint. */
const MAX_LINES = 22
const FAULTS: readonly TraceEvent['kind'][] = ['crash', 'partition', 'heal']

/** The first line says what has happened, and the others what the member did. */
interface Paragraph {
  readonly atMs: number
  readonly lines: readonly string[]
  readonly isRepeated?: boolean
}

/**
 * The last turn is always told. A turn that is repeated, such as a heartbeat, is told only at its last time, with a mark.
 *
 * @param trace without it, the lines tell no faults
 */
export function lastEvents(turns: readonly SeenTurn[], trace?: RaftTrace): string[] {
  const members = new Set(turns.map(({ member }) => member))
  const faults = (trace?.events ?? [])
    .filter((event) => FAULTS.includes(event.kind) && (!('member' in event) || members.has(event.member)))
    .map((event) => ({ atMs: event.atMs, lines: [sentenceOf(event, new Map(), trace?.members)] }))
  const paragraphs = turns
    .map((turn) => ({
      turn,
      atMs: turn.atMs,
      lines: [`${turn.member} ${describeInput(turn)}`, ...describeAnswer(turn)],
    }))
    .filter(({ turn, lines }) => turn.input.kind !== 'tick' || lines.length > 1 || turn === turns.at(-1))
  const told = new Map<string, Paragraph>()
  for (const paragraph of [...faults, ...paragraphs].sort((a, b) => a.atMs - b.atMs)) {
    const text = paragraph.lines.join().replace(/readRound \d+/g, '')
    const isRepeated = told.delete(text)
    told.set(text, { ...paragraph, isRepeated })
  }
  return lastThatFit([...told.values()].map(linesOf))
}

function linesOf({ atMs, lines: [first, ...rest], isRepeated }: Paragraph): string[] {
  const time = `${(atMs / 1000).toFixed(3)} s  `
  const mark = isRepeated ? ' (repeated)' : ''
  return [time + first + mark, ...rest.map((line) => `${' '.repeat(time.length)}→ ${line}`)]
}

function lastThatFit(paragraphs: readonly string[][]): string[] {
  const lines = paragraphs.at(-1)?.slice(0, MAX_LINES) ?? []
  for (const paragraph of paragraphs.slice(0, -1).reverse()) {
    if (lines.length + paragraph.length > MAX_LINES) break
    lines.unshift(...paragraph)
  }
  return lines
}

/** The simulator records only what a host carries out, which the turn that breaks a rule never reaches. This adds that turn. */
export function withBreakingTurn(trace: RaftTrace, turn: SeenTurn): RaftTrace {
  const { member, atMs, output } = turn
  const known = statusAtEnd(trace, member)
  const what = [describeInput(turn), ...describeAnswer(turn)].join(' → ')
  const events: TraceEvent[] = [...trace.events]
  if (known && output) {
    const votedFor = output.calls.flatMap(votesIn).at(-1)
    events.push({ kind: 'state', atMs, member, status: { ...known, ...output.status }, votedFor })
  }
  events.push({ kind: 'ask', atMs, member, what })
  return { ...trace, events, failure: trace.failure && { ...trace.failure, event: events.length - 1 } }
}

function votesIn(call: Call): MemberId[] {
  if (call.kind === 'saveTerm') return call.votedFor ? [call.votedFor] : []
  return call.kind === 'send' && call.message.type === 'VoteResponse' && call.message.granted ? [call.message.to] : []
}

function statusAtEnd(trace: RaftTrace, member: MemberId) {
  return clusterAt(trace, trace.events.length - 1).find(({ id }) => id === member)?.status
}

/** @param hasLogs false in the first stage, whose tests do not look at the logs */
export function describeMembers(trace: RaftTrace, hasLogs: boolean): string[] {
  return clusterAt(trace, trace.events.length - 1).map(({ id, status }) => {
    if (!status) return `${id} is down.`
    const { role, term, lastIndex, commitIndex, appliedIndex } = status
    if (!hasLogs) return `${id} is a ${role} in term ${term}.`
    return `${id} is a ${role} in term ${term}: saved up to ${lastIndex}, committed ${commitIndex}, applied ${appliedIndex}.`
  })
}
