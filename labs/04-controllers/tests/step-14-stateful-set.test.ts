/** Step 4.14 ★: the pods of a StatefulSet have names, so their order matters. */
import { describe, expect } from 'vitest'
import type { Member } from '#controllers/given/pod-versions.ts'
import { statefulPod } from '#controllers/given/stateful-set/pods.ts'
import * as statefulSetModule from '#controllers/workloads/stateful-set.ts'
import type { StatefulSetSpec } from '#kit/api/objects.ts'
import { inAnyOrder } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { describeMembers, type MemberTraits, member, statefulSet } from './support/stateful-set.ts'

const { claimsFor, orderedStep, ordinalOf } = withFrozenInputs(statefulSetModule)

const step = (spec: Partial<StatefulSetSpec>, ...members: Member[]) => {
  noteInput({ ...spec, pods: describeMembers(members) })
  const { create, delete: unwanted } = orderedStep(statefulSet(spec), members)
  return { create: inAnyOrder(create), delete: inAnyOrder(unwanted.map(({ metadata }) => metadata.name)) }
}
const nothing = { create: [], delete: [] }
const all = (count: number, traits: MemberTraits = {}) => Array.from({ length: count }, (_, i) => member(i, traits))

describe('the ordinal of a pod', () => {
  labTest(
    'is the number after the name of the StatefulSet',
    {
      scenario: 'There are two StatefulSets, `web` and `web-api`, and some pods that a user has named.',
      rule: 'The whole rest of the name must be a number. `web-api-0` is a pod of `web-api`.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_utils.go: getParentNameAndOrdinal',
    },
    () => {
      const ordinal = (podName: string, name = 'web') => {
        noteInput({ set: name, podName })
        return ordinalOf({ ...statefulSet(), metadata: { ...statefulSet().metadata, name } }, podName)
      }
      expect(ordinal('web-0')).toBe(0)
      expect(ordinal('web-10')).toBe(10)
      expect(ordinal('web-api-3', 'web-api')).toBe(3)
      for (const name of ['web-api-0', 'web-', 'web-x', 'web-1x', 'web-1-2', 'web--1', 'web-1.5', 'web-1e2'])
        expect(ordinal(name)).toBeUndefined()
      noteRule('The name must begin with exactly the name of the StatefulSet and a hyphen.')
      for (const name of ['webs-1', 'web11', 'app-1', 'my-web-1']) expect(ordinal(name)).toBeUndefined()
      expect(ordinal('web-v1-0', 'web.v1')).toBeUndefined()
    },
  )
})

