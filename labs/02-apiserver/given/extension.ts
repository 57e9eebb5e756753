/**
 * What extends the API server: an object of this type for each folder of extensions/. server.ts has the list. The core imports none of
 * them, and works with an empty list, too.
 *
 * Every part is optional. An extension may remember things, so each server gets its own.
 */

import type { IncomingMessage } from 'node:http'
import type { ApiRequest, ApiResponse, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { AdmissionExtension } from './admission/plugin.ts'
import type { HealthCheck } from './documents/health.ts'
import type { Forwarder, ObjectEncoding } from './http/answer.ts'
import type { RequestObserver } from './http/request-observer.ts'
import type { RequestTarget } from './http/request-query.ts'
import type { ValueTransformer } from './storage/value-transformer.ts'
import type { ApiContext } from './verbs/context.ts'

export interface Extension {
  /** Kinds that it adds to those of the core. */
  readonly kinds?: readonly KindRow[]
  /** Admission plugins, which come after those of the core. */
  readonly admission?: AdmissionExtension
  /** Objects as protobuf, for clients that prefer it to JSON. */
  readonly protobuf?: ObjectEncoding
  /** The encoding of values in etcd. */
  transformer?(kinds: readonly KindRow[]): ValueTransformer
  /** Puts something around the store. */
  wrapStore?(store: KeyValueStore, kinds: readonly KindRow[]): KeyValueStore
  /** Forwards the answers of kubelets, pods and other API servers. */
  readonly forwarder?: Forwarder
  /** Follows a request until its answer has ended. */
  observe?(request: IncomingMessage, target: RequestTarget): RequestObserver
  /** For `/readyz` and `/healthz`. */
  readonly check?: HealthCheck | undefined

  /** Called once, when the core exists and before the first request. */
  start?(context: ApiContext, log: Log): void
  /** Answers an authorized request in the place of the core. Undefined: not a request for this extension. */
  route?(request: ApiRequest, info: RequestInfo, user: UserInfo): Promise<ApiResponse> | undefined
  /** Called when the last answer has ended and the store is closed. */
  stop?(): void | Promise<void>
}
