/** The tests of step 2.12 over HTTP, with all extensions and a real etcd. */
import { afterAll } from 'vitest'
import { startApiServer } from '#apiserver/given/server.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { CLUSTER, serverSuite, USERS } from '../../labs/02-apiserver/tests/server-suite.ts'

describeWith(['etcd'], 'the server on a real etcd', () => {
  const stops: (() => unknown)[] = []
  afterAll(async () => {
    for (const stop of stops.toReversed()) await stop()
  })

  serverSuite(async () => {
    const etcd = await startRealEtcd()
    stops.push(() => etcd.stop())
    const address = { bindAddresses: ['127.0.0.1'], port: 0 }
    const server = await startApiServer({
      ...CLUSTER,
      ...address,
      etcd: { endpoints: [etcd.endpoint] },
      tokens: USERS,
      log: silentLog,
    })
    stops.push(() => server.stop())
    const clientOf = (token: string | undefined) => {
      const client = createApiClient({ server: `http://127.0.0.1:${server.port}`, ...(token && { token }) })
      stops.push(() => client.close())
      return client
    }
    const admin = clientOf('admin')
    await eventually(() => admin.get(resources.endpointSlices, { namespace: 'default', name: 'kubernetes' }))
    return { clientOf, play: (test) => test() }
  })
})
