/**
 * No user gets a right that Kubernetes would refuse. Requests of users with few rights were recorded from kube-apiserver
 * with the authorizers Node and RBAC and with NodeRestriction. Each must have the same outcome here.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { recordedLines } from '../../files.ts'
import { ACCEPTED } from './accepted.ts'
import { type RecordedCluster, startRecordedCluster } from './cluster.ts'
import { type RecordedRequest, replay } from './replay.ts'

const requests = recordedLines<RecordedRequest>('permissions.jsonl')
const topics = [...new Set(requests.map(({ topic }) => topic))]

let cluster: RecordedCluster
beforeAll(async () => {
  cluster = await startRecordedCluster()
})
afterAll(() => cluster.stop())

it.each(topics)('answers the requests of the topic "%s" as upstream does', async (topic) => {
  for (const request of requests.filter((one) => one.topic === topic)) {
    const { id, user, method, path, status, effect = [], shown = [] } = request
    const label = `request ${id}: ${user} ${method} ${path}`
    const upstream = { status, effect, shown }
    const ours = await replay(cluster, request)
    const accepted = ACCEPTED.find(({ ids }) => ids.includes(id))
    expect.soft(ours, label).toEqual(accepted ? { status: accepted.status, effect: [], shown: [] } : upstream)
    if (accepted) expect.soft(ours, `${label} no longer differs`).not.toEqual(upstream)
  }
})

it('accepts no difference in which we allow what upstream refuses', () => {
  const allowed = ACCEPTED.filter(({ status }) => status < 300).flatMap(({ ids }) => ids)
  expect(requests.filter(({ id, status }) => allowed.includes(id) && status >= 300)).toEqual([])
})
