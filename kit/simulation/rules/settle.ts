/** Lets time pass until the rules of the end hold. It gives up early if more time cannot help. */
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import { troublesOfAddedComponents } from './added-components.ts'
import { QUIET_MS, type Violation } from './rule.ts'
import { endlessWrites, writesStop } from './storage.ts'
import type { RuleWatcher } from './watch-rules.ts'

/** This is longer than the longest back-off of a controller. */
const TIMEOUT_MS = 25 * 60_000
const CHECK_EVERY_MS = 10_000
const MAX_WRITES = 20_000
/** An added component that writes one object so often between two checks is in a hot loop. */
const MAX_WRITES_OF_OBJECT = 100
/** An added component that still fails, or is refused again, after this time will not recover. */
const RECOVERY_MS = 2 * 60_000

export interface SettleLimits {
  /** In simulated time. Default: 25 minutes. */
  readonly timeoutMs?: number | undefined
  /** A cluster that needs more writes to settle counts as writing without end. Heartbeats and Events do not count. */
  readonly maxWrites?: number | undefined
}

export async function settle(
  cluster: SimulatedCluster,
  rules: RuleWatcher,
  { timeoutMs = TIMEOUT_MS, maxWrites = MAX_WRITES }: SettleLimits,
): Promise<readonly Violation[]> {
  const { history } = rules
  const beganMs = cluster.elapsedMs
  const lastAllowedChange = history.changeCount + maxWrites
  let checkedWrite: Write | undefined
  while (cluster.elapsedMs < beganMs + timeoutMs) {
    const isInLoop = await runUntilLoop(cluster, () => history.changeCount > lastAllowedChange)
    const violations = rules.violations()
    if (violations.length > 0) return violations
    if (isInLoop) {
      const problems = endlessWrites(history.since(cluster.elapsedMs - QUIET_MS), cluster.addedComponents)
      return problems.map((problem) => ({ rule: writesStop, ...problem, atMs: cluster.elapsedMs }))
    }
    const troubles = troublesOfAddedComponents(cluster)
    if (troubles.some(({ atMs }) => atMs > beganMs + RECOVERY_MS)) return troubles
    // The check takes time, so it waits for a quiet cluster that has changed since the last check.
    const last = history.lastChange
    const isQuiet = !last || last.atMs < cluster.elapsedMs - QUIET_MS
    if (troubles.length > 0 || !isQuiet || last === checkedWrite) continue
    checkedWrite = last
    if ((await rules.checkEnd()).length === 0) return []
  }
  return rules.checkEnd()
}

/** Runs the cluster until the next check. Returns true as soon as it finds writes without end. */
async function runUntilLoop(cluster: SimulatedCluster, hasTooManyWrites: () => boolean): Promise<boolean> {
  const counts = new Map<string, number>()
  let isInLoop = false
  const stopCounting = cluster.journal.onWrite(({ by, resource, namespace, name }) => {
    if (!cluster.addedComponents.includes(by)) return
    const key = `${resource}/${namespace}/${name}`
    const count = 1 + (counts.get(key) ?? 0)
    counts.set(key, count)
    isInLoop ||= count >= MAX_WRITES_OF_OBJECT
  })
  return cluster.runUntil(() => isInLoop || hasTooManyWrites(), CHECK_EVERY_MS).finally(stopCounting)
}
