/** Checks a simulated cluster against the rules: each write when it happens, and the whole state on request. */
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import { END_RULES, WRITE_RULES } from './all-rules.ts'
import { FaultLog } from './fault-log.ts'
import { History } from './history.ts'
import {
  type EndRule,
  type Evidence,
  objectOf,
  type Part,
  type Rule,
  type Violation,
  type WriteOf,
  type WriteRule,
} from './rule.ts'
import { QUIET_MS } from './storage.ts'

export const noExceptions: Rule = {
  name: 'no-exceptions',
  statement: 'No component throws a TypeError, a RangeError or a ReferenceError',
  keptBy: [],
}

export interface RuleWatcher {
  /** The writes that have broken a rule so far, and the exceptions of components. */
  violations(): readonly Violation[]
  /** The rules of the end that do not hold now. They hold only when faults and CronJobs have stopped, and some time has passed. */
  checkEnd(): Promise<Violation[]>
  /** Checks the rules of the end whose part of the cluster has settled already. Adds what it finds to the `violations`. */
  checkSettledParts(): Promise<void>
  /** Waits until the rules of the end hold, and returns nothing. Otherwise, it returns the violations after `timeoutMs`. */
  settle(timeoutMs?: number): Promise<readonly Violation[]>
  readonly history: History
  stop(): void
}

export interface RuleSelection {
  readonly writeRules?: readonly WriteRule[]
  readonly endRules?: readonly EndRule[]
}

/** Longer than the longest back-off of a controller. */
const SETTLE_MS = 25 * 60_000
const CHECK_EVERY_MS = 10_000
/** A component that writes so often while the cluster settles is in a loop. */
const MAX_WRITES_TO_SETTLE = 20_000

/** The cluster's journal must still have all its writes. */
export function watchRules(cluster: SimulatedCluster, selection: RuleSelection = {}): RuleWatcher {
  const { writeRules = WRITE_RULES, endRules = END_RULES } = selection
  const faults = new FaultLog(cluster)
  const history = new History(faults)
  const evidence: Evidence = { cluster, history, faults }
  const broken: Violation[] = []

  function check(write: Write): void {
    faults.update()
    history.add(write)
    for (const rule of writeRules) {
      if (rule.resource && rule.resource !== write.resource) continue
      const report = (message: string | undefined) => {
        if (message) broken.push({ rule, message, atMs: write.atMs, write, about: objectOf(write) })
      }
      const result = rule.check(write as WriteOf<object>, evidence)
      if (result instanceof Promise) void result.then(report)
      else report(result)
    }
  }

  function violations(): Violation[] {
    const bugs = cluster.errors.filter(({ stack }) => /^(Type|Range|Reference)Error/.test(stack ?? ''))
    const thrown = bugs.map(({ atMs, component, stack }) => ({
      rule: noExceptions,
      atMs,
      message: `${component}: ${stack}`,
    }))
    return [...broken, ...thrown].sort((a, b) => a.atMs - b.atMs)
  }

  async function checkSettledParts(): Promise<void> {
    faults.update()
    const settled = endRules.filter(({ part }) => part && hasSettled(part))
    broken.push(...(await violationsOf(settled)))
  }

  function hasSettled({ resources, components, quietMs }: Part): boolean {
    const names = cluster.components.map(({ name }) => name)
    if (names.some((name) => components.some((one) => name.startsWith(one)) && faults.wasEverHit(name))) return false
    return !history.since(cluster.elapsedMs - quietMs).some(({ resource }) => resources.includes(resource))
  }

  const checkEnd = () => violationsOf(endRules)

  async function violationsOf(rules: readonly EndRule[]): Promise<Violation[]> {
    const found: Violation[] = []
    for (const rule of rules) {
      for await (const problem of rule.check(evidence)) found.push({ rule, ...problem, atMs: cluster.elapsedMs })
    }
    return found
  }

  async function settle(timeoutMs = SETTLE_MS): Promise<readonly Violation[]> {
    const deadlineMs = cluster.elapsedMs + timeoutMs
    const maxWrites = cluster.journal.count + MAX_WRITES_TO_SETTLE
    let checkedWrite: Write | undefined
    while (cluster.elapsedMs < deadlineMs && cluster.journal.count < maxWrites) {
      await cluster.run(CHECK_EVERY_MS)
      if (violations().length > 0) return violations()
      // The check takes time, so it waits for a quiet cluster that has changed since the last check.
      const last = history.lastChange
      if (last === checkedWrite || (last && last.atMs >= cluster.elapsedMs - QUIET_MS)) continue
      checkedWrite = last
      if ((await checkEnd()).length === 0) return []
    }
    return checkEnd()
  }

  for (const write of cluster.journal.writes) history.add(write)
  return { violations, checkEnd, checkSettledParts, settle, history, stop: cluster.journal.onWrite(check) }
}
