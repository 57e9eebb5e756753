/**
 * A component decides from its informers, which are behind the API server. So a write is right if it is right for some
 * state that its writer can have seen. Such a state is a view.
 *
 * Each kind has an informer of its own, which gets the changes of that kind in order. So a view shows each kind as it
 * was at some moment before the write, and these moments can differ from kind to kind.
 *
 * An example: a user scales a ReplicaSet from 3 down to 2, and a moment later its controller creates a third pod. That is
 * wrong for the newest state. It is right for the view in which ReplicaSets are one change behind, so no rule is broken.
 */
import { type ApiObject, controllerOf, type Stored } from '#kit/api/objects.ts'
import type { Write } from '../journal.ts'
import type { History } from './history.ts'
import { beginsDeletion, type Evidence, EXCUSED, isCreation, objectOf, type RuleVerdict } from './rule.ts'

/** The view lacks an object that the writer must have known. So the writer had another view. */
export const IMPOSSIBLE = Symbol('impossible')

/** After a long fault, there can be millions of views. A write that is wrong for so many of them is excused. */
const MAX_VIEWS = 20_000

/** The objects of one kind, by uid. */
type Objects = ReadonlyMap<string, Stored<ApiObject>>

export interface ViewOptions {
  /** The writer has seen all changes before this time. Default: what the fault log says about the writer. */
  readonly sinceMs?: number
  /** The earlier writes that the writer remembers, also while its informers do not show them. */
  readonly remembers?: (earlier: Write) => boolean
}

/** The objects of a cluster, as one component may have seen them. */
export class View {
  readonly #objectsOf: (kind: string) => Objects

  constructor(objectsOf: (kind: string) => Objects) {
    this.#objectsOf = objectsOf
  }

  list<T>(kind: string): Stored<T>[] {
    return [...this.#objectsOf(kind).values()] as Stored<T>[]
  }

  get<T = ApiObject>({ kind = '', uid }: { kind?: string | undefined; uid: string }): Stored<T> | undefined {
    return this.#objectsOf(kind).get(uid) as Stored<T> | undefined
  }

  named<T>(kind: string, name: string | undefined, namespace?: string): Stored<T> | undefined {
    return this.list<T>(kind).find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  }

  /** The object as the view shows it. Requests go by name, so this can also be an earlier object of the same name. */
  versionOf<T>(object: Stored<T>): Stored<T> | undefined {
    const { kind = '' } = object as ApiObject
    const { uid, name, namespace } = object.metadata
    return this.get<T>({ kind, uid }) ?? this.named<T>(kind, name, namespace)
  }

  /** The controller of the object, if it is of this kind. */
  controllerOf<T>(object: Stored<ApiObject> | undefined, kind: string): Stored<T> | undefined {
    const owner = object && controllerOf(object)
    return owner?.kind === kind ? this.get<T>(owner) : undefined
  }

  /**
   * The controller that has written this pod. One decision can adopt an orphan and delete it. Then the pod has no
   * controller in the writer's view, and only the write names it.
   */
  writerOf<T>(pod: Stored<ApiObject> | undefined, write: Write, kind: string): Stored<T> | undefined {
    return this.controllerOf<T>(pod && controllerOf(pod) ? pod : objectOf(write), kind)
  }

  controlledBy<T>(owner: Stored<ApiObject>, kind: string): Stored<T>[] {
    const objects = this.list<ApiObject>(kind)
    return objects.filter((object) => controllerOf(object)?.uid === owner.metadata.uid) as Stored<T>[]
  }
}

/**
 * Judges the write for one view after the other, until it is right for one. If it is wrong for all of them, the result
 * is the message for the newest view. Most writes are right for the first view, which costs nothing to make.
 */
export function judgeByViews(
  write: Pick<Write, 'by'>,
  { history, faults }: Evidence,
  judge: (view: View) => RuleVerdict | typeof IMPOSSIBLE,
  { sinceMs = faults.informedUntilMs(write.by), remembers = () => false }: ViewOptions = {},
): RuleVerdict {
  let newestMessage: string | undefined
  let isExcused = false
  let count = 0
  for (const view of allViews(history, sinceMs, remembers)) {
    const verdict = judge(view)
    if (verdict === undefined) return undefined
    if (++count > MAX_VIEWS) return EXCUSED
    if (verdict === EXCUSED) isExcused = true
    if (typeof verdict === 'string') newestMessage ??= verdict
  }
  // Without a message, each view was IMPOSSIBLE, so the rule cannot judge the write.
  return isExcused || newestMessage === undefined ? EXCUSED : newestMessage
}

/** For `remembers`: the creations and deletions of the same controller. Upstream calls this memory expectations. */
export function expectationsOf(write: Pick<Write, 'by' | 'controller'>): (earlier: Write) => boolean {
  return (earlier) =>
    earlier.by === write.by &&
    earlier.controller === write.controller &&
    (isCreation(earlier) || beginsDeletion(earlier))
}

/**
 * Yields each combination of past states. For a rule that reads ReplicaSets and then pods, with one recent change of
 * each, the lags are (0, 0), (0, 1), (1, 0) and (1, 1).
 *
 * Only the kinds that the rule has read are varied, and it may read other kinds in the next view. So the same View is
 * yielded each time: it notes what the rule reads, and its lags change between two yields.
 */
function* allViews(history: History, sinceMs: number, remembers: (earlier: Write) => boolean): Iterable<View> {
  /** For each kind that was read, the number of changes that the view is behind. */
  const lags = new Map<string, number>()
  const pastByKind = new Map<string, Objects[]>()

  function pastOf(kind: string): Objects[] {
    if (!pastByKind.has(kind)) pastByKind.set(kind, pastStates(history, kind, sinceMs, remembers))
    return pastByKind.get(kind)!
  }

  /** Goes to the next combination, as an odometer does: the kind that was read last turns first. False at the end. */
  function advance(): boolean {
    for (const [kind, lag] of [...lags].reverse()) {
      if (lag < pastOf(kind).length) {
        lags.set(kind, lag + 1)
        return true
      }
      // This kind has no older state. If the rule reads it again, it begins again at the newest one.
      lags.delete(kind)
    }
    return false
  }

  const view = new View((kind) => {
    const lag = lags.get(kind) ?? 0
    lags.set(kind, lag)
    return lag === 0 ? history.ofKind(kind) : pastOf(kind)[lag - 1]!
  })
  do yield view
  while (advance())
}

/**
 * The objects of a kind before each of its changes since this time, the newest state first. Each state is the one after
 * it, with one write undone. An object is never taken back to before a write that the writer remembers.
 */
function pastStates(history: History, kind: string, sinceMs: number, remembers: (write: Write) => boolean): Objects[] {
  const states: Objects[] = []
  const remembered = new Set<string>()
  for (const write of history.since(sinceMs).reverse()) {
    const { kind: writtenKind, metadata } = objectOf(write)
    if (writtenKind !== kind) continue
    if (remembers(write)) remembered.add(metadata.uid)
    if (remembered.has(metadata.uid)) continue
    const state = new Map(states.at(-1) ?? history.ofKind(kind))
    if (write.before) state.set(metadata.uid, write.before)
    else state.delete(metadata.uid)
    states.push(state)
  }
  return states
}
