/** Step 5.7: stopping a pod, and removing its object only after that. */
import { describe, expect } from 'vitest'
import type { ContainerStatus } from '#kit/api/objects.ts'
import { settleStatuses } from '#kubelet/status/settle.ts'
import { graceAfterHook, gracePeriodSeconds, mayBeDeleted, planTermination } from '#kubelet/termination.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { attempt, ended, pod, runtime, sandbox } from './fixtures.ts'

const KILL = 'kubernetes kuberuntime_container.go, killContainer'
const TERMINATING = 'kubernetes pkg/kubelet/kubelet.go, SyncTerminatingPod'
/** A pod that is being deleted. */
const dying = (deletionGracePeriodSeconds?: number, spec = {}) =>
  pod({
    ...spec,
    metadata: {
      deletionTimestamp: '2026-01-01T00:00:00Z',
      ...(deletionGracePeriodSeconds !== undefined && { deletionGracePeriodSeconds }),
    },
  })

describe('The grace period', () => {
  labTest(
    'comes from the deletion, else from the spec, else it is thirty seconds',
    {
      scenario:
        'Two pods have terminationGracePeriodSeconds 60. One of them is deleted with --grace-period=5. A third pod has no value.',
      rule: 'The value of the deletion counts more than the one in the spec.',
      source: KILL,
    },
    () => {
      expect({
        'deleted with 5, spec 60': gracePeriodSeconds(dying(5, { terminationGracePeriodSeconds: 60 })),
        'not deleted, spec 60': gracePeriodSeconds(pod({ terminationGracePeriodSeconds: 60 })),
        'no value': gracePeriodSeconds(pod()),
      }).toEqual({ 'deleted with 5, spec 60': 5, 'not deleted, spec 60': 60, 'no value': 30 })
    },
  )

  labTest(
    'is never zero',
    {
      scenario: 'A pod is deleted with --force --grace-period=0. Another one has a grace period of 0 in its spec.',
      rule: 'The processes still get SIGTERM, and one second to stop.',
      source: 'kubernetes pod_workers.go, calculateEffectiveGracePeriod',
    },
    () => {
      expect({
        'deleted with 0': gracePeriodSeconds(dying(0)),
        'spec 0': gracePeriodSeconds(pod({ terminationGracePeriodSeconds: 0 })),
      }).toEqual({ 'deleted with 0': 1, 'spec 0': 1 })
    },
  )

  labTest(
    'includes the preStop hook',
    {
      scenario: 'The grace period is 30 seconds. The preStop hook runs for 10.4, for 29.5, or for 31 seconds.',
      rule: 'Subtract the time of the hook, rounded down to whole seconds. At least two seconds are left.',
      source: KILL,
    },
    () => {
      expect({
        'after 10.4 s': graceAfterHook(30, 10_400),
        'after 29.5 s': graceAfterHook(30, 29_500),
        'after 31 s': graceAfterHook(30, 31_000),
      }).toEqual({ 'after 10.4 s': 20, 'after 29.5 s': 2, 'after 31 s': 2 })
    },
  )
})

