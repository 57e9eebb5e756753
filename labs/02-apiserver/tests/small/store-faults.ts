/** The faults of the random stage: all that can happen to an API server, and between it and the store. */
import type { Fault } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import type { Mishap, StoreCall } from './store-connection.ts'
import { type ApiServerWorld, SERVERS, type ServerName } from './world.ts'

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
/** A cluster's connection to the store gives up on a call after this time. */
const TIMEOUT_MS = 6_000

/** Returns a mishap for a call that the fault hits. All delays end within `leftMs`, the rest of the fault. */
type MishapOf = (random: Random, leftMs: number) => Mishap

/** @param crash kills a server, and starts it again */
export function storeFaults(world: ApiServerWorld, crash: (server: ServerName) => void): Record<string, Fault> {
  function ofCalls(types: readonly StoreCall['type'][], text: string, longestMs: number, mishapOf: MishapOf): Fault {
    return {
      longestMs,
      begin(random, lengthMs) {
        const servers = random.pick([SERVERS, ['A'], ['B']])
        const share = random.pick([1, 0.4])
        const endMs = world.elapsedMs + lengthMs
        const hit = ({ server, type }: StoreCall) =>
          servers.includes(server) && types.includes(type) && random.chance(share)
            ? mishapOf(random, endMs - world.elapsedMs)
            : undefined
        world.mishaps.add(hit)
        const calls = new Intl.ListFormat('en').format(types.map((type) => `${type}s`))
        return {
          text: `${share === 1 ? 'all' : 'some'} ${calls} of ${servers.join(' and ')} ${text}`,
          end: () => world.mishaps.delete(hit),
        }
      },
    }
  }

  return {
    'failed reads': ofCalls(['read'], 'fail', MINUTE_MS, () => ({ failure: 'lost request' })),
    'lost writes': ofCalls(['write'], 'fail, and are not stored', MINUTE_MS, () => ({ failure: 'lost request' })),
    'lost answers': ofCalls(['write'], 'reach the store, but fail', MINUTE_MS, () => ({ failure: 'lost answer' })),
    'late writes': ofCalls(['write'], 'fail, and reach the store later', MINUTE_MS, (random, leftMs) => ({
      failure: 'late request',
      requestMs: delayUpTo(random, leftMs),
    })),
    'slow calls': ofCalls(['read', 'write'], 'are slow', MINUTE_MS / 2, (random, leftMs) => {
      const delayMs = delayUpTo(random, Math.min(TIMEOUT_MS, leftMs))
      return random.chance(0.5) ? { requestMs: delayMs } : { answerMs: delayMs }
    }),
    'late changes': ofCalls(['watch event'], 'are late', 5 * MINUTE_MS, (_, leftMs) => ({ answerMs: leftMs })),
    partition: {
      longestMs: 10 * MINUTE_MS,
      begin(random, lengthMs) {
        const servers = random.pick([SERVERS, ['A'], ['B']])
        const endMs = world.elapsedMs + lengthMs
        function hit({ server, type }: StoreCall): Mishap | undefined {
          if (!servers.includes(server)) return undefined
          const leftMs = endMs - world.elapsedMs
          if (type === 'watch event') return { answerMs: leftMs }
          return { failure: 'lost request', requestMs: Math.min(TIMEOUT_MS, leftMs) }
        }
        world.mishaps.add(hit)
        return { text: `${servers.join(' and ')} cannot reach the store`, end: () => world.mishaps.delete(hit) }
      },
    },
    'crashes after writes': {
      longestMs: MINUTE_MS,
      begin(random) {
        const victim = random.pick(SERVERS)
        const hit = ({ server, type }: StoreCall) =>
          server === victim && type === 'write' && random.chance(0.5) ? { onArrival: () => crash(victim) } : undefined
        world.mishaps.add(hit)
        return { text: `${victim} crashes after some of its writes`, end: () => world.mishaps.delete(hit) }
      },
    },
    'slow writes': ofCalls(['write'], 'are slow', MINUTE_MS / 6, (random, leftMs) => ({
      requestMs: delayUpTo(random, Math.min(TIMEOUT_MS, leftMs)),
    })),
    crash: {
      begin(random) {
        const server = random.pick(SERVERS)
        crash(server)
        return { text: `${server} crashes, and starts again` }
      },
    },
    'clock that jumps': {
      hindersNothing: true,
      begin(random) {
        const server = random.pick(SERVERS)
        const jumpMs = random.pick([-HOUR_MS, HOUR_MS])
        world.clockOffsetMs[server] = (world.clockOffsetMs[server] ?? 0) + jumpMs
        return { text: `the clock of ${server} jumps an hour ${jumpMs < 0 ? 'back' : 'forward'}` }
      },
    },
  }
}

/** Short delays are as likely as long ones, because they make the races with the next requests. */
function delayUpTo(random: Random, longestMs: number): number {
  return random.below(Math.min(longestMs, random.pick([30, 500, longestMs])))
}
