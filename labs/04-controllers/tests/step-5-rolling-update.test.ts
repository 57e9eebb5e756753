/** Step 4.5: a rolling update within its limits, scaling during the update, old revisions, and the condition Progressing. */
import { describe, expect } from 'vitest'
import * as fencepostsModule from '#controllers/deployment/fenceposts.ts'
import * as historyModule from '#controllers/deployment/history.ts'
import * as proportionsModule from '#controllers/deployment/proportions.ts'
import * as rollingUpdateModule from '#controllers/deployment/rolling-update.ts'
import * as statusModule from '#controllers/deployment/status.ts'
import { reconcileDeployment } from '#controllers/given/deployment/reconcile.ts'
import type { Deployment, DeploymentStatus, ReplicaSet, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, controlledBy, deployment, NOW_MS, replicaSet, template } from './support/objects.ts'

const { resolveFenceposts } = withFrozenInputs(fencepostsModule)
const { obsoleteReplicaSets } = withFrozenInputs(historyModule)
const { proportionalSizes } = withFrozenInputs(proportionsModule)
const { newReplicaSetSize, oldReplicaSetSizes, rollingUpdateStep } = withFrozenInputs(rollingUpdateModule)
const { progress } = withFrozenInputs(statusModule)

const rolling = (replicas: number, maxSurge: number | string = '25%', maxUnavailable: number | string = '25%') =>
  deployment({
    replicas,
    template: template('web:2'),
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } },
  })
/**
 * A ReplicaSet with these sizes: "3/2" is 3 replicas, 2 of them available. In "3/2/3", all 3 are ready. `pods` is the
 * number that its status counts, if some are still missing.
 */
const set = (
  name: string,
  sizes: string,
  more: { annotations?: Record<string, string>; age?: number; pods?: number } = {},
): Stored<ReplicaSet> => {
  const [replicas = 0, available = replicas, ready = available] = sizes.split('/').map(Number)
  const metadata = {
    ...controlledBy(deployment({})),
    creationTimestamp: ago(more.age ?? 60),
    generation: 1,
    labels: { app: 'web' },
    annotations: more.annotations ?? {},
  }
  // The server leaves a 0 out.
  const counts = { ...(ready > 0 && { readyReplicas: ready }), ...(available > 0 && { availableReplicas: available }) }
  const status = { replicas: more.pods ?? Math.max(replicas, ready), ...counts, observedGeneration: 1 }
  const image = name === 'new' ? 'web:2' : 'web:1'
  const spec = { replicas, selector: { matchLabels: { app: 'web' } }, template: template(image) }
  return replicaSet(name, replicas, { status, metadata, spec })
}
const rollout = (of: Stored<Deployment>, now: string | undefined, ...old: string[]) => ({
  deployment: of,
  newReplicaSet: now === undefined ? undefined : set('new', now),
  oldReplicaSets: old.map((sizes, index) => set(`old-${index + 1}`, sizes, { age: 1000 - index })),
})

describe('maxSurge and maxUnavailable', () => {
  labTest(
    'are rounded up and down',
    {
      scenario: 'The two limits are percentages or plain numbers.',
      rule: 'maxSurge is rounded up and maxUnavailable down, so that more pods stay available. A plain number stays as it is.',
      source: 'kubernetes deployment_util.go: ResolveFenceposts',
    },
    () => {
      const limits = (maxSurge: number | string, maxUnavailable: number | string, replicas: number) => {
        noteInput({ maxSurge, maxUnavailable, replicas })
        return resolveFenceposts(maxSurge, maxUnavailable, replicas)
      }
      expect(limits('25%', '25%', 1)).toEqual({ maxSurge: 1, maxUnavailable: 0 })
      expect(limits('25%', '25%', 4)).toEqual({ maxSurge: 1, maxUnavailable: 1 })
      expect(limits('25%', '25%', 10)).toEqual({ maxSurge: 3, maxUnavailable: 2 })
      expect(limits('1%', '99%', 10)).toEqual({ maxSurge: 1, maxUnavailable: 9 })
      expect(limits(2, 0, 3)).toEqual({ maxSurge: 2, maxUnavailable: 0 })
      expect(limits(0, 2, 3)).toEqual({ maxSurge: 0, maxUnavailable: 2 })
      noteRule('If both are 0 after the rounding, no step is possible, so maxUnavailable becomes 1.')
      expect(limits(0, '10%', 3)).toEqual({ maxSurge: 0, maxUnavailable: 1 })
      expect(limits('0%', 0, 3)).toEqual({ maxSurge: 0, maxUnavailable: 1 })
    },
  )
})

