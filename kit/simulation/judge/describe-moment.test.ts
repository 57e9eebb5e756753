/** What a report says about the moment of a failure. */
import { describe, expect, it } from 'vitest'
import type { EndpointSlice, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { describeObjects } from './describe-moment.ts'
import { FakeCluster } from './fake-cluster.ts'
import { about, type Finding, inFull } from './finding.ts'
import { Judge } from './judge.ts'

const WEB = { namespace: 'default', name: 'web' }
const DB = { namespace: 'default', name: 'db' }
const spec = { containers: [{ name: 'main', image: 'demo' }] }

/** Has the pods web and db, and the Service web. */
class World extends FakeCluster {
  constructor(requests: (client: ApiClient) => Promise<unknown>) {
    super(new Judge(1), ({ client }) => requests(client))
    this.judge.describeMoment = (finding) => this.describeMoment(finding, [resources.pods])
    this.admitPods()
    for (const name of ['web', 'db']) this.create<Pod>(resources.pods, name, { spec })
    this.create(resources.services, 'web', { spec: { ports: [{ port: 80 }] } })
  }

  play(): Promise<void> {
    this.start()
    return this.judge.oversee(() => this.judge.run(1_000))
  }

  momentOf(finding: Finding): string {
    return this.judge.describeMoment(inFull(finding)).join('\n')
  }
}

async function worldAfter(requests: (client: ApiClient) => Promise<unknown>): Promise<World> {
  const world = new World(requests)
  await world.play()
  return world
}

async function reportRunning(client: ApiClient): Promise<void> {
  for (const ref of [WEB, DB]) {
    const pod = await client.get<Pod>(resources.pods, ref)
    await client.update(resources.pods, { ...pod, status: { phase: 'Running' } }, 'status')
  }
}

describe('the last write', () => {
  it('is that to the object of the finding, although a later one exists', async () => {
    const world = await worldAfter(reportRunning)
    const moment = world.momentOf(about(world.uidOf(resources.pods, 'web'), 'It is not ready.'))
    expect(moment).toMatch(/Your last write to the pod web, at .*\nPUT \S+\/pods\/web\/status/)
  })

  it('is that to an object that the message names with its kind', async () => {
    const world = await worldAfter(reportRunning)
    expect(world.momentOf('Something is wrong with the pod default/web.')).toContain('Your last write to the pod web')
    expect(world.momentOf('The Service web is wrong.')).not.toContain('Your last write')
  })

  it('is left out if no write was to that object', async () => {
    const world = await worldAfter(reportRunning)
    expect(world.momentOf(about('sandbox-1', 'The pod web has two sandboxes.'))).not.toContain('Your last write')
    expect(world.momentOf('An error has ended your component.')).not.toContain('Your last write')
  })

  it('is that to a slice, if the finding is about its Service', async () => {
    const world = await worldAfter(async (client) => {
      const { uid } = (await client.get(resources.services, WEB)).metadata
      const ownerReferences = [{ apiVersion: 'v1', kind: 'Service', name: 'web', uid, controller: true }]
      const metadata = { namespace: 'default', generateName: 'web-', ownerReferences }
      await client.create<EndpointSlice>(resources.endpointSlices, { metadata, addressType: 'IPv4', endpoints: [] })
      await reportRunning(client)
    })
    const moment = world.momentOf(about(world.uidOf(resources.services, 'web'), 'It has no endpoints.'))
    expect(moment).toContain('Your last write to the EndpointSlice web-')
  })

  it('is the write that has caused the failure, even if it has no object', async () => {
    const world = new World((client) => client.create(resources.pods, { spec }).catch(() => {}))
    await expect(world.play()).rejects.toThrow(/Your last write until then, at .*\nPOST \S+\/pods\n/)
  })

  it('is shown without the fields that admission has added', async () => {
    const world = await worldAfter(reportRunning)
    expect(world.momentOf('The pod web is wrong.')).not.toMatch(/tolerations|volume|serviceAccount|priority/)
  })
})

it('an object that the code has read with get counts as shown', async () => {
  const world = await worldAfter((client) => client.get(resources.pods, WEB))
  const lineOf = (name: string) =>
    world
      .momentOf('Something is wrong.')
      .split('\n')
      .find((line) => line.startsWith(`- the pod ${name}`))
  expect(lineOf('db')).toMatch(/No list or event has shown it to you\.$/)
  expect(lineOf('web')).toMatch(/phase Pending$/)

  world.change<Pod>(resources.pods, 'web', ({ status }) => Object.assign(status!, { phase: 'Running' }))
  expect(lineOf('web')).toMatch(/phase Running\. Your last get had phase Pending\.$/)
})

it('shows the pods of a node that the finding names before the objects that do not matter', () => {
  const object = (kind: string, name: string, nodeName?: string) =>
    ({ kind, metadata: { name, uid: name }, spec: { ...spec, nodeName } }) as never
  const nodes = Array.from({ length: 9 }, (_, at) => object('Node', `node-${at}`))
  const stored = [...nodes, object('Pod', 'b', 'node-1'), object('Pod', 'c', 'node-3'), object('Pod', 'd')]
  const text = describeObjects(inFull('The pod d has no node, although it fits on node-3.'), stored, stored, [])
  const names = [...text.matchAll(/^- the \w+ (\S+)/gm)].map(([, name]) => name)
  expect(names.slice(0, 4)).toEqual(['node-3', 'd', 'c', 'node-0'])
})
