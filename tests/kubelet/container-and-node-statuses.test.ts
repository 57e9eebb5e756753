/** Rules of upstream's kubelet that given code applies around the steps, or that the steps' tests leave open. */
import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { attemptForLogs } from '#kubelet/container-logs.ts'
import { parseThresholds } from '#kubelet/given/eviction/thresholds.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { generatePodStatus } from '#kubelet/given/status/pod-status.ts'
import { computeActions } from '#kubelet/given/sync/sidecar-actions.ts'
import { nodeConditions, renewedLease } from '#kubelet/node-status.ts'
import { noFailedProbes } from '#kubelet/pod-actions.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { attempt, container, ended, NOW, pod, runtime } from '../../labs/05-kubelet/tests/fixtures.ts'

function statusOf(subject: Pod, status: RuntimePodStatus, more: Partial<Parameters<typeof generatePodStatus>[0]> = {}) {
  return generatePodStatus({
    pod: subject,
    runtime: status,
    waiting: {},
    probes: {},
    runtimeName: 'docker',
    hostIp: '10.244.0.11',
    judgeResize: () => undefined,
    nowMs: NOW,
    isTerminal: false,
    ...more,
  })
}

it('takes the threshold 100% as switched off', () => {
  expect(parseThresholds('memory.available<100%,nodefs.available<10%')).toEqual({ 'nodefs.available': '10%' })
})

it('restarts the only app container after its sidecar, and one of several at once', () => {
  const initContainers = [container('proxy', { restartPolicy: 'Always' })]
  const toStart = (subject: Pod, status: RuntimePodStatus) =>
    computeActions(subject, status, { failed: noFailedProbes, verdicts: {} }).containersToStart
  const crashed = [ended('main', 1), ended('proxy', 1)]
  expect(toStart(pod({ initContainers }), runtime(...crashed))).toEqual(['proxy'])
  expect(toStart(pod({ initContainers }), runtime(attempt('proxy', { attempt: 1 }), ...crashed))).toEqual(['main'])
  const two = pod({ initContainers, containers: [container('main'), container('other')] })
  expect(toStart(two, runtime(attempt('other'), ...crashed))).toEqual(['proxy', 'main'])
})

it('leaves the containers behind a failed init container waiting in the last status', () => {
  const subject = pod({ initContainers: [container('i1'), container('i2')] })
  expect(statusOf(subject, runtime(ended('i1', 5)), { isTerminal: true })).toMatchObject({
    phase: 'Failed',
    initContainerStatuses: [{ state: { terminated: { exitCode: 5 } } }, { state: { waiting: {} } }],
    containerStatuses: [{ state: { waiting: { reason: 'PodInitializing' } } }],
  })
})

it('keeps a pod initialized while its init container runs again', () => {
  const status = runtime(attempt('i1', { attempt: 1 }), ended('main', 137, { podSandboxId: 'earlier' }))
  const { conditions } = statusOf(pod({ initContainers: [container('i1')] }), status)
  expect(conditions).toContainEqual(expect.objectContaining({ type: 'Initialized', status: 'True' }))
})

it('ends a container in a crash loop with 137, and keeps its lastState', () => {
  onlyForOurSolution(5, 'one of the two answers')
  const waiting = { main: { reason: 'CrashLoopBackOff', message: '' } }
  expect(statusOf(pod(), runtime(ended('main', 3)), { waiting, isTerminal: true }).containerStatuses).toMatchObject([
    { state: { terminated: { exitCode: 137 } }, lastState: { terminated: { exitCode: 3 } } },
  ])
})

it('says in words that an image cannot be pulled', () => {
  onlyForOurSolution(5, 'these words')
  expect(attemptForLogs({ pod: 'web', container: 'main' }, [], false, 'ImagePullBackOff')).toEqual({
    ok: false,
    message: 'container "main" in pod "web" is waiting to start: trying and failing to pull image',
  })
})

it("keeps the positions of a node's conditions, and prints a single problem without brackets", () => {
  onlyForOurSolution(5, 'an order of the conditions')
  const conditions = nodeConditions([{ type: 'NetworkUnavailable', status: 'False' }], ['node is shutting down'], NOW)
  expect(conditions.at(0)?.type).toBe('NetworkUnavailable')
  expect(conditions.at(-1)?.message).toBe('node is shutting down')
})

it('gives a Lease its missing owner', () => {
  onlyForOurSolution(5, 'that a renewal adds an owner')
  const node = { metadata: { name: 'node-1', uid: 'uid-1', resourceVersion: '1', creationTimestamp: '' } }
  const { metadata } = renewedLease({ metadata: { name: 'node-1' } }, node, 'node-1', NOW)
  expect(metadata?.ownerReferences).toMatchObject([{ kind: 'Node', uid: 'uid-1' }])
})