describe('the new ReplicaSet', () => {
  labTest(
    'is created with as many replicas as maxSurge allows',
    {
      scenario:
        '4 replicas are wanted, and maxSurge is 1. There are no old pods, or 4. In the last case, 10 are wanted, maxSurge is 3, and there are 10 old ones.',
      rule: 'All ReplicaSets together ask for at most replicas + maxSurge pods, and the new one for at most replicas.',
      source: 'kubernetes pkg/controller/deployment/rolling.go',
    },
    () => {
      expect({
        '4 wanted, no old ones': newReplicaSetSize(rollout(rolling(4), undefined)),
        '4 wanted, 4 old, surge 1': newReplicaSetSize(rollout(rolling(4), undefined, '4')),
        '10 wanted, 10 old, surge 3': newReplicaSetSize(rollout(rolling(10, 3), undefined, '10')),
      }).toEqual({ '4 wanted, no old ones': 4, '4 wanted, 4 old, surge 1': 1, '10 wanted, 10 old, surge 3': 3 })
      noteInput('4 wanted, 4 old, surge 0')
      expect(newReplicaSetSize(rollout(rolling(4, 0), undefined, '4'))).toBe(0)
      noteInput('4 wanted, 6 old, surge 1')
      expect(newReplicaSetSize(rollout(rolling(4), undefined, '6'))).toBe(0)
      noteRule('All old ReplicaSets count, with what their specs ask for, whether these pods are available or not.')
      noteInput('4 wanted, surge 1; two old ones ask for 2 pods each, of which none is available')
      expect(newReplicaSetSize(rollout(rolling(4), undefined, '2/0', '2/0'))).toBe(1)
    },
  )

  labTest(
    'grows when the old ones shrink, but not above the wanted size',
    {
      scenario: '4 replicas are wanted, and maxSurge is 1. The new ReplicaSet and the old one have different sizes.',
      rule: 'The new one may grow by what is missing to replicas + maxSurge. If it has too many replicas, it is scaled down at once.',
      source: 'kubernetes deployment_util.go: NewRSNewReplicas',
    },
    () => {
      expect({
        'new 1, old 4': newReplicaSetSize(rollout(rolling(4), '1', '4')),
        'new 1, old 3': newReplicaSetSize(rollout(rolling(4), '1', '3')),
        'new 3, old 0': newReplicaSetSize(rollout(rolling(4), '3', '0')),
        'new 6': newReplicaSetSize(rollout(rolling(4), '6')),
        'new 1, old 6: no room at all': newReplicaSetSize(rollout(rolling(4), '1', '6')),
      }).toEqual({
        'new 1, old 4': 1,
        'new 1, old 3': 2,
        'new 3, old 0': 4,
        'new 6': 4,
        'new 1, old 6: no room at all': 1,
      })
      noteRule('Only the specs count. The new ReplicaSet never loses replicas because its pods are not available.')
      noteInput('new 2, of which none is available; old 2')
      expect(newReplicaSetSize(rollout(rolling(4), '2/0', '2'))).toBe(3)
      noteRule('Only the specs count. A pod that a ReplicaSet asks for needs room, even if it does not exist yet.')
      noteInput('new 2, whose status still counts 0 pods; old 3')
      const newReplicaSet = set('new', '2/0', { pods: 0 })
      expect(newReplicaSetSize({ ...rollout(rolling(4), undefined, '3'), newReplicaSet })).toBe(2)
      noteInput('new 1; old 4, whose status counts only 2 pods')
      const oldReplicaSets = [set('old-1', '4/2', { pods: 2 })]
      expect(newReplicaSetSize({ ...rollout(rolling(4), '1'), oldReplicaSets })).toBe(1)
    },
  )
})

