import { expect, it } from 'vitest'
import type { CoreEvent, Stored } from '#kit/api/objects.ts'
import { chainTo } from '../picture/explanation.ts'
import { followEvents } from './follow-events.ts'

let revision = 0
function event(component: string, object: string, reason: string, message: string): Stored<CoreEvent> {
  const [kind, name] = object.split('/')
  const metadata = { name: 'e', uid: `uid-${++revision}`, resourceVersion: String(revision) }
  const known = { reason, message, count: 1, lastTimestamp: '2026-01-01T00:00:00Z' }
  const involvedObject = { kind, name, namespace: 'default' }
  return { ...known, metadata, involvedObject, source: { component, host: 'node-1' } } as Stored<CoreEvent>
}

const events = [
  event('deployment-controller', 'Deployment/web', 'ScalingReplicaSet', 'Scaled up replica set web-5d from 0 to 2'),
  event('replicaset-controller', 'ReplicaSet/web-5d', 'SuccessfulCreate', 'Created pod: web-5d-a'),
  event('default-scheduler', 'Pod/web-5d-a', 'Scheduled', 'Successfully assigned default/web-5d-a to node-1'),
  event('replicaset-controller', 'ReplicaSet/web-5d', 'SuccessfulCreate', 'Created pod: web-5d-ab'),
  event('kubelet', 'Pod/web-5d-a', 'Started', 'Container started'),
]

it('leads from a container back to its Deployment, past the Events of other pods', () => {
  const marks = followEvents()(events.toReversed())
  expect(chainTo(4, marks).map(({ by, label, about }) => `${by} ${label} ${about}`)).toEqual([
    'kube-controller-manager ScalingReplicaSet deployments/default/web',
    'kube-controller-manager SuccessfulCreate replicasets/default/web-5d',
    'kube-scheduler Scheduled pods/default/web-5d-a',
    'kubelet-node-1 Started pods/default/web-5d-a',
  ])
})

it('adds a mark only for a new or a repeated Event, and keeps the newest 300', () => {
  const update = followEvents()
  update(events)
  expect(update(events)).toHaveLength(5)
  expect(update([{ ...events[4]!, count: 2 }]).at(-1)).toMatchObject({ number: 5, cause: 4 })
  expect(update(Array.from({ length: 400 }, () => event('kubelet', 'Pod/a', 'Pulled', '')))).toHaveLength(300)
})

it('shows a failed readiness probe as a warning, unless its container has only just started', () => {
  const probe = event('kubelet', 'Pod/web-5d-a', 'Unhealthy', 'Readiness probe failed: connection refused')
  const early = { ...probe, type: 'Warning' }
  const later = { ...early, count: 2, lastTimestamp: '2026-01-01T00:00:10Z' }
  const update = followEvents()
  expect(update([...events, early]).at(-1)).toMatchObject({ kind: 'event', label: 'Probed' })
  expect(update([...events, later]).at(-1)).toMatchObject({ kind: 'warning', label: 'Unhealthy' })
})
