/** Step 5.4: the delay before a container that keeps crashing starts again. */
import { describe, expect } from 'vitest'
import { Backoff, decideStart } from '#kubelet/backoff.ts'
import { combinations } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
import { MINUTE, NOW, SECOND } from './fixtures.ts'

const BACKOFF = 'client-go util/flowcontrol/backoff.go'
const DO_BACKOFF = 'kubernetes kuberuntime_manager.go, doBackOff'

const main = deepFreeze({
  podName: 'web',
  podNamespace: 'default',
  podUid: 'uid-1',
  containerName: 'main',
  containerHash: 'h1',
})

const SIDE = deepFreeze({ ...main, containerName: 'side' })
const OF_OTHER_POD = deepFreeze({ ...main, podUid: 'uid-2' })

describe('The delay', () => {
  labTest(
    'doubles from ten seconds to five minutes',
    {
      scenario: 'A container crashes ten times, each time a minute after its start.',
      rule: 'The delays are 10, 20, 40, 80 and 160 seconds, then always 300.',
      source: BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      noteInput('ten calls of next, a minute apart. After each one, pauseMs in seconds')
      const pauses = Array.from({ length: 10 }, (_, restart) => {
        backoff.next('key', NOW + restart * MINUTE, NOW + restart * MINUTE)
        return backoff.pauseMs('key') / SECOND
      })
      expect(pauses).toEqual([10, 20, 40, 80, 160, 300, 300, 300, 300, 300])
    },
  )

  labTest(
    'counts from the failure',
    {
      scenario: 'A container fails, and the kubelet asks some time later. At first, the delay is 10 seconds.',
      rule: 'The delay begins with the failure. When it is over, nothing is left of it.',
      source: BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      backoff.next('key', NOW, NOW)
      noteInput('4 seconds have passed since the failure.')
      expect(backoff.remainingMs('key', NOW, NOW + 4 * SECOND)).toBe(6 * SECOND)
      noteInput('60 seconds have passed since the failure.')
      expect(backoff.remainingMs('key', NOW, NOW + 60 * SECOND)).toBe(0)
      for (let restart = 0; restart < 6; restart++) backoff.next('key', NOW, NOW)
      noteInput('The delay has grown to 300 seconds. One second has passed since the failure.')
      expect(backoff.remainingMs('key', NOW, NOW + SECOND)).toBe(299 * SECOND)
    },
  )

  labTest(
    'does not exist for a key that never failed',
    {
      scenario: 'A container has crashed for the first time.',
      rule: 'A key without a delay does not wait.',
      source: BACKOFF,
    },
    () => {
      noteInput('a new Backoff')
      expect(new Backoff().remainingMs('key', NOW, NOW)).toBe(0)
    },
  )

  labTest(
    'belongs to one key',
    {
      scenario: 'Another container has failed. This one has not.',
      rule: 'Each key has its own delay.',
      source: BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      backoff.next('other', NOW, NOW)
      noteInput('next for "other", then remainingMs for "key"')
      expect(backoff.remainingMs('key', NOW, NOW)).toBe(0)
    },
  )

  labTest(
    'is reset after a run of more than ten minutes',
    {
      scenario: 'The delay is 40 seconds. The container starts, runs for ten minutes and a millisecond, and fails.',
      rule: 'After a run of more than FORGIVEN_AFTER_MS, old crashes do not count: the container starts again at once.',
      source: BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      for (const seconds of [0, 10, 30]) backoff.next('key', NOW + seconds * SECOND, NOW + seconds * SECOND)
      noteInput('restarts at 0, 10 and 30 s, and a crash at 630.001 s')
      expect(backoff.pauseMs('key')).toBe(40 * SECOND)
      const failedMs = NOW + 30 * SECOND + 10 * MINUTE + 1
      expect(backoff.remainingMs('key', failedMs, failedMs), 'remainingMs').toBe(0)
      noteRule('`remainingMs` only answers, and changes nothing.')
      expect(backoff.pauseMs('key'), 'the delay after remainingMs').toBe(40 * SECOND)
      noteRule('After such a run, the delays begin again with FIRST_BACKOFF_MS.')
      noteInput('restarts at 0, 10 and 30 s, and a crash and a restart at 630.001 s')
      backoff.next('key', failedMs, failedMs)
      expect(backoff.pauseMs('key'), 'the next delay, in ms').toBe(10 * SECOND)
    },
  )

  labTest(
    'is not reset after nine minutes, nor after exactly ten',
    {
      scenario: 'The delay is 10 seconds. The container starts, runs for nine or for exactly ten minutes, and fails.',
      rule: 'The run must be longer than FORGIVEN_AFTER_MS.',
      source: BACKOFF,
    },
    () => {
      const delaysAfter = (minutes: number) => {
        const backoff = new Backoff()
        backoff.next('key', NOW, NOW)
        const failedMs = NOW + minutes * MINUTE
        const nowSeconds = backoff.remainingMs('key', failedMs, failedMs) / SECOND
        backoff.next('key', failedMs, failedMs)
        return { now: nowSeconds, next: backoff.pauseMs('key') / SECOND }
      }
      for (const minutes of [9, 10]) {
        noteInput(`a run of ${minutes} minutes`)
        expect(delaysAfter(minutes), 'the delays in seconds').toEqual({ now: 10, next: 20 })
      }
    },
  )
})

