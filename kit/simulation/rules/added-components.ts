/** Rules for the components that a test has added, such as an operator: each one runs, and its requests succeed. */
import type { SimulatedCluster } from '../cluster.ts'
import type { Refusal } from '../refusals.ts'
import { QUIET_MS, type Rule, type Violation } from './rule.ts'

/** A control loop repeats a failed request after at most 1,000 seconds. After a longer silence, it has given up. */
export const MAX_BACKOFF_MS = 1_020_000
/** A request from a stale view can be refused a few times for these reasons, and then is no longer needed. */
const STALE_REASONS = ['Conflict', 'NotFound']
const MAX_STALE_ATTEMPTS = 3

const componentsRun: Rule = {
  name: 'components-run',
  statement: 'An added component runs, and does not fail again and again',
  keptBy: [],
}

const requestsSucceed: Rule = {
  name: 'requests-succeed',
  statement: 'The API server does not keep refusing a request of an added component',
  exception: 'A component may read or delete an object that is missing, and create one that exists.',
  keptBy: [],
}

/** Each violation has the time at which the component last failed, or was last refused. */
export function troublesOfAddedComponents(cluster: SimulatedCluster): Violation[] {
  const { addedComponents, elapsedMs } = cluster
  const found: Violation[] = []
  for (const { name, state, failure } of cluster.components) {
    if (!addedComponents.includes(name)) continue
    if (failure && failure.atMs >= elapsedMs - QUIET_MS) {
      const message = `${name} keeps failing: ${failure.message}`
      found.push({ rule: componentsRun, message, by: name, atMs: failure.atMs })
    } else if (state !== 'running') {
      found.push({ rule: componentsRun, message: `${name} is ${state}`, by: name, atMs: elapsedMs })
    }
  }
  for (const refusal of cluster.refusals) {
    const { by, method, path, message, atMs } = refusal
    if (!addedComponents.includes(by) || isHarmless(refusal) || atMs < elapsedMs - MAX_BACKOFF_MS) continue
    found.push({ rule: requestsSucceed, message: `${by} is still refused: ${method} ${path}: ${message}`, by, atMs })
  }
  return found
}

function isHarmless({ method, reason, count, isAboutObject }: Refusal): boolean {
  if (reason === 'AlreadyExists') return true
  if (reason === 'NotFound' && isAboutObject && (method === 'GET' || method === 'DELETE')) return true
  return STALE_REASONS.includes(reason) && isAboutObject && count <= MAX_STALE_ATTEMPTS
}