describe('the old ReplicaSets', () => {
  labTest(
    'shrink as far as maxUnavailable allows',
    {
      scenario: '4 replicas are wanted, and 1 may be unavailable.',
      rule: 'At least replicas - maxUnavailable available pods must stay: here 3.',
      source: 'kubernetes pkg/controller/deployment/rolling.go',
    },
    () => {
      noteInput('1 new pod that is not available, and 4 old ones')
      expect(oldReplicaSetSizes(rollout(rolling(4), '1/0', '4'))).toEqual({ 'old-1': 3 })
      noteInput('1 new pod that is available, and 4 old ones')
      expect(oldReplicaSetSizes(rollout(rolling(4), '1/1', '4'))).toEqual({ 'old-1': 2 })
      noteRule('If no pod may be stopped, the result is empty: it names only ReplicaSets that shrink.')
      noteInput('2 new pods that are not available, and 3 old ones')
      expect(oldReplicaSetSizes(rollout(rolling(4), '2/0', '3'))).toEqual({})
      noteRule('If there are too few pods already, nothing shrinks, and nothing grows.')
      noteInput('2 new pods that are not available, and 2 old ones')
      expect(oldReplicaSetSizes(rollout(rolling(4), '2/0', '2'))).toEqual({})
      noteRule('Without a new ReplicaSet, no new replica is unavailable.')
      noteInput('no new ReplicaSet, and 4 old pods')
      expect(oldReplicaSetSizes(rollout(rolling(4), undefined, '4'))).toEqual({ 'old-1': 3 })
      noteRule(
        'The old ReplicaSets share one limit: here, they give up 2 pods in all. The oldest shrinks first, but not below 0.',
      )
      noteInput('2 new pods that are available, and three old ReplicaSets with 1 pod each')
      expect(oldReplicaSetSizes(rollout(rolling(4), '2', '1', '1', '1'))).toEqual({ 'old-1': 0, 'old-2': 0 })
      noteRule(
        'The size of a ReplicaSet is what its spec asks for. Its status may still count more pods. As in Kubernetes, you may wait until that status has caught up.',
      )
      noteInput('2 new pods that are available; old-1 has 1 pod; old-2 asks for 1, and its status says 3 available')
      expect(oldReplicaSetSizes(rollout(rolling(4), '2', '1', '1/3'))).toBeOneOf([{ 'old-1': 0 }, {}])
      noteInput('4 new pods that are available; old-1 asks for 1, and its status says 3 available')
      expect(oldReplicaSetSizes(rollout(rolling(4), '4', '1/3'))).toBeOneOf([{ 'old-1': 0 }, {}])
    },
  )

  labTest(
    'keep all pods if none may be unavailable and the new pod is not available',
    {
      scenario:
        '4 replicas are wanted, maxSurge is 1, and none may be unavailable. The new pod is not available yet, and then it is.',
      rule: 'A new pod must be available before an old one may be stopped.',
      source: 'kubernetes pkg/controller/deployment/rolling.go',
    },
    () => {
      noteInput('the new pod is not available')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/0', '4'))).toEqual({})
      noteInput('the new pod is available')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '4'))).toEqual({ 'old-1': 3 })
      noteRule('A ready pod is available only after minReadySeconds. Until then, no old pod may be stopped for it.')
      noteInput('the status of the new ReplicaSet has readyReplicas: 1, and no availableReplicas')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/0/1', '4'))).toEqual({})
    },
  )

  labTest(
    'lose the pods that are not available first',
    {
      scenario:
        '4 replicas are wanted, and 1 new pod is available. Two old ReplicaSets have 4 pods, of which some are broken.',
      rule: 'The old ReplicaSets share one limit: each pod that one of them gives up, broken or not, leaves one less to stop. Broken pods go first, and then those of the oldest ReplicaSet.',
      source: 'kubernetes rolling.go: cleanupUnhealthyReplicas, scaleDownOldReplicaSetsForRollingUpdate',
    },
    () => {
      noteInput('1 may be unavailable; old-1 has 2 available pods, and old-2 has 1 available and 1 broken')
      expect(oldReplicaSetSizes(rollout(rolling(4), '1/1', '2', '2/1'))).toEqual({ 'old-1': 1, 'old-2': 1 })
      noteInput('none may be unavailable; old-1 has 2 available pods, and old-2 has 1 available and 1 broken')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '2', '2/1'))).toEqual({ 'old-2': 1 })
      noteInput('none may be unavailable; old-1 has 2 available pods, and old-2 has 2 broken ones')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '2', '2/0'))).toEqual({ 'old-2': 1 })
      noteRule('The Deployment counts on broken old pods, too, so only one may go: from the oldest ReplicaSet.')
      noteInput('none may be unavailable; old-1 and old-2 have 2 broken pods each')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '2/0', '2/0'))).toEqual({ 'old-1': 1 })
      noteRule('Broken pods are stopped first. A status without availableReplicas has no available pod.')
      noteInput('none may be unavailable; old-1 has 3 available pods, and old-2 has 1 broken one')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '3', '1/0'))).toEqual({ 'old-2': 0 })
      noteRule('A pod that is ready, but not available yet, is stopped before an available one.')
      noteInput('none may be unavailable; old-1 has 3 available pods, and old-2 has 1 that has just become ready')
      expect(oldReplicaSetSizes(rollout(rolling(4, 1, 0), '1/1', '3', '1/0/1'))).toEqual({ 'old-2': 0 })
      noteRule('A pod that the spec asks for, but that does not exist, is not available either.')
      noteInput('none may be unavailable; old-1 has 3 available pods; old-2 asks for 1, and its status counts 0')
      const oldReplicaSets = [set('old-1', '3', { age: 900 }), set('old-2', '1/0', { age: 800, pods: 0 })]
      expect(oldReplicaSetSizes({ ...rollout(rolling(4, 1, 0), '1/1'), oldReplicaSets })).toEqual({ 'old-2': 0 })
    },
  )

  labTest(
    'do not shrink for new pods that do not exist yet',
    {
      scenario:
        '4 replicas are wanted, and 1 may be unavailable. There are 3 old pods. The new ReplicaSet was just scaled to 2, but its status still says 0.',
      rule: 'What the spec of the new ReplicaSet asks for is not available yet. All 3 old pods are needed.',
      source: 'kubernetes rolling.go: reconcileOldReplicaSets (newRSUnavailablePodCount)',
    },
    () => {
      const before = rollout(rolling(4), '2/0', '3')
      const newReplicaSet = { ...before.newReplicaSet!, status: { replicas: 0 } }
      expect(oldReplicaSetSizes({ ...before, newReplicaSet })).toEqual({})
    },
  )

  labTest(
    'keep the minimum if the new pods never become available',
    {
      scenario:
        '10 replicas are wanted, maxSurge is 3, and 2 may be unavailable. The new ReplicaSet has 5 pods that never become available, and the old one has 8.',
      rule: '8 available pods are the minimum, so nothing changes until the user acts.',
      source: 'kubernetes pkg/controller/deployment/rolling.go',
    },
    () => expect(rollingUpdateStep(rollout(rolling(10, 3, 2), '5/0', '8'))).toEqual({ scaleTo: {} }),
  )
})

