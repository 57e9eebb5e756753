/** Parts of a picture that are made of what the judge has recorded: wires with their messages, and objects as JSON. */
import { objectKey, type Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import { LATE_MS, SERVER, YOU } from '#simulation/judge/messages.ts'
import type { Box, Json, Wire, WireMessage } from './picture.ts'

/** The cause of a mistake should still be in the picture when the mistake happens. */
const LOST_ANSWER_SHOWN_MS = 5_000

/**
 * Puts the messages that are on their way onto a wire, before those that it has. The ids of its boxes must be the names
 * that the messages have as sender and receiver.
 */
export function withMessages(judge: Judge, wire: Wire, lostShownMs?: number): Wire {
  const messages = judge.messages
    .current(lostShownMs)
    .flatMap(({ id, from, to, text, sentMs, fate }): WireMessage[] => {
      const isBack = wire.isBothWays && from === wire.to && to === wire.from
      if (!isBack && (from !== wire.from || to !== wire.to)) return []
      const message = { id: `message-${id}`, label: text, isBack }
      if (fate === 'lost') return [{ ...message, note: 'lost', state: 'lost' }]
      return [judge.nowMs - sentMs > LATE_MS ? { ...message, note: 'late', state: 'late' } : message]
    })
  return { ...wire, messages: [...messages, ...(wire.messages ?? [])] }
}

/** The two wires between the boxes with the ids `SERVER` and `YOU`: events and answers, and requests. */
export function apiWires(world: FakeCluster): [toYou: Wire, toServer: Wire] {
  const { judge, server, openWatches, refusal } = world
  const lagMs = Math.max(0, ...server.watchLagMs.values())
  const hasWatched = world.requests.some(({ verb }) => verb === 'watch')
  const isCut = hasWatched && openWatches === 0
  const events = lagMs > 0 ? `watch events, ${lagMs / 1000} s late` : 'watch events'
  const toYou: Wire = {
    from: SERVER,
    to: YOU,
    label: isCut ? 'your watch has ended, and no new one is open' : hasWatched ? events : 'answers',
    state: isCut ? 'cut' : undefined,
    messages: refusal ? [{ id: 'refusal', label: refusal.request, note: refusal.reason, state: 'failing' }] : [],
  }
  const toServer: Wire = { from: YOU, to: SERVER, label: 'your requests' }
  return [withMessages(judge, toYou, LOST_ANSWER_SHOWN_MS), withMessages(judge, toServer, LOST_ANSWER_SHOWN_MS)]
}

/** For the box of the learner's component, if an error of it has led to the failure. */
export function markOfError({ problem, thrown }: Judge): Pick<Box, 'state' | 'caption'> | undefined {
  return problem && thrown ? { state: 'wrong', caption: 'Your code has thrown an error.' } : undefined
}

/** Returns a function that finds the object with the same name: in the API server, and among those that were told. */
export function jsonFinder(world: FakeCluster, resource: Resource): (object: Stored<object>) => Json {
  const byKey = (objects: Stored<object>[]) => new Map(objects.map((object) => [objectKey(object), object]))
  const now = byKey(world.list(resource))
  const told = byKey(world.told.list(resource))
  return (object) => ({ now: now.get(objectKey(object)) ?? null, told: told.get(objectKey(object)) ?? null })
}
