/** Step 2.9: deleting takes time. */
import { describe, expect } from 'vitest'
import type { DeletionTraits } from '#apiserver/deletion.ts'
import * as deletionModule from '#apiserver/deletion.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { combinations } from '#testing/all-inputs.ts'
import { describeValue, expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { expectRows, NOW, NOW_MS, stored } from './fixtures.ts'

const { decideDeletion, finalizersFor, gracePeriodSeconds, isReadyToBeRemoved } = withFrozenInputs(deletionModule)

const GRACE = 'kubernetes pkg/registry/core/pod/strategy.go (CheckGracefulDelete)'
const DELETE = 'apiserver pkg/registry/rest/delete.go (BeforeDelete)'
const GC = 'apiserver pkg/registry/generic/registry/store.go (deletionFinalizersForGarbageCollection)'
const pods = { gracefulDeletion: true }
const running = stored(
  {},
  { spec: { nodeName: 'node-1', terminationGracePeriodSeconds: 20 }, status: { phase: 'Running' } },
)
const markedAt = (grace: number, over: string, more: object = {}) =>
  stored(
    { deletionTimestamp: over, deletionGracePeriodSeconds: grace, ...more },
    { spec: running.spec, status: running.status },
  )

type Propagation = { policy?: DeleteOptions['propagationPolicy']; finalizers: string[] } & DeletionTraits
const finalizersAfter = ({ policy, finalizers, ...traits }: Propagation) => finalizersFor(policy, finalizers, traits)

/** A DELETE at midnight of an object with this metadata. Unless there are other traits, it is the running pod. */
type Deletion = { metadata: object; options: DeleteOptions; traits?: DeletionTraits }
const objectOf = ({ metadata, traits }: Omit<Deletion, 'options'>) =>
  stored({ ...metadata }, traits ? {} : { spec: running.spec, status: running.status })
const decide = (deletion: Deletion) =>
  decideDeletion(objectOf(deletion), deletion.options, deletion.traits ?? pods, NOW_MS)
const mark = (metadata: object, traits?: DeletionTraits) => ({ action: 'mark', object: objectOf({ metadata, traits }) })
const REMOVE = { action: 'remove' }
const WAIT = { action: 'wait' }
describe('the grace period', () => {
  labTest(
    'comes from the request, or from the pod, or is thirty seconds',
    {
      scenario:
        'The request or the spec of a pod on a node names a grace period, or neither does. Unless shown, the spec says 20 s.',
      rule: 'The number of the request wins over that of the pod. In both, 0 is a value, and a negative number means one second.',
      source: GRACE,
    },
    () => {
      const grace = (seconds?: number) =>
        gracePeriodSeconds(running, seconds === undefined ? {} : { gracePeriodSeconds: seconds }, pods)
      const spec = { nodeName: 'node-1' }
      expect({
        'nothing in the request': grace(),
        'with 5 s': grace(5),
        'with 0 s': grace(0),
        'with -7 s': grace(-7),
        'the pod asks for nothing': gracePeriodSeconds(stored({}, { spec }), {}, pods),
        'the pod asks for 0 s': gracePeriodSeconds(
          stored({}, { spec: { ...spec, terminationGracePeriodSeconds: 0 } }),
          {},
          pods,
        ),
      }).toEqual({
        'nothing in the request': 20,
        'with 5 s': 5,
        'with 0 s': 0,
        'with -7 s': 1,
        'the pod asks for nothing': 30,
        'the pod asks for 0 s': 0,
      })
      const graceOf = (pod: Record<string, unknown>) => gracePeriodSeconds(stored({}, pod), {}, pods)
      expectRows(graceOf, [[{ spec: { ...spec, terminationGracePeriodSeconds: -7 } }, 1]])
      noteRule('A pod on a node has a grace period in every phase but Succeeded and Failed.')
      expectRows(graceOf, [
        [{ spec, status: { phase: 'Pending' } }, 30],
        [{ spec, status: { phase: 'Unknown' } }, 30],
      ])
    },
  )

  labTest(
    'never waits for a report that nobody will send',
    {
      scenario: 'A pod on no node yet; one that has succeeded; one that has failed.',
      rule: 'A pod must not wait for a report that no kubelet will send.',
      source: GRACE,
    },
    () => {
      const waiting = stored({}, { spec: { terminationGracePeriodSeconds: 20 } })
      const finished = (phase: string) => ({ ...running, status: { phase } })
      expect({
        'on no node': gracePeriodSeconds(waiting, { gracePeriodSeconds: 9 }, pods),
        Succeeded: gracePeriodSeconds(finished('Succeeded'), {}, pods),
        Failed: gracePeriodSeconds(finished('Failed'), {}, pods),
      }).toEqual({ 'on no node': 0, Succeeded: 0, Failed: 0 })
    },
  )

  labTest(
    'applies only to pods',
    {
      scenario: 'An object of another kind has a spec.nodeName, too. It is deleted with gracePeriodSeconds: 30.',
      rule: 'Other kinds are deleted immediately.',
      source: DELETE,
    },
    () => {
      const attachment = stored({}, { kind: 'VolumeAttachment', spec: { nodeName: 'node-1' } })
      expect(gracePeriodSeconds(attachment, { gracePeriodSeconds: 30 }, {}), 'seconds of grace').toBe(0)
    },
  )
})

describe('the propagation policy, in finalizersFor', () => {
  labTest(
    'becomes a finalizer',
    {
      scenario: 'An owner with a finalizer of its own is deleted with the policies Foreground, Orphan and Background.',
      rule: 'Foreground: foregroundDeletion; Orphan: orphan; Background: neither. Others’ finalizers stay.',
      source: GC,
    },
    () => {
      expectRows(finalizersAfter, [
        [{ policy: 'Foreground', finalizers: ['mine'] }, ['mine', 'foregroundDeletion']],
        [{ policy: 'Orphan', finalizers: ['mine'] }, ['mine', 'orphan']],
        [{ policy: 'Background', finalizers: ['mine'] }, ['mine']],
      ])
      noteRule('The other finalizers stay in their order. A finalizer that is there already is not added again.')
      expectRows(finalizersAfter, [[{ policy: 'Orphan', finalizers: ['z', 'a'] }, ['z', 'a', 'orphan']]])
      expectRows(finalizersAfter, [
        [{ policy: 'Foreground', finalizers: ['foregroundDeletion', 'mine'] }, ['foregroundDeletion', 'mine']],
      ])
    },
  )

  labTest(
    'can be changed by a later request',
    {
      scenario:
        'An object is being deleted in the foreground. It is deleted again with the policy Orphan, with Background, or without a policy.',
      rule: 'The newest policy wins: its finalizer replaces the other one.',
      source: GC,
    },
    () => {
      expectRows(finalizersAfter, [
        [{ policy: 'Orphan', finalizers: ['foregroundDeletion', 'mine'] }, ['mine', 'orphan']],
        [{ policy: 'Background', finalizers: ['foregroundDeletion', 'mine'] }, ['mine']],
        [{ policy: 'Foreground', finalizers: ['orphan', 'mine'] }, ['mine', 'foregroundDeletion']],
        [{ policy: 'Background', finalizers: ['orphan', 'foregroundDeletion'] }, []],
        [{ policy: 'Orphan', finalizers: ['foregroundDeletion', 'orphan'] }, ['orphan']],
      ])
      noteRule('If the request names no policy and the object has one of the two finalizers, nothing changes.')
      expectRows(finalizersAfter, [
        [{ finalizers: ['foregroundDeletion', 'mine'] }, ['foregroundDeletion', 'mine']],
        [{ finalizers: ['mine', 'orphan'] }, ['mine', 'orphan']],
        [{ finalizers: ['foregroundDeletion'], defaultPropagation: 'Orphan' }, ['foregroundDeletion']],
      ])
    },
  )

  labTest(
    'has a default that depends on the kind',
    {
      scenario: 'A ReplicationController and a ReplicaSet are deleted without a policy.',
      rule: 'The default is Background. Only ReplicationControllers have Orphan, because they are older than the garbage collector.',
      source: 'kubernetes pkg/registry/core/replicationcontroller/strategy.go (DefaultGarbageCollectionPolicy)',
    },
    () => {
      expectRows(finalizersAfter, [
        [{ finalizers: [], defaultPropagation: 'Orphan' }, ['orphan']],
        [{ finalizers: ['mine'], defaultPropagation: 'Orphan' }, ['mine', 'orphan']],
        [{ policy: 'Background', finalizers: [], defaultPropagation: 'Orphan' }, []],
        [{ finalizers: [] }, []],
      ])
    },
  )

  labTest(
    'has no effect for kinds that own nothing',
    {
      scenario: 'An Event, and another one with a finalizer, are deleted with the policies Foreground and Orphan.',
      rule: 'The garbage collector ignores Events, so it would never remove its finalizers.',
      source: 'kubernetes pkg/registry/core/event/strategy.go (DefaultGarbageCollectionPolicy: Unsupported)',
    },
    () => {
      const traits = { defaultPropagation: 'Unsupported' } as const
      expectRows(finalizersAfter, [
        [{ policy: 'Foreground', finalizers: [], ...traits }, []],
        [{ policy: 'Orphan', finalizers: ['mine'], ...traits }, ['mine']],
      ])
    },
  )
})

describe('a DELETE', () => {
  labTest(
    'removes an object immediately if nothing delays it',
    {
      scenario: 'A ConfigMap, a pod on no node, and a running pod whose DELETE names 0 s. None has a finalizer.',
      rule: 'Without a finalizer and a grace period, there is nothing to wait for.',
      source: DELETE,
    },
    () => {
      expect(decideDeletion(stored(), {}, {}, NOW_MS)).toEqual({ action: 'remove' })
      expect(decideDeletion(stored({}, { spec: {} }), {}, pods, NOW_MS)).toEqual({ action: 'remove' })
      expectRows(decide, [
        [{ metadata: {}, options: { gracePeriodSeconds: 0 } }, REMOVE],
        [{ metadata: { finalizers: [] }, options: {}, traits: {} }, REMOVE],
      ])
    },
  )

  labTest(
    'of a running pod sets its deletionTimestamp',
    {
      scenario: 'A running pod is deleted at midnight. Its spec says 20 s, and the request may name another period.',
      rule: 'deletionTimestamp is the time when the pod should have stopped. The pod stays until its kubelet has confirmed that.',
      source: DELETE,
    },
    () => {
      expect(decideDeletion(running, {}, pods, NOW_MS + 400)).toEqual({
        action: 'mark',
        object: markedAt(20, '2026-01-01T00:00:20Z'),
      })
      noteRule('The grace period is that of the request. If no finalizers are left, the field is missing.')
      expectRows(decide, [
        [
          { metadata: {}, options: { gracePeriodSeconds: 3600 } },
          mark({ deletionTimestamp: '2026-01-01T01:00:00Z', deletionGracePeriodSeconds: 3600 }),
        ],
        [
          { metadata: { finalizers: ['orphan'] }, options: { propagationPolicy: 'Background' } },
          mark({ deletionTimestamp: '2026-01-01T00:00:20Z', deletionGracePeriodSeconds: 20 }),
        ],
      ])
    },
  )

  labTest(
    'of an object with a finalizer sets its deletionTimestamp',
    {
      scenario:
        'A Deployment at generation 4 is deleted in the foreground. Other objects have a finalizer, or get one by default.',
      rule: 'The generation increases, so that controllers notice the deletion. The grace period is 0, and the finalizer keeps the object.',
      source: DELETE,
    },
    () => {
      const deployment = stored({ generation: 4 }, { spec: { replicas: 1 } })
      expect(decideDeletion(deployment, { propagationPolicy: 'Foreground' }, {}, NOW_MS)).toEqual({
        action: 'mark',
        object: stored(
          {
            generation: 5,
            deletionTimestamp: '2026-01-01T00:00:00Z',
            deletionGracePeriodSeconds: 0,
            finalizers: ['foregroundDeletion'],
          },
          { spec: { replicas: 1 } },
        ),
      })
      noteRule('Every finalizer keeps the object: one that it has, and one that the default policy of its kind adds.')
      const marks = { deletionTimestamp: NOW, deletionGracePeriodSeconds: 0 }
      expectRows(decide, [
        [{ metadata: { finalizers: ['mine'] }, options: {}, traits: {} }, mark({ ...marks, finalizers: ['mine'] }, {})],
        [
          { metadata: {}, options: {}, traits: { defaultPropagation: 'Orphan' } },
          mark({ ...marks, finalizers: ['orphan'] }, {}),
        ],
      ])
    },
  )

  labTest(
    'of a namespace waits for the finalizers in its spec',
    {
      scenario: 'A namespace is deleted, once or again. It has "kubernetes" in spec.finalizers, or has been emptied.',
      rule: 'These finalizers also keep the object. A namespace has no grace period, so the field is missing.',
      source: 'kubernetes pkg/registry/core/namespace/storage/storage.go (Delete)',
    },
    () => {
      const full = { otherFinalizers: ['kubernetes'] }
      const emptied = { otherFinalizers: [] }
      expectRows(decide, [
        [{ metadata: {}, options: {}, traits: full }, mark({ deletionTimestamp: NOW }, full)],
        [
          { metadata: { finalizers: ['mine'] }, options: {}, traits: emptied },
          mark({ deletionTimestamp: NOW, finalizers: ['mine'] }, emptied),
        ],
      ])
      noteInput('the first DELETE of an emptied namespace without finalizers')
      // Kubernetes only marks it.
      const first = decide({ metadata: {}, options: {}, traits: emptied })
      expect(first).toBeOneOf([REMOVE, mark({ deletionTimestamp: NOW }, emptied)])
      noteRule(
        'A marked object without a grace period has one of 0. Another DELETE waits for its finalizers, of either sort.',
      )
      expectRows(decide, [
        [{ metadata: { deletionTimestamp: NOW }, options: {}, traits: full }, WAIT],
        [{ metadata: { deletionTimestamp: NOW }, options: {}, traits: emptied }, REMOVE],
      ])
    },
  )

  labTest(
    'with a grace period of 0 removes a stopped pod',
    {
      scenario: 'The pod has been marked with 20 s; its kubelet deletes it with gracePeriodSeconds: 0.',
      rule: 'This is how a kubelet reports that the pod has stopped. Without finalizers, it is removed. With a finalizer, it stays, with a grace period of 0.',
      source: 'kubernetes pkg/kubelet/status/status_manager.go (canBeDeleted)',
    },
    () => {
      const marked = markedAt(20, '2026-01-01T00:00:20Z')
      expect(decideDeletion(marked, { gracePeriodSeconds: 0 }, pods, NOW_MS + 3_000)).toEqual({ action: 'remove' })
      noteInput('the pod has a finalizer, and the DELETE comes after 3 s')
      const held = markedAt(20, '2026-01-01T00:00:20Z', { finalizers: ['mine'] })
      const endingAt = (time: string) => ({ action: 'mark', object: markedAt(0, time, { finalizers: ['mine'] }) })
      // Older versions of Kubernetes store the end in the past.
      const either = [endingAt('2026-01-01T00:00:03Z'), endingAt(NOW)]
      expect(decideDeletion(held, { gracePeriodSeconds: 0 }, pods, NOW_MS + 3_000)).toBeOneOf(either)

      noteRule(
        'In a later DELETE, only the number of the request counts. The kubelet of a pod that has ended may still be cleaning up.',
      )
      noteInput('the marked pod has failed since, and a DELETE names 60 s')
      const failed = { ...marked, status: { phase: 'Failed' } }
      expect(decideDeletion(failed, { gracePeriodSeconds: 60 }, pods, NOW_MS + 3_000)).toEqual(WAIT)
    },
  )

  labTest(
    'can make a deletion faster, but never slower',
    {
      scenario:
        'A pod is marked, and gets another DELETE. Unless its metadata is shown, the first one was at midnight, with 20 s.',
      rule: 'A grace period counts from the first DELETE, and only the first DELETE increases the generation.',
      source: DELETE,
    },
    () => {
      const marked = markedAt(20, '2026-01-01T00:00:20Z', { generation: 2 })
      const again = ({ seconds, afterMs }: { seconds: number; afterMs: number }) =>
        decideDeletion(marked, { gracePeriodSeconds: seconds }, pods, NOW_MS + afterMs)
      const hastened = (grace: number, over: string) => ({
        action: 'mark',
        object: markedAt(grace, over, { generation: 2 }),
      })
      expectRows(again, [
        [{ seconds: 5, afterMs: 0 }, hastened(5, '2026-01-01T00:00:05Z')],
        [{ seconds: 5, afterMs: 2_000 }, hastened(5, '2026-01-01T00:00:05Z')],
        [{ seconds: 5, afterMs: 5_000 }, hastened(5, '2026-01-01T00:00:05Z')],
      ])
      noteRule('A negative number means one second, also in a later DELETE. So it does not remove a running pod.')
      expectRows(again, [[{ seconds: -7, afterMs: 0 }, hastened(1, '2026-01-01T00:00:01Z')]])
      noteRule('If the earlier deletionTimestamp would be in the past, it is now, and the grace period is at most 1.')
      noteInput({ seconds: 5, afterMs: 10_000 })
      // The second answer is that of older versions of Kubernetes.
      const either = [hastened(1, '2026-01-01T00:00:10Z'), hastened(5, '2026-01-01T00:00:05Z')]
      expect(again({ seconds: 5, afterMs: 10_000 })).toBeOneOf(either)
      noteRule(
        'While the grace period is above 0, a DELETE with none, the same or a longer one changes nothing, whatever its policy.',
      )
      expectRows(again, [
        [{ seconds: 20, afterMs: 1_000 }, WAIT],
        [{ seconds: 60, afterMs: 1_000 }, WAIT],
        [{ seconds: 20, afterMs: 90_000 }, WAIT],
      ])
      const within = (deletionGracePeriodSeconds: number) => ({
        deletionTimestamp: '2026-01-01T00:00:01Z',
        deletionGracePeriodSeconds,
      })
      expectRows(decide, [
        [{ metadata: within(60), options: {} }, WAIT],
        [{ metadata: within(1), options: { propagationPolicy: 'Foreground' } }, WAIT],
      ])
    },
  )

  labTest(
    'again, with another policy, changes only the finalizer',
    {
      scenario:
        'An object is marked since midnight, with a grace period of 0. It is deleted again, with or without a policy.',
      rule: 'A DELETE with another policy marks the object again, with the finalizer of that policy.',
      source: GC,
    },
    () => {
      const metadata = { deletionTimestamp: NOW, deletionGracePeriodSeconds: 0, generation: 2 }
      const underWay = stored({ ...metadata, finalizers: ['foregroundDeletion'] })
      const input = 'it has the finalizer foregroundDeletion, and a DELETE an hour later has the policy Orphan'
      noteInput(input)
      const decision = decideDeletion(underWay, { propagationPolicy: 'Orphan' }, {}, NOW_MS + 3_600_000)
      expect(decision.action, 'the action').toBe('mark')
      noteRule('The object gets the finalizer of the new policy. The deletionTimestamp and the generation stay.')
      noteInput(input)
      expect(decision).toEqual({
        action: 'mark',
        object: stored({ ...metadata, finalizers: ['orphan'] }),
      })
      noteRule('With a grace period of 0, a DELETE that changes no finalizers waits. The period never becomes longer.')
      const held = { ...metadata, finalizers: ['orphan'] }
      expectRows(decide, [
        [{ metadata: held, options: {} }, WAIT],
        [{ metadata: held, options: { propagationPolicy: 'Orphan' } }, WAIT],
        [{ metadata: held, options: { gracePeriodSeconds: 30 } }, WAIT],
      ])
      noteRule('With a grace period of 0, the object is removed if no finalizers are left.')
      expectRows(decide, [
        [{ metadata: held, options: { propagationPolicy: 'Background' } }, REMOVE],
        [{ metadata, options: {} }, REMOVE],
      ])
    },
  )
})

describe('an update of a deleted object', () => {
  labTest(
    'that removes the last finalizer removes the object, but only if it is marked and nothing else holds it',
    {
      scenario: 'Objects that are deleted or not, with and without finalizers of either sort, with and without grace.',
      rule: 'A marked object is removed as soon as nothing holds it. No other object is removed.',
      source: 'apiserver pkg/registry/generic/registry/store.go (deleteWithoutFinalizers)',
    },
    () => {
      const deleted = { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 0 }
      const isReady = (metadata: object, others: string[] = []) => isReadyToBeRemoved(stored({ ...metadata }), others)
      expect({
        deleted: isReady(deleted),
        'deleted, with an empty list of finalizers': isReady({ ...deleted, finalizers: [] }),
        'deleted, of grace nothing said': isReady({ deletionTimestamp: '2026-01-01T00:00:00Z' }),
        'not deleted': isReady({}),
        'deleted, with a finalizer': isReady({ ...deleted, finalizers: ['mine'] }),
        'deleted, with one of the other sort': isReady(deleted, ['kubernetes']),
        'deleted, with one of each sort': isReady({ ...deleted, finalizers: ['mine'] }, ['kubernetes']),
        'deleted, with 1 s of grace': isReady({ ...deleted, deletionGracePeriodSeconds: 1 }),
      }).toEqual({
        deleted: true,
        'deleted, with an empty list of finalizers': true,
        'deleted, of grace nothing said': true,
        'not deleted': false,
        'deleted, with a finalizer': false,
        'deleted, with one of the other sort': false,
        'deleted, with one of each sort': false,
        'deleted, with 1 s of grace': false,
      })
    },
  )
})

labTest(
  'the grace period is right for each combination of request, spec, node and phase',
  {
    scenario: 'A pod is deleted for the first time.',
    rule: 'A pod that no kubelet has to stop gets 0 seconds, whatever is asked for. For other pods, the request wins over the spec.',
    source: GRACE,
  },
  () => {
    const periods = [
      { seconds: 30 },
      { inSpec: 0, seconds: 0 },
      { inSpec: 90, seconds: 90 },
      { inSpec: -7, seconds: 1 },
      ...[undefined, 0, 20, -7].flatMap((inSpec) => [
        { inSpec, inRequest: 0, seconds: 0 },
        { inSpec, inRequest: 60, seconds: 60 },
        { inSpec, inRequest: -1, seconds: 1 },
      ]),
    ]
    const unfinished = ['Running', 'Pending', 'Unknown']
    for (const { period, nodeName, phase } of combinations({
      period: periods,
      nodeName: ['node-1', undefined],
      phase: [...unfinished, 'Succeeded', 'Failed'],
    })) {
      const pod = { spec: { nodeName, terminationGracePeriodSeconds: period.inSpec }, status: { phase } }
      const options = 'inRequest' in period ? { gracePeriodSeconds: period.inRequest } : {}
      noteInput({ ...pod, options })
      const expected = nodeName && unfinished.includes(phase) ? period.seconds : 0
      expectEqual(gracePeriodSeconds(stored({}, pod), options, pods), expected, 'seconds of grace')
    }
  },
)

labTest(
  'after any sequence of requests, an object stays exactly as long as something holds it',
  {
    scenario:
      'An object of generation 1 with the finalizer "mine" is deleted again and again. Times count from midnight.',
    rule: 'Only a finalizer or a grace period holds a marked object. The period counts from the first DELETE, and never grows. If a shortened period would end before now, it ends now, and deletionGracePeriodSeconds is at most 1. A DELETE that changes nothing waits.',
    source: DELETE,
  },
  (context) => {
    for (const [kind, traits, count] of [
      ['a running pod whose spec says 20 s', pods, 50],
      ['a kind whose default policy is Orphan', { defaultPropagation: 'Orphan' }, 10],
      ['a namespace that is not empty', { otherFinalizers: ['kubernetes'] }, 10],
    ] as const) {
      checkSequences<DeletionEvent>(context, {
        count,
        length: 7,
        draw: (random) => ({
          afterSeconds: random.pick([0, 1, 4, 30]),
          isUpdate: random.chance(0.2),
          seconds: random.pick([undefined, 0, 1, 5, 10, 40, 60]),
          policy: random.pick([undefined, undefined, 'Foreground', 'Orphan', 'Background']),
        }),
        play(events, tell) {
          tell(kind)
          playDeletion(traits, events, tell)
        },
      })
    }
  },
)

interface DeletionEvent {
  readonly afterSeconds: number
  /** An update removes the first finalizer. Any other event is a DELETE. */
  readonly isUpdate: boolean
  readonly seconds: number | undefined
  readonly policy: DeleteOptions['propagationPolicy']
}

function playDeletion(traits: DeletionTraits, events: readonly DeletionEvent[], tell: Tell): void {
  const { otherFinalizers } = traits
  let finalizers = ['mine']
  /** The grace period. All times are seconds after midnight. */
  let period: { from: number; until: number; length: number } | undefined
  let now = 0
  const isFree = () => period?.length === 0 && finalizers.length === 0 && !otherFinalizers
  const object = () => {
    const metadata = definedOnly({
      generation: period ? 2 : 1,
      deletionTimestamp: period && new Date(NOW_MS + period.until * 1000).toISOString().replace('.000', ''),
      deletionGracePeriodSeconds: otherFinalizers ? undefined : period?.length,
      finalizers: finalizers.length > 0 ? finalizers : undefined,
    })
    return objectOf({ metadata, traits: traits.gracefulDeletion ? undefined : traits })
  }

  for (const { afterSeconds, isUpdate, seconds, policy } of events) {
    if (isFree()) return
    now += afterSeconds
    if (isUpdate) {
      tell(`an update removes ${finalizers[0] ?? 'no finalizer'}`)
      finalizers = finalizers.slice(1)
      expectEqual(isReadyToBeRemoved(object(), otherFinalizers ?? []), isFree(), 'isReadyToBeRemoved')
      continue
    }
    const before = object()
    const untilBefore = period?.until ?? now
    let isLate = false
    if (!period?.length) finalizers = finalizersFor(policy, finalizers, traits)
    if (!period) {
      const length = traits.gracefulDeletion ? (seconds ?? 20) : 0
      period = { from: now, until: now + length, length }
    } else if (seconds !== undefined && seconds < period.length) {
      finalizers = finalizersFor(policy, finalizers, traits)
      isLate = period.from + seconds < now
      period.until = Math.max(now, period.from + seconds)
      period.length = isLate ? Math.sign(seconds) : seconds
    }
    const options = definedOnly({ gracePeriodSeconds: seconds, propagationPolicy: policy })
    tell(`DELETE ${describeValue(options)} at ${now} s`)
    const decision = decideDeletion(before, options, traits, NOW_MS + now * 1000)
    // If the old end has passed, "it ends now" and "a deletion never becomes slower" disagree. Both readings are right.
    const keepsEnd =
      decision.action === 'mark' && decision.object?.metadata?.deletionTimestamp === before.metadata.deletionTimestamp
    if (keepsEnd && untilBefore < now) period.until = untilBefore
    // Older versions of Kubernetes store the period as asked, although it has ended in the past.
    const end = decision.action === 'mark' ? decision.object?.metadata?.deletionTimestamp : undefined
    if (isLate && Date.parse(end ?? '') === NOW_MS + (period.from + seconds!) * 1000) {
      period = { from: period.from, until: period.from + seconds!, length: seconds! }
    }
    const after = object()
    const ifHeld = JSON.stringify(after) === JSON.stringify(before) ? WAIT : { action: 'mark', object: after }
    const expected = isFree() ? REMOVE : ifHeld
    expectEqual(decision.action, expected.action, 'the action for the last DELETE')
    expectEqual(decision, expected)
  }
}