labTest(
  'a rolling update ends, and keeps its limits all the time',
  {
    scenario:
      'Sizes and limits are random. During the update, pods become available and break at random. Later they stop breaking.',
    rule: 'There are never more than replicas + maxSurge pods. No available pod is stopped if fewer than replicas - maxUnavailable would be left. In the end, all pods are new.',
    source: 'kubernetes Deployment: maxSurge, maxUnavailable',
  },
  ({ seed }) => {
    for (const round of seeds(100)) {
      seed(round)
      const random = createRandom(round)
      const replicas = 1 + random.below(12)
      const surge = random.below(4)
      const unavailable = surge === 0 ? 1 + random.below(3) : random.below(3)
      const of = rolling(replicas, surge, unavailable)
      const mustStay = replicas - Math.min(unavailable, replicas)
      const sets = new Map([['old-1', { size: replicas, available: replicas }]])
      for (let turn = 0; turn < 200; turn++) {
        const now = sets.get('new')
        const old = [...sets]
          .filter(([name]) => name !== 'new')
          .map(([, { size, available }]) => `${size}/${available}`)
        const step = rollingUpdateStep(rollout(of, now && `${now.size}/${now.available}`, ...old))
        const before = [...sets.values()].reduce((sum, { available }) => sum + available, 0)
        if (step.createWith !== undefined) sets.set('new', { size: step.createWith, available: 0 })
        for (const [name, size] of Object.entries(step.scaleTo)) {
          const one = sets.get(name)!
          sets.set(name, { size, available: Math.min(one.available, size) })
        }
        const after = [...sets.values()].reduce((sum, { available }) => sum + available, 0)
        const asked = [...sets.values()].reduce((sum, { size }) => sum + size, 0)
        const limits = `${replicas} replicas, surge ${surge}, unavailable ${unavailable}`
        if (asked > replicas + surge)
          expect(asked, `asked for at once: ${limits}`).toBeLessThanOrEqual(replicas + surge)
        if (after < before && after < mustStay) expect(after, `available: ${limits}`).toBeGreaterThanOrEqual(mustStay)
        if (sets.get('new')?.size === replicas && sets.get('old-1')?.size === 0) break
        for (const one of sets.values()) {
          if (one.available < one.size && random.chance(0.5)) one.available += 1
          if (turn < 60 && one.available > 0 && random.chance(0.1)) one.available -= 1
        }
      }
      expect(sets.get('new'), `${replicas} replicas, surge ${surge}, unavailable ${unavailable}`).toMatchObject({
        size: replicas,
      })
      expect(sets.get('old-1'), 'the old ReplicaSet in the end').toMatchObject({ size: 0 })
    }
  },
)

