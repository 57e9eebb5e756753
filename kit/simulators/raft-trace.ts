/**
 * The events of a simulated cluster, as plain data: enough to draw them, and to show every member at any event.
 *
 * A trace is a list of events in the order in which they happened. The state of a member is recorded when it changes (`state`), and so is
 * each write to its disk (`persist`). So a page can compute both at any event by reading from the beginning.
 */
import type { Entry, MemberId, Message, RaftStatus, SnapshotMetadata } from '#etcd/given/raft/messages.ts'

export interface RaftTrace {
  /** A description of the scenario, in one sentence. */
  readonly title: string
  readonly seed: number
  /** The command that makes the same run again. */
  readonly replay: string
  /** All members, also former ones, in the order of the diagram. */
  readonly members: readonly MemberId[]
  readonly events: readonly TraceEvent[]
  /** Set when a property was broken. */
  readonly failure?: TraceFailure | undefined
}

export interface TraceFailure {
  /** The index in `events` of the event that broke the rule. */
  readonly event: number
  /** Such as "Election Safety: at most one leader in a term (Raft §5.2)". */
  readonly rule: string
  /** The violation, in a sentence. */
  readonly message: string
  /** The cause, if the trace shows it, and its start. */
  readonly cause?: { readonly sentence: string; readonly fromMs: number } | undefined
}

export type TraceEvent = { readonly atMs: number } & (
  | { readonly kind: 'start' | 'crash'; readonly member: MemberId }
  /** The state of a member after it has changed. `votedFor` is a new vote that no write or message will show. */
  | {
      readonly kind: 'state'
      readonly member: MemberId
      readonly status: RaftStatus
      readonly votedFor?: MemberId | undefined
    }
  /** A write to the member's disk: `entries` replace everything from `from` on; a snapshot replaces everything up to its index. */
  | {
      readonly kind: 'persist'
      readonly member: MemberId
      readonly term: number
      readonly votedFor: MemberId | null
      readonly from?: number | undefined
      readonly entries: readonly Entry[]
      readonly snapshot?: SnapshotMetadata | undefined
    }
  | { readonly kind: 'apply'; readonly member: MemberId; readonly entry: Entry }
  /** All events of one message have the same `id`. A duplicated message has several ends: it arrives, is lost, or both. */
  | { readonly kind: 'send'; readonly id: number; readonly message: Message }
  | { readonly kind: 'arrive'; readonly id: number }
  | { readonly kind: 'lost'; readonly id: number; readonly why: 'network' | 'partition' | 'receiver is down' }
  | { readonly kind: 'partition'; readonly groups: readonly (readonly MemberId[])[] }
  | { readonly kind: 'heal' }
  /** A request of a client or an operator: "is asked for x", "is asked to read". */
  | { readonly kind: 'ask'; readonly member: MemberId; readonly what: string }
)
