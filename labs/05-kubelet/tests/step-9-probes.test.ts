/** Step 5.9 ★: probes. */
import { describe, expect } from 'vitest'
import type { ProbeKind } from '#kubelet/probes.ts'
import * as probesModule from '#kubelet/probes.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { NOW, SECOND } from './fixtures.ts'
import { inShort, withNotedInputs } from './noted-inputs.ts'

const { initialProbeState, isProbeDue, observeAnswer } = withNotedInputs(probesModule)

const WORKER = 'kubernetes pkg/kubelet/prober/worker.go'
const KINDS = ['startup', 'liveness', 'readiness'] as const

/** How the kubelet treats a result that is still `unknown`: it does not kill the container, and sends it no traffic. */
const UNKNOWN_COUNTS_AS = { liveness: 'success', readiness: 'failure', startup: 'unknown' } as const

/** The result after each answer: "+" is a success, "-" a failure. */
function verdicts(kind: ProbeKind, answers: string, probe = {}): string[] {
  let state = initialProbeState(kind)
  let isStillUnknown = state.result === 'unknown'
  const results = [...answers].map((answer) => {
    state = observeAnswer(state, answer === '+' ? 'success' : 'failure', probe)
    isStillUnknown &&= state.result === 'unknown'
    return isStillUnknown ? UNKNOWN_COUNTS_AS[kind] : state.result
  })
  noteInput(`a ${kind} probe ${inShort(probe)}, with the answers ${answers} (+ is a success)`)
  return results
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
      for (const kind of KINDS) {
        const { result } = initialProbeState(kind)
        if (result !== 'unknown') expect(result).toBe(UNKNOWN_COUNTS_AS[kind])
      }
      noteRule('Before the first answer, there is no last answer, and it has come 0 times.')
      for (const kind of KINDS) {
        const { lastAnswer, inARow } = initialProbeState(kind)
        expect({ lastAnswer, inARow }).toEqual({ lastAnswer: undefined, inARow: 0 })
      }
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
      rule: 'The result changes when its threshold of equal answers in a row is reached. When the answer changes, the count begins at one again.',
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
      noteRule('Each threshold has its own default: 1 for successes, and 3 for failures.')
      expect(verdicts('readiness', '+--', { failureThreshold: 2 })).toEqual(['success', 'success', 'failure'])
      expect(verdicts('liveness', '---', { successThreshold: 1 })).toEqual(['success', 'success', 'failure'])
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
      noteRule('inARow says how many times in a row the last answer has come, also at the threshold and beyond it.')
      const failed = { result: 'failure', lastAnswer: 'failure' } as const
      expect(observeAnswer({ ...state, inARow: 2 }, 'failure', {})).toEqual({ ...failed, inARow: 3 })
      expect(observeAnswer({ ...failed, inARow: 3 }, 'failure', {})).toEqual({ ...failed, inARow: 4 })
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
      scenario: 'A probe has an initialDelaySeconds of 5, or none. Its container has just started.',
      rule: 'Each kind of probe waits for its delay, which counts from the start of the container. Exactly then, it runs.',
      source: WORKER,
    },
    () => {
      for (const kind of KINDS) {
        const container = { startedAtMs: NOW, hasStarted: kind !== 'startup' }
        expect(isProbeDue(kind, { initialDelaySeconds: 5 }, container, NOW + 5 * SECOND - 1)).toBe(false)
        expect(isProbeDue(kind, { initialDelaySeconds: 5 }, container, NOW + 5 * SECOND)).toBe(true)
        expect(isProbeDue(kind, {}, container, NOW)).toBe(true)
      }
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
      for (const kind of KINDS) {
        expect(due(kind, false)).toBe(kind === 'startup')
        expect(due(kind, true)).toBe(kind !== 'startup')
      }
    },
  )
})