describe('one step at a time (OrderedReady)', () => {
  labTest(
    'creates the next pod when the one before it is available',
    {
      scenario:
        'Three pods are wanted. At first there is none. Then web-0 runs but is not ready, then it is available.',
      rule: 'One pod at a time, the lowest ordinal first, and only after all pods before it are available.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: processReplica',
    },
    () => {
      expect(step({ replicas: 3 })).toEqual({ create: [0], delete: [] })
      expect(step({ replicas: 3 }, member(0, { isAvailable: false }))).toEqual(nothing)
      expect(step({ replicas: 3 }, member(0))).toEqual({ create: [1], delete: [] })
      expect(step({ replicas: 3 }, ...all(3))).toEqual(nothing)
      expect(step({ replicas: 3, podManagementPolicy: 'OrderedReady' })).toEqual({ create: [0], delete: [] })
      noteRule(
        'A wanted pod is created or deleted only while all wanted pods below it are available, and not being deleted.',
      )
      expect(step({ replicas: 3 }, member(0, { isLeaving: true }))).toEqual(nothing)
      expect(step({ replicas: 3 }, member(0, { isAvailable: false }), member(1, { phase: 'Failed' }))).toEqual(nothing)
      expect(step({ replicas: 3 }, member(1, { phase: 'Failed' }))).toEqual({ create: [0], delete: [] })
    },
  )

  labTest(
    'fills a gap before anything else',
    {
      scenario: 'Twelve pods are wanted, and web-2 and web-10 are missing.',
      rule: 'Ordinals are numbers: 2 comes before 10.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_utils.go: ascendingOrdinal',
    },
    () => {
      const members = all(12).filter(({ ordinal }) => ordinal !== 2 && ordinal !== 10)
      expect(step({ replicas: 12 }, ...members.toReversed())).toEqual({ create: [2], delete: [] })
    },
  )

  labTest(
    'scales down to no pods at all',
    {
      scenario: 'A StatefulSet has replicas: 0. At first web-0 is still there, then it is gone.',
      rule: 'Only a missing number of replicas means 1. With 0, every pod is surplus.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => {
      expect(step({ replicas: 0 }, member(0))).toEqual({ create: [], delete: ['web-0'] })
      expect(step({ replicas: 0 })).toEqual(nothing)
      expect(step({})).toEqual({ create: [0], delete: [] })
      expect(step({}, member(0))).toEqual(nothing)
    },
  )

  labTest(
    'does not use a name again while the old pod is still there',
    {
      scenario: 'web-1 is being deleted. In another StatefulSet, web-1 has failed.',
      rule: 'Two members with one name would write to the same data. The old pod must be gone first.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: processReplica',
    },
    () => {
      const leaving = [member(0), member(1, { isLeaving: true }), member(2)]
      expect(step({ replicas: 3 }, ...leaving)).toEqual(nothing)
      noteRule('A pod that has ended (isFinished) is deleted. Its successor is created when it is gone.')
      const failed = [member(0), member(1, { phase: 'Failed' }), member(2)]
      expect(step({ replicas: 3 }, ...failed)).toEqual({ create: [], delete: ['web-1'] })
      noteRule('A pod that is being deleted is not deleted again.')
      const both = [member(0), member(1, { phase: 'Failed', isLeaving: true })]
      expect(step({ replicas: 3 }, ...both)).toEqual(nothing)
      noteRule('A pod that has succeeded has ended, too (isFinished).')
      expect(step({ replicas: 1 }, member(0, { phase: 'Succeeded' }))).toEqual({ create: [], delete: ['web-0'] })
    },
  )

  labTest(
    'removes the highest pod first, one after the other',
    {
      scenario: 'A StatefulSet is scaled from 12 pods to 1. Then web-11 is being deleted.',
      rule: 'The last member leaves first, and the next one waits until it is gone.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: processCondemned',
    },
    () => {
      expect(step({ replicas: 1 }, ...all(12))).toEqual({ create: [], delete: ['web-11'] })
      expect(step({ replicas: 1 }, ...all(11), member(11, { isLeaving: true }))).toEqual(nothing)
      noteRule('Surplus pods are deleted only while all wanted pods are available.')
      noteScenario('One pod is wanted. It is not available, and there is a second one.')
      expect(step({ replicas: 1 }, member(0, { isAvailable: false }), member(1))).toEqual(nothing)
      noteRule('While a lower surplus pod is stopping, you may wait, or delete the highest one, as Kubernetes does.')
      noteScenario('Of three pods, one is wanted. Somebody has deleted web-1, which is still stopping.')
      expect(step({ replicas: 1 }, member(0), member(1, { isLeaving: true }), member(2))).toBeOneOf([
        nothing,
        { create: [], delete: ['web-2'] },
      ])
      noteRule('A surplus pod need not be available to be deleted.')
      noteScenario('Of three pods, one is wanted. The highest one does not work.')
      expect(step({ replicas: 1 }, member(0), member(1), member(2, { isAvailable: false }))).toEqual({
        create: [],
        delete: ['web-2'],
      })
    },
  )

  labTest(
    'removes the highest pod, in whatever order the pods are listed',
    {
      scenario:
        'The API server lists pods by name: web-0, web-1, web-10, web-11, web-2, … The StatefulSet is scaled to 1.',
      rule: 'The ordinal says which pod is the highest, not its place in the list.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_utils.go: descendingOrdinal',
    },
    () => {
      const byName = all(12).sort((one, other) => (`${one.ordinal}` < `${other.ordinal}` ? -1 : 1))
      expect(step({ replicas: 1 }, ...byName)).toEqual({ create: [], delete: ['web-11'] })
    },
  )

  labTest(
    'can begin with another number',
    {
      scenario: 'Two pods are wanted, from ordinal 5 on. There are web-4 and web-5.',
      rule: '`ordinals.start` moves the whole range.',
      source: 'KEP-3335',
    },
    () => {
      const spec = { replicas: 2, ordinals: { start: 5 } }
      expect(step(spec, member(4), member(5))).toEqual({ create: [6], delete: [] })
      expect(step(spec, member(4), member(5), member(6))).toEqual({ create: [], delete: ['web-4'] })
    },
  )
})

