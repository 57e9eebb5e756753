/**
 * A rule is an invariant of the whole cluster. Some must hold at every write. The others must hold at the end, when all
 * faults are over and the cluster has had time to settle.
 *
 * Rules import no code that learners write, so a mistake in a lab cannot hide itself.
 */
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '../cluster.ts'
import type { Write } from '../journal.ts'
import type { FaultLog } from './fault-log.ts'
import type { History } from './history.ts'

/** The cluster counts as quiet after this time without a write. */
export const QUIET_MS = 60_000

export interface Rule {
  readonly name: string
  readonly statement: string
  /** The cases in which Kubernetes itself breaks the rule, or which the rule does not judge. The check allows them. */
  readonly exception?: string
  /** The functions that keep the rule: "03-scheduler/filters/resources.ts#fitsResources". */
  readonly keptBy: readonly string[]
}

/** What a rule may look at. During the check of a write, `cluster` already shows the write, and `history` does not. */
export interface Evidence {
  readonly cluster: SimulatedCluster
  readonly history: History
  readonly faults: FaultLog
}

export type WriteOf<T> = Omit<Write, 'before' | 'after'> & { readonly before?: Stored<T>; readonly after?: Stored<T> }

/** The write falls under the rule's `exception`. It is neither right nor wrong, and does not count as judged. */
export const EXCUSED = Symbol('excused')

/** A string says what is wrong with a write. Undefined means that the write is right. */
export type RuleVerdict = string | undefined | typeof EXCUSED

export interface WriteRule<T = ApiObject> extends Rule {
  /** The resource whose writes the rule is about: "pods". Without it, the rule is about all resources. */
  readonly resource?: string
  /** Whether the rule has something to say about this write. */
  appliesTo(write: WriteOf<T>): boolean
  /** Only checks that ask a container runtime return a promise. */
  check(write: WriteOf<T>, evidence: Evidence): RuleVerdict | Promise<RuleVerdict>
}

export interface Problem {
  readonly about: Stored<ApiObject>
  readonly message: string
  readonly by?: string
}

export interface EndRule extends Rule {
  /** A rule about one part of the cluster need not wait for the end. It holds whenever that part has settled. */
  readonly part?: Subsystem
  check(evidence: Evidence): Iterable<Problem> | AsyncIterable<Problem>
}

/** A subsystem has settled if its resources have not changed for `quietMs`, and no fault has ever hit its components. */
export interface Subsystem {
  readonly resources: readonly string[]
  /** The name of each component begins with one of these. */
  readonly components: readonly string[]
  readonly quietMs: number
}

export interface Violation {
  readonly rule: Rule
  readonly message: string
  readonly atMs: number
  /** The component that has caused it, if that is known. */
  readonly by?: string
  /** The write that broke the rule. Absent for a rule of the end. */
  readonly write?: Write
  readonly about?: Stored<ApiObject>
}

/** A problem whose message begins with the object: "Pod default/web-1 is not ready". */
export function problem(about: Stored<ApiObject>, predicate: string): Problem {
  return { about, message: `${nameOf(about)} ${predicate}` }
}

export function nameOf({ kind, metadata: { namespace, name } }: Stored<ApiObject>): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`
}

/** Whether the object, or its namespace, is being deleted. Nobody looks after it any more. */
export function isLeaving({ metadata }: Stored<ApiObject>, cluster: SimulatedCluster): boolean {
  const namespace = cluster.get(resources.namespaces, metadata.namespace ?? '')
  return Boolean(metadata.deletionTimestamp ?? namespace?.metadata.deletionTimestamp)
}

/** Whether this write begins the deletion of the object. Later writes of a graceful deletion do not count. */
export function beginsDeletion({ before, after }: WriteOf<ApiObject>): boolean {
  return !!before && !before.metadata.deletionTimestamp && (!after || !!after.metadata.deletionTimestamp)
}

export function isCreation({ before }: WriteOf<ApiObject>): boolean {
  return !before
}

/** Whether the write created or deleted the object, or changed this part of it. */
export function changes<T>(write: Write | WriteOf<T>, part: (object: Stored<T>) => unknown): boolean {
  const { before, after } = write as WriteOf<T>
  return !before || !after || JSON.stringify(part(before)) !== JSON.stringify(part(after))
}

export function objectOf<T = ApiObject>(write: Write | WriteOf<T>): Stored<T> {
  return (write.after ?? write.before) as Stored<T>
}
