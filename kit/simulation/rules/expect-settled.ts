/** The verdict on a cluster with an operator, in one call that works with any test runner. */
import { describeError } from '#kit/contracts/log.ts'
import type { SimulatedCluster } from '../cluster.ts'
import { withUnhandledRejections } from '../unhandled-rejections.ts'
import type { Violation } from './rule.ts'
import type { SettleLimits } from './settle.ts'
import { watcherOf, watchRules } from './watch-rules.ts'

/** The cluster makes so many writes in a few seconds of real time. */
const MAX_WRITES = 2_000
const MAX_VIOLATIONS = 5
/** The message of an exception has its stack, of which the beginning is enough. */
const MAX_LINES_OF_VIOLATION = 3
const MAX_LOG_LINES = 5
const MAX_COLUMNS = 400

/**
 * Lets simulated time pass until the cluster is at rest. Throws if a rule is broken, or if an added component is down,
 * is still being refused, or writes without end. If `watchRules` runs on the cluster, its earlier violations count,
 * too. It also throws if any promise of the process is rejected in the meantime, and nobody handles it.
 */
export async function expectSettled(cluster: SimulatedCluster, limits: SettleLimits = {}): Promise<void> {
  const { timeoutMs, maxWrites = MAX_WRITES } = limits
  const rules = watcherOf(cluster) ?? watchRules(cluster)
  let violations: readonly Violation[] = []
  const rejections = new Set<string>()
  await withUnhandledRejections(
    async () => {
      violations = await rules.settle(timeoutMs, maxWrites)
    },
    (error) => rejections.add(`- A promise was rejected, and nobody awaited it: ${describeError(error)}`),
  )
  if (violations.length === 0 && rejections.size === 0) return
  const logs = cluster.addedComponents.flatMap((name) => describeLog(cluster, name))
  const findings = [...describeViolations(violations), ...[...rejections].slice(0, MAX_VIOLATIONS)]
  const lines = ['The cluster has not settled.', ...findings, ...logs]
  throw new Error(lines.map((line) => line.slice(0, MAX_COLUMNS)).join('\n'))
}

/** Tells the first violation of each rule by each component. */
function describeViolations(violations: readonly Violation[]): string[] {
  const groups = new Map<string, { first: Violation; count: number }>()
  for (const violation of violations) {
    const key = `${violation.rule.name} ${violation.by}`
    const group = groups.get(key) ?? { first: violation, count: 0 }
    group.count++
    groups.set(key, group)
  }
  const lines = [...groups.values()].slice(0, MAX_VIOLATIONS).flatMap(({ first, count }) => {
    const heading = `- ${first.rule.name}${first.by ? `, by ${first.by}` : ''}${count > 1 ? `, ${count} times` : ''}`
    return `${heading}: ${first.message}`.split('\n').slice(0, MAX_LINES_OF_VIOLATION)
  })
  return groups.size > MAX_VIOLATIONS ? [...lines, `- and ${groups.size - MAX_VIOLATIONS} more`] : lines
}

/** Of lines that differ only in their time, the last one is shown. */
function describeLog(cluster: SimulatedCluster, component: string): string[] {
  const lineByText = new Map<string, string>()
  for (const entry of cluster.logOf(component)) {
    const [line = ''] = entry.split('\n')
    const text = line.slice(line.indexOf(' '))
    lineByText.delete(text)
    lineByText.set(text, line)
  }
  const lines = [...lineByText.values()].slice(-MAX_LOG_LINES)
  if (lines.length === 0) return [`The log of ${component} is empty.`]
  return [`The log of ${component} ends with:`, ...lines.map((line) => `  ${line}`)]
}