describe('scaling during a rollout', () => {
  const share = (max: number) => ({ annotations: { 'deployment.kubernetes.io/max-replicas': String(max) } })

  labTest(
    'gives each ReplicaSet its share of the change',
    {
      scenario:
        'A Deployment with 10 replicas and maxSurge 3 has 8 old pods and 5 new ones. Now the user scales it to 15.',
      rule: 'The total was 13 and is now 18. 8 × 18 / 13 is 11, and 5 × 18 / 13 is 7.',
      source: 'kubernetes pkg/controller/deployment/sync.go',
    },
    () => {
      const sizes = proportionalSizes(rolling(15, 3, 2), [
        set('old', '8', share(13)),
        set('new', '5', { ...share(13), age: 5 }),
      ])
      expect(sizes).toEqual({ old: 11, new: 7 })
      noteRule('The size of a ReplicaSet is what its spec asks for, however many pods its status counts.')
      noteInput('the new ReplicaSet asks for 5 pods, of which only 1 exists')
      const lagging = [set('old', '8', share(13)), set('new', '5/1', { ...share(13), age: 5, pods: 1 })]
      expect(proportionalSizes(rolling(15, 3, 2), lagging)).toEqual({ old: 11, new: 7 })
    },
  )

  labTest(
    'gives what is left over by rounding to the first ReplicaSet',
    {
      scenario: 'ReplicaSets of equal size are scaled, and maxSurge is 0.',
      rule: 'The largest ReplicaSet is first. If sizes are equal, it is the newer one when the total grows, and the older one when it shrinks.',
      source: 'kubernetes deployment/sync.go: ReplicaSetsBySizeNewer, ReplicaSetsBySizeOlder',
    },
    () => {
      const sets = [set('old', '5', { ...share(10), age: 900 }), set('new', '5', { ...share(10), age: 5 })]
      noteInput('from 10 to 11')
      expect(proportionalSizes(rolling(11, 0, 2), sets)).toEqual({ old: 5, new: 6 })
      noteInput('from 10 to 9')
      expect(proportionalSizes(rolling(9, 0, 2), sets)).toEqual({ old: 4, new: 5 })
      noteInput('from 10 to 11, and the newer one is first in the list')
      expect(proportionalSizes(rolling(11, 0, 2), sets.toReversed())).toEqual({ old: 5, new: 6 })
      const three = [
        set('a', '3', { ...share(9), age: 900 }),
        set('b', '3', { ...share(9), age: 90 }),
        set('c', '3', { ...share(9), age: 9 }),
      ]
      noteRule('No ReplicaSet gets more of the change than is left after those before it.')
      noteInput('a (the oldest), b and c have 3 replicas each; from 9 to 7')
      expect(proportionalSizes(rolling(7, 0, 2), three)).toEqual({ a: 2, b: 2, c: 3 })
      noteInput('a (the oldest), b and c have 3 replicas each; from 9 to 11')
      expect(proportionalSizes(rolling(11, 0, 2), three)).toEqual({ a: 3, b: 4, c: 4 })
    },
  )

  labTest(
    'changes no size when nothing of the change is left',
    {
      scenario:
        'The ReplicaSets have 8 and 5 replicas, and their annotations say that the total was 10. It must be 13.',
      rule: 'They have 13 already. A ReplicaSet changes only while a part of the total change is left.',
      source: 'kubernetes deployment/util/deployment_util.go: GetReplicaSetProportion',
    },
    () => {
      const sets = [set('old', '8', share(10)), set('new', '5', { ...share(10), age: 5 })]
      expect(proportionalSizes(rolling(10, 3, 2), sets)).toEqual({ old: 8, new: 5 })
    },
  )

  labTest(
    'lets no size fall below 0',
    {
      scenario: 'Five ReplicaSets have 1 replica each, and the total shrinks to 3. Each share is rounded to 1.',
      rule: 'The first ReplicaSet takes what is left of the change, but only as far as it has replicas. The API server refuses a negative size.',
      source: 'kubernetes pkg/controller/deployment/sync.go: scale',
    },
    () => {
      const sets = ['a', 'b', 'c', 'd', 'e'].map((name, index) => set(name, '1', { ...share(5), age: 900 - index }))
      expect(Math.min(...Object.values(proportionalSizes(rolling(3, 0, 2), sets))), 'the smallest size').toBe(0)
    },
  )

  labTest(
    'uses the former total, not the present one',
    {
      scenario:
        'The ReplicaSets have 8 and 3 replicas when the user scales to 15. Their annotation max-replicas says 13: the update was not finished.',
      rule: '8 × 18 / 13 is 11, and 3 × 18 / 13 is 4. Three more are missing to 18; the largest gets them.',
      source: 'kubernetes deployment_util.go: getReplicaSetFraction',
    },
    () => {
      const sets = [set('old', '8', share(13)), set('new', '3', { ...share(13), age: 5 })]
      expect(proportionalSizes(rolling(15, 3, 2), sets)).toEqual({ old: 14, new: 4 })
      const unequal = [set('old', '3', share(11)), set('new', '8', { ...share(13), age: 5 })]
      noteRule(
        'Each ReplicaSet has its own former total. The largest one gets what is left over, wherever it is in the list.',
      )
      noteInput('old has 3 of 11, and new has 8 of 13; the total is 18 now')
      expect(proportionalSizes(rolling(15, 3, 2), unequal)).toEqual({ old: 5, new: 13 })
      noteRule('The largest ReplicaSet is the one whose spec asks for the most pods, however many its status counts.')
      noteInput('old has 3 of 11; new has 8 of 13, but its status counts only 1 pod; the total is 18 now')
      const lagging = unequal.with(1, set('new', '8/1', { ...share(13), age: 5, pods: 1 }))
      expect(proportionalSizes(rolling(15, 3, 2), lagging)).toEqual({ old: 5, new: 13 })
    },
  )

  labTest(
    'to 0 removes all replicas',
    {
      scenario: 'There are 8 old pods and 5 new ones. The user scales to 0.',
      rule: 'With 0 replicas, maxSurge does not count.',
      source: 'kubernetes deployment/sync.go: scale',
    },
    () =>
      expect(proportionalSizes(rolling(0, 3, 2), [set('old', '8', share(13)), set('new', '5', share(13))])).toEqual({
        old: 0,
        new: 0,
      }),
  )

  labTest(
    'always gives the right total',
    {
      scenario: 'Sizes and numbers of replicas are random.',
      rule: 'All sizes together are replicas + maxSurge, and none is below 0.',
      source: 'kubernetes deployment_util.go: GetReplicaSetProportion',
    },
    ({ seed }) => {
      for (const round of seeds(500)) {
        seed(round)
        const random = createRandom(round)
        const sizes = Array.from({ length: 2 + random.below(3) }, () => 1 + random.below(10))
        const before = sizes.reduce((sum, size) => sum + size)
        const sets = sizes.map((size, index) => set(`set-${index}`, String(size), { ...share(before), age: index }))
        const wanted = 1 + random.below(40)
        const after = Object.values(proportionalSizes(rolling(wanted, 2, 1), sets))
        expect(after.reduce((sum, size) => sum + size)).toBe(wanted + 2)
        expect(Math.min(...after)).toBeGreaterThanOrEqual(0)
      }
    },
  )
})

