/** The faults that a fake cluster offers to a random stage: all that can happen between a component and the API server. */
import type { Resource } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'
import type { SeenRequest } from './fake-api-server.ts'
import type { FakeCluster } from './fake-cluster.ts'
import { isWrite, type Mishap } from './fake-connection.ts'
import type { BegunFault, Fault } from './random-stage.ts'

export interface ApiUse {
  /** The kinds that the component gets, lists or watches. */
  readonly reads: readonly Resource[]
  /** Those of them that it may watch. Default: all. */
  readonly watches?: readonly Resource[]
  /** The kinds that it writes. Without any, there are no faults of writes. */
  readonly writes: readonly Resource[]
}

const MINUTE_MS = 60_000
const LAG_OF_OVERLOAD_MS = 10_000
/** An API server gives up on a request after a minute, so no request is carried out later than that. */
const LATEST_REQUEST_MS = MINUTE_MS

export function apiFaults(world: FakeCluster, use: ApiUse): Record<string, Fault> {
  const ofReads = Object.entries(faultsOfReads(world, use)).map(([name, fault]) => [name, blinding(world, fault)])
  return { ...Object.fromEntries(ofReads), ...(use.writes.length > 0 && faultsOfWrites(world, use)) }
}

/** The API server is out of reach, or has lost its store, and then answers each request with an error. */
export function beginOutage(world: FakeCluster, random: Random): Required<BegunFault> {
  if (random.chance(0.6)) return { text: 'cannot be reached', end: world.disconnect() }
  const end = world.addMishaps(() => ({ type: 'refused with 500' }))
  world.cutWatches()
  return { text: 'answers all requests with the code 500', end }
}

/** While the fault lasts, the rules excuse a cache that learns nothing. */
function blinding(world: FakeCluster, fault: Fault): Fault {
  return {
    ...fault,
    begin(random, lengthMs) {
      const begun = fault.begin(random, lengthMs)
      if (!begun) return undefined
      const endBlindness = world.sight.blind()
      if (lengthMs === 0) endBlindness()
      return {
        text: begun.text,
        end() {
          begun.end?.()
          endBlindness()
        },
      }
    },
  }
}

function faultsOfReads(world: FakeCluster, { reads, watches = reads }: ApiUse): Record<string, Fault> {
  const { server } = world
  return {
    lag: {
      longestMs: 5 * MINUTE_MS,
      begin(random, lengthMs) {
        const kinds = random.chance(0.3) ? watches : [random.pick(watches)]
        const lagMs = random.pick([lengthMs, lengthMs / 2])
        for (const kind of kinds) server.watchLagMs.set(kind, lagMs)
        return {
          text: `watch events of ${pluralsOf(kinds)} are ${lagMs / 1000} s late`,
          end: () => server.catchUp(),
        }
      },
    },
    outage: {
      longestMs: 10 * MINUTE_MS,
      begin(random) {
        const { text, end } = beginOutage(world, random)
        return { text: `the API server ${text}`, end }
      },
    },
    'failed reads': {
      longestMs: 10 * MINUTE_MS,
      begin(random) {
        const kinds = random.chance(0.5) ? reads : [random.pick(reads)]
        const type = random.pick(['lost request', 'refused with 500'] as const)
        const { share, amount } = chooseShare(random)
        const isHit = (request: SeenRequest) =>
          !isWrite(request) && kinds.includes(request.resource!) && random.chance(share)
        const end = world.addMishaps((request) => (isHit(request) ? { type } : undefined))
        // Otherwise, a component with open watches would never notice.
        if (random.chance(0.5)) world.cutWatches()
        return { text: `${amount} reads of ${pluralsOf(kinds)} ${MISHAPS[type]}`, end }
      },
    },
    'slow network': {
      longestMs: 2 * MINUTE_MS,
      begin(random) {
        const delayMs = random.pick([100, 1_000])
        world.slowDown(delayMs)
        return { text: `each message takes up to ${delayMs} ms`, end: () => world.slowDown(0) }
      },
    },
    'ended watches': {
      begin(random) {
        const isCut = random.chance(0.5)
        if (isCut) world.cutWatches()
        else world.endWatches()
        return { text: isCut ? 'the connections of all watches break' : 'the API server ends all watches' }
      },
    },
    down: {
      longestMs: 5 * MINUTE_MS,
      begin() {
        if (!world.isRunning) return undefined
        world.kill()
        return { text: 'your component is down', end: () => world.start() }
      },
    },
  }
}