describe('Stopping a pod', () => {
  labTest(
    'stops the running containers and the ready sandboxes',
    {
      scenario:
        'Containers a and b run, and c has ended. One of two sandboxes is ready. The pod is deleted with a grace period of 5 seconds.',
      rule: 'Each running container has the whole grace period. Containers and sandboxes that have stopped are not in the plan.',
      source: TERMINATING,
    },
    () => {
      const status = deepFreeze({
        sandboxes: [sandbox({ attempt: 1 }), sandbox({ state: 'SANDBOX_NOTREADY' })],
        containers: [attempt('a'), attempt('b'), ended('c', 0)],
      })
      expect(planTermination(dying(5), status)).toEqual({
        containers: [
          { id: 'a-0', name: 'a', timeoutSeconds: 5 },
          { id: 'b-0', name: 'b', timeoutSeconds: 5 },
        ],
        sandboxes: ['sandbox-1'],
      })
    },
  )

  labTest(
    'comes before its object is removed',
    {
      scenario:
        'A pod is being deleted. Its container runs, or only its sandbox is ready, or both have stopped. Another pod has ended, but nobody deleted it.',
      rule: 'The object may be removed when no container runs and no sandbox is ready. Then another pod with the same name can start.',
      source: 'kubernetes status_manager.go, canBeDeleted',
    },
    () => {
      const stopped = { sandboxes: [sandbox({ state: 'SANDBOX_NOTREADY' })], containers: [ended('main', 137)] }
      const neverStarted = { ...stopped, containers: [attempt('main', { state: 'CONTAINER_CREATED' })] }
      expect({
        'container and sandbox': mayBeDeleted(dying(30), runtime(attempt('main'))),
        'container only': mayBeDeleted(dying(30), { ...stopped, containers: [attempt('main')] }),
        'sandbox only': mayBeDeleted(dying(30), runtime(ended('main', 137))),
        'one of two containers': mayBeDeleted(dying(30), {
          ...stopped,
          containers: [ended('main', 0), attempt('log')],
        }),
        'one of two sandboxes': mayBeDeleted(dying(30), {
          ...stopped,
          sandboxes: [...stopped.sandboxes, sandbox({})],
        }),
        'all stopped': mayBeDeleted(dying(30), stopped),
        'created, but never started': mayBeDeleted(dying(30), neverStarted),
        'all stopped, nobody deleted it': mayBeDeleted(pod(), stopped),
      }).toEqual({
        'container and sandbox': false,
        'container only': false,
        'sandbox only': false,
        'one of two containers': false,
        'one of two sandboxes': false,
        'all stopped': true,
        'created, but never started': true,
        'all stopped, nobody deleted it': false,
      })
    },
  )
})

describe('The last status', () => {
  const waiting = (changes: Partial<ContainerStatus> = {}): ContainerStatus =>
    deepFreeze({
      name: 'main',
      image: 'demo',
      imageID: '',
      restartCount: 0,
      ready: false,
      started: false,
      state: { waiting: { reason: 'ImagePullBackOff' } },
      lastState: {},
      ...changes,
    })

  labTest(
    'has no waiting container',
    {
      scenario: 'A pod is deleted while its image still cannot be pulled.',
      rule: 'A container that has never run gets the exit code 137 and the reason ContainerStatusUnknown.',
      source: 'kubernetes status_manager.go, TerminatePod',
    },
    () => {
      expect(settleStatuses([waiting()])).toEqual([
        waiting({
          state: {
            terminated: {
              exitCode: 137,
              reason: 'ContainerStatusUnknown',
              message: 'The container could not be located when the pod was terminated',
              startedAt: null as unknown as string,
              finishedAt: null as unknown as string,
            },
          },
        }),
      ])
    },
  )

  labTest(
    'says how the last attempt ended',
    {
      scenario: 'A pod is deleted while its container waits in CrashLoopBackOff. Another container has ended before.',
      rule: 'lastState becomes the state. The status of the other container stays as it is.',
      source: 'kubernetes status_manager.go, TerminatePod',
    },
    () => {
      const terminated = { exitCode: 3, reason: 'Error' }
      const done = waiting({ name: 'done', state: { terminated: { exitCode: 0, reason: 'Completed' } } })
      const looping = waiting({ state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated } })
      expect(settleStatuses([looping, done])).toEqual([waiting({ state: { terminated }, lastState: {} }), done])
    },
  )

  labTest(
    'leaves an init container that has succeeded ready',
    {
      scenario: 'A pod is deleted while its app container waits for its image. Its init container has succeeded.',
      rule: 'Only containers that wait are changed. For an init container, ready means that it has succeeded.',
      source: 'kubernetes status_manager.go, TerminatePod',
    },
    () => {
      const init = waiting({ name: 'i1', ready: true, state: { terminated: { exitCode: 0, reason: 'Completed' } } })
      const running = waiting({ name: 'main', ready: true, started: true, state: { running: {} } })
      expect(settleStatuses([init, running])).toEqual([init, running])
    },
  )
})
