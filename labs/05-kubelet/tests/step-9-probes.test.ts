/** Step 5.9 ★: probes. */
import { describe, expect } from 'vitest'
import { initialProbeState, isProbeDue, observeAnswer, type ProbeKind } from '#kubelet/probes.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { NOW, SECOND } from './fixtures.ts'

const WORKER = 'kubernetes pkg/kubelet/prober/worker.go'

/** The result after each answer: "+" is a success, "-" a failure. */
function verdicts(kind: ProbeKind, answers: string, probe = {}): string[] {
  let state = deepFreeze(initialProbeState(kind))
  return [...answers].map((answer) => {
    state = deepFreeze(observeAnswer(state, answer === '+' ? 'success' : 'failure', deepFreeze(probe)))
    return state.result
  })
}

describe('Before the first answer', () => {
  labTest(
    'a container counts as alive and as not ready',
    {
      scenario: 'The container has just started, and no probe has run.',
      rule: 'The container must not be killed, and must not get traffic. Whether it has started is unknown.',
      source: 'kubernetes pkg/kubelet/prober/worker.go, newWorker',
    },
    () => {
      expect(initialProbeState('liveness').result).toBe('success')
      expect(initialProbeState('readiness').result).toBe('failure')
      expect(initialProbeState('startup').result).toBe('unknown')
    },
  )
})

describe('The result of a probe', () => {
  labTest(
    'changes after several equal answers in a row',
    {
      scenario:
        'A liveness probe has the default thresholds. It fails twice, succeeds once, fails three times, and succeeds.',
      rule: 'The result changes to failure after three failures in a row, and to success after one success.',
      source: WORKER,
    },
    () => {
      expect(verdicts('liveness', '--+---+')).toEqual([
        'success',
        'success',
        'success',
        'success',
        'success',
        'failure',
        'success',
      ])
    },
  )

  labTest(
    'depends on the thresholds of the probe',
    {
      scenario: 'A readiness probe has successThreshold 2 and failureThreshold 1.',
      rule: 'When the answer changes, the count begins at one again.',
      source: WORKER,
    },
    () => {
      const probe = { successThreshold: 2, failureThreshold: 1 }
      expect(verdicts('readiness', '++-+-++', probe)).toEqual([
        'failure',
        'success',
        'failure',
        'failure',
        'failure',
        'failure',
        'success',
      ])
    },
  )

  labTest(
    'may be different from the last answer',
    {
      scenario: 'A probe has failed once. Now it fails again, and the threshold is three.',
      rule: 'lastAnswer and inARow change with every answer. result changes only when the threshold is reached.',
      source: WORKER,
    },
    () => {
      const state = { result: 'success', lastAnswer: 'failure', inARow: 1 } as const
      expect(observeAnswer(state, 'failure', {})).toEqual({ result: 'success', lastAnswer: 'failure', inARow: 2 })
      expect(observeAnswer(state, 'success', {})).toEqual({ result: 'success', lastAnswer: 'success', inARow: 1 })
    },
  )

  labTest(
    'is unknown at first for a startup probe',
    {
      scenario: 'One startup probe fails twice and then succeeds. Another one fails three times.',
      rule: 'While the result is unknown, the container is not killed, and has not started yet.',
      source: WORKER,
    },
    () => {
      expect(verdicts('startup', '--+')).toEqual(['unknown', 'unknown', 'success'])
      expect(verdicts('startup', '---')).toEqual(['unknown', 'unknown', 'failure'])
    },
  )
})

describe('A probe', () => {
  labTest(
    'does not run before its initial delay has passed',
    {
      scenario: 'initialDelaySeconds is 5. The container started 4 or 5 seconds ago.',
      rule: 'The delay counts from the start of the container.',
      source: WORKER,
    },
    () => {
      const container = { startedAtMs: NOW, hasStarted: true }
      expect({
        'delay 5 s, after 4 s': isProbeDue('liveness', { initialDelaySeconds: 5 }, container, NOW + 4 * SECOND),
        'delay 5 s, after 5 s': isProbeDue('liveness', { initialDelaySeconds: 5 }, container, NOW + 5 * SECOND),
        'no delay, at once': isProbeDue('readiness', {}, container, NOW),
      }).toEqual({ 'delay 5 s, after 4 s': false, 'delay 5 s, after 5 s': true, 'no delay, at once': true })
    },
  )

  labTest(
    'waits for the startup probe',
    {
      scenario: 'A container has all three probes, and starts slowly.',
      rule: 'Until the startup probe has succeeded, only it runs. After that, only the others run.',
      source: WORKER,
    },
    () => {
      const due = (kind: ProbeKind, hasStarted: boolean) => isProbeDue(kind, {}, { startedAtMs: NOW, hasStarted }, NOW)
      expect([due('startup', false), due('liveness', false), due('readiness', false)]).toEqual([true, false, false])
      expect([due('startup', true), due('liveness', true), due('readiness', true)]).toEqual([false, true, true])
    },
  )
})
