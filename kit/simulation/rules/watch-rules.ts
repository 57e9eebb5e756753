/** Checks a simulated cluster against the rules: each write when it happens, and the whole state on request. */
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import { troublesOfAddedComponents } from './added-components.ts'
import { END_RULES, WRITE_RULES } from './all-rules.ts'
import { FaultLog } from './fault-log.ts'
import { History } from './history.ts'
import { ownersShareNamespace } from './ownership.ts'
import {
  type EndRule,
  type Evidence,
  EXCUSED,
  objectOf,
  type Rule,
  type RuleVerdict,
  type Subsystem,
  type Violation,
  type WriteOf,
  type WriteRule,
} from './rule.ts'
import { settle } from './settle.ts'
import type { WriteCounts } from './write-counts.ts'

export const noExceptions: Rule = {
  name: 'no-exceptions',
  statement: 'No component throws a TypeError, a RangeError or a ReferenceError',
  keptBy: [],
}

export interface RuleWatcher {
  /** The writes that have broken a rule so far, and the exceptions of components. */
  violations(): readonly Violation[]
  /** The rules of the end that do not hold now. They hold only some time after faults and CronJobs have stopped. */
  checkEnd(): Promise<Violation[]>
  /**
   * Checks the rules of the end whose part of the cluster has settled already. Adds what it finds to the `violations`.
   */
  checkSettledParts(): Promise<void>
  /**
   * Lets time pass until the rules of the end hold, and returns an empty list. Otherwise, it returns the violations.
   */
  settle(timeoutMs?: number, maxWrites?: number): Promise<readonly Violation[]>
  readonly counts: WriteCounts
  readonly history: History
  stop(): void
}

export interface RuleSelection {
  readonly writeRules?: readonly WriteRule[]
  readonly endRules?: readonly EndRule[]
}

const watchers = new WeakMap<SimulatedCluster, RuleWatcher>()

/** The watcher that was last started on this cluster, unless it has stopped. */
export const watcherOf = (cluster: SimulatedCluster) => watchers.get(cluster)

/** The cluster's journal must still have all its writes. */
export function watchRules(cluster: SimulatedCluster, selection: RuleSelection = {}): RuleWatcher {
  const { writeRules = WRITE_RULES, endRules = END_RULES } = selection
  const faults = new FaultLog(cluster)
  const history = new History()
  const evidence: Evidence = { cluster, history, faults }
  const broken: Violation[] = []
  const counts = Object.fromEntries(writeRules.map(({ name }) => [name, { judged: 0, excused: 0 }]))

  function check(write: Write, rules: readonly WriteRule[]): void {
    for (const rule of rules) {
      if (rule.resource && rule.resource !== write.resource) continue
      if (!rule.appliesTo(write as WriteOf<object>)) continue
      const record = (verdict: RuleVerdict) => {
        counts[rule.name]![verdict === EXCUSED ? 'excused' : 'judged']++
        if (typeof verdict !== 'string') return
        broken.push({ rule, message: verdict, atMs: write.atMs, by: write.by, write, about: objectOf(write) })
      }
      const verdict = rule.check(write as WriteOf<object>, evidence)
      if (verdict instanceof Promise) void verdict.then(record)
      else record(verdict)
    }
    history.add(write)
  }

  function violations(): Violation[] {
    const bugs = cluster.errors.filter(({ stack }) => /^(Type|Range|Reference)Error/.test(stack ?? ''))
    const thrown = bugs.map(({ atMs, component, stack }) => ({
      rule: noExceptions,
      atMs,
      by: component,
      message: `${component}: ${stack}`,
    }))
    return [...broken, ...thrown].sort((a, b) => a.atMs - b.atMs)
  }

  async function checkSettledParts(): Promise<void> {
    faults.update()
    const settled = endRules.filter(({ part }) => part && hasSettled(part))
    broken.push(...(await violationsOf(settled)))
  }

  function hasSettled({ resources, components, quietMs }: Subsystem): boolean {
    const names = cluster.components.map(({ name }) => name)
    const ofPart = names.filter((name) => components.some((beginning) => name.startsWith(beginning)))
    // A component may wait for minutes before it repeats what has failed, so any earlier fault can still delay it.
    if (ofPart.some((name) => faults.wasHit(name, 0))) return false
    return !history.since(cluster.elapsedMs - quietMs).some(({ resource }) => resources.includes(resource))
  }

  async function violationsOf(rules: readonly EndRule[]): Promise<Violation[]> {
    const found: Violation[] = []
    for (const rule of rules) {
      for await (const problem of rule.check(evidence)) found.push({ rule, ...problem, atMs: cluster.elapsedMs })
    }
    return found
  }

  // The other rules need the cluster as it was at the write.
  const rulesForPast = writeRules.filter((rule) => rule === ownersShareNamespace)
  for (const write of cluster.journal.writes) check(write, rulesForPast)
  const stopListening = cluster.journal.onWrite((write) => {
    faults.update(write)
    check(write, writeRules)
  })
  const watcher: RuleWatcher = {
    violations,
    checkEnd: async () => [...troublesOfAddedComponents(cluster), ...(await violationsOf(endRules))],
    checkSettledParts,
    settle: (timeoutMs, maxWrites) => settle(cluster, watcher, { timeoutMs, maxWrites }),
    counts,
    history,
    stop() {
      stopListening()
      if (watcherOf(cluster) === watcher) watchers.delete(cluster)
    },
  }
  watchers.set(cluster, watcher)
  return watcher
}
