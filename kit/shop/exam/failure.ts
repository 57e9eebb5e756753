/** Turns a broken rule into the lines of a report: who wrote what on the way there, and what the code has thrown. */
import type { Pod } from '#kit/api/objects.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Write } from '#simulation/journal.ts'
import { describeWrite, writesBehind } from '#simulation/rules/explain.ts'
import type { History } from '#simulation/rules/history.ts'
import { objectOf, type Violation, type WriteOf } from '#simulation/rules/rule.ts'
import { isBinding } from '#simulation/rules/scheduling.ts'
import type { Failure } from './run.ts'

const LAST_WRITES = 10
const NEARBY_WRITES = 3
const MAX_ERRORS = 3
const OWN_FRAME = /labs[\\/][^\\/]+[\\/]src[\\/].+?:\d+/

export function describeFailure(violation: Violation, cluster: SimulatedCluster, history: History): Failure {
  const writes = violation.about ? writesAbout(violation, cluster) : history.since(0).slice(-LAST_WRITES)
  return {
    rule: violation.rule.statement,
    message: `${at(violation.atMs)}: ${violation.message}`,
    timeline: [...new Set(writes)].toSorted((a, b) => a.revision - b.revision).map(lineOf),
    errors: errorsOf(cluster),
  }
}

/** A wrong write to a pod is explained by its node: by the other bindings, or by the last heartbeat and change. */
function writesAbout(violation: Violation, cluster: SimulatedCluster): Write[] {
  const { write } = violation
  const behind = writesBehind(violation, cluster).filter(({ resource }) => resource !== 'leases')
  if (!write) return behind
  const nodeOf = (each: Write) => objectOf<Pod>(each).spec?.nodeName
  const earlier = cluster.journal.writes.filter(({ revision }) => revision < write.revision)
  const ofNode = (kind: string) => earlier.findLast(({ resource, name }) => resource === kind && name === nodeOf(write))
  const bindings = earlier.filter((each) => isBinding(each as WriteOf<Pod>) && nodeOf(each) === nodeOf(write))
  const context = isBinding(write as WriteOf<Pod>)
    ? bindings.slice(-NEARBY_WRITES)
    : [ofNode('leases'), ofNode('nodes')]
  return [...behind.slice(-NEARBY_WRITES), ...context.filter((each) => each !== undefined)]
}

function lineOf(write: Write): string {
  const text = write.resource === 'leases' ? `${write.by} sent a heartbeat` : describeWrite(write)
  return `${at(write.atMs)}: ${text}`
}

/** The first time of each error. */
function errorsOf({ errors }: SimulatedCluster): string[] {
  const lines = new Map<string, string>()
  for (const { atMs, component, message, stack = '' } of errors) {
    const [error = ''] = stack.split('\n')
    const [place] = OWN_FRAME.exec(stack) ?? []
    const text = `${error || message}${place ? ` (${place.replaceAll('\\', '/')})` : ''}`
    if (!lines.has(text)) lines.set(text, `${at(atMs)}, in ${component}: ${text}`)
  }
  return [...lines.values()].slice(0, MAX_ERRORS)
}

function at(ms: number): string {
  return `At ${Number((ms / 1000).toFixed(1))} s`
}
