/**
 * What happened in an incident: the notes of its author, the first of each warning, the player's changes, and when
 * requests began and ceased to fail.
 *
 * Guarantee: a long timeline keeps its beginning, which has the cause, and its end, which has the repair.
 */
import type { CoreEvent, Pod } from '#kit/api/objects.ts'
import type { Sample } from '#shop/traffic.ts'
import type { Write } from '#simulation/journal.ts'
import { changedFields } from './changed-fields.ts'
import { oneLine } from './one-line.ts'

export interface Moment {
  /** Milliseconds since the start of the cluster. */
  readonly atMs: number
  /** One line of plain text. */
  readonly text: string
}

/** One command of the player, which may write many objects. */
interface PlayersCommand {
  /** "You delete pods" */
  readonly action: string
  readonly names: Set<string>
  /** Its line in the timeline. */
  moment: Moment
}

/** The timeline shows Events with these reasons although they are no warnings. */
const NOTABLE_REASONS = new Set(['Preempted', 'NodeNotReady', 'TaintManagerEviction'])
/** A route counts as healthy again after this time without a failure. */
const CALM_MS = 10_000
/** A line that is repeated within this time is shown once. */
const SAME_MOMENT_MS = 2_000
const KEPT_FIRST = 50
const KEPT_LAST = 150
const MAX_FIELDS = 3

export class Timeline {
  /** Until this is true, the administrator's writes are those of `setUp`. */
  hasPlayer = false
  readonly #moments: Moment[] = []
  #leftOut = 0
  readonly #seenEvents = new Set<string>()
  /** By route, while it fails. */
  readonly #lastFailureMs = new Map<string, number>()
  #lastCommand: PlayersCommand | undefined

  get moments(): Moment[] {
    const moments = this.#moments.toSorted((one, other) => one.atMs - other.atMs)
    if (this.#leftOut === 0) return moments
    const gap = { atMs: moments[KEPT_FIRST - 1]!.atMs, text: `(${this.#leftOut} lines are left out here.)` }
    return moments.toSpliced(KEPT_FIRST, 0, gap)
  }

  /** The routes whose last line says that they fail. */
  get failingRoutes(): string[] {
    return [...this.#lastFailureMs.keys()]
  }

  /** Forgets all that has happened so far. */
  clear(): void {
    this.#moments.length = 0
    this.#seenEvents.clear()
  }

  add(atMs: number, message: string): void {
    const text = oneLine(message)
    const last = this.#moments.at(-1)
    if (last?.text === text && atMs - last.atMs < SAME_MOMENT_MS) return
    this.#moments.push({ atMs, text })
    if (this.#moments.length <= KEPT_FIRST + KEPT_LAST) return
    this.#moments.splice(KEPT_FIRST, 1)
    this.#leftOut++
  }

  addWrite(write: Write): void {
    if (write.by === 'user' && this.hasPlayer && write.request) this.#addPlayersWrite(write)
    if (write.resource === 'events' && write.after) this.#addEvent(write, write.after as Partial<CoreEvent>)
  }

  addSample({ atMs, route, error }: Sample): void {
    const lastMs = this.#lastFailureMs.get(route)
    if (error !== undefined) {
      if (lastMs === undefined) this.add(atMs, `Requests for ${route} begin to fail: ${error}`)
      this.#lastFailureMs.set(route, atMs)
    } else if (lastMs !== undefined && atMs - lastMs >= CALM_MS) {
      this.add(lastMs, `Requests for ${route} stop failing.`)
      this.#lastFailureMs.delete(route)
    }
  }

  #addEvent({ atMs, by }: Write, { type, reason = '', message = '', involvedObject }: Partial<CoreEvent>): void {
    if (type !== 'Warning' && !NOTABLE_REASONS.has(reason)) return
    const { kind = '', name = '' } = involvedObject ?? {}
    // All pods of a workload get the same Events, and their names begin alike.
    const key = `${reason} ${kind} ${kind === 'Node' ? name : name.split('-')[0]}`
    if (this.#seenEvents.has(key)) return
    this.#seenEvents.add(key)
    this.add(atMs, `${by} reports ${reason} for ${kind.toLowerCase()}/${name}: ${message}`)
  }

  #addPlayersWrite(write: Write): void {
    const { atMs, name } = write
    const verb = verbOf(write)
    const action = `You ${verb} ${write.resource}`
    const fields = verb === 'change' ? describeFields(write) : ''
    const last = this.#lastCommand
    if (last?.action !== action || last.moment !== this.#moments.at(-1) || last.moment.atMs !== atMs) {
      this.add(atMs, `${action}/${name}${fields}.`)
      this.#lastCommand = { action, names: new Set([name]), moment: this.#moments.at(-1)! }
      return
    }
    if (last.names.add(name).size === 1) return
    last.moment = { atMs, text: oneLine(`${action}, ${last.names.size} of them${fields}.`) }
    this.#moments[this.#moments.length - 1] = last.moment
  }
}

function verbOf({ request, resource, verb, before }: Write): string {
  if (request?.path.endsWith('/eviction')) return 'evict'
  if (request?.method === 'POST') return 'create'
  if (request?.method !== 'DELETE') return 'change'
  // Without force, only the kubelet removes a pod that runs.
  const isForced = resource === 'pods' && verb === 'delete' && (before as Pod).status?.phase === 'Running'
  return isForced ? 'force the deletion of' : 'delete'
}

function describeFields({ before, after }: Write): string {
  const fields = before && after ? changedFields(before, after) : []
  if (fields.length === 0) return ''
  return `: ${fields.slice(0, MAX_FIELDS).join(', ')}${fields.length > MAX_FIELDS ? ', and more' : ''}`
}
