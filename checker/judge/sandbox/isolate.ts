/**
 * The ways to isolate a submission's code from the grader's machine.
 *
 * `process` isolates nothing: it only guards the user's files against accidents. Use it only for code that you trust.
 */
import type { IsolationName } from '../../shared/results.ts'
import { removeContainersOf, startContainer } from './docker.ts'
import { startNamespace } from './namespace.ts'
import { SHARED, startInPod } from './pod-isolation.ts'
import { startProcess } from './process.ts'
import type { Sandbox, SandboxPlace } from './sandbox.ts'

export interface Bounds {
  /** The time limit for all steps of a lab together. */
  readonly timeoutMs: number
  /** Code that does not answer for this long is given up. */
  readonly stuckAfterMs: number
  readonly outputBytes: number
  /** For random tests, to repeat an earlier run. By default, each run draws a new seed. */
  readonly seed?: number | undefined
  /** Ends the judge at once, after Ctrl-C. Its report is then incomplete, and must not be used. */
  readonly signal?: AbortSignal
}

export interface Isolation {
  readonly name: IsolationName
  /** The folder that the judge shares with its sandboxes. Only set if they cannot see the judge's other folders. */
  readonly shared?: string
  start(place: SandboxPlace): Sandbox
  /** Removes the sandboxes that a judge left behind when it was stopped. */
  removeLeftovers?(owner: string): Promise<void>
}

export const processIsolation: Isolation = { name: 'process', start: startProcess }

export const dockerIsolation: Isolation = {
  name: 'docker',
  start: startContainer,
  removeLeftovers: removeContainersOf,
}

export const namespaceIsolation: Isolation = { name: 'namespace', start: startNamespace }

/** For a judge that runs in a pod itself: `cluster/job.ts` sets up that pod's isolation. */
export const podIsolation: Isolation = { name: 'pod', start: startInPod, shared: SHARED }

const ISOLATIONS: readonly Isolation[] = [dockerIsolation, namespaceIsolation, processIsolation, podIsolation]

export function isolationNamed(name: string | undefined): Isolation {
  const isolation = ISOLATIONS.find((each) => each.name === name)
  if (!isolation) throw new Error(`there is no isolation "${name}"`)
  return isolation
}
