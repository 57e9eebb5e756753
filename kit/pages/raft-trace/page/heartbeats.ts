/**
 * Finds the messages that only show that a member is alive, so that the diagram can hide them. These are AppendRequests
 * without entries, and responses that confirm no more than the leader has heard already.
 *
 * Guarantee: a message is never hidden if it changes the state of its receiver, or if it is the last one that arrives
 * before the failure.
 */
import type { Message } from '#etcd/given/raft/messages.ts'
import { messagesOf } from '#simulators/raft/sentences.ts'
import type { RaftTrace } from '#simulators/raft-trace.ts'

/** Returns their ids. */
export function heartbeatsOf({ events, failure }: RaftTrace): Set<number> {
  const messages = messagesOf({ events })
  const heartbeats = new Set<number>()
  /** The highest `matchIndex` that has arrived, for each follower, leader and term. */
  const matched = new Map<string, number>()
  const keyOf = ({ from, to, term }: Message) => `${from} ${to} ${term}`
  const matchedBefore = (message: Message) => matched.get(keyOf(message)) ?? 0

  function saysNothingNew(message: Message): boolean {
    if (message.type === 'AppendRequest') return message.entries.length === 0
    return message.type === 'AppendResponse' && message.accepted && message.matchIndex <= matchedBefore(message)
  }

  for (const [place, event] of events.entries()) {
    if (event.kind === 'send' && saysNothingNew(event.message)) heartbeats.add(event.id)
    if (event.kind !== 'arrive') continue
    const message = messages.get(event.id)
    if (message?.type === 'AppendResponse' && message.accepted)
      matched.set(keyOf(message), Math.max(matchedBefore(message), message.matchIndex))
    const next = events[place + 1]
    if (next?.kind === 'state' && next.member === message?.to) heartbeats.delete(event.id)
  }
  const last = failure && events.slice(0, failure.event + 1).findLast((event) => event.kind === 'arrive')
  if (last) heartbeats.delete(last.id)
  return heartbeats
}
