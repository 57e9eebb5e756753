/** Step 4.11 ★: a Job counts each finished pod once, and ends. */
import { describe, expect } from 'vitest'
import { TRACKING } from '#controllers/given/job/pods.ts'
import { reconcileJob } from '#controllers/given/job/reconcile.ts'
import * as jobModule from '#controllers/workloads/job.ts'
import type { Job, JobSpec, JobStatus, Pod, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { createRandom } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, controlledBy, NOW_MS, pod, stored, template } from './support/objects.ts'

const { jobVerdict, podsWanted, ...counting } = withFrozenInputs(jobModule)

/** With sorted lists, because their order does not matter. */
function countFinished(of: Job, pods: readonly Stored<Pod>[]) {
  const { succeeded, failed, uncounted } = counting.countFinished(of, pods)
  return {
    succeeded,
    failed,
    uncounted: { succeeded: uncounted.succeeded.toSorted(), failed: uncounted.failed.toSorted() },
  }
}

function job(spec: Partial<JobSpec> = {}, status: JobStatus = {}): Stored<Job> {
  const whole = { parallelism: 1, selector: { matchLabels: { app: 'web' } }, template: template(), ...spec }
  return stored('Job', 'backup', { spec: whole, status }) as Stored<Job>
}

/** A pod of the Job. Its name is its uid. */
function podOf(uid: string, phase: string, traits: { tracked?: boolean; deleted?: boolean } = {}): Stored<Pod> {
  const { tracked = true, deleted = false } = traits
  const metadata = {
    uid,
    ...controlledBy(job() as Stored<Job> & { kind: string }),
    ...(tracked && { finalizers: [TRACKING] }),
    ...(deleted && { deletionTimestamp: ago(5) }),
  }
  return pod(uid, { phase, node: 'n1', metadata })
}

const nothing = { succeeded: [], failed: [] }

