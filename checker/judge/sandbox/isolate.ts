/**
 * The walls around a submission's code, strongest first.
 *
 * `process` is no wall: the code can do what the user can. It is for people whom you trust, and for your own checkout.
 */
import type { IsolationName } from '../../shared/results.ts'
import { removeContainersOf, startContainer } from './docker.ts'
import { startNamespace } from './namespace.ts'
import { SHARED, startInPod } from './pod-isolation.ts'
import { startProcess } from './process.ts'
import type { Sandbox, SandboxPlace } from './sandbox.ts'

export interface Bounds {
  /** For all steps of a lab. */
  readonly timeoutMs: number
  /** Code that does not answer for this long is given up. */
  readonly stuckAfterMs: number
  readonly outputBytes: number
  /** Ctrl-C: ends the judge at once. Its report is worth nothing then. */
  readonly signal?: AbortSignal
}

export interface Isolation {
  readonly name: IsolationName
  /** The folder with all that its sandboxes can see, if they do not see those of the judge. */
  readonly shared?: string
  start(place: SandboxPlace): Sandbox
  /** Removes what a judge has left that was stopped. */
  removeLeftovers?(owner: string): Promise<void>
}

export const processIsolation: Isolation = { name: 'process', start: startProcess }

export const dockerIsolation: Isolation = {
  name: 'docker',
  start: startContainer,
  removeLeftovers: removeContainersOf,
}

export const namespaceIsolation: Isolation = { name: 'namespace', start: startNamespace }

/** For a judge that runs in a pod itself: `cluster/job.ts` has the walls. */
export const podIsolation: Isolation = { name: 'pod', start: startInPod, shared: SHARED }

const ISOLATIONS: readonly Isolation[] = [dockerIsolation, namespaceIsolation, processIsolation, podIsolation]

export function isolationNamed(name: string | undefined): Isolation {
  const isolation = ISOLATIONS.find((each) => each.name === name)
  if (!isolation) throw new Error(`there is no isolation "${name}"`)
  return isolation
}
