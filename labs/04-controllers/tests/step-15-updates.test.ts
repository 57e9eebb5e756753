/** Step 4.15 ★: rolling updates in place. */
import { describe, expect } from 'vitest'
import type { Member } from '#controllers/given/pod-versions.ts'
import * as updatesModule from '#controllers/workloads/updates.ts'
import type { StatefulSetSpec } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { describeMembers, member, statefulSet } from './support/stateful-set.ts'

const { daemonPodsToReplace, nextToReplace } = withFrozenInputs(updatesModule)

const old = { isUpdated: false }
const broken = { isAvailable: false }
const leaving = { isLeaving: true }

describe('a DaemonSet', () => {
  const replaced = (maxUnavailable: number, ...members: Member[]) => {
    noteInput({ maxUnavailable, pods: describeMembers(members) })
    return daemonPodsToReplace(members, maxUnavailable)
      .map(({ metadata }) => metadata.name)
      .sort()
  }

  labTest(
    'replaces as many pods at once as may be missing',
    {
      scenario: 'Four old pods are available. One may be missing, then two.',
      rule: 'At most `maxUnavailable` nodes are without a working pod after the deletions.',
      source: 'kubernetes pkg/controller/daemon/update.go: rollingUpdate',
    },
    () => {
      const members = [0, 1, 2, 3].map((ordinal) => member(ordinal, old))
      expect(replaced(1, ...members)).toHaveLength(1)
      expect(replaced(2, ...members)).toHaveLength(2)
      expect(replaced(9, ...members)).toHaveLength(4)
      expect(replaced(0, ...members)).toEqual([])
      noteRule('Only old pods are replaced.')
      expect(replaced(9, member(0), member(1, old), member(2, broken))).toEqual(['web-1'])
    },
  )

  labTest(
    'waits for the successors',
    {
      scenario:
        'One or two may be missing. One or two pods are being deleted or not available yet, and two old ones are available.',
      rule: 'At most `maxUnavailable` nodes are without a working pod, including those on which the update is still at work.',
      source: 'kubernetes pkg/controller/daemon/update.go: rollingUpdate',
    },
    () => {
      const rest = [member(2, old), member(3, old)]
      expect(
        replaced(2, member(0, { ...old, ...leaving }), member(1, broken), ...rest),
        'two may be missing, two are',
      ).toEqual([])
      expect(replaced(2, member(0), member(1, broken), ...rest), 'two may be missing, one is').toEqual([
        expect.stringMatching(/web-[23]/),
      ])
      expect(replaced(1, member(0, broken), member(1, broken), ...rest), 'one may be missing, two are').toEqual([])
      expect(
        replaced(1, member(0, leaving), ...rest),
        'one may be missing, and an updated pod is being deleted',
      ).toEqual([])
      noteRule('A pod that is being deleted is missing once, and is not deleted again.')
      expect(replaced(2, member(0, { ...broken, ...leaving }), member(1, old))).toEqual(['web-1'])
      expect(replaced(1, member(0, { ...old, ...broken, ...leaving }), ...rest)).toEqual([])
      expect(replaced(9, member(0, { ...old, ...leaving }), member(1, old))).toEqual(['web-1'])
    },
  )

  labTest(
    'replaces all broken old pods at once',
    {
      scenario: 'A bad version broke the pods of two nodes. Another old pod still works. One may be missing.',
      rule: 'All old pods that are not available are replaced. They count against maxUnavailable, or each bad update would take one more working pod.',
      source: 'kubernetes pkg/controller/daemon/update.go: rollingUpdate',
    },
    () => {
      const members = [member(0, old), member(1, { ...old, ...broken }), member(2, { ...old, ...broken })]
      expect(replaced(1, ...members)).toEqual(['web-1', 'web-2'])
      expect(replaced(2, ...members)).toEqual(['web-1', 'web-2'])
      expect(replaced(1, ...members, member(3, broken))).toEqual(['web-1', 'web-2'])
      expect(replaced(3, ...members)).toEqual(['web-0', 'web-1', 'web-2'])
    },
  )
})