describe('A run of nine and a half minutes', () => {
  /** The delay is 80 s, and the container starts at `NOW`. It runs for nine and a half minutes, then crashes. */
  const crashedInTime = () => {
    const backoff = new Backoff()
    for (const agoMs of [70, 60, 40, 0].map((seconds) => seconds * SECOND))
      backoff.next('key', NOW - agoMs, NOW - agoMs)
    return { backoff, failedMs: NOW + 9.5 * MINUTE }
  }

  labTest(
    'does not shorten the wait',
    {
      scenario:
        'The delay is 80 seconds. The container runs for nine and a half minutes and crashes. 40 seconds later, the kubelet syncs the pod.',
      rule: 'Old crashes stop counting only when the container has run for more than ten minutes. This one has not.',
      source: BACKOFF,
    },
    () => {
      const { backoff, failedMs } = crashedInTime()
      noteInput('a restart at 0 s, a crash at 570 s, and remainingMs at 610 s')
      const lookMs = failedMs + 40 * SECOND
      expect({ 'still to wait, in ms': backoff.remainingMs('key', failedMs, lookMs) }).toEqual({
        'still to wait, in ms': 40 * SECOND,
      })
    },
  )

  labTest(
    'does not reset the next delay',
    {
      scenario:
        'The delay is 80 seconds. The container runs for nine and a half minutes, crashes, waits, and starts again.',
      rule: 'Old crashes stop counting only when the container has run for more than ten minutes. This one has not.',
      source: BACKOFF,
    },
    () => {
      const { backoff, failedMs } = crashedInTime()
      noteInput('a restart at 0 s, a crash at 570 s, and a restart at 650 s')
      backoff.next('key', failedMs, failedMs + 80 * SECOND)
      expect({ 'next delay, in ms': backoff.pauseMs('key') }).toEqual({ 'next delay, in ms': 160 * SECOND })
    },
  )

  labTest(
    'does not reset the delay after a long wait',
    {
      scenario:
        'A container waits for 80 seconds, and starts again, which sets the delay to 160 seconds. It runs for nine and a half minutes, and crashes.',
      rule: 'Old crashes stop counting only when the container has run for more than ten minutes. This one has not.',
      source: BACKOFF,
    },
    () => {
      const { backoff, failedMs } = crashedInTime()
      noteInput('a crash at 570 s, a restart at 650 s, and a crash at 1220 s')
      const restartMs = failedMs + 80 * SECOND
      backoff.next('key', failedMs, restartMs)
      const failedAgainMs = restartMs + 9.5 * MINUTE
      expect(backoff.remainingMs('key', failedAgainMs, failedAgainMs), 'still to wait, in ms').toBe(160 * SECOND)
    },
  )
})