describe('old revisions', () => {
  const revision = (number: number) => ({ annotations: { 'deployment.kubernetes.io/revision': String(number) } })
  const empty = (number: number) => set(`r${number}`, '0', revision(number))
  const obsolete = (revisionHistoryLimit: number | undefined, ...oldReplicaSets: Stored<ReplicaSet>[]) =>
    obsoleteReplicaSets({ deployment: deployment({ revisionHistoryLimit }), oldReplicaSets }).map(
      ({ metadata }) => metadata.name,
    )

  labTest(
    'are deleted above the limit, the lowest first',
    {
      scenario:
        'revisionHistoryLimit is 2. There are four old ReplicaSets without replicas. The newest of them has the lowest revision.',
      rule: 'The highest revisions are kept, whatever the age of the objects.',
      source: 'kubernetes deployment/sync.go: cleanupDeployment',
    },
    () => {
      expectSameItems(obsolete(2, empty(5), empty(12), empty(3), set('r2', '0', { ...revision(2), age: 1 })), [
        'r2',
        'r3',
      ])
      noteRule('With fewer ReplicaSets than the limit, none is deleted.')
      noteInput('the limit 3, and the revisions 1 and 2')
      expect(obsolete(3, empty(1), empty(2))).toEqual([])
      const eleven = Array.from({ length: 11 }, (_, index) => empty(index + 1))
      noteRule('Without revisionHistoryLimit, 10 are kept.')
      noteInput('no limit, and the revisions 1 to 11')
      expect(obsolete(undefined, ...eleven)).toEqual(['r1'])
      const leaving = { ...empty(3), metadata: { ...empty(3).metadata, deletionTimestamp: ago(1) } }
      noteRule('A ReplicaSet that is being deleted is not deleted again. It may count for the limit, or not.')
      noteInput('the limit 1, and the revisions 1, 2 and 3; 3 is being deleted')
      expect(obsolete(1, empty(1), empty(2), leaving).sort()).toBeOneOf([['r1'], ['r1', 'r2']])
    },
  )

  labTest(
    'are kept while they have or want pods',
    {
      scenario:
        'revisionHistoryLimit is 0. One old ReplicaSet still has a pod, one wants a pod but has none yet, and the controller of one has not seen its latest spec.',
      rule: 'Its pods would be deleted with it.',
      source: 'kubernetes deployment/sync.go: cleanupDeployment',
    },
    () => {
      const has = { ...empty(2), status: { replicas: 1, observedGeneration: 1 } }
      const wants = { ...set('wants', '1'), status: { replicas: 0, observedGeneration: 1 } }
      const stale = { ...empty(1), metadata: { ...empty(1).metadata, generation: 2 } }
      noteInput('one that still has a pod')
      expect(obsolete(0, has)).toEqual([])
      noteInput('one that wants a pod')
      expect(obsolete(0, wants)).toEqual([])
      noteInput('one with the generation 2 and the observedGeneration 1')
      expect(obsolete(0, stale)).toEqual([])
      noteRule('A ReplicaSet that must be kept still counts, and no other one is deleted in its place.')
      noteInput('the limit 1, and the revisions 2, 3 and 4; 2 still has a pod')
      expect(obsolete(1, has, empty(3), empty(4))).toEqual(['r3'])
    },
  )

  labTest(
    'are all deleted if the limit is 0',
    {
      scenario: 'revisionHistoryLimit is 0. There is one old ReplicaSet, without pods.',
      rule: 'Only a missing limit means 10. With a limit of 0, no old ReplicaSet is kept.',
      source: 'kubernetes deployment/sync.go: cleanupDeployment',
    },
    () => {
      expect(obsolete(0, empty(1))).toEqual(['r1'])
    },
  )
})

