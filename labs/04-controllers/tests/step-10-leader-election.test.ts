/** Step 4.10 ★: leader election. */
import { describe, expect } from 'vitest'
import type { Observation } from '#controllers/leader-election/election.ts'
import * as electionModule from '#controllers/leader-election/election.ts'
import type { Lease, Stored } from '#kit/api/objects.ts'
import { createRandom } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { NOW_MS, stored } from './support/objects.ts'

const { electionStep, observe, released } = withFrozenInputs(electionModule)

const me = { identity: 'me', namespace: 'kube-system', name: 'kube-controller-manager' }
const NOW_MICRO = '2026-01-01T12:00:00.000000Z'
const ACQUIRED = '2026-01-01T11:00:00.000000Z'
const RENEWED = '2026-01-01T11:59:58.000000Z'
const lease = (spec: NonNullable<Lease['spec']>, resourceVersion = '7') =>
  stored(
    'Lease',
    me.name,
    { spec },
    { namespace: 'kube-system', resourceVersion, labels: { team: 'platform' } },
  ) as Stored<Lease>
const held = (holderIdentity: string, resourceVersion?: string) =>
  lease(
    { holderIdentity, leaseDurationSeconds: 15, acquireTime: ACQUIRED, renewTime: RENEWED, leaseTransitions: 3 },
    resourceVersion,
  )
/** An update names the Lease, and the version that was read. */
const OBSERVED = { namespace: me.namespace, name: me.name, resourceVersion: '7' }
const step = (of: Stored<Lease> | undefined, sinceMs = NOW_MS) => electionStep(me, { lease: of, sinceMs }, NOW_MS)

describe('observing the Lease', () => {
  labTest(
    'keeps the time while the Lease does not change',
    {
      scenario: 'The Lease is read at 0, 5 and 9 s. At 9 s it has been renewed, and has another resourceVersion.',
      rule: 'sinceMs is the first moment at which the candidate could know of the last write, whatever clock the holder has.',
      source: 'client-go leaderelection.go: observedTime',
    },
    () => {
      const first = observe(undefined, held('other', '7'), 0)
      noteInput('the first look, at 0 s')
      expect(first.sinceMs).toBe(0)
      noteInput('the same resourceVersion at 5 s')
      expect(observe(first, held('other', '7'), 5_000).sinceMs).toBe(0)
      noteInput('another resourceVersion at 9 s')
      const renewed = lease({ ...held('other').spec, renewTime: NOW_MICRO }, '8')
      expect(observe(first, renewed, 9_000)).toEqual({ lease: renewed, sinceMs: 9_000 })
      noteInput('the first look, at 4 s, finds no Lease')
      expect(observe(undefined, undefined, 4_000)).toEqual({ lease: undefined, sinceMs: 4_000 })
      const none = { lease: undefined, sinceMs: 4_000 }
      noteInput('no Lease at 4 s, and still none at 6 s')
      expect(observe(none, undefined, 6_000)).toEqual({ lease: undefined, sinceMs: expect.toBeOneOf([4_000, 6_000]) })
      noteInput('no Lease at 4 s, and one at 6 s')
      expect(observe(none, held('other'), 6_000)).toEqual({ lease: held('other'), sinceMs: 6_000 })
      noteInput('a Lease at 0 s, and none at 6 s')
      expect(observe(first, undefined, 6_000)).toEqual({ lease: undefined, sinceMs: 6_000 })
    },
  )
})

