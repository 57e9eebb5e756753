/**
 * A whole API server: it keeps the objects of a cluster as JSON in a store, and lets
 * clients read, change and watch them. Several of them can serve the same store, and
 * none loses a write of another.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Api, Server } from '#apiserver/given/small/api.ts'

/**
 * Starts an API server, and returns its verbs. It is called again after each crash,
 * and once for each server of the same store.
 *
 * @lab 2.19 Write a whole API server
 */
export function startApiServer({ store, timestamp, newUid, randomSuffix, randomClusterIp }: Server): Api {
  throw new NotImplemented(
    '2.19',
    'startApiServer',
    'Write a whole API server',
    'labs/02-apiserver/src/small-api-server.ts',
  )
}
