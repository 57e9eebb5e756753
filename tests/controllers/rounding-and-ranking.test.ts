/** Edges at which the tests of a step accept two answers. The solution gives that of Kubernetes, or a safer one. */
import { beforeEach, expect, it } from 'vitest'
import { resolveFenceposts } from '#controllers/deployment/fenceposts.ts'
import { obsoleteReplicaSets } from '#controllers/deployment/history.ts'
import { oldReplicaSetSizes } from '#controllers/deployment/rolling-update.ts'
import { podsToDelete } from '#controllers/replicaset/ranking.ts'
import { proposedReplicas } from '#controllers/workloads/autoscaler.ts'
import { latestDue } from '#controllers/workloads/cron-job.ts'
import type { ReplicaSet, Stored } from '#kit/api/objects.ts'
import { type CronFields, parseSchedule } from '#kit/cron/schedule.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { deployment, pod, replicaSet } from '../../labs/04-controllers/tests/support/objects.ts'

beforeEach(() => onlyForOurSolution(4, 'one of the two answers at this edge'))

it('drops a time that is exactly at the deadline (mostRecentScheduleTime)', () => {
  const { fields } = parseSchedule('0 * * * *', 'UTC') as { fields: CronFields }
  const msOf = (time: string) => Date.parse(`2026-01-01T${time}Z`)
  expect(latestDue(fields, msOf('05:00'), msOf('06:10'), 600)).toBeUndefined()
})

it('compares the ratio with the tolerance in floating point (GetResourceReplicas)', () => {
  const tenPodsAt = (usage: number) => Array.from({ length: 10 }, () => ({ request: 100, usage }))
  expect(proposedReplicas(10, tenPodsAt(55), 50)).toBe(11)
  expect(proposedReplicas(10, tenPodsAt(45), 50)).toBe(10)
})

it('does not round a percentage that is a whole number of pods (GetScaledValueFromIntOrPercent)', () => {
  expect(resolveFenceposts('7%', '29%', 100)).toEqual({ maxSurge: 7, maxUnavailable: 29 })
})

it('does not count a ReplicaSet that is being deleted for the history limit (cleanupDeployment)', () => {
  const revision = (number: number, deletionTimestamp?: string) =>
    ({
      metadata: { annotations: { 'deployment.kubernetes.io/revision': String(number) }, deletionTimestamp },
      spec: { replicas: 0 },
    }) as unknown as Stored<ReplicaSet>
  const web = deployment({ revisionHistoryLimit: 1 })
  const oldReplicaSets = [revision(1), revision(2), revision(3, '2026-01-01T00:00:00Z')]
  expect(obsoleteReplicaSets({ deployment: web, oldReplicaSets })).toEqual([revision(1)])
})

it('counts on no more new pods than the new ReplicaSet asks for, even if its status lags', () => {
  const rollout = {
    deployment: deployment({ replicas: 4, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
    newReplicaSet: replicaSet('new', 2, { status: { replicas: 4, availableReplicas: 4 } }),
    oldReplicaSets: [replicaSet('old', 3, { status: { replicas: 3, availableReplicas: 3 } })],
  }
  expect(oldReplicaSetSizes(rollout)).toEqual({ old: 2 })
})

it('deletes the pod whose sidecar has restarted more often (compareMaxContainerRestarts)', () => {
  const initContainers = [{ name: 'proxy', restartPolicy: 'Always' }, { name: 'prepare' }]
  const restarted = (name: string) => {
    const one = pod(name, { spec: { initContainers } })
    const initContainerStatuses = [{ name, restartCount: 3, image: '', imageID: '', ready: true }]
    return { ...one, status: { ...one.status, initContainerStatuses } }
  }
  expect(podsToDelete([restarted('prepare'), restarted('proxy')], 1)).toEqual([restarted('proxy')])
})