describe('what a candidate does', () => {
  labTest(
    'without a Lease: creates it',
    {
      scenario: 'There is no Lease yet.',
      rule: 'The new Lease has the name and namespace from the candidate, and all five fields of the spec.',
      source: 'client-go leaderelection.go: tryAcquireOrRenew, 1',
    },
    () =>
      expect(step(undefined)).toMatchObject({
        do: 'create',
        lease: {
          metadata: { namespace: 'kube-system', name: 'kube-controller-manager' },
          spec: {
            holderIdentity: 'me',
            leaseDurationSeconds: 15,
            acquireTime: NOW_MICRO,
            renewTime: NOW_MICRO,
            // The creation may count as a transition, or not.
            leaseTransitions: expect.toBeOneOf([0, 1]),
          },
        },
      }),
  )

  labTest(
    'with its own Lease: renews it',
    {
      scenario: 'The holder of the Lease is this candidate.',
      rule: 'Only renewTime changes. The update has the resourceVersion that was read.',
      source: 'client-go leaderelection.go: tryAcquireOrRenew, 3',
    },
    () => {
      const renewal = step(held('me'))
      expect(renewal).toMatchObject({
        do: 'update',
        lease: {
          metadata: OBSERVED,
          spec: {
            holderIdentity: 'me',
            leaseDurationSeconds: 15,
            acquireTime: ACQUIRED,
            renewTime: NOW_MICRO,
            leaseTransitions: 3,
          },
        },
      })
      noteInput('its own Lease has not changed for a minute')
      expect(step(held('me'), NOW_MS - 60_000)).toEqual(renewal)
    },
  )

  labTest(
    'with the Lease of another candidate: waits until it has ended, by its own clock',
    {
      scenario:
        'The Lease of another candidate lasts 15 s. It has not changed for 14.999 s, and then for 15 s. In the last case, its renewTime comes from a wrong clock.',
      rule: 'Another holder is left alone until it has been silent for the duration of its Lease, and no longer.',
      source: 'client-go leaderelection.go: tryAcquireOrRenew, 2',
    },
    () => {
      noteInput('unchanged for 14.999 s')
      expect(step(held('other'), NOW_MS - 14_999)).toEqual({ do: 'wait' })
      noteInput('unchanged for 15 s')
      expect(step(held('other'), NOW_MS - 15_000).do).toBe('update')
      noteRule(
        'A candidate that takes a Lease writes its name and both times, and counts one more transition. The update has the resourceVersion that was read.',
      )
      expect(step(held('other'), NOW_MS - 15_000)).toMatchObject({
        do: 'update',
        lease: {
          metadata: OBSERVED,
          spec: { holderIdentity: 'me', acquireTime: NOW_MICRO, renewTime: NOW_MICRO, leaseTransitions: 4 },
        },
      })
      noteRule('A living holder keeps its Lease, however wrong its clock is.')
      noteInput('unchanged for 1 s, with a renewTime in 2020')
      const fast = lease({
        holderIdentity: 'other',
        leaseDurationSeconds: 15,
        renewTime: '2020-01-01T00:00:00.000000Z',
      })
      expect(step(fast, NOW_MS - 1_000)).toEqual({ do: 'wait' })
      noteRule('A missing leaseTransitions counts as 0.')
      noteInput('unchanged for 15 s, without leaseTransitions')
      expect(step(fast, NOW_MS - 15_000), 'the first to take it').toMatchObject({
        lease: { spec: { leaseTransitions: 1 } },
      })
    },
  )

  labTest(
    'waits as long as the Lease says',
    {
      scenario: 'The leaseDurationSeconds of the Lease is 60. It has not changed for 59 s, and then for 60 s.',
      rule: 'The duration in the Lease counts, not our own. Its holder may have other settings.',
      source: 'client-go leaderelection.go: isLeaseValid',
    },
    () => {
      const long = lease({ holderIdentity: 'other', leaseDurationSeconds: 60 })
      expect({ 'after 59 s': step(long, NOW_MS - 59_000).do, 'after 60 s': step(long, NOW_MS - 60_000).do }).toEqual({
        'after 59 s': 'wait',
        'after 60 s': 'update',
      })
      noteInput('a Lease of 5 s, unchanged for 5 s')
      expect(step(lease({ holderIdentity: 'other', leaseDurationSeconds: 5 }), NOW_MS - 5_000).do).toBe('update')
      noteRule('A candidate that takes a Lease writes its own duration into it (LEASE_DURATION_MS, in seconds).')
      noteInput('a Lease of 60 s, unchanged for 60 s')
      expect(step(long, NOW_MS - 60_000)).toMatchObject({ lease: { spec: { leaseDurationSeconds: 15 } } })
    },
  )

  labTest(
    'with a Lease without holder: takes it',
    {
      scenario: 'The former leader has just released the Lease.',
      rule: 'If holderIdentity is empty, the Lease is taken at once. That counts as a transition, too.',
      source: 'client-go leaderelection.go: release',
    },
    () => {
      expect(step(held(''))).toMatchObject({
        do: 'update',
        lease: { spec: { holderIdentity: 'me', leaseTransitions: 4 } },
      })
    },
  )

  labTest(
    'when it stops: releases the Lease',
    {
      scenario: 'The leader stops by itself.',
      rule: 'The Lease has no holder and a duration of one second. Both times are now. leaseTransitions and the resourceVersion stay.',
      source: 'client-go leaderelection.go: release (ReleaseOnCancel)',
    },
    () => {
      const free = released(held('me'), NOW_MS)
      expect(free.metadata).toMatchObject(OBSERVED)
      expect(free.spec).toEqual({
        holderIdentity: '',
        leaseDurationSeconds: 1,
        leaseTransitions: 3,
        acquireTime: NOW_MICRO,
        renewTime: NOW_MICRO,
      })
    },
  )
})