describe('counting finished pods', () => {
  labTest(
    'counts a pod that has just finished, and survives a crash after that write',
    {
      scenario: 'Pods have just finished, and have the finalizer. The status is empty.',
      rule: 'Each finished pod counts once, also if the controller crashes after this write and looks at the same pods again.',
      source: 'KEP-2307; kubernetes job_controller.go: trackJobStatusAndRemoveFinalizers',
    },
    () => {
      const pods = [podOf('a', 'Succeeded'), podOf('b', 'Running'), podOf('c', 'Failed'), podOf('d', 'Succeeded')]
      noteInput('a and d have succeeded, c has failed, and b runs')
      expect(countFinished(job(), pods)).toEqual({
        succeeded: 0,
        failed: 0,
        uncounted: { succeeded: ['a', 'd'], failed: ['c'] },
      })
      noteRule('hasFailed says which pods have failed. A pod that is being deleted is among them.')
      noteInput('one running pod that is being deleted; the Job has no status yet')
      expect(countFinished({ spec: job().spec }, [podOf('a', 'Running', { deleted: true })]).uncounted).toEqual({
        succeeded: [],
        failed: ['a'],
      })
    },
  )

  labTest(
    'keeps the lists as short as is safe',
    {
      scenario:
        'The status has counted 3 successes and lists a, b and c. Pod a still has the finalizer, b has lost it, and c was deleted.',
      rule: 'A uid leaves its list as soon as no later look can count its pod again, and no pod is lost by that.',
      source: 'kubernetes job_controller.go: cleanUncountedPodsWithoutFinalizers',
    },
    () => {
      const status = { succeeded: 3, failed: 1, uncountedTerminatedPods: { succeeded: ['a', 'b', 'c'], failed: ['d'] } }
      const pods = [podOf('a', 'Succeeded'), podOf('b', 'Succeeded', { tracked: false })]
      expect(countFinished(job({}, status), pods)).toEqual({
        succeeded: 5,
        failed: 2,
        uncounted: { succeeded: ['a'], failed: [] },
      })
    },
  )

  labTest(
    'ignores finished pods that are in the numbers already',
    {
      scenario: 'One pod is counted. It is still there, without the finalizer.',
      rule: 'A pod that is in the numbers already is not counted again.',
      source: 'KEP-2307',
    },
    () => {
      const counted = countFinished(job({}, { succeeded: 1 }), [podOf('a', 'Succeeded', { tracked: false })])
      expect(counted).toEqual({ succeeded: 1, failed: 0, uncounted: nothing })
      noteInput('one failure is counted, and its pod is there without the finalizer')
      expect(countFinished(job({}, { failed: 1 }), [podOf('a', 'Failed', { tracked: false })])).toEqual({
        succeeded: 0,
        failed: 1,
        uncounted: nothing,
      })
    },
  )

  labTest(
    'leaves a pod in the list in which it was written down',
    {
      scenario: 'A pod was listed as a failure while it was being deleted. Now it has succeeded after all.',
      rule: 'A uid is in one of the two lists, never in both. What was written down stays.',
      source: 'kubernetes job_controller.go: trackJobStatusAndRemoveFinalizers (uncounted.failed)',
    },
    () => {
      const status = { uncountedTerminatedPods: { succeeded: [], failed: ['a'] } }
      noteInput('a is listed as a failure, and its pod has succeeded')
      expect(countFinished(job({}, status), [podOf('a', 'Succeeded')])).toEqual({
        succeeded: 0,
        failed: 0,
        uncounted: { succeeded: [], failed: ['a'] },
      })
      noteInput('a is listed as a success, its pod has succeeded, and the status has no list of failures')
      expect(
        countFinished(job({}, { uncountedTerminatedPods: { succeeded: ['a'] } }), [podOf('a', 'Succeeded')]).uncounted,
      ).toEqual({ succeeded: ['a'], failed: [] })
    },
  )

  labTest(
    'never loses or repeats a pod, wherever the controller stops',
    {
      scenario:
        'Twenty pods finish at random times. Between any two writes, the controller may stop and start again, and pods without the finalizer may be deleted.',
      rule: 'In the end, the numbers are the numbers of pods that have finished.',
      source: 'KEP-2307',
    },
    ({ seed }) => {
      const random = createRandom(2307)
      seed(random.seed)
      let status: JobStatus = {}
      let pods = Array.from({ length: 20 }, (_, i) => podOf(`p${i}`, 'Running'))
      for (let turn = 0; turn < 2_000; turn++) {
        const i = random.below(Math.max(1, pods.length))
        const one = pods[i]
        const uid = one?.metadata.uid ?? ''
        const { succeeded, failed, uncounted } = countFinished(job({}, status), pods)
        const isListed = [...uncounted.succeeded, ...uncounted.failed].includes(uid)
        const isWritten = JSON.stringify(status.uncountedTerminatedPods ?? {}).includes(`"${uid}"`)
        if (random.chance(0.3)) {
          status = { succeeded, failed, uncountedTerminatedPods: structuredClone(uncounted) as typeof nothing }
        } else if (one?.status?.phase === 'Running') {
          pods = pods.with(i, podOf(uid, Number(uid.slice(1)) % 4 === 0 ? 'Failed' : 'Succeeded'))
        } else if (one?.metadata.finalizers && isListed && isWritten) {
          pods = pods.with(i, podOf(uid, one.status?.phase ?? '', { tracked: false }))
        } else if (one && !one.metadata.finalizers) pods = pods.toSpliced(i, 1)
      }
      expect(pods).toEqual([])
      expect(countFinished(job({}, status), pods)).toEqual({ succeeded: 15, failed: 5, uncounted: nothing })
    },
  )
})

describe('how many pods to run', () => {
  labTest(
    'never more than completions are left',
    {
      scenario: 'A Job wants 5 completions, 3 at a time. 0, 3, 4 and 5 pods have succeeded so far.',
      rule: 'A Job runs `parallelism` pods, but never gets more successes than `completions`. The number is never below 0.',
      source: 'kubernetes job_controller.go: manageJob',
    },
    () => {
      for (const [succeeded, wanted] of [
        [0, 3],
        [3, 2],
        [4, 1],
        [5, 0],
        [6, 0],
      ] as const) {
        for (const active of [0, 2]) {
          noteInput({ completions: 5, parallelism: 3, active, succeeded })
          expect(podsWanted(job({ completions: 5, parallelism: 3 }), active, succeeded)).toBe(wanted)
        }
      }
    },
  )

  labTest(
    'without completions: starts nothing after the first success',
    {
      scenario: 'The pods of a Job without completions share a queue of work.',
      rule: 'The first success says that the queue is empty. The other pods finish what they have.',
      source: 'kubernetes job_controller.go: manageJob',
    },
    () => {
      const queue = job({ parallelism: 4 })
      noteRule('Before the first success, `parallelism` pods should be active.')
      noteInput('parallelism 4, 2 active, none succeeded')
      expect(podsWanted(queue, 2, 0)).toBe(4)
      noteRule('After the first success, nothing starts any more, and the active pods finish what they have.')
      noteInput('parallelism 4, 3 active, 1 succeeded')
      expect(podsWanted(queue, 3, 1)).toBe(3)
      noteInput('parallelism 4, 1 active, 1 succeeded')
      expect(podsWanted(queue, 1, 1)).toBe(1)
      noteInput('parallelism was lowered to 1; 3 active, 1 succeeded')
      expect(podsWanted(job({ parallelism: 1 }), 3, 1)).toBe(3)
    },
  )

  labTest(
    'none if the Job asks for none',
    {
      scenario:
        'A Job has `parallelism: 0`, with and without completions. Another one has `completions: 0`. A third one has no parallelism.',
      rule: '0 is a number, not a missing value. With `parallelism: 0`, users pause a Job. If it is missing, it is 1.',
      source: 'Kubernetes API: JobSpec.parallelism',
    },
    () => {
      expect({
        'parallelism 0, completions 3': podsWanted(job({ parallelism: 0, completions: 3 }), 0, 0),
        'parallelism 0': podsWanted(job({ parallelism: 0 }), 0, 0),
        'completions 0': podsWanted(job({ completions: 0 }), 0, 0),
        'no parallelism': podsWanted({ spec: { template: template(), completions: 3 } }, 0, 0),
      }).toEqual({ 'parallelism 0, completions 3': 0, 'parallelism 0': 0, 'completions 0': 0, 'no parallelism': 1 })
    },
  )

  labTest(
    'none while the Job is suspended',
    {
      scenario: 'A Job with two active pods is suspended.',
      rule: '`suspend: true` means no pods at all.',
      source: 'kubernetes job_controller.go: manageJob; KEP-2232',
    },
    () => {
      noteInput('with completions, and 2 active pods')
      expect(podsWanted(job({ suspend: true, completions: 3, parallelism: 2 }), 2, 0)).toBe(0)
      noteInput('without completions, 2 active pods and 1 success')
      expect(podsWanted(job({ suspend: true, parallelism: 2 }), 2, 1)).toBe(0)
    },
  )
})

