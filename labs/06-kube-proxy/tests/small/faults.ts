/** The faults of the random stage: those of the API server, and those of the node's iptables. */
import { resources } from '#kit/api/resources.ts'
import { BUILT_IN_CHAINS, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import { apiFaults } from '#simulation/judge/api-faults.ts'
import type { Change, Fault } from '#simulation/judge/random-stage.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { CHANGE_MS, type ProxyWorld } from '../small-world.ts'
import { RECOVERY_MS, type RouteMonitor } from './route-monitor.ts'

const MINUTE_MS = 60_000
const READS = [resources.services, resources.endpointSlices]
/** No call has failed in these faults, so the proxy has no reason to wait after them. */
const WITHOUT_FAILURES = ['lag', 'down']

export function proxyFaults(world: ProxyWorld, monitor: RouteMonitor, pods: Change): Record<string, Fault> {
  const hindrances = {
    ...apiFaults(world, { reads: READS, writes: [] }),
    'slow lists': slowLists(world),
    ...iptablesFaults(world, monitor),
  }
  const excused = Object.entries(hindrances).map(([name, fault]) => {
    return [name, withExcuse(fault, monitor, WITHOUT_FAILURES.includes(name) ? CHANGE_MS : RECOVERY_MS)]
  })
  return { ...Object.fromEntries(excused), rollout: rollout(world, pods) }
}

function withExcuse(fault: Fault, monitor: RouteMonitor, withinMs: number): Fault {
  return {
    ...fault,
    begin(random, lengthMs) {
      const begun = fault.begin(random, lengthMs)
      if (!begun) return undefined
      const endExcuse = monitor.excuse(withinMs)
      if (lengthMs === 0) endExcuse()
      return {
        text: begun.text,
        end() {
          begun.end?.()
          endExcuse()
        },
      }
    },
  }
}

function slowLists(world: ProxyWorld): Fault {
  return {
    longestMs: 2 * MINUTE_MS,
    begin(random) {
      const kind = random.pick(READS)
      const delayMs = random.pick([3_000, 40_000])
      world.server.listDelayMs.set(kind, delayMs)
      world.crash()
      return {
        text: `each list of ${kind.plural} takes ${delayMs / 1000} s, and your component starts again`,
        end: () => world.server.listDelayMs.clear(),
      }
    },
  }
}

/** Changes that never pause excuse nothing. */
function rollout(world: ProxyWorld, pods: Change): Fault {
  return {
    longestMs: 2 * MINUTE_MS,
    hindersNothing: true,
    begin(random) {
      const seed = random.below(2 ** 31)
      const everyMs = random.pick([400, 1_000, 3_000])
      let repetition = 0
      let timer: { cancel(): void }
      function change(): string | undefined {
        timer = world.clock.setTimer(everyMs, change)
        return pods.make(createRandom(seed, 0), repetition++)
      }
      return { text: `every ${everyMs / 1000} s, ${change()}`, end: () => timer.cancel() }
    },
  }
}

function iptablesFaults(world: ProxyWorld, monitor: RouteMonitor): Record<string, Fault> {
  const { trouble } = world
  return {
    'failed saves': {
      longestMs: 10 * MINUTE_MS,
      begin(random) {
        const share = random.pick([1, 0.5])
        trouble.failsSave = () => random.chance(share)
        return { text: `${share === 1 ? 'all' : 'some'} calls of save fail`, end: () => delete trouble.failsSave }
      },
    },
    'failed restores': {
      longestMs: 10 * MINUTE_MS,
      begin(random) {
        const share = random.pick([1, 0.5])
        const tables = random.below(3)
        const applied = ['no table', 'their first table', 'both tables'][tables]
        trouble.tablesBeforeFailure = () => (random.chance(share) ? tables : undefined)
        return {
          text: `${share === 1 ? 'all' : 'some'} calls of restore apply ${applied}, and fail`,
          end: () => delete trouble.tablesBeforeFailure,
        }
      },
    },
    'slow iptables': {
      longestMs: 3 * MINUTE_MS,
      begin(random, lengthMs) {
        const longestMs = random.pick([2_000, 30_000])
        const endMs = world.elapsedMs + lengthMs
        trouble.delayMs = () => Math.min(random.below(longestMs), endMs - world.elapsedMs)
        return {
          text: `each call of iptables waits up to ${longestMs / 1000} s for a lock`,
          end: () => delete trouble.delayMs,
        }
      },
    },
    'lost rules': {
      begin(random) {
        monitor.noteLostRules()
        return { text: loseRules(world, random) }
      },
    },
  }
}

function loseRules(world: ProxyWorld, random: Random): string {
  const table = random.pick(TABLE_NAMES)
  const extent = random.pick(['everything', 'table', 'chain', 'chain', 'rule'])
  if (extent === 'everything' || extent === 'table') {
    for (const each of extent === 'table' ? [table] : TABLE_NAMES) world.loseTable(each)
    return `the node loses all your chains and rules${extent === 'table' ? ` in the table ${table}` : ''}`
  }
  const chains = Object.keys(world.rules[table]).filter((chain) => world.yourRules(table, chain).length > 0)
  const chain = random.pick(chains.length > 0 ? chains : BUILT_IN_CHAINS)
  const rules = world.yourRules(table, chain)
  const lost = extent === 'rule' && rules.length > 0 ? [random.pick(rules)] : rules
  world.loseTheseRules(table, chain, lost)
  return `the chain ${chain} of the table ${table} loses ${lost.length < rules.length ? 'one of ' : ''}your rules`
}
