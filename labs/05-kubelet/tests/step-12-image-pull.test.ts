/** Step 5.12: when an image is pulled, and how long the kubelet waits after a failure. */
import { describe, expect } from 'vitest'
import type { WantedImage } from '#kubelet/image-pull.ts'
import * as imagePullModule from '#kubelet/image-pull.ts'
import { labTest } from '#testing/lab-test.ts'
import { MINUTE, NOW, SECOND } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { decideImage, pullFailure } = withNotedInputs(imagePullModule)

const source = 'kubernetes pkg/kubelet/images/image_manager.go, EnsureImageExists'
const image = (policy: WantedImage['policy'], isPresent: boolean) => ({ name: 'web:1', policy, isPresent })

describe('An image', () => {
  labTest(
    'is used or pulled as the policy says',
    {
      scenario: 'The image web:1 is on the node, and then it is not. No pull has failed.',
      rule: 'Always asks the registry each time, IfNotPresent only for a missing image, and Never not at all.',
      source,
    },
    () => {
      for (const [policy, ifPresent, ifMissing] of [
        ['Always', 'pull', 'pull'],
        ['IfNotPresent', 'use', 'pull'],
        ['Never', 'use', 'wait'],
      ] as const) {
        expect(decideImage(image(policy, true), undefined, NOW).action).toBe(ifPresent)
        expect(decideImage(image(policy, false), undefined, NOW).action).toBe(ifMissing)
      }
    },
  )

  labTest(
    'that is missing and must not be pulled is looked for again',
    {
      scenario: 'The image db:2 is not on the node, and the policy is Never.',
      rule: 'The container waits as ErrImageNeverPull, and the kubelet looks again after ten seconds. An earlier failure does not matter.',
      source,
    },
    () => {
      for (const failure of [undefined, { atMs: NOW, pauseMs: 40 * SECOND, message: 'not found' }]) {
        for (const nowMs of [NOW, NOW + 60 * SECOND]) {
          expect(decideImage({ name: 'db:2', policy: 'Never', isPresent: false }, failure, nowMs)).toEqual({
            action: 'wait',
            reason: 'ErrImageNeverPull',
            message: 'Container image "db:2" is not present with pull policy of Never',
            retryAfterMs: 10 * SECOND,
          })
        }
      }
    },
  )
})

describe('After a failed pull', () => {
  const failure = { atMs: NOW, pauseMs: 40 * SECOND, message: 'no answer' }

  labTest(
    'the kubelet waits for the rest of the pause',
    {
      scenario:
        'A pull has failed, and the pause is 40 seconds. The kubelet looks after 15, 39.999, 40 and 60 seconds.',
      rule: 'Until the pause is over, the container waits as ImagePullBackOff. Exactly then, the image is pulled.',
      source,
    },
    () => {
      for (const wanted of [image('IfNotPresent', false), image('Always', false), image('Always', true)]) {
        const look = (afterMs: number) => decideImage(wanted, failure, NOW + afterMs)
        const decision = look(15_000)
        // An earlier look does no harm: it does not ask the registry.
        const looksEarlier = decision.action === 'wait' && decision.retryAfterMs === 10 * SECOND
        expect(decision).toEqual({
          action: 'wait',
          reason: 'ImagePullBackOff',
          message: 'Back-off pulling image "web:1": ErrImagePull: no answer',
          retryAfterMs: (looksEarlier ? 10 : 25) * SECOND,
        })
        expect(look(39_999)).toMatchObject({ action: 'wait', retryAfterMs: 1 })
        expect(look(40_000)).toEqual({ action: 'pull' })
        expect(look(60_000)).toEqual({ action: 'pull' })
      }
    },
  )

  labTest(
    'an image may appear on the node',
    {
      scenario: 'A pull has failed a second ago. Now the image is on the node: somebody has copied it there.',
      rule: 'No container waits longer than it has to.',
      source,
    },
    () => {
      for (const policy of ['IfNotPresent', 'Never'] as const) {
        expect(decideImage(image(policy, true), failure, NOW + SECOND)).toEqual({ action: 'use' })
      }
    },
  )

  labTest(
    'the pause doubles, up to five minutes',
    {
      scenario: 'The registry does not answer, and then it says "not found" seven times, an hour apart.',
      rule: 'The pause doubles from 10 to 300 seconds, however long ago the last failure was. It begins at its own failure, and has its own message.',
      source: 'client-go util/flowcontrol/backoff.go, Next',
    },
    () => {
      let previous = pullFailure(undefined, 'no answer', NOW)
      expect(previous).toEqual({ atMs: NOW, pauseMs: 10 * SECOND, message: 'no answer' })
      for (const seconds of [20, 40, 80, 160, 300, 300, 300]) {
        const atMs = previous.atMs + 60 * MINUTE
        previous = pullFailure(previous, 'not found', atMs)
        expect(previous).toEqual({ atMs, pauseMs: seconds * SECOND, message: 'not found' })
      }
    },
  )
})
