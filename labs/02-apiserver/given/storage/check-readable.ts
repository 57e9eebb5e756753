/**
 * A server with the wrong encryption keys cannot read old values, and writes new ones that the right keys cannot read,
 * or that are not encrypted. The kit's cluster refuses such a start. Upstream's server starts, and fails those requests.
 */
import { type KeyValueStore, prefixRange } from '#kit/contracts/key-value-store.ts'
import { describeError } from '#kit/contracts/log.ts'
import { isUnreadable } from './value-transformer.ts'

const PAGE_SIZE = 500

/** Throws if a value below this prefix cannot be decrypted. Other errors, such as an etcd without a leader, end the check. */
export async function checkReadable(store: KeyValueStore, prefix: string): Promise<void> {
  const { from, to } = prefixRange(prefix)
  try {
    for (let next: string | undefined = from; next !== undefined;) {
      const { kvs, count } = await store.range({ from: next, to, limit: PAGE_SIZE })
      const last: string | undefined = kvs.at(-1)?.key
      next = count > kvs.length && last !== undefined && last >= next ? `${last}\0` : undefined
    }
  } catch (error) {
    if (isUnreadable(error)) throw new Error(`the encryption keys do not fit the data: ${describeError(error)}`)
  }
}