describe('the condition Progressing', () => {
  const since = (reason: string, seconds: number, status = 'True') => ({
    type: 'Progressing',
    status,
    reason,
    lastUpdateTime: ago(seconds),
    lastTransitionTime: ago(900),
  })
  const judge = (counts: DeploymentStatus, last: DeploymentStatus = {}) => {
    const of = { ...rolling(3), spec: { ...rolling(3).spec!, progressDeadlineSeconds: 60 }, status: last }
    return progress({ deployment: of, newReplicaSet: set('new', '3'), oldReplicaSets: [] }, counts, NOW_MS)
  }
  const all = { replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 }
  const available = { type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable', lastUpdateTime: ago(1) }

  labTest(
    'reports the end when all pods are updated and available',
    {
      scenario:
        '3 replicas are wanted, and 3 are updated and available. In the later cases, one of the numbers differs.',
      rule: '`kubectl rollout status` ends when the reason is NewReplicaSetAvailable. No old pod may be left.',
      source: 'kubernetes deployment_util.go: DeploymentComplete',
    },
    () => {
      expect(judge(all)).toEqual({
        status: 'True',
        reason: 'NewReplicaSetAvailable',
        message: 'ReplicaSet "new" has successfully progressed.',
      })
      noteRule('The rollout is complete only with exactly as many replicas as wanted, all updated and all available.')
      for (const differing of [{ replicas: 4 }, { updatedReplicas: 2 }, { availableReplicas: 2 }]) {
        noteInput({ ...all, ...differing })
        expect(judge({ ...all, ...differing })?.reason).toBe('ReplicaSetUpdated')
      }
      noteRule('A number that is missing is 0. Without a new ReplicaSet, the message names the Deployment.')
      noteInput('0 replicas are wanted; no ReplicaSet, no counts, no status')
      expect(progress({ deployment: rolling(0), oldReplicaSets: [] }, {}, NOW_MS)?.message).toBe(
        'Deployment "web" has successfully progressed.',
      )
    },
  )

  labTest(
    'reports progress when any number got better',
    {
      scenario:
        'Since the last status, one more pod is updated, ready or available, or there is one old pod less. In the last cases, nothing is better.',
      rule: 'Each of these is progress, and starts the deadline again.',
      source: 'kubernetes deployment_util.go: DeploymentProgressing',
    },
    () => {
      const last = {
        replicas: 4,
        updatedReplicas: 1,
        readyReplicas: 3,
        availableReplicas: 3,
        conditions: [since('ReplicaSetUpdated', 5)],
      }
      const now = { replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 }
      const progressing = { status: 'True', reason: 'ReplicaSetUpdated', message: 'ReplicaSet "new" is progressing.' }
      for (const better of [
        { updatedReplicas: 2, replicas: 5 },
        { readyReplicas: 4 },
        { availableReplicas: 4 },
        { replicas: 3 },
      ]) {
        noteInput({ before: now, changed: better })
        expect(judge({ ...now, ...better }, last)).toEqual(progressing)
      }
      noteRule('A number that is missing is 0, in the counts and in the last status.')
      const before = { replicas: 4, conditions: last.conditions }
      for (const counts of [
        { replicas: 5, updatedReplicas: 1 },
        { replicas: 4, readyReplicas: 1 },
        { replicas: 4, availableReplicas: 1 },
        { replicas: 3 },
      ]) {
        noteInput({ before: { replicas: 4 }, now: counts })
        expect(judge(counts, before)).toEqual(progressing)
      }
      noteRule('If nothing got better, the condition stays as it is until the deadline.')
      for (const changed of [
        {},
        { readyReplicas: 2, availableReplicas: 2 },
        { replicas: 3, updatedReplicas: undefined },
      ]) {
        noteInput({ before: now, changed })
        expect(judge({ ...now, ...changed }, last)).toBeUndefined()
      }
      noteInput('4 old pods that are not ready, before and now')
      expect(judge({ replicas: 4 }, before)).toBeUndefined()
    },
  )

  labTest(
    'reports a timeout when nothing got better for too long',
    {
      scenario: 'progressDeadlineSeconds is 60. The last progress was 59 s ago, and then 61 s ago.',
      rule: 'After progressDeadlineSeconds without progress, the reason is ProgressDeadlineExceeded.',
      source: 'kubernetes pkg/controller/deployment/progress.go',
    },
    () => {
      const now = { replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 }
      noteInput('the last progress was 59 s ago')
      expect(judge(now, { ...now, conditions: [since('ReplicaSetUpdated', 59)] })).toBeUndefined()
      noteInput('the last progress was 61 s ago; Progressing is the second condition')
      expect(judge(now, { ...now, conditions: [available, since('ReplicaSetUpdated', 61)] })).toEqual({
        status: 'False',
        reason: 'ProgressDeadlineExceeded',
        message: 'ReplicaSet "new" has timed out progressing.',
      })
      const overdue = { ...now, conditions: [since('ReplicaSetUpdated', 61)] }
      noteRule('The first rule that applies decides: progress comes before the deadline.')
      noteInput('one more pod is ready after 61 s')
      expect(judge({ ...now, readyReplicas: 4 }, overdue)?.reason).toBe('ReplicaSetUpdated')
      noteRule('Without the condition Progressing, there is no time from which the deadline counts.')
      noteInput('nothing got better, and the only condition is Available')
      expect(judge(now, { ...now, conditions: [{ ...available, lastUpdateTime: ago(900) }] })).toBeUndefined()
    },
  )

  labTest(
    'does not change when a pod dies after the rollout',
    {
      scenario: 'The rollout ended an hour ago. Now one of the pods is not available.',
      rule: 'That is no new rollout. The condition Available reports it.',
      source: 'kubernetes deployment/progress.go: syncRolloutStatus',
    },
    () => {
      const last = { ...all, conditions: [since('NewReplicaSetAvailable', 3600)] }
      expect(judge({ ...all, readyReplicas: 2, availableReplicas: 2 }, last)).toBeUndefined()
      const wounded = { ...last, readyReplicas: 1, availableReplicas: 1 }
      noteRule(
        'While the reason is NewReplicaSetAvailable and all pods have the new template, the condition stays as it is.',
      )
      noteInput('2 of the 3 updated pods are available, and before it was 1')
      expect(judge({ ...all, readyReplicas: 2, availableReplicas: 2 }, wounded)).toBeUndefined()
      noteInput('all 3 updated pods are available again')
      expect(judge(all, wounded)).toBeUndefined()
    },
  )

  labTest(
    'gives the next rollout its full deadline',
    {
      scenario:
        'The last rollout ended an hour ago. Now the Deployment has a new template; the new ReplicaSet exists, but has no pods yet. Then it has its first pod.',
      rule: 'The reason NewReplicaSetAvailable belongs to the last rollout, so nothing can time out yet. The first new pod is progress, and starts the deadline.',
      source: 'kubernetes deployment_util.go: DeploymentTimedOut',
    },
    () => {
      const last = { ...all, conditions: [since('NewReplicaSetAvailable', 3600)] }
      expect(judge({ ...all, updatedReplicas: 0 }, last)).toBeUndefined()
      const firstPod = judge({ ...all, replicas: 4, updatedReplicas: 1 }, { ...last, updatedReplicas: 0 })
      expect({ 'after the first new pod': firstPod?.reason }).toEqual({
        'after the first new pod': 'ReplicaSetUpdated',
      })
    },
  )

  labTest(
    'times out after ten minutes by default',
    {
      scenario: 'The spec has no progressDeadlineSeconds. The last progress was 599 s ago, and then 601 s ago.',
      rule: 'The default is 600 s.',
      source: 'kubernetes apps/v1 defaults: progressDeadlineSeconds',
    },
    () => {
      const now = { replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 }
      const reasonAfter = (seconds: number) => {
        const of = { ...rolling(3), status: { ...now, conditions: [since('ReplicaSetUpdated', seconds)] } }
        return progress({ deployment: of, newReplicaSet: set('new', '3'), oldReplicaSets: [] }, now, NOW_MS)?.reason
      }
      expect({ 'after 599 s': reasonAfter(599), 'after 601 s': reasonAfter(601) }).toEqual({
        'after 599 s': undefined,
        'after 601 s': 'ProgressDeadlineExceeded',
      })
    },
  )
})

describe('one reconcile of a Deployment', () => {
  const words = (actions: readonly Action[]) =>
    actions.map((action) => `${action.do} ${'resource' in action ? action.resource : ''}`)

  labTest(
    'creates the new ReplicaSet and reports it',
    {
      scenario: 'A Deployment with 4 replicas is new.',
      rule: 'The labels, the selector and the template of the ReplicaSet have the hash. Its annotations have the revision and the sizes.',
      source: 'kubernetes pkg/controller/deployment/sync.go',
    },
    () => {
      const { actions } = reconcileDeployment({ deployment: rolling(4), replicaSets: [], pods: [], nowMs: NOW_MS })
      expect(words(actions)).toEqual(['create replicaSets', 'update deployments'])
      const [create, status] = actions
      const object = create?.do === 'create' ? (create.object as ReplicaSet) : undefined
      const hash = object?.metadata?.labels?.['pod-template-hash']
      expect(object?.metadata?.name).toBe(`web-${hash}`)
      expect(object?.metadata?.annotations).toEqual({
        'deployment.kubernetes.io/revision': '1',
        'deployment.kubernetes.io/desired-replicas': '4',
        'deployment.kubernetes.io/max-replicas': '5',
      })
      expect(object?.spec).toMatchObject({
        replicas: 4,
        selector: { matchLabels: { app: 'web', 'pod-template-hash': hash } },
        template: { metadata: { labels: { app: 'web', 'pod-template-hash': hash } } },
      })
      expect(create).toMatchObject({
        onSuccess: { reason: 'ScalingReplicaSet', message: `Scaled up replica set web-${hash} from 0 to 4` },
      })
      expect(status).toMatchObject({
        object: {
          metadata: { annotations: { 'deployment.kubernetes.io/revision': '1' } },
          status: {
            conditions: [
              {
                type: 'Progressing',
                status: 'True',
                reason: 'NewReplicaSetCreated',
                message: `Created new replica set "web-${hash}"`,
              },
            ],
          },
        },
      })
    },
  )

  labTest(
    'scales a paused Deployment, but does not update its pods',
    {
      scenario: 'A paused Deployment has a new template. The user scales it from 2 to 4.',
      rule: 'The only ReplicaSet gets the new size. No new one is created.',
      source: 'kubernetes pkg/controller/deployment/sync.go',
    },
    () => {
      const paused = { ...rolling(4), spec: { ...rolling(4).spec!, paused: true } }
      const old = set('old', '2', {
        annotations: { 'deployment.kubernetes.io/desired-replicas': '2', 'deployment.kubernetes.io/revision': '1' },
      })
      const { actions } = reconcileDeployment({ deployment: paused, replicaSets: [old], pods: [], nowMs: NOW_MS })
      expect(words(actions)).toEqual(['update replicaSets', 'update deployments'])
      expect(actions[0]).toMatchObject({
        object: { spec: { replicas: 4 } },
        onSuccess: { message: 'Scaled up replica set old from 2 to 4' },
      })
      expect(JSON.stringify(actions[1])).toContain('DeploymentPaused')
    },
  )
})
