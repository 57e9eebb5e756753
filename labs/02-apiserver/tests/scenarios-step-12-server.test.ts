/** Step 2.12: the whole server without its extensions, on an etcd in memory. */
import { describe } from 'vitest'
import { startPostStartHooks } from '#apiserver/given/bootstrap/post-start-hooks.ts'
import { createContext } from '#apiserver/given/create-context.ts'
import { serverVersion } from '#apiserver/given/documents/server-version.ts'
import { createRequestHandler } from '#apiserver/given/handle-request.ts'
import type { RequestHandler } from '#kit/contracts/apiserver.ts'
import { TestWorld } from '#simulation/judge/test-world.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { createMemoryClient, memorySender } from '#simulators/memory-client.ts'
import { CLUSTER, serverSuite, USERS } from './server-suite.ts'

describe('the server without extensions, on an etcd in memory', () => {
  serverSuite(async () => {
    const world = new TestWorld()
    const { clock, entropy, log } = world
    const context = createContext(createSimEtcdStore(), { ...CLUSTER, clock, entropy, log, extensions: [] })
    const handle = createRequestHandler({ context, extensions: [], tokens: USERS, log })
    const seed = { hostname: 'test', serverUid: entropy.uuid() }
    const { firstRound } = startPostStartHooks({ context, log, cluster: { ...CLUSTER, port: 6443 }, seed })
    await world.play(() => world.waitFor(() => 'the server to create its first objects.', firstRound))
    return {
      clientOf: (token) => createMemoryClient(memorySender(withVersion(handle), token ? { bearerToken: token } : {})),
      play: (test) => world.play(test),
    }
  })
})

/** The HTTP shell answers for documents. These tests ask for only one. */
function withVersion(handle: RequestHandler): RequestHandler {
  return async (request) => {
    const answer = await handle(request)
    return answer.kind === 'document' ? { kind: 'object', code: 200, object: { ...serverVersion() } } : answer
  }
}
