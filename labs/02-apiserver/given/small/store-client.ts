/**
 * Makes one store of the members of the small etcd, so that the API server need not know which of them run.
 *
 * A read goes to one member after the other. A write is sent only once: if its answer is lost, a second one would fail
 * on the first. A watch listens to all members, and passes each revision on once. So it never has to find out that a
 * member is stuck.
 */
import { StatusError } from '#kit/api/status-error.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { Change, Store } from '#kit/contracts/small-store.ts'

export interface MemberConnection extends Omit<Store, 'watch'> {
  /** Calls `onEnd` if the connection is lost. */
  watch(prefix: string, revision: number, onChange: (change: Change) => void, onEnd: () => void): () => void
}

/** The member does not run, so it has not got the request. */
export class NotSentError extends Error {}

/** A member that runs ends each request sooner. */
const TIMEOUT_MS = 6_000
const RECONNECT_MS = 1_000
const RETRY_MS = 100
const COMPLAIN_EVERY_MS = 15_000

export function connectToMembers(members: readonly MemberConnection[], clock: Clock): Store {
  let preferred = 0

  async function ask<T>(send: (member: MemberConnection) => Promise<T>, mayRepeat: boolean): Promise<T> {
    const first = preferred
    for (let tries = 1; ; tries++) {
      try {
        return await withTimeout(send(members[(first + tries - 1) % members.length]!), clock)
      } catch (error) {
        preferred = (first + tries) % members.length
        if (tries < members.length && (mayRepeat || error instanceof NotSentError)) continue
        throw new StatusError(504, 'Timeout', `etcd has not answered: ${describeError(error)}`)
      }
    }
  }

  return {
    compareAndPut: (key, modRevision, value) => ask((member) => member.compareAndPut(key, modRevision, value), false),
    list: (prefix) => ask((member) => member.list(prefix), true),
    watch(prefix, revision, onChange) {
      let last = revision
      let isOpen = true
      const pass = (change: Change) => {
        if (!isOpen || change.revision <= last) return
        last = change.revision
        onChange(change)
      }
      const stops: (() => void)[] = []
      const follow = (at: number) => {
        if (isOpen)
          stops[at] = members[at]!.watch(prefix, last, pass, () => clock.setTimer(RECONNECT_MS, () => follow(at)))
      }
      for (const at of members.keys()) follow(at)
      return () => {
        isOpen = false
        for (const stop of stops) stop()
      }
    },
  }
}

/** The members must first elect a leader. If that takes long, the log says why. */
export async function untilAnswering(store: Store, clock: Clock, log: Log): Promise<void> {
  let quietSinceMs = clock.now()
  for (;;) {
    try {
      await store.list('/health')
      return
    } catch (error) {
      if (clock.now() - quietSinceMs >= COMPLAIN_EVERY_MS) {
        log.error('waiting for etcd', error)
        quietSinceMs = clock.now()
      }
      await new Promise<void>((wake) => clock.setTimer(RETRY_MS, wake))
    }
  }
}

function withTimeout<T>(answer: Promise<T>, clock: Clock): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(TIMEOUT_MS, () => reject(new Error('request timed out')))
    answer.then(resolve, reject).finally(() => timer.cancel())
  })
}
