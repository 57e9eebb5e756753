/** Step 5.7: stopping a pod, and removing its object only after that. */
import { describe, expect } from 'vitest'
import type { ContainerStatus } from '#kit/api/objects.ts'
import * as settleModule from '#kubelet/status/settle.ts'
import * as terminationModule from '#kubelet/termination.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { attempt, ended, pod, runtime, sandbox } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { settleStatuses } = withNotedInputs(settleModule)
const { graceAfterHook, gracePeriodSeconds, mayBeDeleted, planTermination } = withNotedInputs(terminationModule)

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
      scenario: 'A pod has a grace period in its spec, or from its deletion, or both, or none.',
      rule: 'The value of the deletion counts, even if it is longer. Without it, that of the spec counts, and without both, 30 seconds.',
      source: KILL,
    },
    () => {
      expect(gracePeriodSeconds(dying(5, { terminationGracePeriodSeconds: 60 }))).toBe(5)
      expect(gracePeriodSeconds(pod({ terminationGracePeriodSeconds: 60 }))).toBe(60)
      expect(gracePeriodSeconds(pod())).toBe(30)
      expect(gracePeriodSeconds(dying(120, { terminationGracePeriodSeconds: 60 }))).toBe(120)
      expect(gracePeriodSeconds(dying(undefined, { terminationGracePeriodSeconds: 60 }))).toBe(60)
      expect(gracePeriodSeconds(dying())).toBe(30)
    },
  )

  labTest(
    'is never zero',
    {
      scenario: 'A pod is deleted with --force --grace-period=0. Another one has a grace period of 0 in its spec.',
      rule: 'A grace period is at least one second. `graceAfterHook` then gives the processes two seconds after SIGTERM.',
      source: 'kubernetes pod_workers.go, calculateEffectiveGracePeriod',
    },
    () => {
      expect(gracePeriodSeconds(dying(0))).toBe(1)
      expect(gracePeriodSeconds(pod({ terminationGracePeriodSeconds: 0 }))).toBe(1)
      expect(graceAfterHook(1, 0)).toBe(2)
    },
  )

  labTest(
    'includes the preStop hook',
    {
      scenario: 'A preStop hook runs for a part of the grace period, or for longer.',
      rule: 'The time of the hook is part of the grace period. The rest is in whole seconds, and at least two.',
      source: KILL,
    },
    () => {
      expect(graceAfterHook(30, 10_400)).toBe(20)
      expect(graceAfterHook(30, 29_500)).toBe(2)
      expect(graceAfterHook(30, 31_000)).toBe(2)
      expect([49, 50]).toContain(graceAfterHook(60, 10_999))
      expect(graceAfterHook(60, 11_000)).toBe(49)
      expect(graceAfterHook(60, 0)).toBe(60)
      expect(graceAfterHook(1, 0)).toBe(2)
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
      noteRule('The plan has all running containers and all ready sandboxes, and no others.')
      const several = {
        sandboxes: [sandbox({ attempt: 1 }), sandbox()],
        containers: [attempt('b'), attempt('c', { state: 'CONTAINER_CREATED' }), attempt('a')],
      }
      const plan = planTermination(dying(5), several)
      expectSameItems(
        plan.containers.map(({ id }) => id),
        ['a-0', 'b-0'],
        'containers',
      )
      expectSameItems(plan.sandboxes, ['sandbox-0', 'sandbox-1'], 'sandboxes')
      const unknown = runtime(attempt('main', { state: 'CONTAINER_UNKNOWN' }))
      expect(planTermination(dying(5), unknown).containers).toEqual([])
      noteRule('timeoutSeconds is what `gracePeriodSeconds` says.')
      const main = runtime(attempt('main'))
      expect(planTermination(pod({ terminationGracePeriodSeconds: 60 }), main).containers).toMatchObject([
        { timeoutSeconds: 60 },
      ])
      expect(planTermination(dying(0), main).containers).toMatchObject([{ timeoutSeconds: 1 }])
    },
  )

  labTest(
    'comes before its object is removed',
    {
      scenario: 'The kubelet has tried to stop a pod, and asks whether it may remove the object.',
      rule: 'While the object exists, no other pod takes over. It must stay while anything of the pod can use its disk or its address.',
      source: 'kubernetes status_manager.go, canBeDeleted',
    },
    () => {
      const stopped = { sandboxes: [sandbox({ state: 'SANDBOX_NOTREADY' })], containers: [ended('main', 137)] }
      const neverStarted = { ...stopped, containers: [attempt('main', { state: 'CONTAINER_CREATED' })] }
      expect(mayBeDeleted(dying(30), runtime(attempt('main')))).toBe(false)
      expect(mayBeDeleted(dying(30), { ...stopped, containers: [attempt('main')] })).toBe(false)
      expect(mayBeDeleted(dying(30), runtime(ended('main', 137)))).toBe(false)
      expect(
        mayBeDeleted(dying(30), {
          ...stopped,
          containers: [ended('main', 0), attempt('log')],
        }),
      ).toBe(false)
      expect(
        mayBeDeleted(dying(30), {
          ...stopped,
          sandboxes: [sandbox({ attempt: 1, state: 'SANDBOX_NOTREADY' }), sandbox()],
        }),
      ).toBe(false)
      noteRule('A deletion must not hang on something that will never change.')
      expect(mayBeDeleted(dying(30), stopped)).toBe(true)
      expect(mayBeDeleted(dying(30), neverStarted)).toBe(true)
      expect(mayBeDeleted(dying(0), { sandboxes: [], containers: [] })).toBe(true)
      noteRule('The object goes only if somebody has asked for that.')
      expect(mayBeDeleted(pod(), stopped)).toBe(false)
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
      noteRule('Each container that waits is terminated, and is then neither ready nor started.')
      const settled = { state: { terminated: { exitCode: 137 } }, ready: false, started: false }
      const two = [waiting({ name: 'a', lastState: undefined }), waiting({ name: 'b', ready: true, started: true })]
      expect(settleStatuses(two)).toMatchObject([settled, settled])
    },
  )

  labTest(
    'says how the last attempt ended',
    {
      scenario: 'A pod is evicted while its container waits in CrashLoopBackOff. Another container has ended before.',
      rule: 'The container is terminated, and its last exit code is not lost. It is neither ready nor started. The status of the other container stays as it is.',
      source: 'kubernetes status_manager.go, TerminatePod',
    },
    () => {
      const done = waiting({
        name: 'done',
        state: { terminated: { exitCode: 0 } },
        lastState: { terminated: { exitCode: 1 } },
      })
      for (const terminated of [
        { exitCode: 3, reason: 'Error' },
        { exitCode: 0, reason: 'Completed' },
      ]) {
        const looping = waiting({ restartCount: 2, ready: true, started: true, lastState: { terminated } })
        const [settled, other] = settleStatuses([looping, done])
        const unknown = settleStatuses([waiting()])[0]?.state
        // Kubernetes gives the first answer.
        expect(settled).toBeOneOf([
          waiting({ restartCount: 2, state: unknown, lastState: { terminated } }),
          waiting({ restartCount: 2, state: { terminated } }),
        ])
        expect(other).toEqual(done)
      }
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