describe('a StatefulSet', () => {
  const next = (spec: Partial<StatefulSetSpec>, ...members: Member[]) => {
    noteInput({ ...spec, pods: describeMembers(members) })
    return nextToReplace(statefulSet({ replicas: members.length, ...spec }), members)?.metadata.name
  }

  labTest(
    'replaces the highest old pod, one after the other',
    {
      scenario: 'web-0 to web-2 are old. Then web-2 is being deleted, then its successor starts, then it is available.',
      rule: 'From the highest ordinal to the lowest. Each successor must be available before the next pod goes.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => {
      const rest = [member(0, old), member(1, old)]
      expect(next({}, ...rest, member(2, old))).toBe('web-2')
      expect(next({}, ...rest, member(2, { ...old, ...leaving }))).toBeUndefined()
      expect(next({}, ...rest, member(2, broken))).toBeUndefined()
      expect(next({}, ...rest, member(2))).toBe('web-1')
      expect(next({}, member(0), member(1), member(2))).toBeUndefined()
      expect(next({}, member(0, old), member(1))).toBe('web-0')
      noteRule('An old pod is replaced whether it is available or not.')
      expect(next({}, ...rest, member(2, { ...old, ...broken }))).toBe('web-2')
      noteRule('If lower pods are missing, you may wait for them, as Kubernetes does, or continue.')
      expect(next({}, member(0, broken), member(1, leaving), member(2, old))).toBeOneOf([undefined, 'web-2'])
    },
  )

  labTest(
    'waits for each pod that is being deleted, whatever its version',
    {
      scenario: 'web-2 has the new version and is available. Then somebody deletes it. web-0 and web-1 are old.',
      rule: 'One pod may be missing, and that is web-2 now.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => expect(next({}, member(0, old), member(1, old), member(2, leaving))).toBeUndefined(),
  )

  labTest(
    'finds the highest ordinal, in whatever order the pods are listed',
    {
      scenario: 'The API server lists pods by name: web-0, web-1, web-10, web-11, web-2, … All of them are old.',
      rule: 'The ordinal says which pod is the highest, not its place in the list.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_utils.go: descendingOrdinal',
    },
    () => expect(next({}, ...[0, 1, 10, 11, 2, 3, 4, 5, 6, 7, 8, 9].map((one) => member(one, old)))).toBe('web-11'),
  )

  labTest(
    'leaves the pods below the partition alone',
    {
      scenario: 'Three old pods, and the partition 2. Then web-2 is updated. Another StatefulSet begins at 5.',
      rule: 'A pod is updated if its ordinal is equal to the partition, or higher.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => {
      const spec = (partition: number) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } } })
      const rest = [member(0, old), member(1, old)]
      expect(next(spec(2), ...rest, member(2, old))).toBe('web-2')
      expect(next(spec(2), ...rest, member(2))).toBeUndefined()
      expect(next(spec(1), ...rest, member(2))).toBe('web-1')
      noteRule(
        'The partition counts from `ordinals.start`: with the start 5 and the partition 1, the ordinals from 6 on are updated.',
      )
      expect(next({ ...spec(1), ordinals: { start: 5 } }, member(5, old), member(6))).toBeUndefined()
      expect(next({ ...spec(1), ordinals: { start: 5 } }, member(5, old), member(6, old))).toBe('web-6')
    },
  )

  labTest(
    'does nothing with the strategy OnDelete',
    {
      scenario: 'Two old pods, and the update strategy is OnDelete.',
      rule: 'The user decides when each pod is replaced, by deleting it.',
      source: 'kubernetes pkg/controller/statefulset/stateful_set_control.go: updateStatefulSet',
    },
    () => expect(next({ updateStrategy: { type: 'OnDelete' } }, member(0, old), member(1, old))).toBeUndefined(),
  )
})