describe('A start', () => {
  labTest(
    'of a new container does not wait',
    {
      scenario: 'A pod is new, and its container has never run.',
      rule: 'The first start does not wait.',
      source: DO_BACKOFF,
    },
    () => {
      noteInput('lastFinishedMs is undefined')
      expect(decideStart(new Backoff(), main, undefined, NOW)).toEqual({ start: true })
    },
  )

  labTest(
    'waits from the second restart on',
    {
      scenario: 'A container starts, and crashes twice.',
      rule: 'The first start and the first restart do not wait. The second restart does.',
      source: DO_BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      const start = (lastFinishedMs: number | undefined, nowMs: number) =>
        decideStart(backoff, main, lastFinishedMs, nowMs).start
      noteInput('a start at 0 s, and crashes at 1 s and 2 s')
      expect({
        'first start': start(undefined, NOW),
        'first restart': start(NOW + SECOND, NOW + SECOND),
        'second restart': start(NOW + 2 * SECOND, NOW + 2 * SECOND),
      }).toEqual({ 'first start': true, 'first restart': true, 'second restart': false })
      noteRule('A container that never ran does not wait, even if its key has a delay.')
      noteInput('lastFinishedMs is undefined, after two crashes with the same identity')
      expect(start(undefined, NOW + 2 * SECOND)).toBe(true)
      noteRule('Only undefined means that a container never ran. The time 0 is a time, too.')
      noteInput('two restarts, each with lastFinishedMs 0 and nowMs 0')
      const early = new Backoff()
      decideStart(early, main, 0, 0)
      expect(decideStart(early, main, 0, 0).start, 'the second restart').toBe(false)
    },
  )

  labTest(
    'says why it has to wait, and for how long',
    {
      scenario: 'A container has crashed for the second time. Three seconds later, the kubelet wants to start it.',
      rule: 'The message has the whole delay, the container and the pod. retryAfterMs is the rest of the delay.',
      source: DO_BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      decideStart(backoff, main, NOW, NOW)
      noteInput('The delay is 10 seconds, and the crash was 3 seconds ago.')
      expect(decideStart(backoff, main, NOW + SECOND, NOW + 4 * SECOND)).toEqual({
        start: false,
        reason: 'CrashLoopBackOff',
        message: 'back-off 10s restarting failed container=main pod=web_default(uid-1)',
        retryAfterMs: 7 * SECOND,
      })
    },
  )

  labTest(
    'comes on time, however often the kubelet asks',
    {
      scenario: 'While the container waits, the kubelet syncs the pod every second.',
      rule: 'The second restart waits for 10 seconds, however often the kubelet asks.',
      source: DO_BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      decideStart(backoff, main, NOW, NOW)
      for (const waitedMs of [SECOND, 2 * SECOND, 10 * SECOND - 1]) {
        noteInput(`The delay is 10 seconds, and the crash was ${waitedMs} ms ago.`)
        expect(decideStart(backoff, main, NOW, NOW + waitedMs)).toMatchObject({ retryAfterMs: 10 * SECOND - waitedMs })
      }
      noteRule('When nothing is left of the delay, the container starts, and the next delay is twice as long.')
      noteInput('The delay of 10 seconds is over. The container crashes again, and a second passes.')
      expect(decideStart(backoff, main, NOW, NOW + 10 * SECOND)).toEqual({ start: true })
      expect(decideStart(backoff, main, NOW + 10 * SECOND, NOW + 11 * SECOND)).toMatchObject({
        retryAfterMs: 19 * SECOND,
      })
    },
  )

  labTest(
    'waits longer after each run that is too short',
    {
      scenario:
        'A container runs for nine and a half minutes each time. The kubelet starts it again a minute after each crash.',
      rule: 'No run has lasted for more than ten minutes, so the delay keeps doubling. The message has it as `formatDuration` writes it.',
      source: DO_BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      let crashMs = NOW
      for (const delay of ['10s', '20s', '40s', '1m20s']) {
        noteInput(`the restart that sets the delay to ${delay}`)
        expect(decideStart(backoff, main, crashMs, crashMs + MINUTE)).toEqual({ start: true })
        crashMs += MINUTE + 9.5 * MINUTE
        expect(decideStart(backoff, main, crashMs, crashMs)).toMatchObject({
          message: `back-off ${delay} restarting failed container=main pod=web_default(uid-1)`,
        })
      }
    },
  )

  labTest(
    'does not wait for the crashes of others',
    {
      scenario: 'A container is in a crash loop. Other containers crash for the first time.',
      rule: 'No container waits for the crashes of another one, or for those of its old spec.',
      source: DO_BACKOFF,
    },
    () => {
      const backoff = new Backoff()
      decideStart(backoff, main, NOW, NOW)
      noteInput('main of the pod uid-1 has a delay. The others differ in containerHash, containerName or podUid.')
      const start = (changes: object) => decideStart(backoff, { ...main, ...changes }, NOW, NOW).start
      expect({
        'the same again': start({}),
        'another spec': start({ containerHash: 'h2' }),
        'another container': start({ containerName: 'side' }),
        'another pod': start({ podUid: 'uid-2' }),
      }).toEqual({ 'the same again': false, 'another spec': true, 'another container': true, 'another pod': true })
      noteInput('the container mainh with the hash 1, after main with the hash h1')
      expect(start({ containerName: 'mainh', containerHash: '1' })).toBe(true)
      noteRule('When the kubelet forgets a pod, nothing of that pod is left. Other pods keep their delays.')
      noteInput('forget("uid-1/"), and then a crash in each pod')
      backoff.forget('uid-1/')
      expect({ 'uid-1 starts': start({}), 'uid-2 starts': start({ podUid: 'uid-2' }) }).toEqual({
        'uid-1 starts': true,
        'uid-2 starts': false,
      })
    },
  )

  labTest(
    'leaves the delays of other containers alone',
    {
      scenario:
        'The container main has a delay of 10 seconds, and crashed 5 seconds ago. Another container starts, crashes, and starts again.',
      rule: 'Each container has its own delay, also within one pod.',
      source: DO_BACKOFF,
    },
    () => {
      for (const { difference, runSeconds } of combinations({
        difference: [{ containerName: 'side' }, { podUid: 'uid-2' }],
        runSeconds: [0, 599],
      })) {
        const crashMs = NOW + runSeconds * SECOND
        const nowMs = crashMs + 5 * SECOND
        const backoff = new Backoff()
        decideStart(backoff, main, NOW, NOW)
        for (const lastFinishedMs of [undefined, nowMs]) {
          noteInput({
            'main ran for': `${runSeconds} s`,
            other: difference,
            'its start': lastFinishedMs ? 'second' : 'first',
          })
          decideStart(backoff, { ...main, ...difference }, lastFinishedMs, nowMs)
          expect(decideStart(backoff, main, crashMs, nowMs), 'main').toMatchObject({ retryAfterMs: 5 * SECOND })
        }
      }
    },
  )
})

