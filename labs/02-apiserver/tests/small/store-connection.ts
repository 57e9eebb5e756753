/** The way from one API server to the store. Each call takes a few milliseconds to get there, and a few to get back. */
import { StatusError } from '#kit/api/status-error.ts'
import type { Change, Store } from '#kit/contracts/small-store.ts'
import type { Process } from '#simulation/process.ts'
import type { ApiServerWorld, Request, ServerName, Write } from './world.ts'

/** The store, as a sender or a receiver of messages. */
export const STORE = 'the store'
const LATE_MS = 500

export function connectToStore(
  world: ApiServerWorld,
  server: ServerName,
  process: Process,
  random: { below(limit: number): number },
): Store {
  const { store, judge } = world
  const timeout = () => new StatusError(504, 'Timeout', 'etcd has not answered')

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
      await travel(server, STORE, `read ${nameOf(prefix)}`)
      if (world.areListsFailing) throw timeout()
      const listing = await store.list(prefix)
      const revision = store.keys.get(prefix)?.modRevision
      const text = revision ? `${nameOf(prefix)} has ${revision}` : `${listing.items.length} keys`
      const delayMs = world.nextRead[server] && LATE_MS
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
      await travel(server, STORE, text, fate === 'is late' ? LATE_MS : undefined)
      if (fate === 'is lost') throw timeout()
      write.previous = store.keys.get(key)?.value
      const outcome = await store.compareAndPut(key, modRevision, value)
      write.hasSucceeded = outcome.succeeded
      if (outcome.succeeded) write.revision = outcome.revision
      const result = outcome.succeeded ? `revision ${outcome.revision}` : 'not succeeded'
      judge.record(`  store: ${server} ${verb}s ${key} if it has revision ${modRevision} → ${result}`)
      await travel(STORE, server, result)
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
        process.plan(world.changeDelayMs, undefined, () => {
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

/** The last part of a key or prefix. */
function nameOf(key: string): string {
  return String(key).split('/').findLast(Boolean) ?? 'all'
}