describe('everything at once (Parallel)', () => {
  labTest(
    'creates and deletes without waiting',
    {
      scenario:
        'Three pods are wanted. web-0 is not available, web-1 has failed, web-2 is missing; web-3 and web-4 are surplus.',
      rule: 'Parallel does not wait for other pods. Names are still never used twice.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => {
      const members = [
        member(0, { isAvailable: false }),
        member(1, { phase: 'Failed' }),
        member(3),
        member(4, { isLeaving: true }),
      ]
      const parallel = { replicas: 3, podManagementPolicy: 'Parallel' }
      // After it has deleted a failed pod, Kubernetes leaves the surplus pods for its next step.
      expect(step(parallel, ...members)).toEqual({
        create: [2],
        delete: expect.toBeOneOf([['web-1', 'web-3'], ['web-1']]),
      })
      expect(step(parallel, ...members.toSpliced(1, 1))).toEqual({ create: [1, 2], delete: ['web-3'] })
      noteRule(
        'All missing ordinals from `ordinals.start` on are created, and a surplus pod that has ended is deleted once.',
      )
      expect(step({ ...parallel, ordinals: { start: 5 } }, member(4, { phase: 'Failed' }), member(6))).toEqual({
        create: [5, 7],
        delete: ['web-4'],
      })
      noteRule('A pod that is being deleted is not deleted again, and its name is not used again.')
      expect(
        step(parallel, member(0), member(1, { isLeaving: true }), member(2, { phase: 'Failed', isLeaving: true })),
      ).toEqual(nothing)
    },
  )
})

describe('the claims of a pod', () => {
  labTest(
    'have names by which the next pod finds them',
    {
      scenario: 'The StatefulSet has two claim templates, `data` and `log`. web-2 is created.',
      rule: 'The name is made of the template and the pod. So a new web-2 gets the data of the old one.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_utils.go: getPersistentVolumeClaimName',
    },
    () => {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
      const set = statefulSet({
        volumeClaimTemplates: [
          { metadata: { name: 'data', labels: { tier: 'db' } }, spec },
          { metadata: { name: 'log' } },
        ],
      })
      const claims = claimsFor(set, 2)
      expect(claims.map(({ metadata }) => metadata?.name)).toEqual(['data-web-2', 'log-web-2'])
      const volumes = statefulPod(set, 2, set.spec?.template ?? {}, 'web-abc').spec?.volumes
      expect(volumes).toEqual([
        { name: 'data', persistentVolumeClaim: { claimName: 'data-web-2' } },
        { name: 'log', persistentVolumeClaim: { claimName: 'log-web-2' } },
      ])
      noteRule('A claim has the spec of its template, and the namespace of the StatefulSet.')
      expect(claims[0]).toMatchObject({ metadata: { namespace: 'default' }, spec })
      noteRule('A claim has the labels of its template and those of the selector.')
      noteInput('the template data has tier=db, log has no labels, and the selector is app=web')
      expect(claims.map(({ metadata }) => metadata?.labels)).toMatchObject([{ tier: 'db', app: 'web' }, { app: 'web' }])
      noteRule('A claim gets the labels of the selector, and not the other labels of the pods.')
      noteInput('the selector is app=web, and the pods also have version=2')
      const versioned = statefulSet({
        template: { ...set.spec?.template, metadata: { labels: { app: 'web', version: '2' } } },
        volumeClaimTemplates: [{ metadata: { name: 'log' } }],
      })
      expect(claimsFor(versioned, 2)[0]?.metadata?.labels).not.toHaveProperty('version')
      noteRule('Without claim templates, a pod has no claims.')
      expect(claimsFor(statefulSet(), 0)).toEqual([])
    },
  )
})