labTest(
  'After any sequence of short and long runs, each restart comes exactly on time',
  {
    scenario:
      'Containers of two pods crash again and again. The kubelet asks during each delay, and at its end or later.',
    rule: 'The delays are 0, 10, 20, 40, 80, 160 and then 300 seconds. They begin again after a run of more than ten minutes.',
    source: DO_BACKOFF,
  },
  (context) =>
    checkSequences(context, {
      count: 30,
      length: 20,
      draw: (random) => ({
        container: random.pick([main, main, main, main, SIDE, OF_OTHER_POD]),
        isPodGone: random.chance(0.05),
        runSeconds: random.pick([1, 1, 60, 400, 599, 601]),
        lateSeconds: random.pick([0, 0, 0, 0, 30, 700]),
      }),
      play(runs, tell) {
        const backoff = new Backoff()
        const running = new Map<typeof main, { startMs: number; restarts: number }>()
        let nowMs = NOW
        for (const { container, isPodGone, runSeconds, lateSeconds } of runs) {
          const { podUid, containerName } = container
          if (isPodGone) {
            tell(`forget ${podUid}/`)
            backoff.forget(`${podUid}/`)
            for (const each of running.keys()) if (each.podUid === podUid) running.delete(each)
            continue
          }
          if (!running.has(container)) {
            tell(`${containerName} of ${podUid} starts`)
            expectEqual(decideStart(backoff, container, undefined, nowMs).start, true, 'the first start')
          }
          const before = running.get(container) ?? { startMs: nowMs, restarts: 0 }
          const crashMs = nowMs + runSeconds * SECOND
          const ranSeconds = (crashMs - before.startMs) / SECOND
          tell(`${containerName} of ${podUid} crashes after a run of ${ranSeconds} s`)
          const restarts = ranSeconds > 600 ? 0 : before.restarts
          const startsAfter = (seconds: number) =>
            decideStart(backoff, container, crashMs, crashMs + seconds * SECOND).start
          const delay = [0, 10, 20, 40, 80, 160][restarts] ?? 300
          if (delay > 0) expectEqual(startsAfter(delay - 1), false, `start, ${delay - 1} s after the last crash`)
          const waited = delay + lateSeconds
          expectEqual(startsAfter(waited), true, `start, ${waited} s after the last crash`)
          tell(`it restarts ${waited} s later`)
          nowMs = crashMs + waited * SECOND
          running.set(container, { startMs: nowMs, restarts: restarts + 1 })
        }
      },
    }),
)
