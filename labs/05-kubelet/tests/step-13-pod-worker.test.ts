/** Step 5.13: when a pod is synced, and what a later update cannot take back. */
import { describe, expect } from 'vitest'
import * as podWorkerModule from '#kubelet/pod-worker.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { pod } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { mergeUpdate, nextStep } = withNotedInputs(podWorkerModule)

const source = 'kubernetes pkg/kubelet/pod_workers.go'

describe('A pod worker', () => {
  const idle = { isSyncing: false, hasNews: false, failures: 0, resyncAfterMs: undefined }
  const sleep = (wakeAfterMs?: number) => ({ action: 'sleep', wakeAfterMs })

  labTest(
    'syncs its pod when something has changed, but never twice at the same time',
    {
      scenario: 'The pod changes while nothing runs, then during a sync that wants the next one after a second.',
      rule: 'During a sync the worker sleeps without a time, whatever else is true. Otherwise, it syncs at once if there is news.',
      source,
    },
    () => {
      const busy = { ...idle, isSyncing: true, resyncAfterMs: 1000 }
      expect(nextStep(idle)).toEqual(sleep())
      expect(nextStep({ ...idle, hasNews: true })).toEqual({ action: 'sync' })
      expect(nextStep(busy)).toEqual(sleep())
      expect(nextStep({ ...busy, hasNews: true })).toEqual(sleep())
      expect(nextStep({ ...busy, hasNews: true, isSyncing: false })).toEqual({ action: 'sync' })
      expect(nextStep({ ...busy, failures: 2 })).toEqual(sleep())
    },
  )

  labTest(
    'syncs again when the last sync has asked for it',
    {
      scenario: 'A container must wait 20 seconds for its restart, and nothing else changes.',
      rule: 'The worker sleeps for the time that the last sync has returned.',
      source,
    },
    () => {
      expect(nextStep({ ...idle, resyncAfterMs: 20_000 })).toEqual(sleep(20_000))
      expect(nextStep({ ...idle, resyncAfterMs: 0 })).toEqual(sleep(0))
    },
  )

  labTest(
    'tries again after a failure, and waits longer each time',
    {
      scenario: 'The container runtime does not answer. An earlier sync may have asked for the next one.',
      rule: 'The first retry comes after half a second, each further one after twice the time, up to ten seconds. resyncAfterMs does not count then.',
      source,
    },
    () => {
      for (const resyncAfterMs of [undefined, 100, 60_000]) {
        for (const [before, retryMs] of [500, 1000, 2000, 4000, 8000, 10_000].entries()) {
          expect(nextStep({ ...idle, failures: before + 1, resyncAfterMs })).toEqual(sleep(retryMs))
        }
      }
    },
  )

  labTest(
    'still waits after many failures',
    {
      scenario: 'The container runtime does not answer for a whole day.',
      rule: 'The pause stays at ten seconds, after any number of failures.',
      source,
    },
    () => {
      for (const failures of [7, 24, 25, 32, 33, 65, 8640])
        expect(nextStep({ ...idle, failures })).toEqual(sleep(10_000))
    },
  )

  labTest(
    'does not wait for the retry when something changes',
    {
      scenario: 'Five syncs have failed because of a wrong volume. Now somebody deletes the pod.',
      rule: 'News is a reason to sync at once, whatever has failed before.',
      source,
    },
    () => expect(nextStep({ ...idle, failures: 5, hasNews: true })).toEqual({ action: 'sync' }),
  )
})

describe('An update of a pod', () => {
  /** Each version has another label and another spec. */
  const version = (resourceVersion: string, deletionTimestamp?: string, deletionGracePeriodSeconds?: number) =>
    pod({
      activeDeadlineSeconds: Number(resourceVersion),
      metadata: {
        resourceVersion,
        labels: { [`version-${resourceVersion}`]: 'yes' },
        ...(deletionTimestamp !== undefined && { deletionTimestamp }),
        ...(deletionGracePeriodSeconds !== undefined && { deletionGracePeriodSeconds }),
      },
    })
  const DELETED = '2026-01-01T00:01:00Z'
  const EARLIER = '2026-01-01T00:00:35Z'

  labTest(
    'replaces what was known',
    {
      scenario: 'A pod that runs is changed. Then it is deleted.',
      rule: 'The newest update wins.',
      source,
    },
    () => {
      expect(mergeUpdate(version('1'), version('2'))).toEqual(version('2'))
      expect(mergeUpdate(version('2'), version('3', DELETED, 30))).toEqual(version('3', DELETED, 30))
    },
  )

  labTest(
    'does not take a termination back',
    {
      scenario: 'A pod is being deleted. Then an update arrives that does not say so.',
      rule: 'Its containers may have stopped already. So the pod stays terminating, and everything else is the update.',
      source: `${source}, UpdatePod`,
    },
    () => {
      expect(mergeUpdate(version('2', DELETED, 30), version('3'))).toEqual(version('3', DELETED, 30))
      expect(mergeUpdate(version('2', DELETED), version('3'))).toEqual(version('3', DELETED))
    },
  )

  labTest(
    'can only make the grace period shorter',
    {
      scenario: 'A pod is being deleted. An update has another grace period, or only one of the two has any.',
      rule: 'An update can make the containers hurry, but gives them no more time. Everything else is that of the update.',
      source: `${source}, calculateEffectiveGracePeriod`,
    },
    () => {
      const known = version('2', DELETED, 30)
      expect(mergeUpdate(known, version('3', EARLIER, 5))).toEqual(version('3', EARLIER, 5))
      expect(mergeUpdate(known, version('3', EARLIER, 60))).toEqual(version('3', EARLIER, 30))
      expect(mergeUpdate(known, version('3', EARLIER))).toEqual(version('3', EARLIER, 30))
      expect(mergeUpdate(version('2', DELETED), version('3', EARLIER))).toEqual(version('3', EARLIER))
      expect(mergeUpdate(version('2', EARLIER), version('3', DELETED, 60))).toEqual(version('3', DELETED, 60))
      expect(mergeUpdate(version('2', EARLIER, 5), version('3', DELETED, 60))).toEqual(version('3', DELETED, 5))
      noteRule('A grace period of 0 is the shortest one. It is not missing.')
      expect(mergeUpdate(known, version('3', EARLIER, 0))).toEqual(version('3', EARLIER, 0))
      expect(mergeUpdate(version('2', EARLIER, 0), version('3', DELETED, 30))).toEqual(version('3', DELETED, 0))
    },
  )
})
