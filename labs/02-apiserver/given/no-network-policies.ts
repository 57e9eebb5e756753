/**
 * For a cluster whose proxy does not enforce NetworkPolicies. Upstream stores a policy in any case, and its pods are
 * then not isolated although they seem to be. The kit's cluster refuses such a policy, and a start with a stored one.
 */
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { type KeyValueStore, prefixRange } from '#kit/contracts/key-value-store.ts'
import type { Extension } from './extension.ts'
import { kindPrefix } from './storage/keys.ts'

const { group, plural } = resources.networkPolicies
const PREFIX = kindPrefix({ storagePrefix: plural })
const WRITES = ['create', 'update', 'patch']
const REFUSAL =
  'the small proxy does not enforce NetworkPolicies, so this one would isolate nothing. ' +
  'Start the cluster without lab 6 in --small.'

export const noNetworkPolicies: Extension = {
  route(_request, { apiGroup, resource, verb }) {
    if (apiGroup !== group || resource !== plural || !WRITES.includes(verb)) return undefined
    return Promise.reject(new StatusError(403, 'Forbidden', REFUSAL))
  },
}

/** Throws if the store has a NetworkPolicy. The message names each one as NAMESPACE/NAME. */
export async function refuseStoredPolicies(store: KeyValueStore): Promise<void> {
  const { kvs } = await store.range(prefixRange(PREFIX))
  const names = kvs.map(({ key }) => key.slice(PREFIX.length))
  if (names.length > 0) throw new Error(`stored NetworkPolicies would not be enforced: ${names.join(' ')}`)
}
