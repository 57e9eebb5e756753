/** Step 4.17 ★: a claim and a volume find each other, in two writes. */
import { describe, expect } from 'vitest'
import { BIND_COMPLETED } from '#controllers/given/volumes/claims.ts'
import * as bindingModule from '#controllers/volumes/binding.ts'
import type { PersistentVolume, PersistentVolumeClaim, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { ago, stored } from './support/objects.ts'

const { afterRelease, bestVolume, bindingStep, isReservedFor } = withFrozenInputs(bindingModule)

type ClaimSpec = NonNullable<PersistentVolumeClaim['spec']>
type VolumeSpec = NonNullable<PersistentVolume['spec']>

/** The claim `data` of 1Gi; its uid is `uid-data`. */
function claim(spec: Partial<ClaimSpec> = {}, metadata: object = {}): Stored<PersistentVolumeClaim> {
  const whole = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec }
  return stored('PersistentVolumeClaim', 'data', { spec: whole }, metadata) as Stored<PersistentVolumeClaim>
}
const bound = (volumeName: string) => claim({ volumeName }, { annotations: { [BIND_COMPLETED]: 'yes' } })

/** Free, unless the spec or the phase say otherwise. */
function volume(
  name: string,
  storage: string,
  spec: Partial<VolumeSpec> = {},
  { phase = 'Available', ...metadata }: { phase?: string; deletionTimestamp?: string } = {},
): Stored<PersistentVolume> {
  const whole = { capacity: { storage }, accessModes: ['ReadWriteOnce'], ...spec }
  const more = { namespace: undefined, ...metadata }
  return stored('PersistentVolume', name, { spec: whole, status: { phase } }, more) as Stored<PersistentVolume>
}
const forData = (uid?: string) => ({ claimRef: { namespace: 'default', name: 'data', ...(uid && { uid }) } })

const source = 'kubernetes pkg/controller/volume/persistentvolume/pv_controller.go'
const nameOf = (found: Stored<PersistentVolume> | undefined) => found?.metadata.name

labTest(
  'a volume is reserved for one claim, not for one name',
  {
    scenario:
      'The claimRef of a volume has the name of the claim. The uid is missing, then right, then that of an earlier claim.',
    rule: 'Names are used again, uids never. A claim must not get the data of another one that had the same name.',
    source: `${source}: IsVolumeBoundToClaim`,
  },
  () => {
    const answers = [undefined, 'uid-data', 'uid-earlier'].map((uid) =>
      isReservedFor(volume('v', '1Gi', forData(uid)), claim()),
    )
    expect(answers).toEqual([true, true, false])
    const elsewhere = { claimRef: { namespace: 'other', name: 'data' } }
    expect(isReservedFor(volume('v', '1Gi', elsewhere), claim())).toBe(false)
    expect(isReservedFor(volume('v', '1Gi'), claim())).toBe(false)
  },
)

describe('the best volume', () => {
  labTest(
    'is the smallest one that is large enough',
    {
      scenario: 'A claim asks for 1Gi. There are volumes of 20Gi, 900Mi, 3Gi and 1024Mi, in this order.',
      rule: 'Compare sizes as numbers, and do not waste a large volume on a small claim.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const all = [
        volume('large', '20Gi'),
        volume('small', '900Mi'),
        volume('medium', '3Gi'),
        volume('exact', '1024Mi'),
      ]
      expect(nameOf(bestVolume(claim(), all))).toBe('exact')
      expect(nameOf(bestVolume(claim(), all.slice(0, 3)))).toBe('medium')
      expect(bestVolume(claim({ resources: { requests: { storage: '100Gi' } } }), all)).toBeUndefined()
    },
  )

  labTest(
    'is free',
    {
      scenario: 'One volume is being deleted, one is reserved for another claim, one is new, and one was released.',
      rule: 'Only a volume without a claimRef and with the phase Available is free. A released volume has data in it.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const other = { claimRef: { namespace: 'default', name: 'other', uid: 'uid-other' } }
      expect(bestVolume(claim(), [volume('v', '1Gi', {}, { deletionTimestamp: ago(5) })])).toBeUndefined()
      expect(bestVolume(claim(), [volume('v', '1Gi', other)])).toBeUndefined()
      expect(bestVolume(claim(), [volume('v', '1Gi', {}, { phase: 'Pending' })])).toBeUndefined()
      expect(bestVolume(claim(), [volume('v', '1Gi', forData('uid-earlier'), { phase: 'Released' })])).toBeUndefined()
    },
  )

  labTest(
    'has the storage class of the claim, and what else it asks for',
    {
      scenario: 'Two volumes have the class "fast" and no class. Claims ask for "fast", for "", and for no class.',
      rule: 'An empty class and a missing one are the same here. Access modes must fit, too.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const all = [volume('fast', '1Gi', { storageClassName: 'fast' }), volume('plain', '2Gi')]
      const chosen = (spec: Partial<ClaimSpec>) => nameOf(bestVolume(claim(spec), all))
      expect(chosen({ storageClassName: 'fast' })).toBe('fast')
      expect([chosen({ storageClassName: '' }), chosen({})]).toEqual(['plain', 'plain'])
      expect(chosen({ storageClassName: 'slow' })).toBeUndefined()
      expect(chosen({ accessModes: ['ReadWriteMany'] })).toBeUndefined()
    },
  )

  labTest(
    'is the one that is reserved for the claim',
    {
      scenario: 'A volume of 5Gi is reserved for the claim. A smaller one is free.',
      rule: 'Somebody has chosen already: an administrator, or this controller before it was killed.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const reserved = volume(
        'reserved',
        '5Gi',
        { ...forData('uid-data'), storageClassName: 'any' },
        { phase: 'Bound' },
      )
      expect(nameOf(bestVolume(claim(), [volume('free', '1Gi'), reserved]))).toBe('reserved')
      expect(bestVolume(claim({ resources: { requests: { storage: '9Gi' } } }), [reserved])).toBeUndefined()
    },
  )
})

