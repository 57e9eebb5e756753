/** The way from one API server to the store. Each call takes a few milliseconds to get there, and a few to get back. */
import { StatusError } from '#kit/api/status-error.ts'
import type { Change, Outcome, Store } from '#kit/contracts/small-store.ts'
import type { Process } from '#simulation/process.ts'
import type { ApiServerWorld, Request, ServerName, Write } from './world.ts'

/** The store, as a sender or a receiver of messages. */
export const STORE = 'the store'
const LATE_MS = 500

export interface StoreCall {
  readonly server: ServerName
  readonly type: 'read' | 'write' | 'watch event'
}

/** What goes wrong with one call in the random stage. */
export interface Mishap {
  /** A late request fails at once, and reaches the store after `requestMs`, even if its sender has crashed by then. */
  readonly failure?: 'lost request' | 'lost answer' | 'late request'
  /** How long the way to the store takes. */
  readonly requestMs?: number
  /** How long the way back takes. */
  readonly answerMs?: number
  /** Is called when the store has carried out a write. */
  onArrival?(): void
}

export function connectToStore(
  world: ApiServerWorld,
  server: ServerName,
  process: Process,
  random: { below(limit: number): number },
): Store {
  const { store, judge } = world

  function timeout(): StatusError {
    world.lastFailureMs[server] = world.elapsedMs
    return new StatusError(504, 'Timeout', 'etcd has not answered')
  }

  function mishapOf(type: StoreCall['type']): Mishap {
    for (const hit of world.mishaps) {
      const mishap = hit({ server, type })
      if (mishap) return mishap
    }
    return {}
  }

  function fail(what: string): never {
    judge.record(`  store: ${what}, and ${server} gets an error`)
    throw timeout()
  }

  async function travel(from: string, to: string, text: string, delayMs = 1 + random.below(4)): Promise<void> {
    const message = judge.messages.send(from, to, text)
    const withdraw = process.onEnd(message.lose)
    await process.sleep(delayMs)
    withdraw()
    message.deliver()
  }

  /** While the server works on several requests, nobody outside can tell to which one a call belongs. */
  function presentRequest(): Request | undefined {
    const open = world.openRequestsOf(server)
    return open.length === 1 ? open[0] : undefined
  }

  return {
    async list(prefix) {
      const request = presentRequest()
      const mishap = mishapOf('read')
      await travel(server, STORE, `read ${nameOf(prefix)}`, mishap.requestMs)
      if (mishap.failure) fail(`the read of ${prefix} is lost`)
      if (world.areListsFailing) throw timeout()
      const listing = await store.list(prefix)
      const revision = store.keys.get(prefix)?.modRevision
      const text = revision ? `${nameOf(prefix)} has ${revision}` : `${listing.items.length} keys`
      const delayMs = world.nextRead[server] ? LATE_MS : mishap.answerMs
      delete world.nextRead[server]
      await travel(STORE, server, text, delayMs)
      if (request) request.readRevision = revision
      return listing
    },

    async compareAndPut(key, modRevision, value) {
      const write: Write = { key, value, caller: judge.caller(), hasSucceeded: false }
      const request = presentRequest()
      if (request) request.write = write
      const fate = world.nextWrite[server]
      delete world.nextWrite[server]
      const verb = value === undefined ? 'delete' : 'put'
      const text = `${verb} ${nameOf(key)} if ${modRevision === 0 ? 'it is new' : `it has ${modRevision}`}`
      if (key === world.keyWithLateWrites) {
        void travel(server, STORE, text, LATE_MS).then(() => store.compareAndPut(key, modRevision, value))
        throw timeout()
      }

      async function carryOut(): Promise<Outcome> {
        write.previous = store.keys.get(key)?.value
        const outcome = await store.compareAndPut(key, modRevision, value)
        write.hasSucceeded = outcome.succeeded
        if (outcome.succeeded) write.revision = outcome.revision
        judge.record(
          `  store: ${server} ${verb}s ${key} if it has revision ${modRevision} → ${resultOf(write.revision)}`,
        )
        return outcome
      }

      const mishap = mishapOf('write')
      if (mishap.failure === 'late request') {
        world.loop.plan(mishap.requestMs ?? 0, undefined, carryOut)
        await process.sleep(1)
        fail(`the write of ${key} is held up`)
      }
      await travel(server, STORE, text, fate === 'is late' ? LATE_MS : mishap.requestMs)
      if (fate === 'is lost') throw timeout()
      if (mishap.failure === 'lost request') fail(`the write of ${key} is lost`)
      const outcome = await carryOut()
      mishap.onArrival?.()
      await travel(STORE, server, resultOf(write.revision), mishap.answerMs)
      if (mishap.failure === 'lost answer') fail(`the answer to the write of ${key} is lost`)
      if (fate === 'loses its answer' || key === world.keyWithLostAnswers) throw timeout()
      return outcome
    },

    watch(prefix, revision, onChange) {
      const underWay: Change[] = []
      let isOpen = true
      const stop = store.watch(prefix, revision, (change) => {
        underWay.push(change)
        const message = judge.messages.send(STORE, server, `change ${change.revision}`)
        const withdraw = process.onEnd(message.lose)
        process.plan(mishapOf('watch event').answerMs ?? world.changeDelayMs, undefined, () => {
          withdraw()
          message.deliver()
          return isOpen && onChange(underWay.shift()!)
        })
      })
      process.onEnd(stop)
      return () => {
        isOpen = false
        stop()
      }
    },
  }
}

function resultOf(revision: number | undefined): string {
  return revision ? `revision ${revision}` : 'not succeeded'
}

/** The last part of a key or prefix. */
function nameOf(key: string): string {
  return String(key).split('/').findLast(Boolean) ?? 'all'
}