describe('the end of a Job', () => {
  const running = { active: 1, succeeded: 0, failed: 0 }

  labTest(
    'fails when more pods have failed than backoffLimit allows',
    {
      scenario: 'A Job has the backoffLimit 2. Two of its pods have failed, then a third.',
      rule: 'backoffLimit is the number of retries. The first try is not one of them.',
      source: 'kubernetes job_controller.go: exceedsBackoffLimit',
    },
    () => {
      const verdict = (failed: number, backoffLimit?: number) => {
        noteInput({ failed, backoffLimit })
        return jobVerdict(job({ backoffLimit }), { ...running, failed }, NOW_MS)
      }
      expect(verdict(2, 2)).toBeUndefined()
      expect(verdict(3, 2)).toBe('BackoffLimitExceeded')
      noteRule('Without backoffLimit, the limit is 6.')
      expect(verdict(6)).toBeUndefined()
      expect(verdict(7)).toBe('BackoffLimitExceeded')
      noteRule('A backoffLimit of 0 is a limit, not a missing value: the first failure ends the Job.')
      expect(verdict(0, 0)).toBeUndefined()
      expect(verdict(1, 0)).toBe('BackoffLimitExceeded')
      noteRule('`suspend` takes away only the deadline.')
      noteInput('a suspended Job with 3 failures and the backoffLimit 2')
      expect(jobVerdict(job({ backoffLimit: 2, suspend: true }), { ...running, failed: 3 }, NOW_MS)).toBe(
        'BackoffLimitExceeded',
      )
    },
  )

  labTest(
    'fails when its time is over, measured from its start',
    {
      scenario:
        'A Job was created an hour ago and may run for 60 seconds. It started 59 seconds ago, then 60. Another one has not started yet, a third is suspended.',
      rule: 'The deadline counts from status.startTime. A suspended Job has no deadline.',
      source: 'kubernetes job_controller.go: pastActiveDeadline',
    },
    () => {
      const verdict = (status: JobStatus, suspend = false) =>
        jobVerdict(job({ activeDeadlineSeconds: 60, suspend }, status), running, NOW_MS)
      noteInput('started 59 s ago')
      expect(verdict({ startTime: ago(59) as never })).toBeUndefined()
      noteInput('started 60 s ago')
      expect(verdict({ startTime: ago(60) as never })).toBe('DeadlineExceeded')
      noteInput('no startTime')
      expect(verdict({})).toBeUndefined()
      noteInput('suspended, and started 600 s ago')
      expect(verdict({ startTime: ago(600) as never }, true)).toBeUndefined()
    },
  )

  labTest(
    'has a deadline even if it is 0 seconds',
    {
      scenario: 'A Job has activeDeadlineSeconds: 0. It started a second ago.',
      rule: 'Only a missing activeDeadlineSeconds means that there is no deadline.',
      source: 'kubernetes job_controller.go: pastActiveDeadline',
    },
    () => {
      const late = job({ activeDeadlineSeconds: 0 }, { startTime: ago(1) as never })
      expect(jobVerdict(late, running, NOW_MS)).toBe('DeadlineExceeded')
      noteInput('no activeDeadlineSeconds, and started an hour ago')
      expect(jobVerdict(job({}, { startTime: ago(3600) as never }), running, NOW_MS)).toBeUndefined()
    },
  )

  labTest(
    'is complete when enough pods have succeeded and none is active',
    {
      scenario: 'A Job wants 3 completions. Another one has no completions, and its pods share a queue.',
      rule: 'A Job is complete when at least `completions` pods have succeeded (1 if it is missing), and no pod is active.',
      source: 'kubernetes job_controller.go: syncJob',
    },
    () => {
      const verdict = (spec: Partial<JobSpec>, active: number, succeeded: number) => {
        noteInput({ ...spec, active, succeeded })
        return jobVerdict(job(spec), { active, succeeded, failed: 0 }, NOW_MS)
      }
      expect(verdict({ completions: 3 }, 1, 3)).toBeUndefined()
      expect(verdict({ completions: 3 }, 0, 2)).toBeUndefined()
      expect(verdict({ completions: 3 }, 0, 3)).toBe('Complete')
      expect(verdict({}, 0, 0)).toBeUndefined()
      expect(verdict({}, 1, 1)).toBeUndefined()
      expect(verdict({}, 0, 1)).toBe('Complete')
      expect(verdict({ completions: 3 }, 0, 4), 'one more than enough').toBe('Complete')
      expect(verdict({ completions: 0 }, 0, 0), 'nothing to do').toBe('Complete')
    },
  )

  labTest(
    'has failed if it failed before it was complete',
    {
      scenario:
        'The last pods of a Job end together: it has enough successes, but also one failure too many. Another Job is complete when its time is over.',
      rule: 'Failures are checked first: the number of failed pods, then the deadline.',
      source: 'kubernetes job_controller.go: syncJob',
    },
    () => {
      const ended = { active: 0, succeeded: 3, failed: 3 }
      const late = { startTime: ago(60) as never }
      const verdict = (spec: Partial<JobSpec>) => jobVerdict(job({ completions: 3, ...spec }, late), ended, NOW_MS)
      expect({
        'too many failures': verdict({ backoffLimit: 2 }),
        'too late': verdict({ activeDeadlineSeconds: 60 }),
        both: verdict({ backoffLimit: 2, activeDeadlineSeconds: 60 }),
      }).toEqual({
        'too many failures': 'BackoffLimitExceeded',
        'too late': 'DeadlineExceeded',
        both: 'BackoffLimitExceeded',
      })
    },
  )
})

