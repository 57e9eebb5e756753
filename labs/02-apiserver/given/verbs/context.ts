/** The parts of the server that every verb uses, from the composition root. */
import type { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { ApiRequest, ApiResponse, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { ClusterView } from '../admission/plugin.ts'
import type { AccountTokens } from '../auth/account-tokens.ts'
import type { PolicyView } from '../auth/policy-view.ts'
import type { DecodeObject } from '../encoding/decode-object.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import type { ServedKinds } from '../kinds/served-kinds.ts'
import type { FieldManager } from '../managed-fields/field-manager.ts'
import type { ServiceAddresses } from '../services/addresses.ts'
import { storageKey } from '../storage/keys.ts'
import type { KindCaches } from '../storage/kind-caches.ts'
import type { TtlLeases } from '../storage/ttl-leases.ts'
import type { WriteOptions } from './write-options.ts'

export type StoredObjects = Pick<ObjectStore, 'get' | 'create' | 'guaranteedUpdate'>

export interface ApiContext {
  readonly store: KeyValueStore
  readonly kinds: ServedKinds
  readonly objects: StoredObjects
  readonly caches: KindCaches
  readonly leases: TtlLeases
  readonly addresses: ServiceAddresses
  readonly clock: Clock
  readonly decode: DecodeObject
  readonly cluster: ClusterView
  readonly policy: PolicyView
  /** Tracks the managers of fields. */
  readonly fields: FieldManager
  /** Absent when the server has no key to sign with. */
  readonly accountTokens?: AccountTokens | undefined
  /**
   * Randomness for one subject, such as the uid and the name of a new object. In a simulated cluster, it does not depend
   * on the requests for other subjects.
   */
  entropyFor(subject: string): Entropy
  /** In [0, 1). */
  random(): number
  /** Says whether a component runs that takes no Lease. Only a simulated cluster knows that. */
  readonly isRunning?: ((component: string) => boolean) | undefined
}

/**
 * A request that is authenticated and authorized. Verbs and subresources are tables of handlers for such calls (verbs/dispatch.ts,
 * subresources/dispatch.ts).
 */
export interface Call {
  readonly context: ApiContext
  readonly request: ApiRequest
  readonly info: RequestInfo
  readonly target: Target
  readonly user: UserInfo
  readonly options: WriteOptions
}

export function answer({ row }: Target, object: ApiObject, code = 200): ApiResponse {
  return { kind: 'object', code, row, object }
}

export function writtenAnswer({ row }: Target, { object, created, warnings }: Written): ApiResponse {
  return { kind: 'object', code: created ? 201 : 200, row, object, warnings }
}

/** A success without an object. */
export function success(code: number): ApiResponse {
  return { kind: 'object', code, object: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code } }
}

/** The object that a request is about: where it is stored, and how it looks in the version of the request. */
export interface Target {
  readonly row: KindRow
  /** "" for cluster-scoped kinds. */
  readonly namespace: string
  readonly name: string
}

/** A written object, in the version that the request spoke. */
export interface Written {
  readonly object: ApiObject
  readonly created: boolean
  readonly warnings: readonly string[]
}

export function keyOf({ row, namespace, name }: Target): string {
  return storageKey(row, namespace || undefined, name)
}

const shown = new WeakMap<object, WeakMap<KindRow, ApiObject>>()

/**
 * The stored object in the row's own version, and for a custom kind with the defaults of today's schema.
 * The same answer each time, so that its JSON is made once for all readers.
 */
export function present(row: KindRow, object: Stored<ApiObject>): Stored<ApiObject> {
  const custom = customKindOf(row.resource)
  if (!row.conversion && !custom) return object
  let versions = shown.get(object)
  if (!versions) {
    versions = new WeakMap()
    shown.set(object, versions)
  }
  let converted = versions.get(row)
  if (!converted) {
    const defaulted = custom?.defaulted(object) ?? object
    converted = row.conversion?.fromStorage(defaulted) ?? defaulted
    versions.set(row, converted)
  }
  return converted as Stored<ApiObject>
}
