import { describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster, type SimulatedCluster } from './cluster.ts'
import type { Move, Request } from './moves.ts'
import type { ClusterOptions } from './parts.ts'

const PODS = '/api/v1/namespaces/default/pods'
const SETS = '/apis/apps/v1/namespaces/default/replicasets'

function replicaSet(name: string) {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'web:1' }] } }
  return { metadata: { name }, spec: { replicas: 3, selector: { matchLabels: labels }, template } }
}

/** Creates a ReplicaSet with three pods for each name. */
async function clusterWith(names: readonly string[], options: ClusterOptions = {}): Promise<SimulatedCluster> {
  const cluster = await createCluster({ leaderElection: false, etcd: 'quick', ...options })
  for (const name of names) await cluster.client.create(resources.replicaSets, replicaSet(name))
  await cluster.run(3_000)
  return cluster
}

const request = (method: string, path: string, body?: unknown): Request => ({ type: 'request', method, path, body })
const podsOf = (cluster: SimulatedCluster) =>
  cluster.list<Pod>(resources.pods).filter(({ metadata }) => metadata.generateName === 'web-')
const leaving = (cluster: SimulatedCluster) => podsOf(cluster).filter(({ metadata }) => metadata.deletionTimestamp)

it.each([false, true])('a generated name and a uid do not depend on unrelated requests (small: %s)', async (small) => {
  const identities = async (names: string[], seed: number) =>
    podsOf(await clusterWith(names, { small, seed }))
      .flatMap(({ metadata }) => [metadata.name, metadata.uid])
      .sort()
  const alone = await identities(['web'], 1)
  expect(new Set(alone).size).toBe(6)
  expect(await identities(['other', 'web'], 1)).toEqual(alone)
  expect(await identities(['web'], 2)).not.toEqual(alone)
})

describe('in a replay', () => {
  it('an unknown name stands for one pod with its prefix, and another name for another pod', async () => {
    const cluster = await clusterWith(['other', 'web'])
    const moves = ['web-bbbbb', 'web-bbbbb', 'web-ccccc', 'gone-bbbbb'].map((name) =>
      request('DELETE', `${PODS}/${name}`),
    )
    const codes: unknown[] = []
    for (const move of moves) codes.push((await cluster.replay(move))?.code)
    expect(codes).toEqual([200, 200, 200, 404])
    expect(leaving(cluster)).toHaveLength(2)
    expect(cluster.moves.slice(-moves.length)).toEqual(moves)
  })

  it.each(['node-1', 'node-2', 'node-3'])('a drain of %s evicts the pod on that node', async (node) => {
    const cluster = await clusterWith(['web'])
    const cordon = { body: { spec: { unschedulable: true } }, contentType: 'application/merge-patch+json' }
    for (const { name } of cluster.nodes)
      await cluster.replay({ ...request('PATCH', `/api/v1/nodes/${name}`), ...cordon })
    await cluster.replay(request('GET', `${PODS}/web-bbbbb`))
    await cluster.replay({ ...request('GET', '/api/v1/pods'), query: { fieldSelector: `spec.nodeName=${node}` } })
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'web-bbbbb' } }
    await cluster.replay(request('POST', `${PODS}/web-bbbbb/eviction`, eviction))
    expect(leaving(cluster).map(({ spec }) => spec?.nodeName)).toEqual([node])
  })

  it('the name of a pod that is gone stands for no other', async () => {
    const cluster = await clusterWith(['web'])
    const deletion = request('DELETE', `${PODS}/${podsOf(cluster)[0]!.metadata.name}`)
    await cluster.replay(deletion)
    await cluster.run(40_000)
    expect((await cluster.replay(deletion))?.code).toBe(404)
  })

  it.each([
    ['PUT', { ...replicaSet('web'), metadata: { name: 'web', resourceVersion: '1', uid: 'other' } }, 200],
    ['PUT', { ...replicaSet('web'), metadata: { name: 'web', resourceVersion: '1', generation: 0 } }, 409],
    ['DELETE', { preconditions: { resourceVersion: '1', uid: 'other' } }, 200],
    ['PUT', { metadata: { ownerReferences: [null] }, preconditions: 7, spec: 'text' }, 400],
  ])('a %s with the body %j gets the code %i', async (method, body, code) => {
    const cluster = await clusterWith(['web'])
    expect((await cluster.replay(request(method, `${SETS}/web`, body)))?.code).toBe(code)
  })

  it('a misspelt name and an old revision fail as they did when they were played', async () => {
    const first = await clusterWith(['web'])
    const count = first.moves.length
    const outdated = { ...replicaSet('web'), metadata: { name: 'web', resourceVersion: '1' } }
    await first.play(request('DELETE', `${PODS}/web-bbbbb`))
    await first.play(request('PUT', `${SETS}/web`, outdated))
    const moves: Move[] = JSON.parse(JSON.stringify(first.moves.slice(count)))

    const second = await clusterWith(['web'])
    const codes: unknown[] = []
    for (const move of moves) codes.push((await second.replay(move))?.code)
    expect(codes).toEqual([404, 409])
    expect(second.journal.digest).toBe(first.journal.digest)
  })
})