labTest(
  'there are never two leaders, even if candidates hang and have wrong clocks',
  {
    scenario:
      'The clocks of three candidates show different hours. Each candidate tries every 2 s. At random, one hangs for up to 40 s, or releases the Lease. A leader works for 10 s after its last renewal.',
    rule: 'At any time, at most one candidate works as the leader. And while any candidate is alive, there is a new leader within 40 s.',
    source: 'client-go leaderelection.go: LeaseDuration > RenewDeadline > RetryPeriod',
  },
  ({ seed }) => {
    for (let round = 1; round <= 30; round++) {
      seed(round)
      const random = createRandom(round)
      let onServer: Stored<Lease> | undefined
      let version = 0
      const candidates = ['a', 'b', 'c'].map((identity, index) => ({
        identity,
        skewMs: (index - 1) * 7_200_000,
        observation: undefined as Observation | undefined,
        leadsUntilMs: Number.NEGATIVE_INFINITY,
        nextLookMs: random.below(2_000),
      }))
      let leaderlessMs = 0
      for (let nowMs = 0; nowMs < 300_000; nowMs += 500) {
        for (const one of candidates.filter(({ nextLookMs }) => nextLookMs <= nowMs)) {
          const localMs = NOW_MS + nowMs + one.skewMs
          one.nextLookMs = nowMs + (random.chance(0.03) ? random.below(40_000) : 2_000)
          one.observation = observe(one.observation, onServer, localMs)
          if (nowMs < one.leadsUntilMs && random.chance(0.02) && one.observation.lease) {
            onServer = {
              ...released(one.observation.lease, localMs),
              metadata: { ...onServer!.metadata, resourceVersion: String(++version) },
            }
            one.leadsUntilMs = Number.NEGATIVE_INFINITY
            one.nextLookMs = nowMs + 5_000
            continue
          }
          const next = electionStep({ ...me, identity: one.identity }, one.observation, localMs)
          if (next.do === 'wait') one.leadsUntilMs = Number.NEGATIVE_INFINITY
          else if (
            next.do === 'create'
              ? !onServer
              : next.lease.metadata?.resourceVersion === onServer?.metadata.resourceVersion
          ) {
            const metadata = { ...stored('Lease', me.name, {}).metadata, resourceVersion: String(++version) }
            onServer = { ...next.lease, metadata }
            one.observation = observe(one.observation, onServer, localMs)
            one.leadsUntilMs = nowMs + 10_000
          }
        }
        const leading = candidates.filter(({ leadsUntilMs }) => nowMs < leadsUntilMs).map(({ identity }) => identity)
        if (leading.length > 1) expect(leading, `leaders at ${nowMs} ms`).toHaveLength(1)
        const awake = candidates.some(({ nextLookMs }) => nextLookMs <= nowMs + 2_500)
        leaderlessMs = leading.length > 0 || !awake ? 0 : leaderlessMs + 500
        if (leaderlessMs >= 40_000) expect(leading, `leaders at ${nowMs} ms, after a long time without`).toHaveLength(1)
      }
    }
  },
)