describe('binding', () => {
  labTest(
    'writes the volume first, then the claim, and can go on after either',
    {
      scenario: 'A claim and a free volume. Look at them before the first write, after it, and after the second.',
      rule: 'claimRef with uid, then volumeName. The objects say which write is next.',
      source: `${source}: bind`,
    },
    () => {
      const free = volume('v', '1Gi')
      const taken = volume('v', '1Gi', forData('uid-data'), { phase: 'Bound' })
      expect(bindingStep(claim(), [free])).toEqual({ write: 'claimRef', volume: free })
      expect(bindingStep(claim(), [volume('a', '1Gi'), taken])).toEqual({ write: 'volumeName', volume: taken })
      expect(bindingStep(bound('v'), [volume('a', '1Gi'), taken])).toEqual({ phase: 'Bound', volume: taken })
    },
  )

  labTest(
    'adds the uid to a reservation',
    {
      scenario: 'An administrator has reserved a volume for `default/data`, without a uid.',
      rule: 'Without the uid, the next claim with this name would get the data.',
      source: `${source}: bindVolumeToClaim`,
    },
    () => {
      const reserved = volume('v', '1Gi', forData())
      expect(bindingStep(claim(), [reserved])).toEqual({ write: 'claimRef', volume: reserved })
    },
  )

  labTest(
    'takes the volume that the claim names, or none',
    {
      scenario:
        'A claim has the volumeName "mine". It does not exist, then it belongs to another claim, then it is free.',
      rule: 'A user who names a volume wants this one. Until it is free, the claim is Pending.',
      source: `${source}: syncUnboundClaim`,
    },
    () => {
      const named = claim({ volumeName: 'mine' })
      const other = volume('other', '1Gi')
      const taken = volume('mine', '1Gi', { claimRef: { namespace: 'default', name: 'x', uid: 'uid-x' } })
      const free = volume('mine', '1Gi')
      expect(bindingStep(claim(), [])).toEqual({ phase: 'Pending' })
      expect(bindingStep(named, [other])).toEqual({ phase: 'Pending' })
      expect(bindingStep(named, [other, taken])).toEqual({ phase: 'Pending' })
      expect(bindingStep(named, [other, free])).toEqual({ write: 'claimRef', volume: free })
    },
  )

  labTest(
    'never replaces the volume of a claim that was bound',
    {
      scenario: 'The volume of a bound claim has disappeared, or belongs to another claim now. Another volume is free.',
      rule: 'The data was in that volume. An empty one instead would hide the loss.',
      source: `${source}: syncBoundClaim`,
    },
    () => {
      const free = volume('free', '1Gi')
      const taken = volume('v', '1Gi', { claimRef: { namespace: 'default', name: 'x', uid: 'uid-x' } })
      expect(bindingStep(bound('v'), [free])).toEqual({ phase: 'Lost' })
      expect(bindingStep(bound('v'), [free, taken])).toEqual({ phase: 'Lost' })
    },
  )
})

labTest(
  'after its claim, a volume follows its reclaim policy',
  {
    scenario: 'The claim of a volume is there, then it is gone, then there is a new claim with the same name.',
    rule: 'A claim with another uid is another claim. Only the policy Delete deletes data.',
    source: `${source}: syncVolume, reclaimVolume`,
  },
  () => {
    const bound = (persistentVolumeReclaimPolicy?: string) =>
      volume('v', '1Gi', {
        ...forData('uid-data'),
        ...(persistentVolumeReclaimPolicy && { persistentVolumeReclaimPolicy }),
      })
    const successor = claim({}, { uid: 'uid-new' })
    expect(afterRelease(bound('Delete'), claim())).toBeUndefined()
    expect([afterRelease(bound('Delete'), undefined), afterRelease(bound('Delete'), successor)]).toEqual([
      'Delete',
      'Delete',
    ])
    const others = ['Retain', 'Recycle', undefined].map((policy) => afterRelease(bound(policy), undefined))
    expect(others).toEqual(['Retain', 'Retain', 'Retain'])
    const reserved = volume('v', '1Gi', { ...forData(), persistentVolumeReclaimPolicy: 'Delete' })
    expect([afterRelease(reserved, undefined), afterRelease(reserved, claim())]).toEqual([undefined, undefined])
    expect(afterRelease(volume('v', '1Gi', { persistentVolumeReclaimPolicy: 'Delete' }), undefined)).toBeUndefined()
  },
)
