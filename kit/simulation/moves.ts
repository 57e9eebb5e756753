/**
 * All that can be done to a simulated cluster. A move is plain JSON, so a run can be stored, sent, shortened and played
 * again.
 *
 * Only `wait` and `request` take time. A fault with `ms` ends by itself; without it, the fault lasts until `heal`.
 */
import type { Impersonation } from '#kit/contracts/apiserver.ts'

export type Move = Wait | Request | Fault

export interface Wait {
  readonly type: 'wait'
  readonly ms: number
}

/** A request of the administrator to the API server, as kubectl would send it. No fault of the network touches it. */
export interface Request {
  readonly type: 'request'
  readonly method: string
  readonly path: string
  readonly query?: Readonly<Record<string, string | undefined>>
  readonly body?: unknown
  readonly contentType?: string
  readonly accept?: string | undefined
  /** As `kubectl --as` */
  readonly impersonate?: Impersonation | undefined
  /** The cluster sets it in a write that names an unknown pod or an old revision, so that a replay sends it unchanged. */
  readonly isLiteral?: boolean
}

export type Fault =
  /**
   * With `afterWrites`, it crashes directly after so many more of its writes, before it gets the answer. Default
   * `downMs`: 1,000.
   */
  | { readonly type: 'crash'; readonly component: string; readonly afterWrites?: number; readonly downMs?: number }
  /** `stop` is a crash after which the component stays down. */
  | { readonly type: 'stop' | 'start'; readonly component: string }
  /** Its timers and messages wait. A leader that is paused for long wakes as a former leader. */
  | { readonly type: 'pause'; readonly component: string; readonly ms?: number }
  /** Replaces the faults between a component and the API server. "*" means all components. */
  | { readonly type: 'network'; readonly component: string; readonly faults: NetworkFaults; readonly ms?: number }
  /** With `expired`, the component must list again, and misses the changes in between. */
  | { readonly type: 'break-watches'; readonly component: string; readonly expired?: boolean }
  /** The containers of a node that is cut off keep running. Those of a node without power die. */
  | { readonly type: 'cut-off' | 'power-off'; readonly node: string; readonly ms?: number }
  /** Ends both faults of a node. */
  | { readonly type: 'restore-node'; readonly node: string }
  /** Without `container`: the pod's first container that runs. Does nothing if none runs. */
  | {
      readonly type: 'exit-container'
      readonly namespace: string
      readonly pod: string
      readonly container?: string
      readonly exitCode: number
    }
  /** Calls one of the cluster's `actions`. */
  | { readonly type: 'action'; readonly name: string; readonly value?: number }
  /** Ends every fault, and starts all components that are down. */
  | { readonly type: 'heal' }

export interface NetworkFaults {
  /** Each message is late by up to this time, so requests can overtake each other. */
  readonly delayMs?: number
  /** Each watch event is late by this time. */
  readonly watchLagMs?: number
  /** The share of requests that do not arrive, from 0 to 1. */
  readonly lostRequests?: number
  /** The share of writes that arrive twice. */
  readonly repeatedRequests?: number
  /** The share of requests that are carried out, but not answered. */
  readonly lostAnswers?: number
}

/** The answer to a request. The code is 503 if the API server does not run, and 504 if it does not answer. */
export interface Response {
  readonly code: number
  readonly object?: unknown
  readonly warnings?: readonly string[] | undefined
}

export type MoveResult = Response | undefined
