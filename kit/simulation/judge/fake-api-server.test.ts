/** The API server of the scenes serves what the small API server serves, by the rules of the big one. */
import { expect, it } from 'vitest'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import type { ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { SELECTABLE_FIELDS } from './fake-api-server.ts'
import { FakeCluster } from './fake-cluster.ts'
import { Judge } from './judge.ts'

const labels = { app: 'web' }
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'demo' }] } }

/** Returns the cluster after the request, and the request's error. */
async function send(request: (client: ApiClient) => Promise<unknown>) {
  const judge = new Judge(1)
  let error: unknown
  const cluster = new FakeCluster(judge, ({ client }) => request(client).catch((thrown: unknown) => (error = thrown)))
  cluster.create(resources.replicaSets, 'web', { spec: { replicas: 1, selector: { matchLabels: labels }, template } })
  cluster.start()
  await judge.oversee(() => judge.run(1_000))
  return { cluster, error }
}

it('scales a ReplicaSet', async () => {
  const ref = { namespace: 'default', name: 'web', subresource: 'scale' }
  const patch = { spec: { replicas: 3 } }
  const { cluster } = await send((client) =>
    client.patch(resources.replicaSets, ref, 'application/merge-patch+json', patch),
  )
  expect(cluster.get<ReplicaSet>(resources.replicaSets, 'web')?.spec).toMatchObject({
    replicas: 3,
    selector: { matchLabels: labels },
  })
})

it('has the Events of the core group only', async () => {
  const event = { metadata: { namespace: 'default', name: 'scheduled' }, involvedObject: { namespace: 'default' } }
  const { cluster } = await send((client) => client.create(resources.coreEvents, event))
  expect(cluster.list(resources.coreEvents)).toHaveLength(1)
  const { error } = await send((client) => client.create(resources.events, event))
  expect(error).toMatchObject({ reason: 'NotFound' })
})

it('selects only by the fields by which a cluster selects', async () => {
  for (const [kind, fields] of Object.entries(SELECTABLE_FIELDS)) {
    const row = SMALL_KINDS.find(({ resource }) => resource.kind === kind)!
    expect(Object.keys(row.selectableFields?.({}) ?? {}), kind).toEqual(fields)
  }
  const listing = send((client) => client.list(resources.pods, { fieldSelector: 'metadata.deletionTimestamp=' }))
  await expect(listing).rejects.toThrow('A field selector cannot name metadata.deletionTimestamp')
})