function faultsOfWrites(world: FakeCluster, { writes }: ApiUse): Record<string, Fault> {
  const chooseKinds = (random: Random) => (random.chance(0.5) ? writes : [random.pick(writes)])

  const failedWrites = (...types: Mishap['type'][]): Fault => ({
    longestMs: 10 * MINUTE_MS,
    begin(random, lengthMs) {
      const kinds = chooseKinds(random)
      const type = random.pick(types)
      const { share, amount } = chooseShare(random)
      const endMs = world.elapsedMs + lengthMs
      const end = world.addMishaps((request) => {
        if (!isWrite(request) || !kinds.includes(request.resource!) || !random.chance(share)) return undefined
        // A late request arrives before the fault ends, so that the deadlines can count from that end.
        return { type, lateMs: random.below(Math.min(LATEST_REQUEST_MS, endMs - world.elapsedMs)) }
      })
      return { text: `${amount} writes of ${pluralsOf(kinds)} ${MISHAPS[type]}`, end }
    },
  })

  /** A server that cannot answer in time is often late with its events, too. Otherwise, they would end the doubt at once. */
  const withLag = (fault: Fault): Fault =>
    blinding(world, {
      ...fault,
      begin(random, lengthMs) {
        const begun = fault.begin(random, lengthMs)!
        if (random.chance(0.3)) return begun
        for (const kind of writes) world.server.watchLagMs.set(kind, LAG_OF_OVERLOAD_MS)
        return {
          text: `${begun.text}, and their events are ${LAG_OF_OVERLOAD_MS / 1000} s late`,
          end() {
            begun.end?.()
            world.server.catchUp()
          },
        }
      },
    })

  return {
    'writes that do not happen': failedWrites('lost request', 'refused with 500', 'unstored with 5xx'),
    'writes that happen': withLag(failedWrites('lost answer', 'stored with 5xx')),
    'late writes': { ...failedWrites('late request'), longestMs: 4 * MINUTE_MS },
    'crashes after writes': {
      longestMs: 2 * MINUTE_MS,
      begin(random) {
        const kinds = chooseKinds(random)
        const { share, amount } = chooseShare(random)
        const endings = kinds.map((kind) =>
          world.onChange(kind, ({ isYours }) => isYours && random.chance(share) && world.crash()),
        )
        return {
          text: `your component is killed after ${amount} writes of ${pluralsOf(kinds)}`,
          end() {
            for (const end of endings) end()
          },
        }
      },
    },
  }
}

const MISHAPS: Readonly<Record<Mishap['type'], string>> = {
  'lost request': 'are lost on their way',
  'refused with 500': 'fail with the code 500',
  'unstored with 5xx': 'fail with a code of 500 or more, and are not stored',
  'lost answer': 'are stored, but their answers are lost',
  'stored with 5xx': 'are stored, but fail with a code of 500 or more',
  'late request': 'fail with a ConnectionError, and reach the API server up to a minute later',
}

function chooseShare(random: Random): { share: number; amount: string } {
  return random.chance(0.5) ? { share: 1, amount: 'all' } : { share: 0.4, amount: 'some' }
}

function pluralsOf(kinds: readonly Resource[]): string {
  return new Intl.ListFormat('en').format(kinds.map(({ plural }) => plural))
}
