/**
 * How values are written into etcd, and how they are read. Without a configuration, they are plain text.
 *
 * Source: apiserver `pkg/storage/value/transformer.go`.
 */
import { internalError } from '../errors.ts'

export interface ValueTransformer {
  /** @param key of etcd, such as "/registry/secrets/default/password" */
  toStorage(key: string, text: string): string | Buffer
  /** Throws an error for the client if the value cannot be read. */
  fromStorage(key: string, value: Buffer): string
  /** Gets the keys that `fromStorage` needs for these values. Missing if all keys are known. */
  readonly prepare?: ((values: readonly StoredValue[]) => Promise<void>) | undefined
  /** Whether the value would be written differently now. */
  isStale(key: string, value: Buffer): boolean
}

export interface StoredValue {
  readonly key: string
  readonly value: Buffer
}

const UNREADABLE = 'unable to transform key'

/** Every encrypted value begins with it. */
const ENCRYPTED = Buffer.from('k8s:enc:')

export function isEncrypted(value: Buffer): boolean {
  return value[0] === ENCRYPTED[0] && value.subarray(0, ENCRYPTED.length).equals(ENCRYPTED)
}

export const PLAIN_TEXT: ValueTransformer = {
  toStorage: (_key, text) => text,
  fromStorage(key, value) {
    if (isEncrypted(value)) throw unreadable(key, 'identity transformer tried to read encrypted data')
    return value.toString()
  },
  isStale: () => false,
}

export function unreadable(key: string, why: string): Error {
  return internalError(`${UNREADABLE} ${JSON.stringify(key)}: ${why}`)
}

export function isUnreadable(error: unknown): boolean {
  return error instanceof Error && error.message.includes(UNREADABLE)
}