describe('one look at a Job', () => {
  /** "create", "delete a", "patch a", "status" */
  const words = (actions: readonly Action[]): string[] =>
    actions.flatMap((action) => {
      if (action.do === 'together') return words(action.writes)
      if (action.do === 'update') return action.subresource ?? 'update'
      return 'name' in action ? `${action.do} ${action.name}` : action.do
    })
  const look = (owner: Stored<Job>, pods: readonly Stored<Pod>[]) =>
    words(reconcileJob({ job: owner, pods, backoffMs: 0, nowMs: NOW_MS }).actions)

  labTest(
    'writes the status before it removes a finalizer',
    {
      scenario: 'One of two pods has succeeded. The Job wants 3 completions, 2 at a time.',
      rule: 'The uid must be in the status before the pod can disappear. Otherwise its success is lost.',
      source: 'kubernetes job_controller.go: flushUncountedAndRemoveFinalizers',
    },
    () => {
      const owner = job({ completions: 3, parallelism: 2 }, { startTime: ago(9) as never, active: 2 })
      const pods = [podOf('a', 'Succeeded'), podOf('b', 'Running')]
      expect(look(owner, pods)).toEqual(['create', 'status', 'patch a'])
    },
  )

  labTest(
    'stops the other pods when the Job has failed',
    {
      scenario: 'A Job without retries has one failed and one running pod.',
      rule: 'A Job that fails deletes its active pods, and ends when they are gone.',
      source: 'kubernetes job_controller.go: deleteActivePods',
    },
    () => {
      const owner = job({ backoffLimit: 0, completions: 2, parallelism: 2 }, { startTime: ago(9) as never, active: 2 })
      const pods = [podOf('a', 'Failed'), podOf('b', 'Running')]
      noteInput({ backoffLimit: 0, pods: 'a (Failed), b (Running)' })
      // The finalizers are removed at the same time, so their order means nothing.
      expect(look(owner, pods).join(', ')).toBeOneOf([
        'delete b, status, patch a, patch b',
        'delete b, status, patch b, patch a',
      ])
    },
  )
})
